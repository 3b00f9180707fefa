-- A copy says whose rows it holds and which blocks the ledger has lost, and a query never mixes two moments.

-- `reader` is NULL in a copy of everything. `generation` counts the rebuilds, so that a shard's older rows are known.
ALTER TABLE sanquan_store.mirror ADD reader text, ADD lost_from bigint, ADD generation integer NOT NULL DEFAULT 0;
ALTER TABLE sanquan_store.journal ADD hidden jsonb;

CREATE OR REPLACE VIEW sanquan.cursor AS
SELECT height, time, chain, make_interval(mins => zone_minutes) AS zone, reader, lost_from FROM mirror;

-- postgres_fdw keeps one snapshot of a shard for a whole transaction, even when each query sees a newer main database.
CREATE FUNCTION sanquan_store.checked_height(height bigint, shard integer, is_level boolean)
RETURNS bigint LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
BEGIN
    IF is_level IS NOT TRUE THEN
        RAISE serialization_failure USING
            MESSAGE = format('shard %1$s does not show the same moment as block %2$s / 分片 %1$s 与区块 %2$s 不在同一时点', shard, height),
            HINT = 'Start a new transaction, with REPEATABLE READ or autocommit. If that fails too, let `sanquan mirror` refill the shard. '
                   '/ 请以 REPEATABLE READ 或自动提交方式开启新事务；若仍失败，请等待 `sanquan mirror` 补齐该分片。';
    END IF;
    RETURN height;
END $$;

-- The check is part of the bound on `height`, which reaches the shard as a parameter, so the shard still aggregates.
-- LIMIT 1 keeps the check's estimated cost from swaying the plan.
CREATE OR REPLACE PROCEDURE sanquan_store.spread(name text, query text) LANGUAGE plpgsql AS $$
DECLARE
    parts text := format(query, '(SELECT * FROM sanquan_store.journal WHERE height <= (SELECT height FROM mirror)) journal');
    part integer;
BEGIN
    INSERT INTO spread_views VALUES (name, query)
    ON CONFLICT ON CONSTRAINT spread_views_pkey DO UPDATE SET query = excluded.query;
    FOR part IN SELECT number FROM shards ORDER BY number LOOP
        EXECUTE format($sql$
            CREATE FOREIGN TABLE IF NOT EXISTS sanquan_store.shard_%1$s_mirror (height bigint, generation integer)
            SERVER sanquan_shard_%1$s OPTIONS (table_name 'mirror')$sql$, part);
        parts := parts || ' UNION ALL ' || format(query, format($sql$
            (SELECT * FROM sanquan_store.shard_%1$s WHERE height <= (
                SELECT checked_height(mirror.height, %1$s, there.height >= shards.height AND there.generation = mirror.generation)
                FROM (TABLE mirror LIMIT 1) mirror JOIN shards ON shards.number = %1$s
                     LEFT JOIN (TABLE shard_%1$s_mirror LIMIT 1) there ON true)) journal$sql$, part));
    END LOOP;
    EXECUTE format('CREATE OR REPLACE VIEW %s AS ', name) || parts;
END $$;

DO $$
DECLARE
    part integer;
    one spread_views;
BEGIN
    FOR part IN SELECT number FROM shards LOOP
        EXECUTE format('ALTER FOREIGN TABLE sanquan_store.shard_%s ADD hidden jsonb', part);
    END LOOP;
    FOR one IN TABLE spread_views LOOP
        CALL spread(one.name, one.query);
    END LOOP;
END $$;

CREATE OR REPLACE VIEW sanquan.trades AS SELECT * FROM sanquan.journal WHERE kind IN ('sale', 'settlement', 'paid-use');

-- Drivers that open a transaction by themselves then read one moment. An administrator's own choice stays.
CREATE PROCEDURE sanquan_store.default_to_one_snapshot() LANGUAGE plpgsql AS $$
BEGIN
    IF NOT EXISTS (SELECT FROM pg_db_role_setting JOIN pg_database ON oid = setdatabase, unnest(setconfig) AS setting
                   WHERE datname = current_database() AND setrole = 0 AND setting LIKE 'default_transaction_isolation=%') THEN
        EXECUTE format('ALTER DATABASE %I SET default_transaction_isolation = %L', current_database(), 'repeatable read');
    END IF;
EXCEPTION WHEN insufficient_privilege THEN
    NULL;  -- checked_height still protects the readers
END $$;

-- The dropped views would present one member's rows as figures of the whole market.
CREATE PROCEDURE sanquan_store.keep_to_member(member text) LANGUAGE plpgsql AS $$
BEGIN
    UPDATE mirror SET reader = member;
    DROP VIEW market_day_totals, market_day_sectors, market_day_sellers, market_day_buyers, market_day_refusals, sanquan.money,
              descendants_totals, descendants_products, descendants_trades, descendants_received;
END $$;

-- Empties the main database, and keeps its views and privileges. TRUNCATE would also empty a running reader's snapshot.
CREATE PROCEDURE sanquan_store.start_again() LANGUAGE plpgsql AS $$
BEGIN
    UPDATE mirror SET height = -1, time = NULL, lost_from = NULL, generation = generation + 1;
    UPDATE shards SET height = -1, first_height = 0;
    UPDATE reports SET rows = '[]';
    DELETE FROM sanquan_store.blocks;
    DELETE FROM sanquan_store.journal;
    DELETE FROM sanquan_store.records;
END $$;

-- Runs on a shard. It drops the rows of another generation, and returns the last block that is left.
CREATE FUNCTION sanquan_store.join_generation(wanted integer) RETURNS bigint LANGUAGE plpgsql AS $$
BEGIN
    UPDATE mirror SET height = -1, generation = wanted WHERE generation <> wanted;
    IF FOUND THEN
        DELETE FROM sanquan_store.journal;
    END IF;
    RETURN (SELECT height FROM mirror);
END $$;
