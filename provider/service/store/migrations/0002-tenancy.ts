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
  sign_in boolean not null,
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
  declared boolean not null
);
create unique index on bindings (issuer_id, group_name, coalesce(project_id, ''), role);
alter table principals
  add column user_id uuid references users on delete cascade,
  add column wide_roles text[] not null default '{}',
  add column trust jsonb not null default '[]';
create index on principals (user_id);
alter table sessions
  alter column principal_id drop not null,
  add column user_id uuid references users on delete cascade;
alter table audit add column organization_id uuid;
create index on audit (organization_id, id);
-- Writers share this lock until they commit. A reader that has taken it knows that no row with a lower id will still appear.
create function order_audit() returns trigger language plpgsql as $$
begin
  perform pg_advisory_xact_lock_shared(hashtext('honest-paas/audit'));
  return null;
end $$;
create trigger ordered before insert on audit for each statement execute function order_audit();

alter table clusters add column is_network boolean not null default false;
create table networks (
  id uuid primary key references clusters on delete cascade,
  project_id text not null unique references projects,
  slug text not null,
  settings jsonb not null,
  status text not null,
  vpc_config jsonb,
  issues jsonb not null default '[]',
  generation integer not null default 0,
  settled_generation integer not null default 0
);
create table addresses (
  project_id text not null references networks (project_id),
  name text collate "C" not null,
  status text not null,
  ips text[] not null default '{}',
  cloud_ids text[] not null default '{}',
  local_port integer unique,
  cluster_id uuid unique references clusters on delete set null,
  issues jsonb not null default '[]',
  created_at timestamptz not null default now(),
  primary key (project_id, name)
);

create table billing (
  only_row boolean primary key default true check (only_row),
  provider text not null,
  prices jsonb not null
);
create table usage_intervals (
  id bigint generated always as identity primary key,
  project_id text not null references projects,
  cluster_id uuid not null,
  cluster_name text,
  resource_id uuid,
  object text not null,
  name text not null,
  meter text not null,
  quantity integer not null,
  tags jsonb not null,
  started_at timestamptz not null,
  ended_at timestamptz
);
create unique index on usage_intervals (cluster_id, object, meter) where ended_at is null;
create index on usage_intervals (project_id, ended_at);
-- A shard reports a hosted control plane's last hours after its cluster is deleted.
create table billed_clusters (
  id uuid primary key,
  project_id text not null references projects,
  slug text not null,
  name text not null,
  tags jsonb not null
);
create index on billed_clusters (slug);
insert into billed_clusters select id, project_id, slug, name, tags from resources where kind = 'cluster';
create function keep_billed_cluster() returns trigger language plpgsql as $$
begin
  insert into billed_clusters values (new.id, new.project_id, new.slug, new.name, new.tags)
  on conflict (id) do update set tags = excluded.tags;
  return null;
end $$;
create trigger billed after insert or update of tags on resources
  for each row when (new.kind = 'cluster') execute function keep_billed_cluster();
create table hosted_usage (
  uid text not null,
  shard text not null,
  hour timestamptz not null,
  cluster_id uuid not null references billed_clusters,
  used jsonb not null,
  primary key (uid, shard, hour)
);
create index on hosted_usage (cluster_id, hour);
create table invoices (
  organization_id uuid not null references organizations,
  month text not null,
  number text not null unique,
  total numeric not null,
  summary jsonb not null,
  focus bytea not null,
  closed_at timestamptz not null,
  primary key (organization_id, month)
);
create function refuse_invoice_change() returns trigger language plpgsql as $$
begin
  raise exception 'a closed invoice never changes';
end $$;
create trigger closed before update or delete or truncate on invoices for each statement execute function refuse_invoice_change();
`;
