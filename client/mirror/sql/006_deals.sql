-- The table of deals. The node says what each row of the journal did to its deal, and the views only add that up.

-- The steps have a cursor of their own, so a database of an earlier release fetches those of its old blocks.
ALTER TABLE sanquan_store.mirror ADD deals_height bigint NOT NULL DEFAULT 0;

CREATE OR REPLACE VIEW sanquan.cursor AS
SELECT height, time, chain, make_interval(mins => zone_minutes) AS zone, reader, lost_from, deals_height FROM mirror;

CREATE TABLE sanquan_store.steps (
    id text PRIMARY KEY, height bigint NOT NULL, time timestamptz NOT NULL, day date NOT NULL, kind text NOT NULL,
    deal text NOT NULL, asset text, sources jsonb, sector text, way text, seller text, buyer text, currency text,
    listed numeric, agreed numeric, paid numeric, held numeric, gross numeric, refunded numeric, net numeric, returned numeric,
    parts jsonb, hidden jsonb);
CREATE INDEX ON sanquan_store.steps (asset);

-- A page may come twice, after a crash.
CREATE PROCEDURE sanquan_store.add_steps(page jsonb) LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO steps
    SELECT step.* FROM mirror, jsonb_array_elements(page), time_of(value->>'time') AS moment,
         jsonb_populate_record(NULL::steps, value || jsonb_build_object(
             'height', split_part(value->>'id', '.', 1), 'time', moment,
             'day', (moment AT TIME ZONE make_interval(mins => zone_minutes))::date)) step
    ON CONFLICT DO NOTHING;
END $$;

CREATE VIEW sanquan.deal_steps AS SELECT * FROM steps WHERE height <= (SELECT deals_height FROM mirror);

-- A deal that began free takes the currency of its fees. A sum with a hidden step is NULL.
CREATE VIEW sanquan.deals AS
SELECT deal AS id, min(time) AS time, asset, sources, sector, way, seller, buyer, unit AS currency,
       max(listed) AS listed, max(agreed) AS agreed,
       sum(paid) FILTER (WHERE is_whole) AS paid, sum(held) FILTER (WHERE is_whole) AS held,
       sum(gross) FILTER (WHERE is_whole) AS gross, sum(refunded) FILTER (WHERE is_whole) AS refunded,
       sum(net) FILTER (WHERE is_whole) AS net, sum(returned) FILTER (WHERE is_whole) AS returned
FROM (SELECT *, coalesce(currency, min(currency) OVER life) AS unit, every(paid IS NOT NULL) OVER life AS is_whole
      FROM deal_steps WINDOW life AS (PARTITION BY asset, deal)) step
GROUP BY deal, asset, sources, sector, way, seller, buyer, unit;

CREATE VIEW sanquan.deal_parts AS
SELECT id, time, day, deal, asset, currency, field[1] AS payee, field[2] AS role, nullif(field[3], '') AS source,
       field[4]::numeric AS received
FROM deal_steps, jsonb_array_elements_text(parts), string_to_array(value, ':') AS field;

CREATE VIEW sanquan.deal_turnover AS
SELECT day, currency, seller, sum(gross) AS gross, sum(refunded) AS refunded, sum(net) AS net,
       rank() OVER (PARTITION BY day, currency ORDER BY sum(net) DESC, seller COLLATE "C")
FROM deal_steps WHERE way <> 'shares' AND (gross > 0 OR refunded > 0) GROUP BY day, currency, seller;

ALTER PROCEDURE sanquan_store.start_again RENAME TO forget_blocks;
CREATE PROCEDURE sanquan_store.start_again() LANGUAGE plpgsql AS $$
BEGIN
    CALL forget_blocks();
    UPDATE mirror SET deals_height = 0;
    DELETE FROM steps;
END $$;
