

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

CREATE SCHEMA dbos;

CREATE FUNCTION dbos.enqueue_workflow(workflow_name text, queue_name text, positional_args json[] DEFAULT ARRAY[]::json[], named_args json DEFAULT '{}'::json, class_name text DEFAULT NULL::text, config_name text DEFAULT NULL::text, workflow_id text DEFAULT NULL::text, app_version text DEFAULT NULL::text, timeout_ms bigint DEFAULT NULL::bigint, deadline_epoch_ms bigint DEFAULT NULL::bigint, deduplication_id text DEFAULT NULL::text, priority integer DEFAULT NULL::integer, queue_partition_key text DEFAULT NULL::text, authenticated_user text DEFAULT NULL::text, authenticated_roles text DEFAULT NULL::text, delay_until_epoch_ms bigint DEFAULT NULL::bigint, application_name text DEFAULT NULL::text) RETURNS text
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    v_workflow_id TEXT;
    v_serialized_inputs TEXT;
    v_owner_xid TEXT;
    v_now BIGINT;
    v_recovery_attempts INT4 := 0;
    v_priority INT4;
    v_status TEXT;
BEGIN

    -- Validate required parameters
    IF workflow_name IS NULL OR workflow_name = '' THEN
        RAISE EXCEPTION 'Workflow name cannot be null or empty';
    END IF;
    IF queue_name IS NULL OR queue_name = '' THEN
        RAISE EXCEPTION 'Queue name cannot be null or empty';
    END IF;
    IF named_args IS NOT NULL AND jsonb_typeof(named_args::jsonb) != 'object' THEN
        RAISE EXCEPTION 'Named args must be a JSON object';
    END IF;
    IF workflow_id IS NOT NULL AND workflow_id = '' THEN
        RAISE EXCEPTION 'Workflow ID cannot be an empty string if provided.';
    END IF;
    IF delay_until_epoch_ms IS NOT NULL AND delay_until_epoch_ms < 0 THEN
        RAISE EXCEPTION 'delay_until_epoch_ms must be >= 0';
    END IF;

    v_workflow_id := COALESCE(workflow_id, gen_random_uuid()::TEXT);
    v_owner_xid := gen_random_uuid()::TEXT;
    v_priority := COALESCE(priority, 0);
    v_serialized_inputs := json_build_object(
        'positionalArgs', positional_args,
        'namedArgs', named_args
    )::TEXT;
    v_now := EXTRACT(epoch FROM now()) * 1000;
    v_status := CASE WHEN delay_until_epoch_ms IS NULL THEN 'ENQUEUED' ELSE 'DELAYED' END;

    INSERT INTO "dbos".workflow_status (
        workflow_uuid, status,
        name, class_name, config_name,
        queue_name, deduplication_id, priority, queue_partition_key,
        application_version,
        created_at, updated_at, recovery_attempts,
        workflow_timeout_ms, workflow_deadline_epoch_ms,
        parent_workflow_id, owner_xid, serialization,
        authenticated_user, authenticated_roles,
        delay_until_epoch_ms, application_name
    ) VALUES (
        v_workflow_id, v_status,
        workflow_name, class_name, config_name,
        queue_name, deduplication_id, v_priority, queue_partition_key,
        app_version,
        v_now, v_now, v_recovery_attempts,
        timeout_ms, deadline_epoch_ms,
        NULL, v_owner_xid, 'portable_json',
        authenticated_user, authenticated_roles,
        delay_until_epoch_ms, application_name
    )
    ON CONFLICT (workflow_uuid)
    DO UPDATE SET
        updated_at = EXCLUDED.updated_at;

    INSERT INTO "dbos".workflow_input (
        workflow_uuid, inputs, retention_timestamp
    ) VALUES (
        v_workflow_id, v_serialized_inputs, v_now
    )
    ON CONFLICT (workflow_uuid) DO NOTHING;

    RETURN v_workflow_id;

EXCEPTION
    WHEN unique_violation THEN
        RAISE EXCEPTION 'DBOS queue duplicated'
            USING DETAIL = format('Workflow %s with queue %s and deduplication ID %s already exists', v_workflow_id, queue_name, deduplication_id),
                ERRCODE = 'unique_violation';
END;
$$;

CREATE FUNCTION dbos.notifications_function() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
    DECLARE
        payload text := NEW.destination_uuid || '::' || NEW.topic;
    BEGIN
        PERFORM pg_notify('dbos_notifications_channel', payload);
        RETURN NEW;
    END;
    $$;

CREATE FUNCTION dbos.send_message(destination_id text, message json, topic text DEFAULT NULL::text, message_id text DEFAULT NULL::text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
        DECLARE
            v_topic TEXT := COALESCE(topic, '__null__topic__');
            v_message_id TEXT := COALESCE(message_id, gen_random_uuid()::TEXT);
        BEGIN
            INSERT INTO "dbos".notifications (
                destination_uuid, topic, message, message_uuid, serialization
            ) VALUES (
                destination_id, v_topic, message, v_message_id, 'portable_json'
            )
            ON CONFLICT (message_uuid) DO NOTHING;
        EXCEPTION
            WHEN foreign_key_violation THEN
                RAISE EXCEPTION 'DBOS non-existent workflow'
                   USING DETAIL = format('Destination workflow %s does not exist', destination_id),
                        ERRCODE = 'foreign_key_violation';
        END;
        $$;

CREATE FUNCTION public.keep_billed_cluster() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  insert into billed_clusters values (new.id, new.project_id, new.slug, new.name, new.tags)
  on conflict (id) do update set tags = excluded.tags;
  return null;
end $$;

CREATE FUNCTION public.order_audit() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  perform pg_advisory_xact_lock_shared(hashtext('honest-paas/audit'));
  return null;
end $$;

CREATE FUNCTION public.refuse_audit_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  raise exception 'the audit log is append-only';
end $$;

CREATE FUNCTION public.refuse_invoice_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  raise exception 'a closed invoice never changes';
end $$;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE dbos.application_versions (
    version_id text NOT NULL,
    version_name text NOT NULL,
    version_timestamp bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL,
    created_at bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL,
    application_name text
);

CREATE TABLE dbos.dbos_migrations (
    version bigint NOT NULL
);

CREATE TABLE dbos.event_dispatch_kv (
    service_name text NOT NULL,
    workflow_fn_name text NOT NULL,
    key text NOT NULL,
    value text,
    update_seq numeric(38,0),
    update_time numeric(38,15)
);

CREATE TABLE dbos.notifications (
    message_uuid text DEFAULT gen_random_uuid() NOT NULL,
    destination_uuid text NOT NULL,
    topic text,
    message text NOT NULL,
    created_at_epoch_ms bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL,
    serialization text,
    consumed boolean DEFAULT false NOT NULL,
    consumed_by_function_id integer
);

CREATE TABLE dbos.operation_outputs (
    workflow_uuid text NOT NULL,
    function_id integer NOT NULL,
    function_name text DEFAULT ''::text NOT NULL,
    output text,
    error text,
    child_workflow_id text,
    started_at_epoch_ms bigint,
    completed_at_epoch_ms bigint,
    serialization text,
    application_name text,
    retention_timestamp bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL
);

CREATE TABLE dbos.queues (
    queue_id text DEFAULT (gen_random_uuid())::text NOT NULL,
    name text NOT NULL,
    concurrency integer,
    worker_concurrency integer,
    rate_limit_max integer,
    rate_limit_period_sec double precision,
    priority_enabled boolean DEFAULT false NOT NULL,
    partition_queue boolean DEFAULT false NOT NULL,
    polling_interval_sec double precision DEFAULT 1.0 NOT NULL,
    created_at bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL,
    updated_at bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL,
    application_name text,
    partition_concurrency integer,
    partition_worker_concurrency integer,
    partition_rate_limit_max integer,
    partition_rate_limit_period_sec double precision
);

CREATE TABLE dbos.streams (
    workflow_uuid text NOT NULL,
    key text NOT NULL,
    value text NOT NULL,
    "offset" integer NOT NULL,
    function_id integer DEFAULT 0 NOT NULL,
    serialization text
);

CREATE TABLE dbos.workflow_events (
    workflow_uuid text NOT NULL,
    key text NOT NULL,
    value text NOT NULL,
    serialization text
);

CREATE TABLE dbos.workflow_events_history (
    workflow_uuid text NOT NULL,
    function_id integer NOT NULL,
    key text NOT NULL,
    value text NOT NULL,
    serialization text
);

CREATE TABLE dbos.workflow_input (
    workflow_uuid text NOT NULL,
    inputs text,
    retention_timestamp bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL
);

CREATE TABLE dbos.workflow_output (
    workflow_uuid text NOT NULL,
    output text,
    error text,
    retention_timestamp bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL
);

CREATE TABLE dbos.workflow_schedules (
    schedule_id text NOT NULL,
    schedule_name text NOT NULL,
    workflow_name text NOT NULL,
    workflow_class_name text,
    schedule text NOT NULL,
    status text DEFAULT 'ACTIVE'::text NOT NULL,
    context text NOT NULL,
    last_fired_at text,
    automatic_backfill boolean DEFAULT false NOT NULL,
    cron_timezone text,
    queue_name text,
    application_name text
);

CREATE TABLE dbos.workflow_status (
    workflow_uuid text NOT NULL,
    status text,
    name text,
    authenticated_user text,
    assumed_role text,
    authenticated_roles text,
    request text,
    output text,
    error text,
    executor_id text,
    created_at bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL,
    updated_at bigint DEFAULT ((EXTRACT(epoch FROM now()) * 1000.0))::bigint NOT NULL,
    application_version text,
    application_id text,
    class_name character varying(255) DEFAULT NULL::character varying,
    config_name character varying(255) DEFAULT NULL::character varying,
    recovery_attempts bigint DEFAULT 0,
    queue_name text,
    workflow_timeout_ms bigint,
    workflow_deadline_epoch_ms bigint,
    inputs text,
    started_at_epoch_ms bigint,
    deduplication_id text,
    priority integer DEFAULT 0 NOT NULL,
    queue_partition_key text,
    forked_from text,
    owner_xid text,
    parent_workflow_id text,
    serialization text,
    delay_until_epoch_ms bigint,
    was_forked_from boolean DEFAULT false NOT NULL,
    rate_limited boolean DEFAULT false NOT NULL,
    completed_at bigint,
    attributes jsonb,
    schedule_name text,
    debounce_deadline_epoch_ms bigint,
    is_debounced boolean DEFAULT false NOT NULL,
    application_name text,
    creator_xid text
);

CREATE TABLE public.access_keys (
    id text NOT NULL,
    principal_id uuid NOT NULL,
    secret bytea NOT NULL,
    expires_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE public.addresses (
    project_id text NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    status text NOT NULL,
    ips text[] DEFAULT '{}'::text[] NOT NULL,
    cloud_ids text[] DEFAULT '{}'::text[] NOT NULL,
    local_port integer,
    cluster_id uuid,
    issues jsonb DEFAULT '[]'::jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE public.audit (
    id bigint NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    project_id text,
    actor text NOT NULL,
    operation text NOT NULL,
    target text NOT NULL,
    outcome text NOT NULL,
    request_id text,
    organization_id uuid
);

ALTER TABLE public.audit ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.audit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.availability (
    cluster_id uuid NOT NULL,
    day date NOT NULL,
    checks integer NOT NULL,
    failed integer NOT NULL
);

CREATE TABLE public.billed_clusters (
    id uuid NOT NULL,
    project_id text NOT NULL,
    slug text NOT NULL,
    name text NOT NULL,
    tags jsonb NOT NULL
);

CREATE TABLE public.billing (
    only_row boolean DEFAULT true NOT NULL,
    provider text NOT NULL,
    prices jsonb NOT NULL,
    CONSTRAINT billing_only_row_check CHECK (only_row)
);

CREATE TABLE public.bindings (
    id uuid NOT NULL,
    organization_id uuid NOT NULL,
    issuer_id uuid NOT NULL,
    group_name text NOT NULL,
    project_id text,
    role text NOT NULL,
    declared boolean NOT NULL
);

CREATE TABLE public.checkpoints (
    cluster_id uuid NOT NULL,
    path text NOT NULL,
    part integer NOT NULL,
    body bytea NOT NULL
);

CREATE TABLE public.checks (
    cluster_id uuid NOT NULL,
    health_at timestamp with time zone,
    drift_due timestamp with time zone NOT NULL,
    drift_queued_at timestamp with time zone,
    drift_at timestamp with time zone,
    verified_release text
);

CREATE TABLE public.clusters (
    id uuid NOT NULL,
    project_id text NOT NULL,
    shard text NOT NULL,
    slot integer,
    local_cidr text,
    local_gateway text,
    lease integer DEFAULT 0 NOT NULL,
    lease_until timestamp with time zone,
    is_network boolean DEFAULT false NOT NULL,
    detached_at timestamp with time zone
);

CREATE TABLE public.data_keys (
    scope text NOT NULL,
    wrapped_by text NOT NULL,
    wrapped bytea NOT NULL
);

CREATE TABLE public.events (
    id bigint NOT NULL,
    cluster_id uuid NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    kind text NOT NULL,
    message text NOT NULL
);

ALTER TABLE public.events ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.events_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.hosted_usage (
    uid text NOT NULL,
    shard text NOT NULL,
    hour timestamp with time zone NOT NULL,
    cluster_id uuid NOT NULL,
    used jsonb NOT NULL
);

CREATE TABLE public.idempotency (
    project_id text NOT NULL,
    key bytea NOT NULL,
    digest bytea NOT NULL,
    answer jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE public.invoices (
    organization_id uuid NOT NULL,
    month text NOT NULL,
    number text NOT NULL,
    total numeric NOT NULL,
    summary jsonb NOT NULL,
    focus bytea NOT NULL,
    closed_at timestamp with time zone NOT NULL
);

CREATE TABLE public.issuers (
    id uuid NOT NULL,
    organization_id uuid NOT NULL,
    name text NOT NULL,
    url text NOT NULL,
    client_id text NOT NULL,
    client_secret bytea,
    groups_claim text NOT NULL,
    scopes text[] NOT NULL,
    sign_in boolean NOT NULL,
    declared boolean NOT NULL
);

CREATE TABLE public.kysely_migration (
    name character varying(255) NOT NULL,
    "timestamp" character varying(255) NOT NULL
);

CREATE TABLE public.kysely_migration_lock (
    id character varying(255) NOT NULL,
    is_locked integer DEFAULT 0 NOT NULL
);

CREATE TABLE public.management_clusters (
    name text NOT NULL,
    handle bytea NOT NULL,
    usage_at timestamp with time zone
);

CREATE TABLE public.networks (
    id uuid NOT NULL,
    project_id text NOT NULL,
    slug text NOT NULL,
    settings jsonb NOT NULL,
    status text NOT NULL,
    vpc_config jsonb,
    issues jsonb DEFAULT '[]'::jsonb NOT NULL,
    generation integer DEFAULT 0 NOT NULL,
    settled_generation integer DEFAULT 0 NOT NULL
);

CREATE TABLE public.organizations (
    id uuid NOT NULL,
    name text NOT NULL,
    quota jsonb DEFAULT '{}'::jsonb NOT NULL,
    issuer_hosts jsonb DEFAULT '[]'::jsonb NOT NULL
);

CREATE TABLE public.plans (
    id uuid NOT NULL,
    project_id text NOT NULL,
    cluster_id uuid NOT NULL,
    request bytea NOT NULL,
    result bytea,
    applied_at timestamp with time zone,
    awaited boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE public.principals (
    id uuid NOT NULL,
    project_id text NOT NULL,
    kind text NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    user_id uuid,
    wide_roles text[] DEFAULT '{}'::text[] NOT NULL,
    trust jsonb DEFAULT '[]'::jsonb NOT NULL
);

CREATE TABLE public.projects (
    id text NOT NULL,
    organization_id uuid NOT NULL,
    name text NOT NULL,
    settings jsonb NOT NULL,
    quota jsonb NOT NULL,
    credentials bytea
);

CREATE TABLE public.resources (
    id uuid NOT NULL,
    project_id text NOT NULL,
    cluster_id uuid NOT NULL,
    kind text NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    slug text NOT NULL,
    config jsonb NOT NULL,
    applied jsonb,
    status text NOT NULL,
    generation integer NOT NULL,
    settled_generation integer NOT NULL,
    excluded boolean DEFAULT false NOT NULL,
    outputs jsonb DEFAULT '{}'::jsonb NOT NULL,
    issues jsonb DEFAULT '[]'::jsonb NOT NULL,
    tags jsonb DEFAULT '{}'::jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    modified_at timestamp with time zone DEFAULT now() NOT NULL,
    health jsonb,
    drift jsonb
);

CREATE TABLE public.rollout_clusters (
    rollout_id uuid NOT NULL,
    cluster_id uuid NOT NULL,
    "position" integer NOT NULL,
    shard text NOT NULL,
    maintenance_window jsonb,
    state text NOT NULL,
    message text DEFAULT ''::text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    finished_at timestamp with time zone,
    watched_until timestamp with time zone,
    checks integer DEFAULT 0 NOT NULL,
    failed_checks integer DEFAULT 0 NOT NULL
);

CREATE TABLE public.rollouts (
    id uuid NOT NULL,
    version text,
    track text NOT NULL,
    status text NOT NULL,
    message text NOT NULL,
    policy jsonb NOT NULL,
    shards text[] NOT NULL,
    actor text NOT NULL,
    tick integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    modified_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE public.runners (
    id text NOT NULL,
    shard text NOT NULL,
    alive_until timestamp with time zone NOT NULL,
    release text
);

CREATE TABLE public.secrets (
    name text NOT NULL,
    value bytea NOT NULL
);

CREATE TABLE public.sessions (
    digest bytea NOT NULL,
    principal_id uuid,
    kind text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    user_id uuid
);

CREATE TABLE public.shards (
    name text NOT NULL,
    capacity integer NOT NULL,
    release text,
    candidate jsonb
);

CREATE TABLE public.states (
    cluster_id uuid NOT NULL,
    version integer NOT NULL,
    body bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE public.updates (
    id uuid NOT NULL,
    resource_id uuid NOT NULL,
    generation integer NOT NULL,
    type text NOT NULL,
    params jsonb NOT NULL,
    status text NOT NULL,
    issues jsonb DEFAULT '[]'::jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE public.usage_intervals (
    id bigint NOT NULL,
    project_id text NOT NULL,
    cluster_id uuid NOT NULL,
    cluster_name text,
    resource_id uuid,
    object text NOT NULL,
    name text NOT NULL,
    meter text NOT NULL,
    quantity integer NOT NULL,
    tags jsonb NOT NULL,
    started_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone
);

ALTER TABLE public.usage_intervals ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.usage_intervals_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.users (
    id uuid NOT NULL,
    organization_id uuid NOT NULL,
    issuer_id uuid NOT NULL,
    subject text NOT NULL,
    display_name text NOT NULL,
    groups text[] NOT NULL,
    wide_roles text[] DEFAULT '{}'::text[] NOT NULL,
    signed_in_at timestamp with time zone DEFAULT now() NOT NULL
);

COPY dbos.application_versions (version_id, version_name, version_timestamp, created_at, application_name) FROM stdin;
acab8180-5035-422b-9f2a-9912e33e0568	1	1798666038624	1798666038624	honest-paas
\.

COPY dbos.dbos_migrations (version) FROM stdin;
123
\.

COPY dbos.event_dispatch_kv (service_name, workflow_fn_name, key, value, update_seq, update_time) FROM stdin;
\.

COPY dbos.notifications (message_uuid, destination_uuid, topic, message, created_at_epoch_ms, serialization, consumed, consumed_by_function_id) FROM stdin;
\.

COPY dbos.operation_outputs (workflow_uuid, function_id, function_name, output, error, child_workflow_id, started_at_epoch_ms, completed_at_epoch_ms, serialization, application_name, retention_timestamp) FROM stdin;
c3af2298-db0f-4544-a054-a86dd5bcd2fc/a0601337-2c76-4f06-8489-5d7692f39ab7	0	reconcile	{"json":"nothing","__dbos_serializer":"superjson"}	\N	\N	1798666039904	1798666040001	js_superjson	honest-paas	1798666040001
c3af2298-db0f-4544-a054-a86dd5bcd2fc/0c181943-d926-48b1-bd3e-2b650440bb2f	0	reconcile	{"json":"nothing","__dbos_serializer":"superjson"}	\N	\N	1798666040165	1798666040215	js_superjson	honest-paas	1798666040216
c3af2298-db0f-4544-a054-a86dd5bcd2fc/2cd474f2-e038-41aa-a64f-f825f2f08811	0	reconcile	{"json":"nothing","__dbos_serializer":"superjson"}	\N	\N	1798666040426	1798666040507	js_superjson	honest-paas	1798666040508
\.

COPY dbos.queues (queue_id, name, concurrency, worker_concurrency, rate_limit_max, rate_limit_period_sec, priority_enabled, partition_queue, polling_interval_sec, created_at, updated_at, application_name, partition_concurrency, partition_worker_concurrency, partition_rate_limit_max, partition_rate_limit_period_sec) FROM stdin;
af563701-3565-459e-ae91-43f52e37ec98	shard-default	\N	4	\N	\N	t	t	0.25	1798666038654	1798666038633	honest-paas	1	\N	\N	\N
\.

COPY dbos.streams (workflow_uuid, key, value, "offset", function_id, serialization) FROM stdin;
\.

COPY dbos.workflow_events (workflow_uuid, key, value, serialization) FROM stdin;
\.

COPY dbos.workflow_events_history (workflow_uuid, function_id, key, value, serialization) FROM stdin;
\.

COPY dbos.workflow_input (workflow_uuid, inputs, retention_timestamp) FROM stdin;
c3af2298-db0f-4544-a054-a86dd5bcd2fc/a0601337-2c76-4f06-8489-5d7692f39ab7	{"positionalArgs" : ["c3af2298-db0f-4544-a054-a86dd5bcd2fc"], "namedArgs" : {}}	1798666038824
c3af2298-db0f-4544-a054-a86dd5bcd2fc/0c181943-d926-48b1-bd3e-2b650440bb2f	{"positionalArgs" : ["c3af2298-db0f-4544-a054-a86dd5bcd2fc"], "namedArgs" : {}}	1798666040059
c3af2298-db0f-4544-a054-a86dd5bcd2fc/2cd474f2-e038-41aa-a64f-f825f2f08811	{"positionalArgs" : ["c3af2298-db0f-4544-a054-a86dd5bcd2fc"], "namedArgs" : {}}	1798666040257
c3af2298-db0f-4544-a054-a86dd5bcd2fc/b62c221b-0341-4a35-b541-e783932bf4c8	{"positionalArgs" : ["c3af2298-db0f-4544-a054-a86dd5bcd2fc"], "namedArgs" : {}}	1798666040570
\.

COPY dbos.workflow_output (workflow_uuid, output, error, retention_timestamp) FROM stdin;
c3af2298-db0f-4544-a054-a86dd5bcd2fc/a0601337-2c76-4f06-8489-5d7692f39ab7	null	\N	1798666040004
c3af2298-db0f-4544-a054-a86dd5bcd2fc/0c181943-d926-48b1-bd3e-2b650440bb2f	null	\N	1798666040218
c3af2298-db0f-4544-a054-a86dd5bcd2fc/2cd474f2-e038-41aa-a64f-f825f2f08811	null	\N	1798666040515
\.

COPY dbos.workflow_schedules (schedule_id, schedule_name, workflow_name, workflow_class_name, schedule, status, context, last_fired_at, automatic_backfill, cron_timezone, queue_name, application_name) FROM stdin;
\.

COPY dbos.workflow_status (workflow_uuid, status, name, authenticated_user, assumed_role, authenticated_roles, request, output, error, executor_id, created_at, updated_at, application_version, application_id, class_name, config_name, recovery_attempts, queue_name, workflow_timeout_ms, workflow_deadline_epoch_ms, inputs, started_at_epoch_ms, deduplication_id, priority, queue_partition_key, forked_from, owner_xid, parent_workflow_id, serialization, delay_until_epoch_ms, was_forked_from, rate_limited, completed_at, attributes, schedule_name, debounce_deadline_epoch_ms, is_debounced, application_name, creator_xid) FROM stdin;
c3af2298-db0f-4544-a054-a86dd5bcd2fc/a0601337-2c76-4f06-8489-5d7692f39ab7	SUCCESS	reconcile-1	\N	\N	\N	\N	\N	\N	0a92e990-0ec2-4899-8ae8-c40d6b8ba722	1798666038824	1798666040004	1	\N	\N	\N	1	shard-default	\N	\N	\N	1798666039886	\N	0	c3af2298-db0f-4544-a054-a86dd5bcd2fc	\N	\N	\N	portable_json	\N	f	f	1798666040004	\N	\N	\N	f	honest-paas	\N
c3af2298-db0f-4544-a054-a86dd5bcd2fc/0c181943-d926-48b1-bd3e-2b650440bb2f	SUCCESS	reconcile-1	\N	\N	\N	\N	\N	\N	0a92e990-0ec2-4899-8ae8-c40d6b8ba722	1798666040059	1798666040218	1	\N	\N	\N	1	shard-default	\N	\N	\N	1798666040155	\N	0	c3af2298-db0f-4544-a054-a86dd5bcd2fc	\N	\N	\N	portable_json	\N	f	f	1798666040218	\N	\N	\N	f	honest-paas	\N
c3af2298-db0f-4544-a054-a86dd5bcd2fc/2cd474f2-e038-41aa-a64f-f825f2f08811	SUCCESS	reconcile-1	\N	\N	\N	\N	\N	\N	0a92e990-0ec2-4899-8ae8-c40d6b8ba722	1798666040257	1798666040515	1	\N	\N	\N	1	shard-default	\N	\N	\N	1798666040416	\N	0	c3af2298-db0f-4544-a054-a86dd5bcd2fc	\N	\N	\N	portable_json	\N	f	f	1798666040515	\N	\N	\N	f	honest-paas	\N
c3af2298-db0f-4544-a054-a86dd5bcd2fc/b62c221b-0341-4a35-b541-e783932bf4c8	ENQUEUED	reconcile-1	\N	\N	\N	\N	\N	\N	\N	1798666040570	1798666040570	1	\N	\N	\N	0	shard-default	\N	\N	\N	\N	\N	0	c3af2298-db0f-4544-a054-a86dd5bcd2fc	\N	facdb908-455b-4323-9a56-74eca78561a4	\N	portable_json	\N	f	f	\N	\N	\N	\N	f	honest-paas	\N
\.

COPY public.access_keys (id, principal_id, secret, expires_at, created_at) FROM stdin;
HPAKKEPTDUMP	a1889827-7696-4e86-b264-7d993bfadb73	\\x01d47eba9059d54fe2d6659c0eb2f6f9d9bb7a39abe7e1e2d3bd0ac18ae0352e2b09ee6250b90a82d5c168636e9f2f7d7dc21c56134d5af16be4d94ef3a94062d869c614953cd34260	\N	2026-12-30 21:27:17.627376+00
HPAKKEPTDEVELOPER	0b65be19-1633-46e2-917b-50efd4b4116d	\\x01c6dbd1731f8fc8134c08516f1db8528b626f08a0f4109c8cc274f14bbda31931dee0b000f07cb19b39ee5dc74a50a9300ee2a0ce2661eb9642e3e9ba4b359e06eb1929782450ed6c	\N	2026-12-30 21:27:17.629492+00
\.

COPY public.addresses (project_id, name, status, ips, cloud_ids, local_port, cluster_id, issues, created_at) FROM stdin;
\.

COPY public.audit (id, at, project_id, actor, operation, target, outcome, request_id, organization_id) FROM stdin;
1	2026-12-30 21:27:17.579929+00	195100341906	operator	DeclareProject	acme/web	accepted	\N	\N
2	2026-12-30 21:27:17.579929+00	\N	operator	DeclareOrganization	acme	accepted	\N	c25eb3e8-b00a-4525-b239-e0b7bbb972fb
3	2026-12-30 21:27:17.609863+00	195100341906	operator	CreateAccessKey	acme/web/admin/HPAKQV3AYHIO3ENBUCWF	accepted	\N	\N
4	2026-12-30 21:27:17.615722+00	195100341906	operator	CreateAccessKey	acme/web/developer/HPAKQDFBWRLYZWJSCC46	accepted	\N	\N
5	2026-12-30 21:27:17.619464+00	195100341906	operator	CreateAccessKey	acme/web/viewer/HPAKKZA7FHPDPBQCAMYI	accepted	\N	\N
6	2026-12-30 21:27:18.823948+00	195100341906	arn:aws:iam::195100341906:role/developer	CreateCluster	kept	accepted	8ee6808f-5cc0-4102-9eea-2237b7f6be06	\N
7	2026-12-30 21:27:20.059124+00	195100341906	arn:aws:iam::195100341906:role/developer	CreateNodegroup	kept/workers	accepted	dba11a72-ef54-4bed-9344-ed7c44f89105	\N
8	2026-12-30 21:27:20.257224+00	195100341906	arn:aws:iam::195100341906:role/admin	CreateAddon	kept/velero	accepted	56e32666-df70-4711-a266-dd6b7f3d4ce1	\N
9	2026-12-30 21:27:20.569925+00	195100341906	arn:aws:iam::195100341906:role/developer	CreateNodegroup	kept/queued	accepted	7f6c0365-9a02-403f-9586-f8f2fa25bbf0	\N
\.

COPY public.availability (cluster_id, day, checks, failed) FROM stdin;
\.

COPY public.billed_clusters (id, project_id, slug, name, tags) FROM stdin;
c3af2298-db0f-4544-a054-a86dd5bcd2fc	195100341906	kept-72gjrw	kept	{"team": "web"}
\.

COPY public.billing (only_row, provider, prices) FROM stdin;
\.

COPY public.bindings (id, organization_id, issuer_id, group_name, project_id, role, declared) FROM stdin;
\.

COPY public.checkpoints (cluster_id, path, part, body) FROM stdin;
\.

COPY public.checks (cluster_id, health_at, drift_due, drift_queued_at, drift_at, verified_release) FROM stdin;
\.

COPY public.clusters (id, project_id, shard, slot, local_cidr, local_gateway, lease, lease_until, is_network, detached_at) FROM stdin;
c3af2298-db0f-4544-a054-a86dd5bcd2fc	195100341906	default	\N	10.98.215.0/24	10.98.215.1	6	\N	f	\N
\.

COPY public.data_keys (scope, wrapped_by, wrapped) FROM stdin;
service	c1ddc8675182d2f3	\\x01e60daa21bf9375d2d105c7f0df4645b6bf3ce6e0b7aa57487726a6a18199f1fefdae133a4a273388c5f7f80c1e162f77f98ce081775f68a175fb518e
195100341906	c1ddc8675182d2f3	\\x015689d0318865041899fc9981cca2fd15fff623c856627a4c29eba777feeff5eff1a46a145e16f78ab47aa03ff162938760f476a2c6057a8dae43e618
\.

COPY public.events (id, cluster_id, at, kind, message) FROM stdin;
1	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:19.932057+00	started	Run started for cluster kept
2	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:19.971397+00	line	honest_cluster.this: create started
3	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:19.984365+00	succeeded	Run succeeded after 0 s
4	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:20.187864+00	started	Run started for node group workers
5	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:20.199524+00	line	honest_node_group.workers-9zbtz5: create started
6	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:20.205192+00	succeeded	Run succeeded after 0 s
7	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:20.451148+00	started	Run started for addon velero
8	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:20.467247+00	line	honest_cluster.this: update started
9	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:20.479581+00	line	honest_addon.velero-pw2m96: create started
10	c3af2298-db0f-4544-a054-a86dd5bcd2fc	2026-12-30 21:27:20.493885+00	succeeded	Run succeeded after 0 s
\.

COPY public.hosted_usage (uid, shard, hour, cluster_id, used) FROM stdin;
\.

COPY public.idempotency (project_id, key, digest, answer, created_at) FROM stdin;
\.

COPY public.invoices (organization_id, month, number, total, summary, focus, closed_at) FROM stdin;
\.

COPY public.issuers (id, organization_id, name, url, client_id, client_secret, groups_claim, scopes, sign_in, declared) FROM stdin;
\.

COPY public.kysely_migration (name, "timestamp") FROM stdin;
0001-initial	2026-12-30T21:27:17.082Z
0002-tenancy	2026-12-30T21:27:17.127Z
0003-fleet	2026-12-30T21:27:17.147Z
0004-plans-and-events	2026-12-30T21:27:17.158Z
\.

COPY public.kysely_migration_lock (id, is_locked) FROM stdin;
migration_lock	0
\.

COPY public.management_clusters (name, handle, usage_at) FROM stdin;
\.

COPY public.networks (id, project_id, slug, settings, status, vpc_config, issues, generation, settled_generation) FROM stdin;
\.

COPY public.organizations (id, name, quota, issuer_hosts) FROM stdin;
c25eb3e8-b00a-4525-b239-e0b7bbb972fb	acme	{}	[]
\.

COPY public.plans (id, project_id, cluster_id, request, result, applied_at, awaited, created_at) FROM stdin;
\.

COPY public.principals (id, project_id, kind, name, role, created_at, user_id, wide_roles, trust) FROM stdin;
a1889827-7696-4e86-b264-7d993bfadb73	195100341906	service-account	admin	admin	2026-12-30 21:27:17.579929+00	\N	{}	[]
0b65be19-1633-46e2-917b-50efd4b4116d	195100341906	service-account	developer	developer	2026-12-30 21:27:17.579929+00	\N	{}	[]
7226406f-f392-4bba-8055-a2bbb75a05bf	195100341906	service-account	viewer	viewer	2026-12-30 21:27:17.579929+00	\N	{}	[]
\.

COPY public.projects (id, organization_id, name, settings, quota, credentials) FROM stdin;
195100341906	c25eb3e8-b00a-4525-b239-e0b7bbb972fb	web	{"value": "Acos+sBLtlCHqXRyDXWZ0yt05Xt7DloF3Gj+MCYr2w008gfNn+j3qWooIa3SPrQNv76eoIKASiXSHfYT40k5hvink1/VEMSimfamXaQGRPIRwFMd/VS73ciLnpWyZBxNNHvrM9s8v9Mj2wq5olwMPzpt8uDi/7K6GOwgAujcybSyoN48jjmO6blgIhvKpyrzoH1ojsO8ctD3tbIVl8MnqZeT1REEv2ouxMyXUPruQMSoyP4/etPnf5MHO/E0n3pslU3jHUvhXeH3hmflb0MwDsqVvfYYamcqRk5Jk5FVuCqqHHtKUVk2URVWM8MCFk8ewK0bQdb64vbtOZcF7nt6ZI9OM/HB8FFYa4w9nJkLxchlqw==", "encrypted": 1}	{}	\N
\.

COPY public.resources (id, project_id, cluster_id, kind, name, slug, config, applied, status, generation, settled_generation, excluded, outputs, issues, tags, created_at, modified_at, health, drift) FROM stdin;
805158a6-17ef-4e1c-b15c-da30c805d20c	195100341906	c3af2298-db0f-4544-a054-a86dd5bcd2fc	access-entry	arn:aws:iam::195100341906:role/developer	arn-aws-iam-19-rthmpj	{"value": "ARFU2sUCanLtgItazZPZ3AUo7EiY9vBzxg9h4v0lC9cG8WFbxBttw2/jqQvVJbt+Zs+NDqvd4eXhMG0yalqpNxjjKJs3X8C+bcucVpZgMiqXML5BN8ohv9OCKuhVefWf/T+bpRMOkE3DL1HE8MZIhHmXVxS/pewpbl7hevgme0HRiD77gV9so29Oo1T097nbwAAJxPruh/T64exBI90eHR4ITYXeM0WqEk5cFpGJ5nrxY8nnX7uo2+8/cOsSddSonHAwbFFIU5FDwzD/Z5Gnvjhp27bZEJJF4vdr9vBITyejAZQQ7w7E8Gz4PdiogahnxiJEQdk=", "encrypted": 1}	{"value": "AccUAYLa9BhWCKT5UxCxUwu/g/bd0vI4sYRGlOfaYY14y5OrBCkAxKrnnvt6cMjiJJ5aJIH3SNxI65d9M9p3ytwTospy4PhtkR6xuPuhV7LgX4n1/wKnfcNklVUhuJJzul63yxRDW8GYXesdp/CrteMaQtbDDSo7O5P9n3vPY0re5iq9GxT98K7zLbTq0G03viP1EMabuYjdO91+N/9hYCGv259dwiYeDLaam0qbD4QfEoTFeIttAEzow2qyJtWIOXovsoLYzTPM27LvSOUw2H3DK3EVWNX5XrG8BuFFsJKJOUJs50pJOLA8okXrVJFy1j2rR5w=", "encrypted": 1}	ACTIVE	0	0	f	{}	[]	{}	2026-12-30 21:27:18.823948+00	2026-12-30 21:27:18.823948+00	\N	\N
c3af2298-db0f-4544-a054-a86dd5bcd2fc	195100341906	c3af2298-db0f-4544-a054-a86dd5bcd2fc	cluster	kept	kept-72gjrw	{"value": "ASMCoBNLsb6IM+S4KR6iwxJbQel5QzPtVF29Ow9PG9osaqu6xnDDAAFdPnQxTOXxjkLtomDl1EKJ11lc7vCmAb/M9bOaTqZfjFmIogoa/ur5AsteK+jujUBXQiAWvKQlmV3I28q1Eerb/En2BeDFt2fdggamSk0clWUH0PjKur/8f7dmq5pC5VhZkvNSjcpSyzxGHrfaPTWYwBFOXUBkpiUjbGCmrQzAVG5iqdsYQAuovLNml03R/FhkZWTk+1+msQexGHkkx4iEIGnGPBd+tcE8d5Cei18W/faTojIUcXbTVuEsdg2yV4bfNL2bBwFP+uWvXlQlTq9PyxlFKG1sOLOxVT0bbbgu5KYs+jLuA9MtCc/fLzboHVcL3rCcgEKG1ZxkJxJI2g2PDXpDOpfgROhvF84uPVADyybbZ3qrPz3+vKEpCAGbpxonET0VaOu3pVHYiACC+STrpzZdWwNS3++IYWQWJVsbCtR4jxWnyskqulS85Hk6nbqFV1ekQm0i+k4Pv5JBOq00NQipZfrPht53CyZzlNtRLxBS6AqNXi1JcGX+fU5YAPuiUEhYOBzMAKPvIQRUWWQQQhQTDMx5HhwJE/DJsuTHQYGnBvAJHYo/BBdKceiy2Q86jveF6nQDqi878QM4wkwHCcxsbgtozZs6JLQsGd3+x0f+ZHcg11Akea4P8okQ7ABJJIkhB8wQoD2gSWZfnag7V3WLxDdA7p0VTMXFxGZm/Z/reoAv0fnyQ1Y51BQd6Pre3N8EzCja1OzV1nh9rL4I/hcrhAaf/7PcLMB3FA3j4FeqEJ1BLtZQgMUce4ZKqEWegnCC92d6zGmtPPnT0DcBwyk5q2qubzqL5orhUmnRgOCp3+r7R3RhwaE+eOo+81SeHF2k9pdz+phFnKTH5U6dIzE8NWpqzoFEtl55nE3khKwziF7wn+BSWmnecIqbZ782m10uNlkLMge8MHRWjJOTy4JXAAOpt7cTyjpza9+AE474bPBaAxKgxoweTUS73ChLM3Yc+hLOouUZ1UFLFP+Z5/tFV/YH2jh6n2aIRVafZ5CYh3TyhBIoJDx0UZ2TFxUazALAhxqed5SNWmgnyyZPq1K8ySDzc0308MTAG/DBQfvUfJJVz0K9gEjkfpk/7gN7Rsx+pEEc5bu5/p/a8oMerYwUEUCOe7O2zxxjMhHi/0Ahw3y7fssmoEBvo2VcFIe6y+D3Uimnk85cth/aED2e1pMHk9xH2oEZKZOayfkNacEeVkZCLaZQk3Qs/ZSTbnjHDOkv0QtprAjZ8F8Yzxyvov2Bpybafqer3t23xkVfW2jnuS3P4jvaGcAEDd8y0JvzFTSJnWqwMEoF9g2HSfqRGXFvfZ246VpoF7gJ1Qr4pzbRu8ldlrMOrO5NztDLbtMkSMZNva+TbZbwjDHZBdvJHi13wcsoGtr2bw==", "encrypted": 1}	{"value": "AXDSDLm8pwuTUywnCqPXFcPSjtOKnACIQJDEGKNw7XZ5tccZ/0dy4udSfXhUQkHboSgXu4TZyYycA59Ih/30jP4hMlBfLesn/ZCCiY4ED2nztG816WCi1f/cpQpCyo5MpclOq4OUOMnV/gRzyDU7xeg8fgFosP/HrLiTr1z8slzihYaepmmVFqBMSP+7zwoIG9CjoTgm/z6b9jcrB3/uwgwQhOCPLQkq3uKgOP1LIXGTl6GlQW8UCfSMeL5wo4UsA+Y71szKUtsm+WSHl79fMuU3btAW9u+uK6qiWUk+m3DA045m8Ncty8J/1W8VuTzTwVv0zoXMLUjXbXMGVb4CbQJU5N6RZ5Lmws3omDo4fLAYF638d52/v4tc3dnzKgPaWMirD42nibBOVc+Y/SjfoYu/7suG4HVq5Q0wTrrKwsGfNivrp3APoCo183tfjcPkkUi/4GpK1ZgiJ9/f8fwRjAFGhNNJ8PjjaVkL+uEIuq0dpmU6NT0SDXqTH1oC/g6ARFj2IiQ98ue2z9fKn4U4XWSFqum0OGgOWBMx/HGNmDXRcIqsWgdgMPPR707Mwnho6mxLH/117Tc3/WGJ8hZkb0CWCQqsfF1Ibyc7plwkTsw0Ssa48CK0ceMUV1J6EzI8rKEYsFItID3lYyV90a9BwD3Cl3yMEQfPsp49YfcwE17A+IGppZ+ropYiRYodKkY9MTV+dsC764/7sKxO/EfUncvOmiomPFp2WGZz2Trmgva9mwdVbdY4zNTlswvHQvZJZzUwOISSqPWx+UibAytWI06iPeZxWwm9N12Z79Oa1xAUMfMOQ5ZGIYrUs2gOX5eIWL3hREQ6bv4aTss2c29bHxk+7Uol2p2XcxRk6gn379d1XiAou9V5Dq5BsPVcgPKMA0j/vn9t1QqNzsEszWrpfMy8bDx52FFy0NqZgnRW78WVuDWrq9GZl4yrlfqizjFwS/azIjmMPbNQoBTD8gzBGhVbSE/vXV3wAkvR9yID8MspLdwCb5S8XfTvm95NFY3Ir6Ow1J0cdEvMRGT2GA0sELfCnHcaEM2pxvmahkPlqEY0G/xk/mgmCEYeWl9o+3ZHK0x3P6vsgQ5hFNWkD41vdJKObPeRNYREEUVAYTTEO/B+iSmjJN+1qXRj5UQ3fmg4YGRD6Hy3ioLa/sYGJPxAB1E5jfCDYod0x77OJK3vcUCG1bUsMGbSOkLHrf1kYLzD4um6Eqgt5n23iwJdcfzo4iNgfMafwjAHeDkRCgK1F+3tNai6iiTbJA4yXO2rcbG5uB3kiZI5q38DWyrGUpBchWanA43Q5YLn62D9xKDdHUnlkxwZWArl2tWocKPzCqZTpyy7bQZYUVM1Mt2HIzLxV134tr1pRHvmbBr92x7JU3bXJfcqkCq+XH/+zIKCVDJvQHq6yTEKgF2oCktokOqQMeILdg==", "encrypted": 1}	ACTIVE	1	1	f	{"endpoint": "https://kept-72gjrw.invalid", "certificateAuthority": "YSBDQQ=="}	[]	{"team": "web"}	2026-12-30 21:27:18.823948+00	2026-12-30 21:27:19.989822+00	\N	\N
39bdb61e-369c-4151-a991-80d3855b9372	195100341906	c3af2298-db0f-4544-a054-a86dd5bcd2fc	node-group	workers	workers-9zbtz5	{"value": "Af15EYoozZwiJcAuF3hCHR3zc4aMMPqHEv6xO6ZZxP/tHJGqs7V6rhzB4dB6QfY2Ob3dR+CXsnGoS8pG5z7rKHL3hC+79Oq6sTKKy8FOmqzDalRgInzS5SbuDpi0z8I9UrXp3sH9RX8IINVYqn/NI6xT4wwRQAFlMJPURWdXYP3Wo7uJMZ+GEz98n809Q2tADzNsUBwlTctEylcXBOprzChVOWP+WKJ3s6bfRsJe18/rXqix36vY+CsvtgTBjlSxGsNNV02ygetI04i9tUvTCFNYEF0SJXVBwnUC++iqAF6MCxblb9gngMSp1R6QoJ4YwqOC8Z1V6sEA5xZXh0MQO254pSvKpawwh8oPNfi9aPCoGyB+qxHF2ivHLFnhv3ORFG/MLK7QQMNqMFmudmGq/mO/oNX6+w834pTxxkSNHhTlE01xHBi0GkTwk6+6n4elyUBq5/AKnd3dld7b87ZJjDoH8a0pcT4EJv3BJDhGJGAIXxBLWW2G922vudOOPFLvFcRj4Q==", "encrypted": 1}	{"value": "ARwYFgtnpjqUyPWRDXr1/FR82aEzbohd81dN4gZRTxHf/0Cg7xCPUYn91OYLo/0FdgFXUazDHRLsQWrgVzV2U9zFAQFePsDmZgFZVxmNR9fT4x9OpCKYNv6SFouMmg3R2+63BQu7sI9O+wJu7O7W5rProC7uU3yu+F9fpFp+SjPeH73eYMaAkgWkLNAkzbL9ifWtqhaliT37/Zl12uY2LPKLxzAf7LtjwFZ7mtSl6I3cL7+6f3USAVjx/hUJC6f1pzRsyk5urg3K9LOsNawUomPt5bLsj/VkaqCsPfJQmgYrltxAjYAmh9TYls/6upEWcB0BJ/j0+Oic0KmO9OjAL9SsPTOsjkYEwNLJatXkv9aYaye7Zbg8sHv83y5tWqwsne6bbXSS/59vlSOUzq1ztAE02dXgKIvfJfR2VLiwfF23U84WUGWYTi7cieDrjkVOJ0s+cCJhu68zpKcEZnMec/blPPL0+j/MID0FLLoMwm74ehhBt+qpy+fir4TLbJDYM1gvWg==", "encrypted": 1}	ACTIVE	1	1	f	{}	[]	{}	2026-12-30 21:27:20.059124+00	2026-12-30 21:27:20.209527+00	\N	\N
75f6935c-d206-44f0-ac25-928181bc5696	195100341906	c3af2298-db0f-4544-a054-a86dd5bcd2fc	addon	velero	velero-pw2m96	{"value": "AfnmAaxLteVzyCGFVx21iVvPgpLWGIsYV9x6LENUCGXYyaK0QnJtSaUEsC0610LWTBzyVD8Rgg9D61PaXOfRPqZwPXV0+VQJKVsiScv66IDuIRiAvh8xFrLeqinj8q1l6Xp7PsznT6Yicm4DnvuZt70yEaSH1ZPdumFWX/GHRoX+WWv9O++3IwbIQVjRVraLo7Uhf6sDNXJI7lQd7SdjgoQu19tmgxdiZIlfV+PNM4WkTf+/do06Ir+ixaIcyw/NMuf4kWyneymyNyvaJ1wMM5sNFp2aLWc6gX/C7R8GzWxAwjr2/CWtHQ==", "encrypted": 1}	{"value": "ARJN78sVuFYPFyV+26uHih2512uKDrvyuKxEX9fAQT/QsaUhlORg7d3TKqX/gBwHrXvLv8qp8c/2RIP1MTNspqbptq1BkJ+hEeZw8pi6knKwJC/q02ZjGay7kXG+OkDBmZidheXmjp5Lg2OBMrB08mtokKHIX+D34j/DUVrarTIZxqR5JtDBDxZGvyrOXpLQ1JjFq7+K8RQyxYDQxeCitVuQmeysIgTK14i9m4ftnj41ZXuD9f3QOMnsLEDcHHmLpMmsqfldRECXzFsJ4ZiMbeuzkiQkydD46YzciN8ESFlSQpuj7EAm1g==", "encrypted": 1}	ACTIVE	1	1	f	{}	[]	{}	2026-12-30 21:27:20.257224+00	2026-12-30 21:27:20.499858+00	\N	\N
5a1b84b1-74dd-46a5-adf8-b69d521a75e6	195100341906	c3af2298-db0f-4544-a054-a86dd5bcd2fc	node-group	queued	queued-lrvkgv	{"value": "AdfxbNDUEQw1sLFuRf2A2M4a0hRODo3UUEAALzgw/Z9KB32++PZEikt9jtVHtvmjV2jWYHxS6k7+Ln+KDt7Y/ok9qYXa3TPB3PYaja/ZaopTIql8vhkgginIPClVazJIRIkJTnMxFRjhgYZIyTl0gLTFE4PgCN9GRoRwsyhA1k9//bLrYFB2xYuGSgl+5V+IumnAmoXKd8I4/Imc7p46Hpwb4Yl0YRQIXAeAAcIOksmLD4HQfPiw4swPHsNWpK9nK5Q/bD1eJYrXx5mmCm2s7mQdIrhZYm8BFzwSjKMxIwmXRK8l/6DtZE9ilZxbczF7ERbR4iLC5TSc+d6cht7K8/ZkG8QNmFMwXhDuaiRf+2Auz+bE9YGnv8yFuEPU0VVPZnezIabVRnVEMekZTfwpVMP80FLEeM5Lm3uEnpE3fup1hjXkDqWH9KCjIIz6riBzNMOLF3BpaAJkLLn/OBSsSrc+IJYaPcKZ6DBmJZeqN3OBbHMBBcVRxioarqflLykkWMgQtQ==", "encrypted": 1}	\N	CREATING	1	0	f	{}	[]	{}	2026-12-30 21:27:20.569925+00	2026-12-30 21:27:20.569925+00	\N	\N
\.

COPY public.rollout_clusters (rollout_id, cluster_id, "position", shard, maintenance_window, state, message, attempts, finished_at, watched_until, checks, failed_checks) FROM stdin;
\.

COPY public.rollouts (id, version, track, status, message, policy, shards, actor, tick, created_at, modified_at) FROM stdin;
\.

COPY public.runners (id, shard, alive_until, release) FROM stdin;
\.

COPY public.secrets (name, value) FROM stdin;
webhook-ca	\\x01c914d639f587451c67aa5266a3383fcd32a2e5cc95f0cf8a85267cc8062e7d7e797a41e91256bd060da1c0042da1fa3839436a778c7394311f6e2ac01408417effb7526ef1eee4b72f85e0e110a811a26d5215c86c8ad7a55df75ef77655baa6f81e034509f8aad5a88d1eebcef370bf90a895c12af4b70726b1bf8131ad1020de95550ecc98fc5efc6d22fd0d916cec3a05b3a5e36d9848870276d5ec2f147af5caed8d411c3014bec0384be0885a9bcac4242797f04801e50b606546fea3956d91a0d52f650df76320fc7222bb2ccdff7ec54c7354822ad00bddca6f58936fc8c2dcca5062c9066848cdf65e162092d670e5b3ea77a6d682a09b8af1788c595ee799455682d1d88d85f67cb6588ed5c339e2a72bc25428632a0a1fc550191321c178deac0ae5f79bc46141fcfbd24852b344e6859c62f2afa348fc0181008e34126f73dd07699798da878019bbfb8310e324bb4154988fe19cbce9e42c4af6644bfd2d1bc44ce2fc4bfa8fe0447dc3cabb0621d6168cacb639a3392765c7c4f362fc7a0fc753633a16cb851154beca4f5ec087db3398532d0ce31b6b5e07672be6ee190df5bf72a1712505b997d8678eeee431d91e063bcaa012fe3128c6e54e379167b33f6b5fb7bbf68523785e2c71f01be63b4b7d5031d06f475feb14cb80b06d5858145bea36ce203183501c4a12de9d733e5d9a6b0a712c105f527c3fea02f4b7be0a0098e6cbd9467ba61b6921585ca8c9b6afa39347e107f80b56dc3d18cda56442b9a49172406b410e2df27d2c0ca82b09d09fe2300ae260792df47b91fddc3b0daa6ce306a6490bb79277f97fe260ee7cc201facbb628b46b34cca093ed1a603e08f76b1d39a0c8a79241f6207c19d7ea3d8042cbccad7645aeef00df9dc25aeee394c51fa3a4eb85a1954678aaca3bf051ef5e633f200ed031e9e5b9e6aa05470de9f28ad15cc631094c3ba0c261ef4486f45d7cba0f7705bbd714540888ce20d686b1dd00cb171804027584125f6f860675d0e3d2e22a3fd4cc3993c7b5f187b5633fefcb2bd04bd92055ced9589f878aa02d28c0c569eb7773d16b724e084f41dc45535a36fd1b5c17a04ab7db9867
paging	\\x0178aa6757a57c6e6b64d3aed5327e983d6c1207efd758e6d190e4f27ff2b2cb7d4abac41248ec1920ae5e9377b6b33fd5314b007686e6465ea4c0f6798d57d36d5c02199a1c2bd46926b7c1d42bac662e4162e3106c3e862c0bda4b65
\.

COPY public.sessions (digest, principal_id, kind, expires_at, user_id) FROM stdin;
\.

COPY public.shards (name, capacity, release, candidate) FROM stdin;
default	500	0.1.0	\N
\.

COPY public.states (cluster_id, version, body, created_at) FROM stdin;
c3af2298-db0f-4544-a054-a86dd5bcd2fc	1	\\x01b665fd6908b77b36d962173f81329b9fd7ab8894ab981191f5f3db41ab2b415e352ed7e39f2be97f304f68f5c96767d399be30294df250abb718bcaf2f8250b50978b6830a526f3ae6c43d927993fd48f5780f637e91cffba3d95d7dad98cee68cefd36ef16e499df5fce774b7b2571660684455d8382a366b4aad4e444c79ca3fc3d5d83a77fae45351297d7b1fb6e3ed837bf3ddf49d88229b5112ab80f4df621b7af566003fd7fd38ec690a8271e05a4cdc198677cee7b92f858a21991a8b8cca9279da1c6ea4d20bc0fb9bb97e1d0c6ec3f76c2251bf1cca73be7ef129ed546572b93ea8462ed8a290ceeb0cb374a79fbc32f9cbf89da0e1bef8fa4d64094dafa265758703b010f9ae0294b0bc54187061f10453ba7c4037966077dca1b42b3c60577ebf886c0b11da60a05a1efb2d2217fd8e41297705b0c1b1c4070d5eac30df207b39c0154d3cd995539f3ec74b12382e7a5c96a3744eba216f811804fdf041aa28deb4bb2a831863eab2a86d8b8b70463410fdee22da706d05d20010b7f614a0ce1fa901d87a6c8f6d205975f88ba17b12e177287c7a71ceb24a1fc459c57a7b5867efeadea0012c28e127a72e148b670ef3a47cc98407f6130fed6afd6d4c1e5f869e58c9046ddd1ad6fecd1887ecbaa1f8f444c5ebf69016895e4c5c1c289f9b4a73655a8e450b6668c031f31f1dc375c4a89153da4ec7612da41e67a0c7aa4b20bf8c83e5b710355009dd90432f8719f4cf8ce91176f8cec5a32ef8d405ce9837234c22a360623a978218bb717866c477b37d6dfab267e0a050863d38f8308f5a07a957454a7d302c52226cb39894ae9da4bee808e654eab15e19978e5815262f1545381db20c31976d76ec64e3ea6f05164e42fe82c68f172cefebbfbf53113c08f929eda63dd8b8b7c120f310221700ede98b0373c959f935a1906a19575dcb831c9a81d34bf82b8f2dec241aa151ca31a7c8c4edd70659ca4584482155315fed68d77c6169322ded15291140442d93a16344f76c6820ae69aacf83c1a1b2577ac29f07db0cf7b3ed78f9d65685d4aac5d6d322aa1e946ce9115d3465dc92e44e962e7cefd7af1305f752019f841c6b903d69554e723e56c6c3c272bed10b82fb45e8537406ebe453f2f74e9801325847969cc1d5e668f264c9066ef9d3e640cdfc252500fef7c1538429a1db3f0214a3d3cb94de2b420b080b9fa0ad90109f639f2aca91b25ed144bbf0d702709dba1fac17422dcec16a8bd2c3adc9b87065a2fdad5f5d6345fec7e1b25194c49a56e6a62c5e161fba00188312cb26c696dfb9edbf9c29266622368e483ffb976d72a53fc0ca0bd6615f5a4ca86706db49696183f7ff82fa0e7563267d29d27f9c90605676a067ee36b883a3d7d208b67b	2026-12-30 21:27:19.971258+00
c3af2298-db0f-4544-a054-a86dd5bcd2fc	2	\\x0183ccd3390b8ae3010afb9f4ddc080d20a48357547345612883417779a72b0de3468431c90fbf957413d4a2d69bb8a91fb188f0643fdfb3ca33a3a1c64746d9ed95b976980a446a1dd16a05b3dd62bfe85834e7fafd9425b4e76106b2751d9e939d56c62420fb867dfa23d9e087cb2216c67a333a82221dee7995d89cd96f6fc7d6d1bf5c3be43be907701f656d1aceadc89e1f169e28bc2d9afe498db3f3d63beed6f6dbab252be0be945f8cc99827b0e7e6a5a9f1b0985bb662744f56781f8cf326a71d8f100e72f9618c855ec6dfb511fc1fdb58e146938c54b3287e924168be387c333d4ce7c9b52f40682f610d94b1c562a92654fe6756184a424a777f84f377c05132ea7f0641db030e394e6ecd439a3bdf36f3b2dcb06d3c823a8b8fb9f65c8f2e8b21d5b2fa027ac384f299c188fad6c2b8b00d4a9a477ae7b73cee5441493cfd637f995697721a66ec35704693e0ed1559fbf53552e2509daa12d695a7a99ef1977add86937adc5943b52b2af223948f982c645212c51a391271ed1be3c6b87f4e54a1038916f29a4bea20598da3e7d8a0e932eb101a9e0d42e671a93464ce1595d31bae525f2a9999252b28e44754230e506cc3838ec1925c3496baa27f6cdaa7bc8130a1881f39820674380ea5c9678393efd76e1bba21929b3050dea36dc66b805b0cd59127e24db1ddb071b3236ac4def779633451848fbc364f133b7bec2b0fa1266853713794092c0a54a01b613feeab9191b8957453f303a53fcbd3e7a5a3c031b9d127b3c9a04a498ec0f807f401215c2fa12ec8d124f82312127a4c03951b6065e467cafb398c7988b2c565a8790c8f0246945688489caf26be691783501d81c9239bbe8d93b5a0c3d96d42c0855b54f0361973d9e515d558a43ac0a27c904047e44ed3319963a56ac789f079bb491120376af4b2b8798ee018ad4da3c2136b3bb73cd8e510f3ea27b5e5e4a0260a7a44982e54ca23ef3a3bde1b95f8715b3425c30999a25bab1ad67b546c3c6a298b727ea59bc450f979021305c2357f0ecc1c5a4b3c88d4172bef65fa4bfb1b4d4555dbb4b3af9e1e1db4099822bcb7849f1211943841ae179ed2e34400a0dd1125f7fa6b2bdad6bf2a3b87dec7686348217290c57850dac0eef22795ac281372c6d4c48bd08b448df4447af247f3b13823b48d9b35ecddf13b623eedc6413e2ab5ad81d73e990e6eb74464f00427933ab9f42bee3a6d4db5735246b9d72740f890a0f4cfe1928414a5057386f36534650099353492eb3d66e392583c9e10eb9b0726b21d67a0976a22f189ef66e4466730a744633ea2e9d94b73798b7ddd4d4ed7de5590a4a9eb40a55fa457c70fcd45b9b31aea73c8d11c84c66636b9f510b750dfb9f2110121422918089025629904a8edd7e53824b18258ec413f3b3f753b98caa4ff5a1d6b6156ab6746114759c29cf6284ddab8a08d5e46f2fa6957bfc4aa85cca82a2788556a2644bbf02a51ad5f80dac0ca1064786c63ed6ccde0bc92a5243b462614832745b27fbf62d6f25eeb192ee8d8b65ff53a596daa02349194dc360ffb7062a169ceed47f3ea6e8a7ceb885bdc010ea7a611ad68b557cbecdef1c0e30f21c7e0e7cbbacbb655e409e74a659f6e84b866011ef30b8cd6fe967e17481d9b	2026-12-30 21:27:20.199399+00
c3af2298-db0f-4544-a054-a86dd5bcd2fc	3	\\x0150cc3d01b2939283fa4da0abc2a70532fc1820d69889e3f2b5a34476027407991f271640f92d85ecc668245a5eab9c304f283aeabf69f0f1e732f0706235aab29e06d861ec2b7cc32ac6aab7bbd9618098d21070c168e8f4e2dbb616f658022bf51fb95266628615bb7f4ca2519656c8bd36d74597acf7f38bbbc6bee9e6c37be48f11443bd8b33e927e5bba38aaeafa4512efd3db67fa8ca164bb41d89d02bf69f7dcb457ea84660272fea0800f69b9cb41273221dffa7cbf14dd23268a5285e7e8fc211082c72b6a01b71e8ea3574d18a3edc4bb7daeb639b07d543e66f437c5cdc08297bcaf937ae04855f7b3a1aeb80ec3ca94ae1867a1fb537a2698197eb43046207fe1f98f09c5cd086f0b388fdf531cda10985914f3051561ec9212047a859ef848a73161113cd2d66b8659fc2308c71bf3e77b0c8a3b0b93a7e71ffe23fbeec4d5ad129f53bfbd3cdecb53e5fc3eea649492c618346c975f3f08e0a1967eb0f94a0d611ca6fe0bc18db3de6f2bdbb2b6014368c02ded4dc064f3b687bce990470cd1fae5cf2a9de34b294aa2654ca4750747257d28805c62655d9b5aff8f1f2faa5ea16f4d3c2fbb3ee3af02f27918fbb423c9b7fdca13974408f3b789292a5bed5f268357d7c8aecd77d09f068c40515b61aa9814664261075ddd81a65686c626c888915a0003c6e9337a53bc3b0f86c82978ca3a807274d696c2f25a90eca27c589ac26fa53dbabed1ecddc336bb02c77ed7ba3dd3041b89e58c83d79de450db90ad836930f84616eea994a7e585f3aa3d141ef4ca22e888392a9e3575910ad1b28a9d6dca7f3dd6dc1c30237cb266540463617aaeb6573b1aacc8fd9d459199ce55f6baa2216bc62d0852b639228713684d3089e581891107680e722c59029b3182ee68e8d218bf1597252f49b2c4c7081832a0584e2033fbe401cd1c2f954e9cd9e62ef4a30dd65a037ba008a840f8270426900462c4f39ea6e414e7555e62ae2a310b54953ae65f71faa4c64118d7afbe98820a5fa7d24c5b5b3dafbec00f270b02dedb73abbb590795403fb1056b63474ee7ec0c7e5870304238d5160612ba2f8d96a417a3b45b45d5934cd7c60af56cdc589724e2ed0f4ad8673102932182602cc0d0438ee9e3fe1b40d1e9d7df37eea58e9822a23c56036e8636d48c9b849cb78468e2e3b825061ad1548e69a542657654f43f45f4f739960e5f67a5ffc96a67714fe1417f634e3fece5f20348ac4e5a49d916ba2f003f31bd6df90907eaf070e148deb93e95ec1bd1bdf306e8628e77b613a88e46668a2b3f1b7d15d6bc26f97fb21bc9dead2dcece88ee5a015d364d336c8c379a0de189a18392b57383685daacff2fbf8c013c4bdcdf6a156158f35c8f126abfc4e89e46a04a80408a17072a7f1ac7d32ca85c906b1089ee81a9e5bda28d6d7af66ebef3c9db95e8986f1a3798f082de5784629f355941914ff6cc76f05dd250c2cf50345f1fcfc11ae7a41e368525f59f0ae1e0895ffcfcd01583cb36a2208a452dd4ab823b9ebafd541a15fc184fecf1c7ec346316b0eab6484dab8b9dd81f31b16927366870065457df5c9f577afc397d5fd881ee4b5880889c931e390a5bb71780d5540227e9124a0a446af665395884ca54bc04ba324fcaec1d07d90bee19cce6c51397cae0dea6e4bc7ee488959712a963c2582a5e7c215c574946d1d705eace0446de80ec77a30d8dc188aba6143493e64401b2b01b4ccd122906b6d465db2bbc2be816d66a8956c30d7c0d282ea27a9d670bd199be2b1809af7bd3d9cc9e9ff92f055af32ac7c1db05f756ddfb146336f76430c92cb44d3e68ed6f0d4ef06020eced003836d9f3274554bebae945f0bd8bb5ba2ebdc4aa352134ddfe6c6f12a3e6499d6580fba1f0fa211a13b78a2686d09a43233ba1a605643cd4c6d2ee7603512cfb28a2ca2f16f8e3cf33a2c405da791dabc0d3f4e53ac8f420829121828498208a001ed	2026-12-30 21:27:20.479018+00
\.

COPY public.updates (id, resource_id, generation, type, params, status, issues, created_at) FROM stdin;
\.

COPY public.usage_intervals (id, project_id, cluster_id, cluster_name, resource_id, object, name, meter, quantity, tags, started_at, ended_at) FROM stdin;
\.

COPY public.users (id, organization_id, issuer_id, subject, display_name, groups, wide_roles, signed_in_at) FROM stdin;
\.

SELECT pg_catalog.setval('public.audit_id_seq', 9, true);

SELECT pg_catalog.setval('public.events_id_seq', 10, true);

SELECT pg_catalog.setval('public.usage_intervals_id_seq', 1, false);

ALTER TABLE ONLY dbos.application_versions
    ADD CONSTRAINT application_versions_pkey PRIMARY KEY (version_id);

ALTER TABLE ONLY dbos.application_versions
    ADD CONSTRAINT application_versions_version_name_key UNIQUE (version_name);

ALTER TABLE ONLY dbos.dbos_migrations
    ADD CONSTRAINT dbos_migrations_pkey PRIMARY KEY (version);

ALTER TABLE ONLY dbos.event_dispatch_kv
    ADD CONSTRAINT event_dispatch_kv_pkey PRIMARY KEY (service_name, workflow_fn_name, key);

ALTER TABLE ONLY dbos.notifications
    ADD CONSTRAINT notifications_pkey PRIMARY KEY (message_uuid);

ALTER TABLE ONLY dbos.operation_outputs
    ADD CONSTRAINT operation_outputs_pkey PRIMARY KEY (workflow_uuid, function_id);

ALTER TABLE ONLY dbos.queues
    ADD CONSTRAINT queues_name_key UNIQUE (name);

ALTER TABLE ONLY dbos.queues
    ADD CONSTRAINT queues_pkey PRIMARY KEY (queue_id);

ALTER TABLE ONLY dbos.streams
    ADD CONSTRAINT streams_pkey PRIMARY KEY (workflow_uuid, key, "offset");

ALTER TABLE ONLY dbos.workflow_events_history
    ADD CONSTRAINT workflow_events_history_pkey PRIMARY KEY (workflow_uuid, function_id, key);

ALTER TABLE ONLY dbos.workflow_events
    ADD CONSTRAINT workflow_events_pkey PRIMARY KEY (workflow_uuid, key);

ALTER TABLE ONLY dbos.workflow_input
    ADD CONSTRAINT workflow_input_pkey PRIMARY KEY (workflow_uuid);

ALTER TABLE ONLY dbos.workflow_output
    ADD CONSTRAINT workflow_output_pkey PRIMARY KEY (workflow_uuid);

ALTER TABLE ONLY dbos.workflow_schedules
    ADD CONSTRAINT workflow_schedules_pkey PRIMARY KEY (schedule_id);

ALTER TABLE ONLY dbos.workflow_schedules
    ADD CONSTRAINT workflow_schedules_schedule_name_key UNIQUE (schedule_name);

ALTER TABLE ONLY dbos.workflow_status
    ADD CONSTRAINT workflow_status_pkey PRIMARY KEY (workflow_uuid);

ALTER TABLE ONLY public.access_keys
    ADD CONSTRAINT access_keys_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.addresses
    ADD CONSTRAINT addresses_cluster_id_key UNIQUE (cluster_id);

ALTER TABLE ONLY public.addresses
    ADD CONSTRAINT addresses_local_port_key UNIQUE (local_port);

ALTER TABLE ONLY public.addresses
    ADD CONSTRAINT addresses_pkey PRIMARY KEY (project_id, name);

ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.availability
    ADD CONSTRAINT availability_pkey PRIMARY KEY (cluster_id, day);

ALTER TABLE ONLY public.billed_clusters
    ADD CONSTRAINT billed_clusters_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.billing
    ADD CONSTRAINT billing_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.bindings
    ADD CONSTRAINT bindings_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.checkpoints
    ADD CONSTRAINT checkpoints_pkey PRIMARY KEY (cluster_id, path, part);

ALTER TABLE ONLY public.checks
    ADD CONSTRAINT checks_pkey PRIMARY KEY (cluster_id);

ALTER TABLE ONLY public.clusters
    ADD CONSTRAINT clusters_id_project_id_key UNIQUE (id, project_id);

ALTER TABLE ONLY public.clusters
    ADD CONSTRAINT clusters_local_cidr_key UNIQUE (local_cidr);

ALTER TABLE ONLY public.clusters
    ADD CONSTRAINT clusters_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.clusters
    ADD CONSTRAINT clusters_project_id_slot_key UNIQUE (project_id, slot);

ALTER TABLE ONLY public.data_keys
    ADD CONSTRAINT data_keys_pkey PRIMARY KEY (scope);

ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.hosted_usage
    ADD CONSTRAINT hosted_usage_pkey PRIMARY KEY (uid, shard, hour);

ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (project_id, key);

ALTER TABLE ONLY public.invoices
    ADD CONSTRAINT invoices_number_key UNIQUE (number);

ALTER TABLE ONLY public.invoices
    ADD CONSTRAINT invoices_pkey PRIMARY KEY (organization_id, month);

ALTER TABLE ONLY public.issuers
    ADD CONSTRAINT issuers_organization_id_name_key UNIQUE (organization_id, name);

ALTER TABLE ONLY public.issuers
    ADD CONSTRAINT issuers_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.kysely_migration_lock
    ADD CONSTRAINT kysely_migration_lock_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.kysely_migration
    ADD CONSTRAINT kysely_migration_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.management_clusters
    ADD CONSTRAINT management_clusters_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.networks
    ADD CONSTRAINT networks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.networks
    ADD CONSTRAINT networks_project_id_key UNIQUE (project_id);

ALTER TABLE ONLY public.organizations
    ADD CONSTRAINT organizations_name_key UNIQUE (name);

ALTER TABLE ONLY public.organizations
    ADD CONSTRAINT organizations_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.plans
    ADD CONSTRAINT plans_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.principals
    ADD CONSTRAINT principals_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.principals
    ADD CONSTRAINT principals_project_id_kind_name_key UNIQUE (project_id, kind, name);

ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_organization_id_name_key UNIQUE (organization_id, name);

ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.resources
    ADD CONSTRAINT resources_cluster_id_kind_name_key UNIQUE (cluster_id, kind, name);

ALTER TABLE ONLY public.resources
    ADD CONSTRAINT resources_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.rollout_clusters
    ADD CONSTRAINT rollout_clusters_pkey PRIMARY KEY (rollout_id, cluster_id);

ALTER TABLE ONLY public.rollouts
    ADD CONSTRAINT rollouts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.runners
    ADD CONSTRAINT runners_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.secrets
    ADD CONSTRAINT secrets_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY public.shards
    ADD CONSTRAINT shards_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.states
    ADD CONSTRAINT states_pkey PRIMARY KEY (cluster_id, version);

ALTER TABLE ONLY public.updates
    ADD CONSTRAINT updates_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.usage_intervals
    ADD CONSTRAINT usage_intervals_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_issuer_id_subject_key UNIQUE (issuer_id, subject);

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);

CREATE INDEX idx_operation_outputs_completed_at_function_name_v2 ON dbos.operation_outputs USING btree (completed_at_epoch_ms, function_name) INCLUDE (application_name);

CREATE INDEX idx_operation_outputs_retention ON dbos.operation_outputs USING btree (retention_timestamp);

CREATE INDEX idx_workflow_input_retention ON dbos.workflow_input USING btree (retention_timestamp);

CREATE INDEX idx_workflow_output_retention ON dbos.workflow_output USING btree (retention_timestamp);

CREATE INDEX idx_workflow_status_attributes ON dbos.workflow_status USING gin (attributes) WHERE (attributes IS NOT NULL);

CREATE INDEX idx_workflow_status_completed_at ON dbos.workflow_status USING btree (completed_at) WHERE (completed_at IS NOT NULL);

CREATE INDEX idx_workflow_status_deadline ON dbos.workflow_status USING btree (workflow_deadline_epoch_ms) WHERE ((status = ANY (ARRAY['ENQUEUED'::text, 'PENDING'::text, 'DELAYED'::text])) AND (workflow_deadline_epoch_ms IS NOT NULL));

CREATE INDEX idx_workflow_status_delayed ON dbos.workflow_status USING btree (delay_until_epoch_ms) WHERE (status = 'DELAYED'::text);

CREATE INDEX idx_workflow_status_failed ON dbos.workflow_status USING btree (status, created_at) WHERE (status = ANY (ARRAY['ERROR'::text, 'CANCELLED'::text, 'MAX_RECOVERY_ATTEMPTS_EXCEEDED'::text]));

CREATE INDEX idx_workflow_status_forked_from ON dbos.workflow_status USING btree (forked_from) WHERE (forked_from IS NOT NULL);

CREATE INDEX idx_workflow_status_in_flight_v2 ON dbos.workflow_status USING btree (queue_name, status, priority, created_at) INCLUDE (application_name) WHERE (status = ANY (ARRAY['ENQUEUED'::text, 'PENDING'::text]));

CREATE INDEX idx_workflow_status_parent_workflow_id ON dbos.workflow_status USING btree (parent_workflow_id) WHERE (parent_workflow_id IS NOT NULL);

CREATE INDEX idx_workflow_status_partition_dequeue_v3 ON dbos.workflow_status USING btree (queue_name, status, queue_partition_key, priority, created_at, workflow_uuid) INCLUDE (application_name) WHERE ((status = ANY (ARRAY['ENQUEUED'::text, 'PENDING'::text])) AND (queue_partition_key IS NOT NULL));

CREATE INDEX idx_workflow_status_pending ON dbos.workflow_status USING btree (created_at) WHERE (status = 'PENDING'::text);

CREATE INDEX idx_workflow_status_rate_limited ON dbos.workflow_status USING btree (queue_name, started_at_epoch_ms) WHERE (rate_limited = true);

CREATE INDEX idx_workflow_status_schedule_name ON dbos.workflow_status USING btree (schedule_name) WHERE (schedule_name IS NOT NULL);

CREATE INDEX idx_workflow_status_started_at ON dbos.workflow_status USING btree (started_at_epoch_ms) WHERE (started_at_epoch_ms IS NOT NULL);

CREATE INDEX idx_workflow_topic ON dbos.notifications USING btree (destination_uuid, topic);

CREATE UNIQUE INDEX uq_application_versions_owner_version ON dbos.application_versions USING btree (application_name, version_name) WHERE (application_name IS NOT NULL);

CREATE UNIQUE INDEX uq_application_versions_unclaimed_version ON dbos.application_versions USING btree (version_name) WHERE (application_name IS NULL);

CREATE UNIQUE INDEX uq_workflow_status_dedup_id ON dbos.workflow_status USING btree (queue_name, deduplication_id) WHERE (deduplication_id IS NOT NULL);

CREATE INDEX workflow_status_created_at_index ON dbos.workflow_status USING btree (created_at);

CREATE INDEX audit_organization_id_id_idx ON public.audit USING btree (organization_id, id);

CREATE INDEX audit_project_id_id_idx ON public.audit USING btree (project_id, id);

CREATE INDEX billed_clusters_slug_idx ON public.billed_clusters USING btree (slug);

CREATE UNIQUE INDEX bindings_issuer_id_group_name_coalesce_role_idx ON public.bindings USING btree (issuer_id, group_name, COALESCE(project_id, ''::text), role);

CREATE INDEX clusters_shard_idx ON public.clusters USING btree (shard);

CREATE INDEX events_cluster_id_id_idx ON public.events USING btree (cluster_id, id);

CREATE INDEX hosted_usage_cluster_id_hour_idx ON public.hosted_usage USING btree (cluster_id, hour);

CREATE INDEX plans_cluster_id_idx ON public.plans USING btree (cluster_id) WHERE awaited;

CREATE INDEX plans_created_at_idx ON public.plans USING btree (created_at);

CREATE INDEX plans_project_id_idx ON public.plans USING btree (project_id) WHERE (result IS NULL);

CREATE INDEX principals_user_id_idx ON public.principals USING btree (user_id);

CREATE INDEX resources_project_id_idx ON public.resources USING btree (project_id) WHERE (generation > settled_generation);

CREATE INDEX resources_project_id_kind_idx ON public.resources USING btree (project_id, kind);

CREATE UNIQUE INDEX resources_project_id_name_idx ON public.resources USING btree (project_id, name) WHERE (kind = 'cluster'::text);

CREATE INDEX rollout_clusters_cluster_id_idx ON public.rollout_clusters USING btree (cluster_id);

CREATE UNIQUE INDEX rollout_clusters_cluster_id_idx1 ON public.rollout_clusters USING btree (cluster_id) WHERE (state = 'updating'::text);

CREATE UNIQUE INDEX rollouts_track_idx ON public.rollouts USING btree (track) WHERE (status = ANY (ARRAY['running'::text, 'paused'::text, 'halted'::text]));

CREATE INDEX updates_resource_id_id_idx ON public.updates USING btree (resource_id, id);

CREATE UNIQUE INDEX usage_intervals_cluster_id_object_meter_idx ON public.usage_intervals USING btree (cluster_id, object, meter) WHERE (ended_at IS NULL);

CREATE INDEX usage_intervals_project_id_ended_at_idx ON public.usage_intervals USING btree (project_id, ended_at);

CREATE INDEX users_organization_id_idx ON public.users USING btree (organization_id);

CREATE TRIGGER dbos_notifications_trigger AFTER INSERT ON dbos.notifications FOR EACH ROW EXECUTE FUNCTION dbos.notifications_function();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.audit FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_audit_change();

CREATE TRIGGER billed AFTER INSERT OR UPDATE OF tags ON public.resources FOR EACH ROW WHEN ((new.kind = 'cluster'::text)) EXECUTE FUNCTION public.keep_billed_cluster();

CREATE TRIGGER closed BEFORE DELETE OR UPDATE OR TRUNCATE ON public.invoices FOR EACH STATEMENT EXECUTE FUNCTION public.refuse_invoice_change();

CREATE TRIGGER ordered BEFORE INSERT ON public.audit FOR EACH STATEMENT EXECUTE FUNCTION public.order_audit();

ALTER TABLE ONLY dbos.notifications
    ADD CONSTRAINT notifications_destination_uuid_fkey FOREIGN KEY (destination_uuid) REFERENCES dbos.workflow_status(workflow_uuid) ON UPDATE CASCADE ON DELETE CASCADE;

ALTER TABLE ONLY dbos.streams
    ADD CONSTRAINT streams_workflow_uuid_fkey FOREIGN KEY (workflow_uuid) REFERENCES dbos.workflow_status(workflow_uuid) ON UPDATE CASCADE ON DELETE CASCADE;

ALTER TABLE ONLY dbos.workflow_events_history
    ADD CONSTRAINT workflow_events_history_workflow_uuid_fkey FOREIGN KEY (workflow_uuid) REFERENCES dbos.workflow_status(workflow_uuid) ON UPDATE CASCADE ON DELETE CASCADE;

ALTER TABLE ONLY dbos.workflow_events
    ADD CONSTRAINT workflow_events_workflow_uuid_fkey FOREIGN KEY (workflow_uuid) REFERENCES dbos.workflow_status(workflow_uuid) ON UPDATE CASCADE ON DELETE CASCADE;

ALTER TABLE ONLY public.access_keys
    ADD CONSTRAINT access_keys_principal_id_fkey FOREIGN KEY (principal_id) REFERENCES public.principals(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.addresses
    ADD CONSTRAINT addresses_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON DELETE SET NULL;

ALTER TABLE ONLY public.addresses
    ADD CONSTRAINT addresses_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.networks(project_id);

ALTER TABLE ONLY public.availability
    ADD CONSTRAINT availability_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.resources(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.billed_clusters
    ADD CONSTRAINT billed_clusters_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);

ALTER TABLE ONLY public.bindings
    ADD CONSTRAINT bindings_issuer_id_fkey FOREIGN KEY (issuer_id) REFERENCES public.issuers(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.bindings
    ADD CONSTRAINT bindings_organization_id_fkey FOREIGN KEY (organization_id) REFERENCES public.organizations(id);

ALTER TABLE ONLY public.bindings
    ADD CONSTRAINT bindings_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);

ALTER TABLE ONLY public.checkpoints
    ADD CONSTRAINT checkpoints_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.checks
    ADD CONSTRAINT checks_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.resources(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.clusters
    ADD CONSTRAINT clusters_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);

ALTER TABLE ONLY public.clusters
    ADD CONSTRAINT clusters_shard_fkey FOREIGN KEY (shard) REFERENCES public.shards(name);

ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.hosted_usage
    ADD CONSTRAINT hosted_usage_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.billed_clusters(id);

ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);

ALTER TABLE ONLY public.invoices
    ADD CONSTRAINT invoices_organization_id_fkey FOREIGN KEY (organization_id) REFERENCES public.organizations(id);

ALTER TABLE ONLY public.issuers
    ADD CONSTRAINT issuers_organization_id_fkey FOREIGN KEY (organization_id) REFERENCES public.organizations(id);

ALTER TABLE ONLY public.networks
    ADD CONSTRAINT networks_id_fkey FOREIGN KEY (id) REFERENCES public.clusters(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.networks
    ADD CONSTRAINT networks_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);

ALTER TABLE ONLY public.plans
    ADD CONSTRAINT plans_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);

ALTER TABLE ONLY public.principals
    ADD CONSTRAINT principals_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);

ALTER TABLE ONLY public.principals
    ADD CONSTRAINT principals_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_organization_id_fkey FOREIGN KEY (organization_id) REFERENCES public.organizations(id);

ALTER TABLE ONLY public.resources
    ADD CONSTRAINT resources_cluster_id_project_id_fkey FOREIGN KEY (cluster_id, project_id) REFERENCES public.clusters(id, project_id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_clusters
    ADD CONSTRAINT rollout_clusters_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.resources(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_clusters
    ADD CONSTRAINT rollout_clusters_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.runners
    ADD CONSTRAINT runners_shard_fkey FOREIGN KEY (shard) REFERENCES public.shards(name);

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_principal_id_fkey FOREIGN KEY (principal_id) REFERENCES public.principals(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.states
    ADD CONSTRAINT states_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.updates
    ADD CONSTRAINT updates_resource_id_fkey FOREIGN KEY (resource_id) REFERENCES public.resources(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.usage_intervals
    ADD CONSTRAINT usage_intervals_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_issuer_id_fkey FOREIGN KEY (issuer_id) REFERENCES public.issuers(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_organization_id_fkey FOREIGN KEY (organization_id) REFERENCES public.organizations(id);

