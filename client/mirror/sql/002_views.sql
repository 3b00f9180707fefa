-- The journal and the present state, as readers see them. Amounts are minor units.

-- The ledger writes 0 for "never set", and allows times beyond PostgreSQL's range.
CREATE FUNCTION sanquan.time_of(ms text) RETURNS timestamptz IMMUTABLE PARALLEL SAFE
RETURN CASE WHEN ms::numeric >= 253402300800000 THEN 'infinity'
            WHEN ms <> '0' THEN to_timestamp(ms::numeric / 1000) END;

CREATE VIEW sanquan.cursor AS SELECT height, time, chain, make_interval(mins => zone_minutes) AS zone FROM mirror;
CREATE VIEW sanquan.blocks AS TABLE sanquan_store.blocks;
CREATE VIEW sanquan.records AS TABLE sanquan_store.records;
CALL spread('sanquan.journal', 'SELECT * FROM %s');

CREATE VIEW sanquan.trades AS SELECT * FROM sanquan.journal WHERE kind IN ('sale', 'settlement', 'paid-use');

CREATE VIEW sanquan.movements AS
SELECT id, height, number, time, day, kind, asset, reference, moved.party, currency, moved.amount
FROM sanquan.journal, jsonb_to_recordset(movements) AS moved (party text, amount numeric);

CREATE VIEW sanquan.currencies AS
SELECT id AS currency, record->>'name' AS name, (record->>'exponent')::integer AS exponent
FROM records WHERE type = 'currency';

CREATE VIEW sanquan.sectors AS
SELECT id AS sector, coalesce(nullif(record#>>'{name,en}', ''), record#>>'{name,zh}') AS name,
       nullif(record#>>'{name,zh}', '') AS name_zh, nullif(record->>'lead', '') AS lead
FROM records WHERE type = 'sector';

CREATE VIEW sanquan.organisations AS
SELECT id, coalesce(nullif(record#>>'{name,en}', ''), record#>>'{name,zh}') AS name,
       nullif(record#>>'{name,zh}', '') AS name_zh, record->>'kind' AS kind, record->>'region' AS region,
       time_of(record->>'registered_ms') AS registered, record
FROM records WHERE type = 'organisation';

CREATE VIEW sanquan.assets AS
SELECT id AS asset, coalesce(nullif(d.record#>>'{dataset,title,en}', ''), d.record#>>'{dataset,title,zh}') AS title,
       nullif(d.record#>>'{dataset,title,zh}', '') AS title_zh, substr(id, 1, 6) AS region, substr(id, 7, 3) AS sector,
       a.record->>'status' AS status, a.record->>'stage' AS stage, a.record->>'level' AS level,
       a.record->>'access' AS access, (d.record#>>'{dataset,real_time}')::boolean AS real_time,
       time_of(d.record->>'registered_ms') AS registered, time_of(a.record->>'certificate_until_ms') AS certificate_until,
       a.record, d.record->'dataset' AS dataset
FROM records a JOIN records d USING (id) WHERE a.type = 'asset' AND d.type = 'dataset';

CREATE VIEW sanquan.owners AS
SELECT id AS asset, organisation AS party, basis_points
FROM records, jsonb_to_recordset(record->'owners') AS share (organisation text, basis_points integer) WHERE type = 'asset';

CREATE VIEW sanquan.grants AS
SELECT id, record->>'asset' AS asset, record->>'grantor' AS grantor, record->>'holder' AS holder,
       record->>'right' AS granted_right, record->'actions' AS actions, (record->>'exclusive')::boolean AS exclusive,
       nullif(record->>'parent', '') AS parent, time_of(record->>'valid_from_ms') AS valid_from,
       time_of(record->>'valid_until_ms') AS valid_until, time_of(record->>'revoked_ms') AS revoked, record
FROM records WHERE type = 'grant';

CREATE VIEW sanquan.orders AS
SELECT id, record->>'listing' AS listing, record->>'asset' AS asset, record->>'seller' AS seller,
       record->>'buyer' AS buyer, record->>'exchange' AS exchange, record->>'status' AS status,
       record#>>'{price,currency}' AS currency, (record#>>'{price,amount}')::numeric AS amount,
       time_of(record->>'placed_ms') AS placed, time_of(record->>'delivery_deadline_ms') AS delivery_deadline,
       time_of(record->>'acceptance_deadline_ms') AS acceptance_deadline, time_of(record->>'settled_ms') AS settled, record
FROM records WHERE type = 'order';

CREATE VIEW sanquan.balances AS
SELECT split_part(id, '/', 1) AS party, split_part(id, '/', 2) AS currency, (record->>'amount')::numeric AS amount
FROM records WHERE type = 'balance';
