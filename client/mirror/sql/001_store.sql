-- The tables that `sanquan mirror` writes, and the routines that it calls. Readers use the views in the schema sanquan.
CREATE SCHEMA sanquan;

-- One row: whose database this is, and the last block that it holds. The main database is shard 0.
CREATE TABLE sanquan_store.mirror (
    id uuid PRIMARY KEY, chain text NOT NULL, shard integer NOT NULL, zone_minutes integer,
    height bigint NOT NULL DEFAULT -1, time timestamptz);

-- `height` is the last block that went to the shard.
CREATE TABLE sanquan_store.shards (
    number integer PRIMARY KEY, first_height bigint NOT NULL, height bigint NOT NULL DEFAULT -1);

CREATE TABLE sanquan_store.blocks (
    height bigint, time timestamptz NOT NULL, day date, state_root text NOT NULL, header_digest text NOT NULL,
    journal_rows integer NOT NULL, shard integer NOT NULL,
    PRIMARY KEY (height, day)
) PARTITION BY RANGE (day);

CREATE TABLE sanquan_store.journal (
    id text NOT NULL, height bigint, number integer, time timestamptz NOT NULL, day date,
    transaction text NOT NULL, operation text, kind text NOT NULL, code text NOT NULL,
    subject text, asset text, sector text, sender text, seller text, buyer text, currency text, amount numeric,
    reference text, detail text, until timestamptz, sources jsonb, others jsonb, movements jsonb,
    PRIMARY KEY (height, number, day)
) PARTITION BY RANGE (day);
CREATE INDEX ON sanquan_store.journal USING brin (day, time) WITH (autosummarize = on);
CREATE INDEX ON sanquan_store.journal (asset);

-- The present state. An update skips the index if its page has room and no index reads `record`, so derivations live apart.
CREATE TABLE sanquan_store.records (
    type text, id text, height bigint NOT NULL, record jsonb NOT NULL, PRIMARY KEY (type, id)
) PARTITION BY LIST (type);
CREATE TABLE sanquan_store.derivations PARTITION OF sanquan_store.records FOR VALUES IN ('derivation');
CREATE TABLE sanquan_store.other_records PARTITION OF sanquan_store.records DEFAULT WITH (fillfactor = 70);

-- Views that run their query on every server and concatenate the answers. %s stands for the server's journal.
-- postgres_fdw cannot split an aggregate over a table that spans servers, but it ships each of these queries whole.
CREATE TABLE sanquan_store.spread_views (name text PRIMARY KEY, query text NOT NULL);

CREATE PROCEDURE sanquan_store.spread(name text, query text) LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO spread_views VALUES (name, query)
    ON CONFLICT ON CONSTRAINT spread_views_pkey DO UPDATE SET query = excluded.query;
    EXECUTE format('CREATE OR REPLACE VIEW %s AS ', name) || (
        SELECT string_agg(format(query, format(
            '(SELECT * FROM sanquan_store.%I WHERE height <= (SELECT height FROM mirror)) journal', part)), ' UNION ALL ')
        FROM (SELECT 'journal' UNION ALL SELECT 'shard_' || number FROM shards) parts (part));
END $$;

-- Unlike CREATE TABLE … PARTITION OF, attaching does not wait for running reports.
CREATE PROCEDURE sanquan_store.add_month(day date) LANGUAGE plpgsql AS $$
DECLARE
    first date := date_trunc('month', day::timestamp);
    parent text;
    part text;
BEGIN
    FOREACH parent IN ARRAY ARRAY['sanquan_store.blocks', 'sanquan_store.journal'] LOOP
        part := parent || to_char(first, '_YYYY_MM');
        CONTINUE WHEN to_regclass(part) IS NOT NULL;
        EXECUTE format('CREATE TABLE %s (LIKE %s)', part, parent);
        EXECUTE format('ALTER TABLE %s ATTACH PARTITION %s FOR VALUES FROM (%L) TO (%L)',
                       parent, part, first, (first + interval '1 month')::date);
    END LOOP;
END $$;

CREATE PROCEDURE sanquan_store.add_block(block sanquan_store.blocks, changes jsonb) LANGUAGE plpgsql AS $$
DECLARE
    gone text;
BEGIN
    UPDATE mirror SET height = block.height, time = block.time WHERE height = block.height - 1;
    IF NOT FOUND THEN
        RAISE serialization_failure USING MESSAGE = format('block %s does not follow the cursor', block.height);
    END IF;
    UPDATE shards SET height = block.height WHERE number = block.shard;
    INSERT INTO sanquan_store.blocks SELECT block.*;
    INSERT INTO sanquan_store.records
    SELECT split_part(key, '/', 1), substr(key, strpos(key, '/') + 1), block.height, record
    FROM jsonb_to_recordset(changes) AS (key text, record jsonb) WHERE record IS NOT NULL
    ON CONFLICT (type, id) DO UPDATE SET height = excluded.height, record = excluded.record;
    FOR gone IN SELECT value->>'key' FROM jsonb_array_elements(changes) WHERE NOT value ? 'record' LOOP
        DELETE FROM sanquan_store.records WHERE type = split_part(gone, '/', 1) AND id = substr(gone, strpos(gone, '/') + 1);
    END LOOP;
END $$;

CREATE FUNCTION sanquan_store.open_main(chain text, zone_minutes integer, shards_given integer)
RETURNS sanquan_store.mirror LANGUAGE plpgsql AS $$
DECLARE
    own mirror;
    shards_known integer := (SELECT count(*) FROM shards);
BEGIN
    INSERT INTO mirror SELECT gen_random_uuid(), chain, 0, zone_minutes WHERE NOT EXISTS (TABLE mirror);
    SELECT * INTO STRICT own FROM mirror;
    IF own.chain <> chain THEN
        RAISE 'this database mirrors another ledger, %; create a new one with `createdb`', own.chain;
    ELSIF own.shard <> 0 THEN
        RAISE 'this database is shard % of a mirror; pass it with --shard', own.shard;
    ELSIF shards_given < shards_known THEN
        RAISE 'this mirror has % shard(s); pass each with --shard, in the original order', shards_known;
    END IF;
    RETURN own;
END $$;

-- Runs on a shard. It drops the rows that the main database never confirmed, and returns the last block that is left.
CREATE FUNCTION sanquan_store.open_shard(mirror_id uuid, chain text, shard integer, confirmed bigint)
RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
    own mirror;
BEGIN
    INSERT INTO mirror SELECT mirror_id, chain, shard WHERE NOT EXISTS (TABLE mirror);
    SELECT * INTO STRICT own FROM mirror;
    IF own.id <> mirror_id THEN
        RAISE 'this database belongs to another mirror; create a new one with `createdb`';
    ELSIF own.shard <> shard THEN
        RAISE 'this database is shard %; pass the shards in the original order', own.shard;
    END IF;
    DELETE FROM sanquan_store.journal WHERE height > confirmed;
    UPDATE mirror SET height = confirmed WHERE height > confirmed;
    RETURN least(own.height, confirmed);
END $$;

-- Sets the options `names` of a foreign server or a user mapping. Other options are the administrator's.
CREATE PROCEDURE sanquan_store.set_options(object text, present text[], names text[], wanted jsonb) LANGUAGE plpgsql AS $$
DECLARE
    name text;
BEGIN
    FOREACH name IN ARRAY names LOOP
        CONTINUE WHEN name || '=' || (wanted->>name) = ANY (present);
        IF name IN (SELECT option_name FROM pg_options_to_table(present)) THEN
            EXECUTE format('ALTER %s OPTIONS (DROP %I)', object, name);
        END IF;
        IF wanted ? name THEN
            EXECUTE format('ALTER %s OPTIONS (ADD %I %L)', object, name, wanted->>name);
        END IF;
    END LOOP;
END $$;

-- Runs on the main database. It adds a shard or follows it to a new address, and returns the shard's first height.
CREATE FUNCTION sanquan_store.link_shard(shard integer, options jsonb) RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
    server text := 'sanquan_shard_' || shard;
    one spread_views;
BEGIN
    INSERT INTO shards SELECT link_shard.shard, height + 1 FROM mirror ON CONFLICT DO NOTHING;
    IF FOUND THEN
        CREATE EXTENSION IF NOT EXISTS postgres_fdw SCHEMA sanquan_store;
        EXECUTE format($sql$
            CREATE SERVER IF NOT EXISTS %1$I FOREIGN DATA WRAPPER postgres_fdw
                OPTIONS (async_capable 'on', fetch_size '10000', connect_timeout '10', fdw_tuple_cost '0.2');
            CREATE USER MAPPING IF NOT EXISTS FOR CURRENT_USER SERVER %1$I;
            CREATE FOREIGN TABLE sanquan_store.shard_%2$s (%3$s) SERVER %1$I OPTIONS (table_name 'journal')$sql$,
            server, shard, (SELECT string_agg(format('%I %s', attname, atttypid::regtype), ', ' ORDER BY attnum)
                            FROM pg_attribute WHERE attrelid = 'sanquan_store.journal'::regclass AND attnum > 0));
        FOR one IN TABLE spread_views LOOP
            CALL spread(one.name, one.query);
        END LOOP;
    END IF;
    DECLARE
        address text[] := (SELECT srvoptions FROM pg_foreign_server WHERE srvname = server);
        login text[] := (SELECT umoptions FROM pg_user_mappings WHERE srvname = server AND usename = current_user);
    BEGIN
        CALL set_options('SERVER ' || server, address, '{host, hostaddr, port, dbname, sslmode}', options);
        CALL set_options('USER MAPPING FOR CURRENT_USER SERVER ' || server, login, '{user, password}', options);
        EXECUTE format('SELECT FROM shard_%s LIMIT 1', shard);
    EXCEPTION WHEN connection_exception THEN
        RAISE connection_exception USING MESSAGE = format(
            'this server cannot reach shard %s; give --shard an address and a login that work from there too', shard);
    END;
    RETURN (SELECT first_height FROM shards WHERE number = shard);
END $$;
