-- One view per table of `sanquan report`, named REPORT_TABLE.

-- market-day. Each server groups its own rows. Counts per price let the main database find the exact median.
CALL spread('sanquan_store.prices', $$
    SELECT day, sector, currency, kind, amount, count(*) AS trades
    FROM %s WHERE kind IN ('sale', 'settlement', 'paid-use') GROUP BY 1, 2, 3, 4, 5$$);
CALL spread('sanquan_store.sellers', $$
    SELECT day, currency, seller AS party, count(*) AS trades, sum(amount) AS value
    FROM %s WHERE kind IN ('sale', 'settlement', 'paid-use') GROUP BY 1, 2, 3$$);
CALL spread('sanquan_store.buyers', $$
    SELECT day, currency, buyer AS party, count(*) AS trades, sum(amount) AS value
    FROM %s WHERE kind IN ('sale', 'settlement', 'paid-use') GROUP BY 1, 2, 3$$);
CALL spread('sanquan_store.refusals', $$
    SELECT day, code, count(*) AS refusals FROM %s WHERE kind = 'refusal' GROUP BY 1, 2$$);

CREATE VIEW sanquan.market_day_totals AS
SELECT day, currency, sum(trades) AS trades,
       coalesce(sum(trades) FILTER (WHERE kind = 'sale'), 0) AS sales,
       coalesce(sum(trades) FILTER (WHERE kind = 'settlement'), 0) AS settlements,
       coalesce(sum(trades) FILTER (WHERE kind = 'paid-use'), 0) AS paid_uses,
       sum(trades * price) AS value, min(price) AS lowest, min(price) FILTER (WHERE is_upper) AS median, max(price) AS highest
FROM (SELECT *, 2 * sum(trades) OVER (market ORDER BY price) >= sum(trades) OVER market AS is_upper
      FROM prices, coalesce(amount, 0) AS price WINDOW market AS (PARTITION BY day, currency)) ranked
GROUP BY day, currency;

CREATE VIEW sanquan.market_day_sectors AS
SELECT day, sector, (SELECT name FROM sectors WHERE sector = ranked.sector), currency, sum(trades) AS trades,
       sum(trades * price) AS value, min(price) AS lowest, min(price) FILTER (WHERE is_upper) AS median, max(price) AS highest
FROM (SELECT *, 2 * sum(trades) OVER (market ORDER BY price) >= sum(trades) OVER market AS is_upper
      FROM prices, coalesce(amount, 0) AS price WINDOW market AS (PARTITION BY day, sector, currency)) ranked
GROUP BY day, sector, currency;

CREATE VIEW sanquan.market_day_sellers AS
SELECT day, currency, rank() OVER (PARTITION BY day, currency ORDER BY coalesce(sum(value), 0) DESC, party COLLATE "C"),
       party, sum(trades) AS trades, coalesce(sum(value), 0) AS value
FROM sellers GROUP BY day, currency, party;

CREATE VIEW sanquan.market_day_buyers AS
SELECT day, currency, rank() OVER (PARTITION BY day, currency ORDER BY coalesce(sum(value), 0) DESC, party COLLATE "C"),
       party, sum(trades) AS trades, coalesce(sum(value), 0) AS value
FROM buyers GROUP BY day, currency, party;

CREATE VIEW sanquan.market_day_refusals AS SELECT day, code, sum(refusals) AS refusals FROM refusals GROUP BY day, code;

CREATE VIEW sanquan.money AS
SELECT id AS currency, issued, redeemed, issued - redeemed AS outstanding, held, escrow, holders
FROM records supply, jsonb_to_record(record) AS total (issued numeric, redeemed numeric),
     LATERAL (SELECT coalesce(sum(amount), 0) AS held, count(*) AS holders FROM balances WHERE currency = supply.id) free,
     LATERAL (SELECT coalesce(sum((record#>>'{money,amount}')::numeric), 0) AS escrow
              FROM records WHERE type = 'escrow' AND record#>>'{money,currency}' = supply.id) bound
WHERE type = 'supply';

-- descendants. `source` is the asset in question. A product appears once, on the first of its shortest paths.
CREATE INDEX ON sanquan_store.derivations USING gin ((record->'inputs') jsonb_path_ops);

CREATE VIEW sanquan_store.families AS
SELECT root.id AS source, family.* FROM records root, LATERAL (
    WITH RECURSIVE walk (asset, path) AS (
        SELECT root.id, ARRAY[root.id]
        UNION ALL (SELECT DISTINCT ON (id) id, path || id FROM walk, records
                   WHERE type = 'derivation' AND record->'inputs' @> jsonb_build_array(jsonb_build_object('asset', asset))
                   ORDER BY id, path COLLATE "C"))
    SELECT DISTINCT ON (asset) asset, cardinality(path) - 1 AS depth, path[cardinality(path) - 1] AS made_from
    FROM walk ORDER BY asset, depth) family
WHERE root.type = 'asset';

CREATE VIEW sanquan.descendants_products AS
SELECT source, asset, title, depth, made_from, made.record->>'operator' AS maker, time_of(made.record->>'time_ms') AS time
FROM families JOIN assets USING (asset) JOIN records made ON type = 'derivation' AND id = asset WHERE depth > 0;

-- OFFSET 0 makes each shard look the asset up, instead of sending all its trades for a join.
CREATE VIEW sanquan_store.family_trades AS
SELECT source, trade.* FROM families, LATERAL (SELECT * FROM trades WHERE asset = families.asset OFFSET 0) trade;

CREATE VIEW sanquan.descendants_trades AS
SELECT source, id, time, kind, asset, seller, buyer, currency, coalesce(amount, 0) AS amount,
       (SELECT coalesce(sum(moved.amount), 0)
        FROM jsonb_to_recordset(movements) AS moved (party text, amount numeric) JOIN owners USING (party)
        WHERE owners.asset = source AND moved.amount > 0) AS received
FROM family_trades;

CREATE VIEW sanquan.descendants_received AS
SELECT source, party, currency, count(*) AS payments, sum(moved.amount) AS amount
FROM family_trades, jsonb_to_recordset(movements) AS moved (party text, amount numeric) JOIN owners USING (party)
WHERE owners.asset = source AND moved.amount > 0 GROUP BY source, party, currency;

CREATE VIEW sanquan.descendants_totals AS
SELECT id AS source, id AS asset, (SELECT count(*) - 1 FROM families WHERE source = records.id) AS products,
       (SELECT count(*) FROM family_trades WHERE source = records.id) AS trades
FROM records WHERE type = 'asset';

-- The other reports are judgements of the ledger's rules, which SQL could only approximate, so the mirror keeps the
-- node's answers. A view takes its columns from the answer, and is replaced only when the node has added some.
CREATE TABLE sanquan_store.reports (name text PRIMARY KEY, height bigint NOT NULL, columns jsonb NOT NULL, rows jsonb NOT NULL);

CREATE PROCEDURE sanquan_store.keep_report(report text, answer jsonb) LANGUAGE plpgsql AS $$
DECLARE
    part jsonb;
    view_name text;
    known jsonb;
    added jsonb;
BEGIN
    FOR part IN SELECT jsonb_array_elements(answer->'tables') LOOP
        view_name := concat_ws('_', report, nullif(part->>'name', report));
        known := coalesce((SELECT columns FROM reports WHERE name = view_name), '[]');
        added := (SELECT coalesce(jsonb_agg(value), '[]') FROM jsonb_array_elements(part->'columns')
                  WHERE NOT known @> jsonb_build_array(value - 'zh' - 'type'));
        DELETE FROM reports WHERE name = view_name;
        INSERT INTO reports VALUES (view_name, (answer->>'height')::bigint, known || added, part->'rows');
        CONTINUE WHEN added = '[]';
        EXECUTE format(
            'CREATE OR REPLACE VIEW sanquan.%1$I AS SELECT height, %2$s FROM reports, jsonb_array_elements(rows) WHERE name = %1$L',
            view_name,
            (SELECT string_agg(format(CASE WHEN type IN ('number', 'money') THEN '(value->>%1$L)::numeric'
                                           WHEN type = 'time' THEN 'time_of(value->>%1$L)'
                                           ELSE 'value->>%1$L' END || ' AS %1$I', name), ', ')
             FROM jsonb_to_recordset(known || added) AS (name text, type text)));
    END LOOP;
END $$;
