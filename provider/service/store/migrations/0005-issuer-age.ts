// Never edit a migration that was released: add another.
// Existing issuers are older than every access entry.
export const issuerAge = `
alter table issuers add column created_at timestamptz not null default 'epoch';
alter table issuers alter column created_at set default now();
`;
