openapi: 3.1.0
info:
  title: Sanquan 三权 node API
  version: "1"
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: |
    HTTP/1.1 over TLS 1.3 on a node's client port. Rules that hold everywhere:

    * JSON is strict RFC 8259: UTF-8, no duplicate keys, no unknown members. Bytes are lower-case hexadecimal. 64-bit
      numbers and amounts (minor units) are decimal strings; on input, 64-bit numbers up to 2^53 may be JSON integers, amounts
      never. Enumerations are the names of the .proto files.
    * Every JSON answer but problem details holds `stamp`: the height, state root and block time that it was read from; every
      answer of state also carries them in X-Sanquan-Height and X-Sanquan-State-Root. Problem details and the events of
      /v1/events carry no stamp: a refusal is no reading of the state, and an event names the height of its own block,
      whose state root the next header certifies.
    * Refusals are problem details (RFC 9457) with the stable codes of docs/CODES.md; titles are English or 中文 by
      Accept-Language.
    * HEAD answers as GET does, without the content.
    * A node with `client.console_dir` also serves the files of that folder under /console/, and its index.html at /.
    * Lists have a cursor: pass `next_cursor` back as `cursor` until it is absent.
    * Public reads need no account and are rate-limited per address (an IPv6 address: its /64): each takes one token of a
      budget of 1,000 that refills by 200 a second. What a request takes is charged too, to members with a budget of their
      own, twenty times as large: one token for 64 KiB that the node receives or reads (an answer of more than 128 KiB counts
      half its size), 64 steps back into the past, 100 listed records, 32 operations of a block or a history, each block that
      a page of a history reads, or a weight of 1 in a dry run. An anonymous request goes at most 2,000 steps back, a
      member's 200,000 (TOO_LONG). A token also costs a transaction that did not enter the pool or was sent before, and an
      answer of 400, 401 or 403. A request with a body from an address whose budget is empty is refused unread. A request
      head of more than 16 KiB is refused with 431. Any path may answer 503: when the node's storage fails, when it is
      stopping, and with HISTORY_PRUNED when it began later than the blocks that are asked for: ask another node.
      Everything else needs a TLS client certificate whose key the ledger has registered, or a signed challenge
      (security scheme `challenge`). When the certificate expires, the connection ends: any path then answers 401
      (CLIENT_CERTIFICATE_EXPIRED), and event streams are closed.
    * Prices and parties of trades are shown to those whom the record names, to the asset's owners and sector authority, to
      the informatisation authority and to auditors. A batch is shown operation by operation: who signed it sees all of it,
      everybody else what is theirs.
    * Records have the fields of the messages in ledger/codec/state_party.proto, ledger/codec/state_asset.proto and
      ledger/codec/state_market.proto. A list is read from one state; a page may be short, the cursor decides.
servers:
  - url: https://127.0.0.1:20001
    description: the client address in node.toml
security:
  - challenge: []
  - certificate: []
paths:
  /v1/transactions:
    post:
      summary: Submit a signed transaction
      description: |
        The same bytes may be sent again after a time-out: within the window the first receipt comes back with
        `duplicate: true`. When the time is over before the wished seal, what is final is answered with `stage: final`.
        A transaction that a rule refuses is on the ledger all the same: HTTP 200, `accepted: false`.
        Read `done`, not `code`, to learn what took effect. With two operations:

        | case | accepted | operations_done | operations_refused | receipt.code | results' code | results' done |
        |---|---|---|---|---|---|---|
        | both pass | true | 2 | 0 | OK | OK, OK | true, true |
        | INDEPENDENT, second refused | false | 1 | 1 | OK | OK, the refusal | true, false |
        | ATOMIC, second refused | false | 0 | 1 | the refusal | OK, the refusal | false, false |
      security: [{}]
      parameters:
        - {name: wait, in: query, schema: {enum: [admitted, final, sealed], default: admitted}}
        - {name: timeout_ms, in: query, schema: {type: integer, minimum: 0, maximum: 60000, default: 10000}}
      requestBody:
        required: true
        content:
          application/x-protobuf: {schema: {type: string, format: binary, description: canonical sanquan.wire.SignedTransaction}}
          application/json: {schema: {$ref: "#/components/schemas/SignedTransaction"}}
      responses:
        "200": {$ref: "#/components/responses/Outcome"}
        "202": {$ref: "#/components/responses/Outcome"}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/transactions:prepare:
    post:
      summary: Turn operations into the bytes that an external signer signs
      security: [{}]
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/TransactionBody"}}
      responses:
        "200":
          description: The body to submit, its id, and the message that each signature covers
          content:
            application/json:
              schema:
                type: object
                required: [id, body, message, valid_until_ms, stamp]
                properties:
                  id: {$ref: "#/components/schemas/Hex32"}
                  body: {$ref: "#/components/schemas/Hex"}
                  message: {$ref: "#/components/schemas/Hex"}
                  valid_until_ms: {$ref: "#/components/schemas/Number64"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/transactions:dry-run:
    post:
      summary: The receipt that one's own operations would get now
      description: |
        The caller counts as signer, and so does every cosigner whose signatures stand beside `body`: they cover the `message`
        of /v1/transactions:prepare. The caller's own signature is not needed; without it nobody can submit what was only
        tried out. An operation that lacks somebody's signature is answered with SIGNATURE_REQUIRED.
      requestBody:
        required: true
        content:
          application/json: {schema: {oneOf: [{$ref: "#/components/schemas/TransactionBody"}, {$ref: "#/components/schemas/SignedTransaction"}]}}
      responses:
        "200":
          description: Nothing was changed
          content:
            application/json:
              schema:
                type: object
                required: [receipt, accepted, stamp]
                properties:
                  receipt: {$ref: "#/components/schemas/Receipt"}
                  accepted: {type: boolean}
                  operations_done: {type: integer, description: "operations that took effect, or would in a dry run"}
                  operations_refused: {type: integer, description: an ATOMIC transaction stops at its first refusal}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/transactions/{id}:
    get:
      summary: What became of a transaction
      description: |
        Everybody sees codes, rules and subjects. Who may see an operation sees it and its facts at its place in `operations`
        and `results`; null stands for what is in the others, and `nonce` and `cosigners` are left out then. With `proof`,
        whatever its value, the answer holds the voucher, under the rule of /v1/proofs/receipt/{id}.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Hex32"}}
        - {name: proof, in: query, schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/Outcome"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets:
    get:
      summary: The catalogue
      description: Anonymous callers see assets whose access level is PUBLIC.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {name: sector, in: query, schema: {type: string, examples: [S03]}}
        - {name: region, in: query, schema: {type: string}}
        - {name: owner, in: query, schema: {type: string}}
        - {name: content, in: query, description: the registered digest, schema: {$ref: "#/components/schemas/Hex32"}}
        - {name: status, in: query, schema: {type: string, examples: [ASSET_CERTIFIED]}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200": {$ref: "#/components/responses/Assets"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}:
    get:
      summary: One asset with what its catalogue says of it
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{$ref: "#/components/parameters/AssetCode"}]
      responses:
        "200":
          description: The records of the asset
          content:
            application/json:
              schema:
                type: object
                required: [code, sector, region, asset, dataset, stamp]
                properties:
                  code: {type: string}
                  sector: {type: string}
                  region: {type: string}
                  asset: {type: object, description: AssetRecord}
                  effective_status: {type: string, description: "The status as the rules see it now, which may be ASSET_FROZEN or ASSET_BLOCKED (docs/QUERIES.md)"}
                  blocked_by: {type: string, description: "For members: the code that stops the asset"}
                  freeze: {type: object, description: "`by`, `reason`, `ratified` and `until_ms`, for those who may read the freeze"}
                  dataset: {type: object, description: DatasetRecord}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/history:
    get:
      summary: Every operation that touched the asset, oldest first
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {name: only, in: query, description: "`done` leaves out refused operations, which anybody can add to a history", schema: {type: string, enum: [done]}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Operations with code, rule and subject; in full for those who may see them. A page may be short, the cursor decides. A node that began with a snapshot lacks those of blocks below `indexed_from`
          content:
            application/json:
              schema:
                type: object
                required: [code, entries, indexed_to, stamp]
                properties:
                  code: {type: string}
                  entries: {type: array, items: {$ref: "#/components/schemas/HistoryEntry"}}
                  indexed_to: {$ref: "#/components/schemas/Number64"}
                  indexed_from: {$ref: "#/components/schemas/Number64"}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/provenance:
    get:
      summary: Sources, products, grants, processing steps and payments
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{$ref: "#/components/parameters/AssetCode"}]
      responses:
        "200":
          description: "A graph; `nodes[0]` is the asset asked for, `sources[].node` are indexes into `nodes`. It holds at most 256 assets and 2,000 processing steps, the newest of each asset: `sources_left_off` and `processings_left_off` say where there are more. To a caller who says who it is, `payments` lists the settlements and ownership trades of each asset that the caller may see, with who paid and who was paid; `payments_left_off` says that there are more"
          content:
            application/json:
              schema:
                type: object
                required: [nodes, stamp]
                properties:
                  nodes: {type: array, items: {type: object, required: [code], properties: {code: {type: string}, open: {type: boolean, description: "false, beside the code alone: the caller may not read this asset"}, asset: {type: object, description: AssetRecord}, title: {type: object}, publisher: {type: string}, derivation: {type: object}, processings: {type: array, items: {type: object}}, processings_left_off: {type: boolean}, not_needed: {type: array, items: {type: object}}, sources: {type: array, items: {type: object}}, sources_left_off: {type: boolean}, payments: {type: array, items: {type: object}}, payments_left_off: {type: boolean}, effective_status: {type: string}, blocked_by: {type: string}, trades: {type: array, items: {type: object}, description: "For members: the newest 100 sales, settlements and paid uses, as far as the journal shows them to the caller. Each has `id`, `kind` and `time_ms`, and may have `subject`, `seller`, `buyer`, `price` and `paid`."}, trades_left_off: {type: boolean}}}}
                  descendants: {type: array, items: {type: object}, description: "Up to 256 products made from the asset, nearest first, with `code`, `asset`, `title`, `derivation`, `effective_status` and `trades` as in `nodes`"}
                  descendants_left_off: {type: boolean, description: "There are more, or this node's journal is pruned or still being built"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/sale:
    get:
      summary: What a buyer of the whole asset would get
      description: |
        Copy `content` and `grants` into a `trade_ownership`, and the ledger refuses it if either has changed. The dates say how
        long grants stay on the asset after a sale; "0" means that none does. Beyond 32 grants they also count revoked ones.
        `sold_until_ms` is for paid licences, and `grants_ending` counts the owners' own grants, which a sale ends.
      parameters: [{$ref: "#/components/parameters/AssetCode"}]
      responses:
        "200":
          description: The terms, without holders or prices
          content:
            application/json:
              schema:
                type: object
                required: [code, content, grants, binding, stamp]
                properties:
                  code: {type: string}
                  content: {$ref: "#/components/schemas/Hex"}
                  grants: {$ref: "#/components/schemas/Hex32"}
                  binding: {type: boolean, description: "false under rules version 1, where a sale cannot name its terms"}
                  revised: {type: boolean, description: "content or grants have changed since registration"}
                  operation_until_ms: {$ref: "#/components/schemas/Number64"}
                  usage_until_ms: {$ref: "#/components/schemas/Number64"}
                  exclusive_until_ms: {$ref: "#/components/schemas/Number64"}
                  sold_until_ms: {$ref: "#/components/schemas/Number64"}
                  grants_ending: {$ref: "#/components/schemas/Number64"}
                  open_deliveries: {type: boolean}
                  open_exclusive_deliveries: {type: boolean}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/rights:
    get:
      summary: Who may do what with an asset, now or at a past height
      description: |
        The stamp is the state that was read. Every record that the answer rests on is named in `proof_keys`; each can be
        proven to a stranger by /v1/proofs/state?key=&at=, which also proves that a holder was never granted anything.
        Follow `next_cursor` with `holder` too. docs/QUERIES.md lists how many grants a holder may have.
      parameters:
        - {name: asset, in: query, required: true, schema: {type: string}}
        - {name: holder, in: query, schema: {type: string}}
        - {name: at, in: query, description: "a past height: who could use it then", schema: {$ref: "#/components/schemas/Number64"}}
        - {$ref: "#/components/parameters/Cursor"}
      responses:
        "200":
          description: Grants, newest first, with their state
          content:
            application/json:
              schema:
                type: object
                required: [asset, at, grants, proof_key, proof_keys, stamp]
                properties:
                  asset: {type: string}
                  at: {$ref: "#/components/schemas/Number64"}
                  state: {type: string, description: "OK, or the code that says why its rights cannot be used"}
                  holder: {type: string}
                  owners:
                    type: array
                    description: what ownership itself allows, without a grant; on the first page of an asset's grants
                    items:
                      type: object
                      required: [organisation, basis_points, actions]
                      properties:
                        organisation: {type: string}
                        basis_points: {type: integer}
                        actions: {type: array, items: {type: string}}
                  grants: {type: array, items: {$ref: "#/components/schemas/Grant"}}
                  proof_key: {type: string, description: "for /v1/proofs/state?key=&at=, which answers for earlier heights"}
                  proof_keys: {type: array, items: {type: string}, description: "keys of all records read; empty for callers who see only their own grants"}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/journal:
    get:
      summary: What happened on the ledger, as far as you may see it (docs/JOURNAL.md)
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: "Rows per page; more than 5,000 counts as 5,000", schema: {type: integer, minimum: 1, default: 1000}}
        - {name: party, in: query, description: "An organisation that the row names or pays", schema: {type: string}}
        - {name: asset, in: query, description: "The asset of the row, or one of its sources", schema: {type: string}}
        - {name: sector, in: query, description: "A sector code", schema: {type: string}}
        - {name: kind, in: query, description: "Kinds of rows, separated by commas; `trade` stands for sale, settlement and paid-use", schema: {type: string}}
        - {name: code, in: query, description: "OK, or the name of a refusal", schema: {type: string}}
        - {name: reference, in: query, description: "The sender's own reference", schema: {type: string}}
        - {name: order, in: query, description: "`desc` puts the newest row first", schema: {type: string, enum: [asc, desc]}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/alerts:
    get:
      summary: The suspicious trades of a period, for supervisors (docs/ALERTS.md)
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: "Alerts per page; more than 1,000 counts as 1,000", schema: {type: integer, minimum: 1, default: 1000}}
        - {name: rule, in: query, description: "The rule that raised the alert", schema: {type: string, enum: [return, to-and-fro, mutual, circle, price-jump, price-outlier, concentration, dormant]}}
        - {name: sector, in: query, description: "The sector that its trades share", schema: {type: string}}
        - {name: party, in: query, description: "A buyer or seller in its trades", schema: {type: string}}
        - {name: asset, in: query, description: "The asset that its trades share", schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/alerts:
    get:
      summary: Alerts as a feed; every answer has a cursor to poll with
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: cursor, in: query, description: "The last next_cursor, or the id of the last alert handled", schema: {type: string}}
        - {name: limit, in: query, description: "Alerts per page; more than 1,000 counts as 1,000", schema: {type: integer, minimum: 1, default: 1000}}
        - {name: rule, in: query, description: "The rule that raised the alert", schema: {type: string, enum: [return, to-and-fro, mutual, circle, price-jump, price-outlier, concentration, dormant]}}
        - {name: sector, in: query, description: "The sector that its trades share", schema: {type: string}}
        - {name: party, in: query, description: "A buyer or seller in its trades", schema: {type: string}}
        - {name: asset, in: query, description: "The asset that its trades share", schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/statement:
    get:
      summary: Opening balance, movements and closing balance in each currency
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: "Rows per page; more than 5,000 counts as 5,000", schema: {type: integer, minimum: 1, default: 1000}}
        - {name: party, in: query, description: "Your own organisation by default", schema: {type: string}}
        - {name: currency, in: query, description: "Only this currency", schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/market-day:
    get:
      summary: Volume, value, prices, sectors, top traders and refusals
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: sector, in: query, description: "Only this sector", schema: {type: string}}
        - {name: top, in: query, description: "Sellers and buyers in each currency", schema: {type: integer, minimum: 0, maximum: 10000, default: 10}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/catalogue:
    get:
      summary: Active datasets and their real-time share, by sector
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/platforms:
    get:
      summary: Live franchised platforms
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/scorecard:
    get:
      summary: Points for each platform and sector authority, with the formula
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/due:
    get:
      summary: What ends or is late, for whom
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: party, in: query, description: "Only this organisation", schema: {type: string}}
        - {name: top, in: query, description: "Items of each kind", schema: {type: integer, minimum: 0, maximum: 10000, default: 1000}}
        - {name: within, in: query, description: "How many days ahead an end counts as soon", schema: {type: integer, minimum: 0, maximum: 36500, default: 30}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/descendants:
    get:
      summary: What was made from an asset, who bought it, and what its owners received
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: asset, in: query, required: true, description: "The source", schema: {type: string}}
        - {name: top, in: query, description: "Newest trades to list", schema: {type: integer, minimum: 0, maximum: 10000, default: 1000}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/money:
    get:
      summary: Money issued, held and in escrow, by currency
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/waiting:
    get:
      summary: What waits for the caller, with deadlines and commands
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: top, in: query, description: "Items of each kind", schema: {type: integer, minimum: 0, maximum: 10000, default: 1000}}
        - {name: within, in: query, description: "How many days ahead an end counts as soon", schema: {type: integer, minimum: 0, maximum: 36500, default: 30}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/time/{when}:
    get:
      summary: The last block at or before a time, or the last block of a date
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: when, in: path, required: true, description: "A date, an RFC 3339 time or a height", schema: {type: string}}
        - {$ref: "#/components/parameters/Zone"}
      responses:
        "200":
          description: The block and the state after it; height 0 before the first block
          content:
            application/json:
              schema:
                type: object
                required: [height, time_ms, state_root, header_digest, stamp]
                properties:
                  height: {$ref: "#/components/schemas/Number64"}
                  time_ms: {$ref: "#/components/schemas/Number64"}
                  state_root: {type: string}
                  header_digest: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/market/listings:
    get:
      summary: What is for sale
      description: Anonymous callers see listings of assets whose access level is PUBLIC.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {name: sector, in: query, schema: {type: string}}
        - {name: status, in: query, schema: {type: string, examples: [LISTED]}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Listings; revenue splits only for those whom they name, the asset's owners and authority, and auditors
          content:
            application/json:
              schema:
                type: object
                required: [listings, stamp]
                properties:
                  listings: {type: array, items: {type: object, description: "ListingRecord with `effective_status`, `blocked_by` and `acceptance_ms_max` (docs/QUERIES.md), and `split_hidden` when the caller may not see the split"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/market/listings/{id}:
    get:
      summary: One listing, as the list shows it
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The record of the listing
          content:
            application/json:
              schema:
                type: object
                required: [listing, stamp]
                properties:
                  listing: {type: object, description: ListingRecord}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/market/orders:
    get:
      summary: The orders that the caller is a party of, or whose asset it owns or regulates; all of them for auditors
      parameters:
        - {name: delivered, in: query, description: the delivered digest, schema: {$ref: "#/components/schemas/Hex32"}}
        - {name: asset, in: query, schema: {type: string}}
        - {name: status, in: query, schema: {type: string, examples: [SETTLED]}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of orders
          content:
            application/json:
              schema:
                type: object
                required: [orders, stamp]
                properties:
                  orders: {type: array, items: {type: object, description: OrderRecord}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/market/orders/{id}:
    get:
      summary: One order, for those whose list of orders holds it
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The record of the order
          content:
            application/json:
              schema:
                type: object
                required: [order, stamp]
                properties:
                  order: {type: object, description: OrderRecord}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/organisations:
    get:
      summary: The register of organisations, by id
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of the register
          content:
            application/json:
              schema:
                type: object
                required: [organisations, stamp]
                properties:
                  organisations: {type: array, items: {type: object, required: [id, organisation], description: "`organisation` is an OrganisationRecord"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/organisations/{id}:
    get:
      summary: An organisation, its roles and its keys
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: Public register
          content:
            application/json:
              schema:
                type: object
                required: [id, organisation, roles, keys, stamp]
                properties:
                  id: {type: string}
                  organisation: {type: object, description: OrganisationRecord}
                  roles: {type: array, items: {type: object, required: [role], description: "RoleRecord, and `role` with its sector or kind of provider after a slash"}}
                  keys: {type: array, items: {type: object, required: [key_id], description: "KeyRecord of each key that is not revoked"}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/balances/{organisation}:
    get:
      summary: What an organisation can spend, for itself, the settlement banks and auditors
      parameters: [{name: organisation, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: One entry per currency
          content:
            application/json:
              schema:
                type: object
                required: [organisation, balances, stamp]
                properties:
                  organisation: {type: string}
                  balances: {type: object, additionalProperties: {type: string}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/supply:
    get:
      summary: Money issued, redeemed and in circulation, per currency
      security: [{}, {challenge: []}, {certificate: []}]
      responses:
        "200":
          description: In minor units
          content:
            application/json:
              schema:
                type: object
                required: [supply, stamp]
                properties:
                  supply: {type: object, additionalProperties: {type: object, required: [issued, redeemed], properties: {issued: {type: string}, redeemed: {type: string}}}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/nodes:
    get:
      summary: The register of nodes by name, removed ones too
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Whose each node is, its keys, whether it validates, and when it last reported ready
          content:
            application/json:
              schema:
                type: object
                required: [nodes, stamp]
                properties:
                  nodes: {type: array, items: {$ref: "#/components/schemas/Node"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/epochs:
    get:
      summary: Which validators certify which blocks, the newest epoch first
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: An epoch lasts until the first height of the next one; the newest may still lie ahead
          content:
            application/json:
              schema:
                type: object
                required: [epochs, stamp]
                properties:
                  epochs: {type: array, items: {$ref: "#/components/schemas/Epoch"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/drafts:
    get:
      summary: Open drafts that the caller submitted, is to sign, or is named in
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of drafts
          content:
            application/json:
              schema:
                type: object
                required: [drafts, stamp]
                properties:
                  drafts: {type: array, items: {$ref: "#/components/schemas/Draft"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/drafts/{id}:
    get:
      summary: One draft, open or not, for those whom it names and auditors
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The draft
          content:
            application/json:
              schema:
                type: object
                required: [draft, stamp]
                properties:
                  draft: {$ref: "#/components/schemas/Draft"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/records:
    get:
      summary: Any record of the state that the caller may read
      description: |
        Tenders, proposals, mandates, negotiations, objections, freezes, rule parameters and all else that has no path of its
        own; docs/DATA_ON_DISK.md lists the keys. `key` names one record, or with a slash at its end all below it, of which
        the answer holds those that the caller may read. Who may is said at /v1/proofs/state, which proves the same records.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: key, in: query, required: true, schema: {type: string, maxLength: 255, examples: ["tender/"]}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: In the order of their keys
          content:
            application/json:
              schema:
                type: object
                required: [records, stamp]
                properties:
                  records: {type: array, items: {type: object, required: [key, record]}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/changes:
    get:
      summary: The records that each block wrote or deleted
      description: |
        For auditors and the informatisation authority. Applying the blocks in order from 0 (genesis) gives the state at every
        height. A page holds whole blocks without a gap, and may be shorter than `limit`. Continue with the height after its
        last block. The page is empty when the node has not reached `from`. A node that lacks the block answers HISTORY_PRUNED.
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {name: from, in: query, schema: {type: integer, minimum: 0, default: 0}}
        - {name: types, in: query, description: First words of the keys; all by default, schema: {type: string, examples: ["asset,balance"]}}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A change without `record` is a deletion
          content:
            application/json:
              schema:
                type: object
                required: [blocks, stamp]
                properties:
                  blocks:
                    type: array
                    items:
                      type: object
                      required: [height, time_ms, state_root, header_digest, changes]
                      properties:
                        height: {type: string}
                        time_ms: {type: string}
                        state_root: {type: string}
                        header_digest: {type: string}
                        changes: {type: array, items: {type: object, required: [key]}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/blocks/{height}:
    get:
      summary: A block with its transactions, each as far as the caller may see it
      parameters: [{$ref: "#/components/parameters/Height"}]
      responses:
        "200":
          description: Header, transactions, certificate
          content:
            application/json:
              schema:
                type: object
                required: [header, transactions, certificate, stamp]
                properties:
                  header: {type: object}
                  transactions: {type: array, items: {type: object, required: [receipt], description: "`receipt` and, for who may see some of it, `transaction`: as in /v1/transactions/{id}"}}
                  certificate: {$ref: "#/components/schemas/Hex"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/headers/{height}:
    get:
      summary: A block's header with its certificate
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{$ref: "#/components/parameters/Height"}]
      responses:
        "200":
          description: Decoded, and as the bytes whose digest is certified
          content:
            application/json:
              schema:
                type: object
                required: [header, header_bytes, certificate, stamp]
                properties:
                  header: {type: object}
                  header_bytes: {$ref: "#/components/schemas/Hex"}
                  certificate: {$ref: "#/components/schemas/Hex"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/proofs/receipt/{id}:
    get:
      summary: The voucher of a transaction's receipt, for those who may see all of its operations
      description: |
        A receipt is proven whole, so that the voucher of a batch shows every operation in it. Who is party to some of them alone
        proves what became of its own records: /v1/proofs/state?key=asset/CODE&at=HEIGHT shows who owned the asset after the
        block.
      parameters: [{name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Hex32"}}]
      responses:
        "200": {$ref: "#/components/responses/Voucher"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/proofs/state:
    get:
      summary: The voucher of a state key's value or absence, now or at an earlier height
      description: |
        Anyone may prove code lists, rules, organisations, roles, nodes, epochs, franchises, tenders, the money supply and assets
        whose access level is PUBLIC. Registered organisations may prove all assets. Any other record is available to the parties
        that it or its key names, the owners and authority of its asset, the informatisation authority and auditors. The leading
        group also reads proposals, banks read balances, and a tender's organiser reads its bids.

        A proof also shows parts of neighbouring records. The node answers 403 (401 to an anonymous caller) when a proof of
        absence would expose another party's secret, or when the proof of a bid would name a rival. Auditors can obtain every
        proof. docs/THREAT_MODEL.md has the rules and lists what remains visible.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: key, in: query, required: true, schema: {type: string, maxLength: 255, examples: ["right/530000S0100000001S/X-STRANGER"]}}
        - {name: at, in: query, schema: {$ref: "#/components/schemas/Number64"}}
      responses:
        "200": {$ref: "#/components/responses/Voucher"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/proofs/checkpoint:
    get:
      summary: A final block as an anchor for later proofs; an audit node co-signs its own
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: at, in: query, description: "height; default: the newest sealed block", schema: {$ref: "#/components/schemas/Number64"}}
      responses:
        "200": {$ref: "#/components/responses/Voucher"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/proofs/trust:
    get:
      summary: The chain of validator sets from genesis, as the trust file that vouchers of later epochs need
      security: [{}, {challenge: []}, {certificate: []}]
      responses:
        "200":
          description: Binary; ledger/proof/trust.h reads it
          content: {application/vnd.sanquan.trust: {schema: {type: string, format: binary}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/proofs/consistency:
    get:
      summary: That the history at one height is a prefix of the history at a later one (RFC 6962)
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: from, in: query, required: true, schema: {$ref: "#/components/schemas/Number64"}}
        - {name: to, in: query, required: true, schema: {$ref: "#/components/schemas/Number64"}}
      responses:
        "200":
          description: Binary proof
          content: {application/vnd.sanquan.consistency: {schema: {type: string, format: binary}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/events:
    get:
      summary: Server-sent events, one per block
      description: |
        `id` is the height; send it back as Last-Event-ID (or `after`) to resume. Event types, each with its data under
        `x-events`: `block`, and `alarm` (without an id) when this node does not agree with a certified block or has halted,
        and again when it knows more. Blocks before the stream's begin come at the pace of the address's budget; a
        newcomer may take the place of a stream when the node has no other for it. HISTORY_PRUNED: this node began later than
        the block to resume at; ask another one, or resume at the height that /v1/status tells.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: after, in: query, schema: {$ref: "#/components/schemas/Number64"}}
        - {name: Last-Event-ID, in: header, schema: {$ref: "#/components/schemas/Number64"}}
      responses:
        "200":
          description: An endless stream; a comment line every 15 s keeps it open. If the cursor is ahead of this node, a first comment names the node's height.
          content: {text/event-stream: {schema: {type: string}}}
          x-events:
            block: {$ref: "#/components/schemas/BlockEvent"}
            alarm: {$ref: "#/components/schemas/AlarmEvent"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/status:
    get:
      summary: How this node is
      security: [{}, {challenge: []}, {certificate: []}]
      responses:
        "200":
          description: Chain, role, height, root, health
          content:
            application/json:
              schema:
                type: object
                required: [chain_id, hash, profile, name, role, build, height, view, epoch, time_ms, state_root, peers_connected, pool_transactions, diverged, divergence, halted, abstaining, stamp]
                properties:
                  chain_id: {$ref: "#/components/schemas/Hex32"}
                  hash: {enum: [sha256, sm3]}
                  profile: {enum: [demo, production]}
                  name: {type: string}
                  role: {enum: [validator, audit]}
                  build: {type: string}
                  height: {$ref: "#/components/schemas/Number64"}
                  view: {$ref: "#/components/schemas/Number64"}
                  epoch: {$ref: "#/components/schemas/Number64"}
                  time_ms: {$ref: "#/components/schemas/Number64"}
                  state_root: {$ref: "#/components/schemas/Hex32"}
                  peers_connected: {type: integer}
                  pool_transactions: {type: integer}
                  diverged: {type: boolean, description: this node cannot agree with a block that a quorum certified}
                  divergence: {type: string, description: "which block, and the rule that it breaks or the first key that differs"}
                  halted: {type: string, description: what proved to this node that too many validators are faulty; else empty}
                  abstaining: {type: string, description: why this validator may not vote for now and what ends that; empty when it may}
                  rules: {type: integer, description: the rules version in force at this height}
                  rules_known: {type: integer, description: the newest rules version that this node's program knows}
                  next_rules: {type: integer, description: the version of an enacted upgrade; absent when none is pending}
                  next_rules_height: {$ref: "#/components/schemas/Number64"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/checkpoints:
    get:
      summary: The newest block's height and digest; `sanquan verify FILE --anchor HEIGHT:DIGEST --checkpoint FILE` also needs the file of /v1/proofs/checkpoint?at=HEIGHT
      security: [{}, {challenge: []}, {certificate: []}]
      responses:
        "200":
          description: Height, digest, header, certificate
          content:
            application/json:
              schema:
                type: object
                required: [chain_id, checkpoints, stamp]
                properties:
                  chain_id: {$ref: "#/components/schemas/Hex32"}
                  checkpoints: {type: array, items: {type: object, required: [height, epoch, digest, time_ms, header, certificate]}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/genesis:
    get:
      summary: The genesis file
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: format, in: query, schema: {enum: [json, binary], default: json}}
      responses:
        "200":
          description: Decoded, or the very bytes whose digest is the chain id
          content:
            application/json:
              schema:
                type: object
                required: [chain_id, genesis, stamp]
                properties:
                  chain_id: {$ref: "#/components/schemas/Hex32"}
                  genesis: {type: object}
                  stamp: {$ref: "#/components/schemas/Stamp"}
            application/octet-stream: {schema: {type: string, format: binary}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /healthz:
    get:
      summary: 200 while the node is well, 503 when it does not agree with the chain or has halted
      security: [{}]
      responses:
        "200":
          description: well
          content: {application/json: {schema: {$ref: "#/components/schemas/Health"}}}
        "400": {$ref: "#/components/responses/Problem"}
        "503":
          description: diverged or halted
          content: {application/json: {schema: {$ref: "#/components/schemas/Health"}}}
  /metrics:
    get:
      summary: Prometheus text exposition
      security: [{}]
      responses:
        "200":
          description: Metrics
          content: {text/plain: {schema: {type: string}}}
        "400": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    challenge:
      type: apiKey
      in: header
      name: Authorization
      description: |
        `Sanquan key=<key id>, ts=<ms since the epoch>, signature=<hex>`. The signature, by a key that the ledger has in
        force, covers "sanquan/api-request/v1" 0x00, the chain id, and the text METHOD LF target LF ts LF
        hex(SHA-256(body)); ts lies within a minute of the node's clock.
    certificate:
      type: mutualTLS
      description: A certificate that is valid now and carries an Ed25519 or P-256 key that the ledger has in force.
  parameters:
    Cursor: {name: cursor, in: query, schema: {type: string}}
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
    From: {name: from, in: query, description: "The first height, date or RFC 3339 time to include", schema: {type: string}}
    To: {name: to, in: query, description: "The last height, date or RFC 3339 time to include", schema: {type: string}}
    Day: {name: day, in: query, description: "One date, instead of from and to", schema: {type: string}}
    At: {name: at, in: query, description: "Answer as of this height, date or RFC 3339 time", schema: {type: string}}
    Zone: {name: zone, in: query, description: "The zone of dates and local times: Z, or an offset. The default is +08:00", schema: {type: string}}
    Format: {name: format, in: query, description: "Overrides Accept", schema: {type: string, enum: [json, csv]}}
    Lang: {name: lang, in: query, description: "Overrides Accept-Language", schema: {type: string, enum: [en, zh]}}
    AssetCode: {name: code, in: path, required: true, schema: {type: string, pattern: "^[0-9]{6}[A-Z][0-9]{2}[0-9]{8}[0-9A-Z]$"}}
    Height: {name: height, in: path, required: true, schema: {$ref: "#/components/schemas/Number64"}}
  responses:
    Problem:
      description: Refused; `code` is stable
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
    Tables:
      description: Tables as of one block. The header X-Sanquan-Next-Cursor repeats next_cursor; later CSV pages hold rows only
      content:
        application/json: {schema: {$ref: "#/components/schemas/Tables"}}
        text/csv: {schema: {type: string}}
    Voucher:
      description: A self-contained file that `sanquan verify` checks offline
      content: {application/vnd.sanquan.voucher: {schema: {type: string, format: binary}}}
    Outcome:
      description: Where the transaction stands
      content:
        application/json: {schema: {$ref: "#/components/schemas/Outcome"}}
    Assets:
      description: A page of assets in code order
      content:
        application/json:
          schema:
            type: object
            required: [assets, stamp]
            properties:
              assets: {type: array, items: {type: object, required: [code, asset], properties: {code: {type: string}, asset: {type: object, description: AssetRecord}, effective_status: {type: string}, blocked_by: {type: string}, title: {type: object}, catalogue: {type: string}, identifier: {type: string}}}}
              next_cursor: {type: string}
              stamp: {$ref: "#/components/schemas/Stamp"}
  schemas:
    Tables:
      type: object
      required: [name, from_height, height, time_ms, state_root, header_digest, zone, tables, names, currencies, stamp]
      properties:
        name: {type: string}
        from_height: {$ref: "#/components/schemas/Number64"}
        height: {$ref: "#/components/schemas/Number64"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        state_root: {type: string}
        header_digest: {type: string}
        zone: {type: string}
        tables: {type: array, items: {$ref: "#/components/schemas/Table"}}
        names: {type: object, additionalProperties: {type: object, properties: {zh: {type: string}, en: {type: string}}}}
        currencies: {type: object, description: Decimal places by currency, additionalProperties: {type: integer}}
        next_cursor: {type: string}
        stamp: {$ref: "#/components/schemas/Stamp"}
    Table:
      type: object
      required: [name, zh, columns, rows]
      properties:
        name: {type: string}
        zh: {type: string}
        columns:
          type: array
          items:
            type: object
            required: [name, zh, type]
            properties:
              name: {type: string}
              zh: {type: string}
              type: {type: string, enum: [text, number, money, time, party, list, movements]}
        rows:
          type: array
          description: Cells by column name. Empty cells are left out, and `hidden` lists those that you may not see in full
          items: {type: object, additionalProperties: {oneOf: [{type: string}, {type: array}]}}
    Hex: {type: string, pattern: "^([0-9a-f]{2})*$"}
    Hex32: {type: string, pattern: "^[0-9a-f]{64}$"}
    Number64: {type: string, pattern: "^(0|[1-9][0-9]{0,19})$"}
    Stamp:
      type: object
      required: [height, state_root, time_ms]
      properties:
        height: {$ref: "#/components/schemas/Number64"}
        state_root: {$ref: "#/components/schemas/Hex32"}
        time_ms: {$ref: "#/components/schemas/Number64"}
    SignedTransaction:
      type: object
      required: [body]
      properties:
        body: {$ref: "#/components/schemas/Hex"}
        signatures:
          type: array
          items:
            type: object
            required: [key_id, signature]
            properties:
              key_id: {type: string, pattern: "^[0-9a-f]{32}$"}
              signature: {$ref: "#/components/schemas/Hex"}
    TransactionBody:
      type: object
      description: "What is left out: chain_id is this chain's, nonce is drawn, valid_until_ms is five minutes from now, or from the last block's time if that is later"
      required: [sender, operations]
      properties:
        chain_id: {$ref: "#/components/schemas/Hex32"}
        sender: {type: string}
        mode: {enum: [ATOMIC, INDEPENDENT], default: INDEPENDENT}
        nonce: {type: string, pattern: "^[0-9a-f]{32}$"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        cosigners:
          type: array
          maxItems: 63
          description: ids of the organisations that sign besides the sender, strictly ascending
          items: {type: string}
        operations:
          type: array
          minItems: 1
          maxItems: 1000
          items: {type: object, minProperties: 1, maxProperties: 1, description: "one member of the oneof in ledger/codec/transaction.proto"}
    Receipt:
      type: object
      required: [transaction_id, height, index, code, results]
      properties:
        done: {type: boolean, description: every operation took effect}
        transaction_id: {$ref: "#/components/schemas/Hex32"}
        height: {$ref: "#/components/schemas/Number64"}
        index: {type: integer}
        code: {type: string}
        number: {type: integer}
        results:
          type: array
          items:
            type: object
            required: [code, rule, subject]
            properties:
              done: {type: boolean, description: "whether it took effect; false with code OK means rolled back"}
              code: {type: string}
              number: {type: integer}
              rule: {type: string}
              rule_version: {type: integer}
              subject: {type: string}
              facts: {type: array, items: {type: object}}
              would_pass: {type: array, items: {type: object}}
              en: {type: string}
              zh: {type: string}
    ReceiptSummary:
      type: object
      description: what everybody may see of a receipt
      required: [id, code, results]
      properties:
        done: {type: boolean, description: every operation took effect}
        id: {$ref: "#/components/schemas/Hex32"}
        code: {type: string}
        results:
          type: array
          items:
            type: object
            required: [code, rule, subject]
            properties:
              done: {type: boolean, description: "whether it took effect; false with code OK means rolled back"}
              code: {type: string}
              rule: {type: string}
              subject: {type: string}
    Outcome:
      type: object
      required: [id, duplicate, stage, stamp]
      properties:
        id: {$ref: "#/components/schemas/Hex32"}
        duplicate: {type: boolean}
        stage: {enum: [admitted, final, sealed]}
        height: {$ref: "#/components/schemas/Number64"}
        index: {type: integer}
        accepted: {type: boolean}
        operations_done: {type: integer, description: "operations that took effect, or would in a dry run"}
        operations_refused: {type: integer, description: an ATOMIC transaction stops at its first refusal}
        receipt: {oneOf: [{$ref: "#/components/schemas/Receipt"}, {$ref: "#/components/schemas/ReceiptSummary"}]}
        transaction: {type: object}
        voucher: {$ref: "#/components/schemas/Hex"}
        stamp: {$ref: "#/components/schemas/Stamp"}
    HistoryEntry:
      type: object
      required: [transaction_id, height, index, operation, kind, code, rule]
      properties:
        done: {type: boolean, description: Whether the operation took effect}
        transaction_id: {$ref: "#/components/schemas/Hex32"}
        height: {$ref: "#/components/schemas/Number64"}
        index: {type: integer}
        operation: {type: integer}
        time_ms: {$ref: "#/components/schemas/Number64"}
        kind: {type: string}
        code: {type: string}
        number: {type: integer}
        rule: {type: string}
        rule_version: {type: integer}
        subject: {type: string}
        sender: {type: string}
        details: {type: object}
        facts: {type: array, items: {type: object}}
        would_pass: {type: array, items: {type: object}}
        en: {type: string}
        zh: {type: string}
    Grant:
      type: object
      required: [id, grant, state, rests_on]
      properties:
        id: {type: string}
        grant: {type: object, description: GrantRecord}
        state: {type: string, description: "OK, or the code that says why it cannot be used"}
        effective_until_ms: {type: string, description: "The end of a paid licence that gained time while its use was stopped. Absent otherwise, and while a stop has no end."}
        owners_basis_points: {type: integer, description: "The owners' share of what is earned under the grant"}
        price_min: {type: object, description: The least price that the owners have set}
        rests_on: {type: array, items: {type: string}, description: ids of the grants above it}
    Node:
      type: object
      required: [name, node, validator_now, validator_next]
      properties:
        name: {type: string}
        node: {type: object, description: NodeRecord}
        validator_now: {type: boolean, description: it certifies the next block}
        validator_next: {type: boolean, description: it does in the epoch that was decided last}
    Epoch:
      type: object
      required: [number, first_height, decided_by, validators]
      properties:
        number: {$ref: "#/components/schemas/Number64"}
        first_height: {$ref: "#/components/schemas/Number64"}
        decided_by: {type: string, description: "id of the proposal; empty: genesis"}
        validators: {type: array, items: {type: object, required: [organisation, name, vote_key, tls_key]}}
    Draft:
      type: object
      description: DraftRecord with the draft decoded; `content` is what SignDraft names it by
      required: [id, submitter, draft, content, status]
      properties:
        id: {type: string}
        submitter: {type: string}
        draft: {type: object, description: "SubmitDraft: signers, operations, end"}
        content: {$ref: "#/components/schemas/Hex32"}
        signed: {type: array, items: {type: string}}
        status: {type: string, examples: [DRAFT_OPEN]}
        submitted_ms: {$ref: "#/components/schemas/Number64"}
        decided_height: {$ref: "#/components/schemas/Number64"}
        reason: {type: string}
    BlockEvent:
      type: object
      required: [height, time_ms, view, transactions]
      properties:
        height: {$ref: "#/components/schemas/Number64"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        view: {$ref: "#/components/schemas/Number64"}
        transactions: {type: array, items: {$ref: "#/components/schemas/ReceiptSummary"}}
    AlarmEvent:
      type: object
      required: [alarm]
      properties:
        alarm: {type: string, description: "`divergence` or `halted` of /v1/status"}
    Problem:
      type: object
      required: [type, title, status, code, number, detail]
      properties:
        type: {type: string, examples: ["urn:sanquan:code:SIG_INVALID"]}
        title: {type: string}
        status: {type: integer}
        code: {type: string}
        number: {type: integer}
        detail: {type: string}
        transaction_id: {$ref: "#/components/schemas/Hex32"}
    Health:
      type: object
      required: [status, reason, role, stamp]
      properties:
        status: {enum: [ok, diverged, halted]}
        reason: {type: string, description: empty while it is well}
        role: {type: string}
        stamp: {$ref: "#/components/schemas/Stamp"}
