// Never edit a migration that was released: add another.
export const plansAndEvents = `
create table plans (
  id uuid primary key,
  project_id text not null references projects,
  cluster_id uuid not null,
  request bytea not null,
  result bytea,
  applied_at timestamptz,
  awaited boolean not null default false,
  created_at timestamptz not null default now()
);
create index on plans (project_id) where result is null;
create index on plans (cluster_id) where awaited;
create index on plans (created_at);
create table events (
  id bigint generated always as identity primary key,
  cluster_id uuid not null references clusters on delete cascade,
  at timestamptz not null default now(),
  kind text not null,
  message text not null
);
create index on events (cluster_id, id);
`;
