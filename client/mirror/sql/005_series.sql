-- Series with their editions, and what follows a settlement: deposits, renewals and sellers' refunds.

CREATE VIEW sanquan.series AS
SELECT id AS asset, editions, on_time, late, nullif(period_ms, 0) AS period_ms, time_of(last_ms) AS last_edition, record
FROM records, jsonb_to_record(record) AS (editions bigint, on_time bigint, late bigint, period_ms numeric, last_ms text)
WHERE type = 'series';

CREATE VIEW sanquan.editions AS
SELECT record->>'asset' AS asset, (record->>'number')::bigint AS number, record->>'content' AS content,
       nullif((record->>'size')::numeric, 0) AS size, nullif(record->>'date', '') AS date, nullif(record->>'note', '') AS note,
       record->>'status' AS status, nullif((record->>'replaces')::bigint, 0) AS replaces, (record->>'late')::boolean AS late,
       time_of(record->>'recorded_ms') AS recorded, time_of(record->>'published_ms') AS published,
       time_of(record->>'withdrawn_ms') AS withdrawn, record
FROM records WHERE type = 'edition';

CREATE VIEW sanquan.deposits AS
SELECT id, record->>'seller' AS seller, record->>'buyer' AS buyer, record->>'status' AS status,
       record#>>'{price,currency}' AS currency, amount, drawn, refunded, amount - drawn - refunded AS rest, record
FROM records, LATERAL (SELECT (record#>>'{price,amount}')::numeric AS amount,
                              coalesce((record#>>'{drawn,amount}')::numeric, 0) AS drawn,
                              coalesce((record#>>'{refunded,amount}')::numeric, 0) AS refunded) money
WHERE type = 'deposit';

CREATE VIEW sanquan.renewals AS
SELECT id, record->>'renews' AS renews, record->>'seller' AS seller, record->>'buyer' AS buyer,
       time_of(record->>'begins_ms') AS begins
FROM records WHERE type = 'holding' AND record->>'renews' <> '';

CREATE VIEW sanquan.refunds AS
SELECT id, record->>'seller' AS seller, record->>'buyer' AS buyer, record#>>'{refunded,currency}' AS currency,
       (record#>>'{refunded,amount}')::numeric AS amount, time_of(record->>'refunded_ms') AS refunded, record->'borne' AS borne
FROM records WHERE type = 'refund';
