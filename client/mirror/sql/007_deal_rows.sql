-- The mirror keeps the node's own rows of deals, because a member's steps do not tell what is hidden from it.

-- Refunds now count against held money first, so all steps are fetched again.
UPDATE sanquan_store.mirror SET deals_height = 0;
DELETE FROM sanquan_store.steps;
CREATE INDEX ON sanquan_store.steps (deal) WHERE hidden ? 'other_parts';

CREATE TABLE sanquan_store.deal_rows (
    id text NOT NULL, time timestamptz, asset text, sources jsonb, sector text, way text, seller text, buyer text, currency text,
    listed numeric, agreed numeric, paid numeric, held numeric, gross numeric, refunded numeric, net numeric, returned numeric,
    standing text, until timestamptz, hidden jsonb);
CREATE INDEX ON sanquan_store.deal_rows (id);
CREATE INDEX ON sanquan_store.deal_rows (asset);
CREATE INDEX ON sanquan_store.deal_rows (seller) WHERE net IS NULL;

-- A deal is asked for by one of its steps. It was last fetched at `height`, and is fetched again at the ledger's time `due`.
CREATE TABLE sanquan_store.deal_fetches (
    id text PRIMARY KEY, step text NOT NULL, height bigint NOT NULL DEFAULT 0, due timestamptz DEFAULT '-infinity');
CREATE INDEX ON sanquan_store.deal_fetches (step);
CREATE INDEX ON sanquan_store.deal_fetches (due);

-- A page may come twice, and the first may have come from a node of an earlier release.
ALTER PROCEDURE sanquan_store.add_steps RENAME TO insert_steps;
CREATE PROCEDURE sanquan_store.add_steps(page jsonb) LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM steps WHERE id = ANY (ARRAY(SELECT value->>'id' FROM jsonb_array_elements(page)));
    CALL insert_steps(page);
    INSERT INTO deal_fetches (id, step)
    SELECT DISTINCT ON (value->>'deal') value->>'deal', value->>'id'
    FROM jsonb_array_elements(page) WITH ORDINALITY ORDER BY value->>'deal', ordinality
    ON CONFLICT (id) DO UPDATE SET due = '-infinity' WHERE deal_fetches.height < (SELECT height FROM mirror);
END $$;

-- A complaint or a revocation changes a deal's standing without a step.
CREATE FUNCTION sanquan_store.note_changed_deal() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE sanquan_store.deal_fetches SET due = '-infinity' WHERE id = NEW.id;
    IF NEW.record->>'revoked_ms' IS DISTINCT FROM OLD.record->>'revoked_ms' THEN
        UPDATE sanquan_store.deal_fetches SET due = '-infinity'
        WHERE id IN (SELECT id FROM sanquan_store.deal_rows WHERE asset = NEW.record->>'asset' AND standing = 'running');
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER changed_deal AFTER UPDATE ON sanquan_store.other_records
FOR EACH ROW WHEN (NEW.type IN ('order', 'deposit', 'grant')) EXECUTE FUNCTION sanquan_store.note_changed_deal();

CREATE PROCEDURE sanquan_store.put_deals(asked text, page jsonb) LANGUAGE plpgsql AS $$
DECLARE
    ids text[] := ARRAY(SELECT id FROM deal_fetches WHERE step = ANY (string_to_array(asked, ','))
                        UNION SELECT value->>'id' FROM jsonb_array_elements(page));
BEGIN
    DELETE FROM deal_rows WHERE id = ANY (ids);
    INSERT INTO deal_rows
    SELECT deal.* FROM jsonb_array_elements(page), jsonb_populate_record(NULL::deal_rows, value || jsonb_build_object(
        'time', time_of(value->>'time'), 'until', time_of(value->>'until'))) deal;
    -- A right may end with one that the reader does not see. And the first paid call hides the sums from a third party.
    UPDATE deal_fetches known SET height = mirror.height, due = (
        SELECT min(CASE WHEN way = 'calls' AND net IS NOT NULL AND mirror.reader NOT IN (seller, buyer) OR until <= mirror.time
                        THEN mirror.time + interval '1 millisecond' ELSE least(until, mirror.time + interval '1 day') END)
        FROM deal_rows deal WHERE deal.id = known.id AND standing IN ('open', 'disputed', 'running'))
    FROM mirror WHERE known.id = ANY (ids);
END $$;

CREATE OR REPLACE VIEW sanquan.deals AS
SELECT id, time, asset, sources, sector, way, seller, buyer, currency, listed, agreed, paid, held, gross, refunded, net, returned,
       standing, hidden
FROM deal_rows;

-- Where a deal hides any part, only the reader's own are known to be complete. Nor can a buyer then add up that seller's.
-- A row without a payee stands for the hidden ones.
CREATE OR REPLACE VIEW sanquan.deal_parts AS
SELECT id, time, day, deal, asset, currency, field[1] AS payee, field[2] AS role, nullif(field[3], '') AS source,
       CASE WHEN NOT is_partial THEN field[4]::numeric END AS received, CASE WHEN is_partial THEN '["received"]'::jsonb END AS hidden
FROM deal_steps step, jsonb_array_elements_text(parts), string_to_array(value, ':') AS field,
     LATERAL (SELECT field[1] IS DISTINCT FROM (SELECT reader FROM mirror) AND (EXISTS (
         SELECT FROM steps other WHERE other.deal = step.deal AND other.hidden ? 'other_parts') OR field[1] = step.seller AND EXISTS (
         SELECT FROM steps other WHERE other.seller = step.seller AND other.buyer = (SELECT reader FROM mirror) AND other.hidden ? 'other_parts'))
     ) sight (is_partial)
UNION ALL
SELECT id, time, day, deal, asset, currency, NULL, NULL, NULL, NULL, '["payee", "role", "source", "received"]'
FROM deal_steps WHERE hidden ? 'other_parts';

-- A deal with hidden sums may have paid its seller on any day of its term.
CREATE OR REPLACE VIEW sanquan.deal_turnover AS
SELECT day, currency, seller, shown.gross, shown.refunded, shown.net,
       CASE WHEN NOT bool_or(is_partial) OVER (PARTITION BY day, currency)
            THEN rank() OVER (PARTITION BY day, currency ORDER BY shown.net DESC, seller COLLATE "C") END AS rank,
       CASE WHEN is_partial THEN '["gross", "refunded", "net"]'::jsonb END AS hidden
FROM (SELECT day, currency, seller, sum(gross) AS gross, sum(refunded) AS refunded, sum(net) AS net,
             bool_or(net IS NULL) OR EXISTS (
                 SELECT FROM deal_rows deal, sanquan.cursor
                 WHERE deal.net IS NULL AND deal.seller = step.seller AND deal.currency = step.currency
                   AND step.day BETWEEN (deal.time AT TIME ZONE zone)::date AND (deal.until AT TIME ZONE zone)::date) AS is_partial
      FROM deal_steps step WHERE way IS DISTINCT FROM 'shares' AND (gross > 0 OR refunded > 0 OR net IS NULL)
      GROUP BY day, currency, seller) total
LEFT JOIN LATERAL (SELECT gross, refunded, net) shown ON NOT is_partial;

CREATE OR REPLACE PROCEDURE sanquan_store.start_again() LANGUAGE plpgsql AS $$
BEGIN
    CALL forget_blocks();
    UPDATE mirror SET deals_height = 0;
    DELETE FROM steps;
    DELETE FROM deal_rows;
    DELETE FROM deal_fetches;
END $$;
