// Never edit a migration that was released: add another.
export const fleet = `
alter table shards add column release text, add column candidate jsonb;
alter table runners add column release text;
alter table clusters add column detached_at timestamptz;
alter table resources add column health jsonb, add column drift jsonb;
create table checks (
  cluster_id uuid primary key references resources on delete cascade,
  health_at timestamptz,
  drift_due timestamptz not null,
  drift_queued_at timestamptz,
  drift_at timestamptz,
  verified_release text
);
create table availability (
  cluster_id uuid not null references resources on delete cascade,
  day date not null,
  checks integer not null,
  failed integer not null,
  primary key (cluster_id, day)
);
create table management_clusters (
  name text primary key,
  handle bytea not null,
  usage_at timestamptz
);
create table rollouts (
  id uuid primary key,
  version text,
  track text not null,
  status text not null,
  message text not null,
  policy jsonb not null,
  shards text[] not null,
  actor text not null,
  tick integer not null default 0,
  created_at timestamptz not null default now(),
  modified_at timestamptz not null default now()
);
create unique index on rollouts (track) where status in ('running', 'paused', 'halted');
create table rollout_clusters (
  rollout_id uuid not null references rollouts on delete cascade,
  cluster_id uuid not null references resources on delete cascade,
  position integer not null,
  shard text not null,
  maintenance_window jsonb,
  state text not null,
  message text not null default '',
  attempts integer not null default 0,
  finished_at timestamptz,
  watched_until timestamptz,
  checks integer not null default 0,
  failed_checks integer not null default 0,
  primary key (rollout_id, cluster_id)
);
create index on rollout_clusters (cluster_id);
create unique index on rollout_clusters (cluster_id) where state = 'updating';
`;
