// Never edit a migration that was released: add another.
export const tenancy = `
alter table organizations
  add column quota jsonb not null default '{}',
  add column issuer_hosts jsonb not null default '[]';
create table issuers (
  id uuid primary key,
  organization_id uuid not null references organizations,
  name text not null,
  url text not null,
  client_id text not null,
  client_secret bytea,
  groups_claim text not null,
  scopes text[] not null,
  declared boolean not null,
  unique (organization_id, name)
);
create table users (
  id uuid primary key,
  organization_id uuid not null references organizations,
  issuer_id uuid not null references issuers on delete cascade,
  subject text not null,
  display_name text not null,
  groups text[] not null,
  wide_roles text[] not null default '{}',
  signed_in_at timestamptz not null default now(),
  unique (issuer_id, subject)
);
create index on users (organization_id);
create table bindings (
  id uuid primary key,
  organization_id uuid not null references organizations,
  issuer_id uuid not null references issuers on delete cascade,
  group_name text not null,
  project_id text references projects,
  role text not null,
  unique nulls not distinct (issuer_id, group_name, project_id, role)
);
alter table principals
  add column user_id uuid references users on delete cascade,
  add column wide_roles text[] not null default '{}';
create index on principals (user_id);
alter table sessions
  alter column principal_id drop not null,
  add column user_id uuid references users on delete cascade;
alter table audit add column organization_id uuid;
create index on audit (organization_id, id);
`;
