openapi: 3.1.0
info:
  title: Sanquan node API
  version: "1"
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: |
    HTTP/1.1 over TLS 1.3 on a node's client port. docs/reference/api.md explains keys, signatures and client generators.
    Rules that hold everywhere:

    * JSON is strict RFC 8259: UTF-8, no duplicate keys, no unknown members. Bytes are lower-case hexadecimal. 64-bit
      numbers and amounts (minor units) are decimal strings; on input, 64-bit numbers up to 2^53 may be JSON integers, amounts
      never. Enumerations are the names of the .proto files.
    * Every JSON answer but problem details holds `stamp`: the height, state root and block time that it was read from; every
      answer of state also carries them in X-Sanquan-Height and X-Sanquan-State-Root. Problem details and the events of
      /v1/events carry no stamp: a refusal is no reading of the state, and an event names the height of its own block,
      whose state root the next header certifies.
    * Refusals are problem details (RFC 9457) with the stable codes of docs/reference/codes.md; titles are English or 中文 by
      Accept-Language.
    * Where `suite` in /v1/status is "sm", every digest of content, evidence, a document or a draft is SM3, although the
      descriptions name SHA-256. Key ids, TLS pins and the catalogue's `fingerprint` stay SHA-256 (docs/operate/sm-suite.md).
    * HEAD answers as GET does, without the content.
    * A node also serves the installed web console, or the folder `client.console_dir`, under /console/, and its index.html at /.
    * Lists have a cursor: pass `next_cursor` back as `cursor` until it is absent. Every node accepts it. A page and its
      cursor depend only on records that the caller may read. Lists of assets, listings, orders, deposits and drafts start from
      an index. For other lists, with `at`, and while it builds that index, the node passes over the other records, and
      answers 504 if that takes more than 30 s. A caller may have 64 lists waiting; further ones get 429.
    * Public reads need no account and are rate-limited per address (an IPv6 address: its /64): each takes one token of a
      budget of 1,000 that refills by 200 a second. What a request takes is charged too, to members with a budget of their
      own, twenty times as large: one token for 64 KiB that the node receives or reads (an answer of more than 128 KiB counts
      half its size), 64 steps back into the past, 100 listed records, 256 rows of the journal, 32 operations of a block or a history, each block that
      a page of a history reads, or a weight of 1 in a dry run (if every operation weighs 1, at most a token for each 0.2 ms
      that it took). An anonymous request goes at most 2,000 steps back, a
      member's 200,000 (TOO_LONG). A token also costs a transaction that did not enter the pool or was sent before, and an
      answer of 400, 401 or 403. A request with a body from an address whose budget is empty is refused unread. A request
      head of more than 16 KiB is refused with 431. Any path may answer 503: when the node's storage fails, when it is
      stopping, and with HISTORY_PRUNED when it began later than the blocks that are asked for: ask another node.
      A node that is catching up from more than 64 blocks behind answers NODE_BEHIND for a table that would end with its last block, unless `to` or `at` is a height.
      Everything else needs a TLS client certificate whose key the ledger has registered, or a signed challenge
      (security scheme `challenge`). When the certificate expires, the connection ends: any path then answers 401
      (CLIENT_CERTIFICATE_EXPIRED), and event streams are closed.
    * A delivery key reads /v1/access, editions, and the assets, orders, deposits, meters and customers that its organisation
      has as a seller. On every other path it is anonymous.
    * A team key reads all that its organisation reads. A dry run without a signature of the sender is judged as that key.
    * Prices and parties of trades are shown to those whom the record names, to the asset's owners and sector authority, to
      the informatisation authority and to auditors. A batch is shown operation by operation: who signed it sees all of it,
      everybody else what is theirs.
    * Records have the fields of the messages in the .proto files of ledger/codec. A list is read from one state; a page may be short, the cursor decides.
servers:
  - url: https://127.0.0.1:20001
    description: the client address in node.toml
security:
  - challenge: []
  - certificate: []
tags:
  - {name: transactions, description: "Prepare, try, submit and look up transactions and drafts"}
  - {name: assets, description: "The catalogue, provenance and rights"}
  - {name: market, description: Listings and orders}
  - {name: organisations, description: The register and its money}
  - {name: reports, description: "The journal, statements, reports and alerts"}
  - {name: policy, description: "Signed statements, forms, requirements and code lists"}
  - {name: ledger, description: "Blocks, events and any record"}
  - {name: proofs, description: Files that anybody can verify offline}
  - {name: network, description: "Nodes, epochs and health"}
paths:
  /v1/transactions:
    post:
      operationId: submitTransaction
      tags: [transactions]
      summary: Submit a signed transaction
      description: |
        The same bytes may be sent again after a time-out: within the window the first receipt comes back with
        `duplicate: true`. When the time is over before the wished seal, what is final is answered with `stage: final`.
        Once the transaction may be in the pool, every failure is a 503 or 504, and means that the outcome is unknown.
        A transaction that a rule refuses is on the ledger all the same: HTTP 200, `accepted: false`.
        Read `done`, not `code`, to learn what took effect. With two operations:

        | case | accepted | operations_done | operations_refused | receipt.code | results' code | results' done |
        |---|---|---|---|---|---|---|
        | both pass | true | 2 | 0 | OK | OK, OK | true, true |
        | INDEPENDENT, second refused | false | 1 | 1 | OK | OK, the refusal | true, false |
        | ATOMIC, second refused | false | 0 | 1 | the refusal | OK, the refusal | false, false |
      security: [{}]
      parameters:
        - {name: wait, in: query, schema: {type: string, enum: [admitted, final, sealed], default: admitted}}
        - {name: timeout_ms, in: query, description: "A shorter timeout still waits up to 10 s for admission", schema: {type: integer, minimum: 0, maximum: 60000, default: 10000}}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/SignedTransaction"}}
          application/x-protobuf: {schema: {type: string, format: binary, description: canonical sanquan.wire.SignedTransaction}}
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
  /v1/transactions:bundle:
    post:
      operationId: submitBundle
      tags: [transactions]
      summary: Submit up to 64 signed transactions in one request
      description: |
        Each transaction is admitted or refused on its own, and the ledger may execute them in any order. The response
        comes when all have reached `wait`, been refused or timed out.

        Each transaction borrows one token from the address's budget until the response, and gets RATE_LIMITED if none is
        left. A duplicate or inadmissible transaction uses its token up. Once the response exceeds
        8 MiB, further outcomes read TIMEOUT: look them up by id. Older nodes answer 404; use /v1/transactions there.
      security: [{}]
      parameters:
        - {name: wait, in: query, schema: {type: string, enum: [admitted, final, sealed], default: admitted}}
        - {name: timeout_ms, in: query, description: "A shorter timeout still waits up to 10 s for admission", schema: {type: integer, minimum: 0, maximum: 60000, default: 10000}}
      requestBody:
        required: true
        description: Each canonical sanquan.wire.SignedTransaction follows its length in four bytes, big-endian. At most 256 KiB in all
        content:
          application/vnd.sanquan.bundle: {schema: {type: string, format: binary}}
      responses:
        "200":
          description: One line per transaction, in the order sent, with the Outcome or Problem that /v1/transactions would give
          content:
            application/x-ndjson: {schema: {type: string}}
        "400": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/transactions:prepare:
    post:
      operationId: prepareTransaction
      tags: [transactions]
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
                title: PreparedTransaction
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
      operationId: dryRunTransaction
      tags: [transactions]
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
                title: DryRun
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
      operationId: getTransaction
      tags: [transactions]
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
      operationId: listAssets
      tags: [assets]
      summary: The catalogue
      description: Anonymous callers see assets whose access level is PUBLIC. `q` and the parameters after it make the request a search, which takes neither `at` nor `content` and answers 504 while the node builds its index (docs/reference/search.md).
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
        - {name: q, in: query, description: words that must all occur, schema: {type: string, maxLength: 512}}
        - {name: facets, in: query, description: count the matches by each filter, schema: {type: boolean}}
        - {name: access, in: query, schema: {type: string, enum: [PUBLIC, RESTRICTED_PUBLIC, NON_PUBLIC]}}
        - {name: catalogue, in: query, schema: {type: string}}
        - {name: publisher, in: query, schema: {type: string}}
        - {name: license, in: query, schema: {type: string}}
        - {name: format, in: query, schema: {type: string}}
        - {name: gone, in: query, schema: {type: boolean}}
        - {name: for_sale, in: query, description: "Only assets with an unexpired listing in the status LISTED; for anonymous callers, a public one", schema: {type: boolean}}
      responses:
        "200": {$ref: "#/components/responses/Assets"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/catalogue:
    get:
      operationId: getCatalogue
      tags: [assets]
      summary: A page of the public catalogue as DCAT
      description: Every caller gets the PUBLIC datasets that are not gone, cancelled or refused (docs/reference/catalogue-export.md).
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: format, in: query, schema: {type: string, enum: [dcat, dcat-us, dcat-ap], default: dcat}}
        - {$ref: "#/components/parameters/Portal"}
        - {name: catalogue, in: query, schema: {type: string}}
        - {name: sector, in: query, schema: {type: string}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: DCAT 3 as JSON-LD, or DCAT-US 1.1 as JSON
          content:
            application/ld+json:
              schema: {$ref: "#/components/schemas/DcatDocument"}
            application/json:
              schema: {$ref: "#/components/schemas/DcatDocument"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/catalogue/datasets/{code}:
    get:
      operationId: getCatalogueDataset
      tags: [assets]
      summary: One dataset as DCAT
      description: This address is permanent. Only members can read a dataset that is not PUBLIC.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {name: format, in: query, schema: {type: string, enum: [dcat, dcat-us, dcat-ap], default: dcat}}
        - {$ref: "#/components/parameters/Portal"}
      responses:
        "200":
          description: DCAT 3 as JSON-LD, or DCAT-US 1.1 as JSON
          content:
            application/ld+json:
              schema: {$ref: "#/components/schemas/DcatDocument"}
            application/json:
              schema: {$ref: "#/components/schemas/DcatDocument"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/catalogue/entries:
    get:
      operationId: listCatalogueEntries
      tags: [assets]
      summary: Short entries for comparing a catalogue with the ledger
      description: Anonymous callers see only PUBLIC assets. Gone and ended ones are included.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: catalogue, in: query, schema: {type: string}}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 5000, default: 5000}}
      responses:
        "200":
          description: Entries in code order. `limit` counts the entries that the caller may read, before `catalogue` selects among them. A page may be short or empty although more follow
          content:
            application/json:
              schema:
                title: CatalogueEntryPage
                type: object
                required: [entries, stamp]
                properties:
                  entries: {type: array, items: {$ref: "#/components/schemas/CatalogueEntry"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}:
    get:
      operationId: getAsset
      tags: [assets]
      summary: One asset with what its catalogue says of it
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{$ref: "#/components/parameters/AssetCode"}]
      responses:
        "200":
          description: The records of the asset
          content:
            application/json:
              schema:
                title: Asset
                type: object
                required: [code, sector, region, asset, dataset, stamp]
                properties:
                  code: {type: string}
                  sector: {type: string}
                  region: {type: string}
                  asset: {$ref: "#/components/schemas/AssetRecord"}
                  effective_status: {type: string, description: "The status as the rules see it now, which may be ASSET_FROZEN or ASSET_BLOCKED (docs/reference/queries.md)"}
                  blocked_by: {type: string, description: "For members: the code that stops the asset"}
                  stops: {type: array, items: {$ref: "#/components/schemas/Stop"}, description: "For members, from rules version 3: the stops in force"}
                  copy:
                    type: object
                    description: "For members, from rules version 3: an earlier certified asset has or had this content"
                    required: [copy_of, copy_title]
                    properties:
                      copy_of: {type: string}
                      copy_title: {type: string, enum: [COPY_NEEDS_CONSENT, COPY_TWIN, COPY_CONSENTED, COPY_DECIDED, COPY_SUCCESSOR, COPY_PART]}
                      owners_consent: {type: string, description: "The command by which the earlier asset's owners consent"}
                      authority_decides: {type: string, description: "The command by which an authority decides"}
                  consented_copies: {type: array, items: {type: string}, description: "For members: the copies that the owners consented to"}
                  officer_must_sign: {type: string, description: "For members: the responsible officer that the registration named, until it signs `officer-acceptance`"}
                  api_routes: {type: array, description: "For members: what the offices review of an API", items: {$ref: "#/components/schemas/StatedRoute"}}
                  routes_seen: {$ref: "#/components/schemas/Hex32", description: "for the field seen of a review that covers these routes"}
                  review:
                    title: OpenReview
                    description: For an office whose review of the asset is open, and for exchanges
                    type: object
                    required: [seller, sample, file]
                    properties:
                      seller: {type: string, description: "Whom to ask, and whose service has the sample and the file"}
                      sample: {$ref: "#/components/schemas/Hex", description: "Its digest; empty if the owners have consented to none"}
                      file: {type: string, enum: [NOT_ASKED, ASKED, REFUSED, AGREED], description: "Where the office's `file-request` stands"}
                      supervises: {type: boolean, description: "The office may stop this asset, so it can ask for any edition at any time"}
                  channel: {type: string, enum: [CHANNEL_EXCHANGE, CHANNEL_SHARE, CHANNEL_OPEN], description: "Absent for an asset that may be traded"}
                  bodies: {type: array, items: {type: string}, description: "The authorised bodies of a shared asset; for them, its owners and its supervisors"}
                  freeze: {$ref: "#/components/schemas/ActiveFreeze"}
                  dataset: {$ref: "#/components/schemas/DatasetRecord"}
                  details: {$ref: "#/components/schemas/DatasetDetails"}
                  gone: {type: boolean, description: "True when its catalogue no longer lists the dataset"}
                  revisions: {type: integer, description: "How often the dataset was revised; absent for never"}
                  series: {$ref: "#/components/schemas/Series", description: "For live data, and for an asset with editions on record"}
                  provision: {$ref: "#/components/schemas/Provision"}
                  last_revision: {$ref: "#/components/schemas/DatasetRevision"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/history:
    get:
      operationId: getAssetHistory
      tags: [assets]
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
                title: HistoryPage
                type: object
                required: [code, entries, indexed_to, stamp]
                properties:
                  code: {type: string}
                  entries: {type: array, items: {$ref: "#/components/schemas/HistoryEntry"}}
                  indexed_to: {$ref: "#/components/schemas/Number64"}
                  indexed_from: {$ref: "#/components/schemas/Number64"}
                  history_from: {$ref: "#/components/schemas/HistoryFrom"}
                  history_lost: {$ref: "#/components/schemas/HistoryLost"}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/revisions:
    get:
      operationId: listAssetRevisions
      tags: [assets]
      summary: Every revision of the asset's catalogue entry, oldest first
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Up to 50 revisions
          content:
            application/json:
              schema:
                title: RevisionPage
                type: object
                required: [revisions, stamp]
                properties:
                  revisions: {type: array, items: {$ref: "#/components/schemas/DatasetRevision"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/editions:
    get:
      operationId: listEditions
      tags: [assets]
      summary: The asset's editions, and whether they come as promised
      description: For whoever may read the asset, also by a delivery key. The cost depends only on the size of the page.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {name: after, in: query, description: "Begins after this edition", schema: {type: integer, minimum: 0}}
        - {name: newest, in: query, description: "Lists the newest first; not with `after`", schema: {type: boolean}}
        - {name: before, in: query, description: "With `newest`, begins before this edition", schema: {type: integer, minimum: 0}}
        - {$ref: "#/components/parameters/Limit"}
        - {$ref: "#/components/parameters/AskedGrant"}
        - {$ref: "#/components/parameters/AskedOrder"}
      responses:
        "200":
          description: A page of editions
          content:
            application/json:
              schema:
                title: EditionPage
                type: object
                required: [asset, count, series, editions, stamp]
                properties:
                  asset: {type: string}
                  count: {type: integer, description: "The highest number"}
                  series: {$ref: "#/components/schemas/Series"}
                  editions: {type: array, items: {$ref: "#/components/schemas/Edition"}}
                  consent_withdrawn: {type: array, items: {$ref: "#/components/schemas/Hex"}, description: "For members, on the page with edition 1: the contents that a withdrawal of consent bars, also former ones without an edition"}
                  next_after: {type: integer, description: "Absent on the last page, and with `newest`"}
                  next_before: {type: integer, description: "With `newest`; absent on the last page"}
                  undeliverable: {$ref: "#/components/schemas/UndeliverableRecord", description: "If the caller's own server has reported that"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/editions/{number}:
    get:
      operationId: getEdition
      tags: [assets]
      summary: One edition
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {name: number, in: path, required: true, schema: {type: integer, minimum: 1}}
        - {$ref: "#/components/parameters/AskedGrant"}
        - {$ref: "#/components/parameters/AskedOrder"}
      responses:
        "200":
          description: The edition
          content:
            application/json:
              schema:
                title: EditionAnswer
                type: object
                required: [edition, stamp]
                properties:
                  edition: {$ref: "#/components/schemas/Edition"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/inspections:
    get:
      operationId: getInspections
      tags: [assets]
      summary: What the seller and the offices counted in one file, and the promised columns
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {name: file, in: query, description: "A fingerprint; by default, that of the file which a buyer would get now", schema: {type: string}}
      responses:
        "200":
          description: Before rules version 5, the answer has no inspections
          content:
            application/json:
              schema:
                title: InspectionsAnswer
                type: object
                required: [stamp]
                properties:
                  inspections: {$ref: "#/components/schemas/FileInspections"}
                  inspections_v2: {$ref: "#/components/schemas/FileInspections", description: "In place of `inspections`, if the file must be compared by the signed layout"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/provision:
    get:
      operationId: getProvision
      tags: [assets]
      summary: How a dataset is provided without a price
      description: Visitors can read open data and data on application, whatever the access level of its entry.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
      responses:
        "200":
          description: The provision, if one stands
          content:
            application/json:
              schema:
                title: ProvisionAnswer
                type: object
                required: [stamp]
                properties:
                  provision: {$ref: "#/components/schemas/Provision"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/holders:
    get:
      operationId: listDataHolders
      tags: [assets]
      summary: Who is or was allowed to have the file of a dataset
      description: Its owners, its authority and auditors see every consent. Any other caller sees its own.
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of consents, newest first
          content:
            application/json:
              schema:
                title: DataHolderPage
                type: object
                required: [holders, stamp]
                properties:
                  holders: {type: array, items: {$ref: "#/components/schemas/DataHolder"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/provisions:
    get:
      operationId: listProvisions
      tags: [assets]
      summary: The datasets that the caller provides or receives
      description: A provider's list includes the datasets that cannot be obtained yet.
      parameters:
        - {name: side, in: query, schema: {type: string, enum: [provider, recipient], default: provider}}
        - {name: way, in: query, schema: {type: string, enum: [open, application, shared, entrusted]}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of datasets, newest first
          content:
            application/json:
              schema:
                title: ProvisionPage
                type: object
                required: [provisions, stamp]
                properties:
                  provisions: {type: array, items: {$ref: "#/components/schemas/Provision"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/applications:
    get:
      operationId: listDataApplications
      tags: [assets]
      summary: Applications for data, with their deadlines and answers
      description: Without `side`, the list has every application that the caller may read.
      parameters:
        - {name: side, in: query, schema: {type: string, enum: [applicant, provider]}}
        - {name: asset, in: query, schema: {type: string}}
        - {name: status, in: query, schema: {type: string, enum: [OPEN, OVERDUE, APPROVED, REFUSED, WITHDRAWN, ENDED]}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of applications, newest first
          content:
            application/json:
              schema:
                title: DataApplicationPage
                type: object
                required: [applications, stamp]
                properties:
                  applications: {type: array, items: {$ref: "#/components/schemas/DataApplication"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/customers:
    get:
      operationId: listCustomers
      tags: [market]
      summary: Who has a running licence for the asset
      description: Its owners, its authority and auditors see all customers. Any other caller, and every delivery key, sees only those of its own organisation.
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of customers
          content:
            application/json:
              schema:
                title: CustomerPage
                type: object
                required: [customers, stamp]
                properties:
                  customers: {type: array, items: {$ref: "#/components/schemas/Customer"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/provenance:
    get:
      operationId: getProvenance
      tags: [assets]
      summary: Sources, products, grants, processing steps and payments
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{$ref: "#/components/parameters/AssetCode"}]
      responses:
        "200":
          description: "A graph; `nodes[0]` is the asset asked for, `sources[].node` are indexes into `nodes`. It holds at most 256 assets and 2,000 processing steps, the newest of each asset: `sources_left_off` and `processings_left_off` say where there are more. To a caller who says who it is, `payments` lists the settlements and ownership trades of each asset that the caller may see, with who paid and who was paid; `payments_left_off` says that there are more"
          content:
            application/json:
              schema:
                title: Provenance
                type: object
                required: [nodes, stamp]
                properties:
                  nodes: {type: array, items: {$ref: "#/components/schemas/ProvenanceNode"}}
                  descendants: {type: array, items: {$ref: "#/components/schemas/ProvenanceNode"}, description: "Up to 256 products made from the asset, nearest first, with `code`, `asset`, `title`, `derivation`, `effective_status` and `trades` as in `nodes`"}
                  descendants_left_off: {type: boolean, description: "There are more, or this node's journal is pruned or still being built"}
                  history_from: {$ref: "#/components/schemas/HistoryFrom"}
                  history_lost: {$ref: "#/components/schemas/HistoryLost"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/trace:
    get:
      operationId: getTrace
      tags: [assets]
      summary: Who holds an asset and its products, and what each deal brought its owners
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {name: content, in: query, description: "Answers the asset's `parties` for the file with this fingerprint alone.", schema: {$ref: "#/components/schemas/Hex32"}}
        - {name: party, in: query, description: "Limits `parties` to this organisation.", schema: {type: string}}
      responses:
        "200":
          description: "The owners of a source see who holds the products made from it. A stranger sees only its own rights and deals"
          content:
            application/json:
              schema:
                title: Trace
                type: object
                required: [asset, sources, products, products_left_off, payees, deals, totals, deals_hidden, deals_left_off, stamp]
                properties:
                  asset: {$ref: "#/components/schemas/TracedAsset"}
                  sources: {type: array, items: {type: string}, description: "What the asset was made from, at any depth"}
                  products: {type: array, items: {$ref: "#/components/schemas/TracedAsset"}, description: "Up to 256, nearest first"}
                  products_left_off: {type: boolean}
                  payees: {type: array, items: {type: string}, description: "Whose income is shown: the caller's, or for an office that of the present owners"}
                  deals: {type: array, items: {$ref: "#/components/schemas/TracedDeal"}, description: "The newest 500 deals in the asset and its products"}
                  totals: {type: array, items: {$ref: "#/components/schemas/TracedIncome"}, description: "One for each currency, of all deals that the caller may see"}
                  deals_hidden: {type: boolean, description: "The caller may not see the deals of others, if there are any"}
                  totals_hidden: {type: boolean, description: "`totals` lacks income that the caller may not see"}
                  deals_left_off: {type: boolean, description: "There are older deals, which `totals` includes"}
                  deals_unknown: {type: string, description: "The code that says why this node cannot list the deals; `deals` and `totals` are then empty"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/contents/{digest}:
    get:
      operationId: getContent
      tags: [assets]
      summary: The assets and editions that have a fingerprint
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{name: digest, in: path, required: true, schema: {$ref: "#/components/schemas/Hex32"}}]
      responses:
        "200":
          description: "The assets that the caller may list, with the best title first"
          content:
            application/json:
              schema:
                title: ContentMatches
                type: object
                required: [matches, left_off, stamp]
                properties:
                  matches: {type: array, items: {$ref: "#/components/schemas/ContentMatch"}}
                  left_off: {type: boolean, description: "More registrations may exist; /v1/assets?content= lists them"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/steps:
    get:
      operationId: getSteps
      tags: [assets]
      summary: What stands between an asset and its first sale, and who must act
      description: |
        The node simulates the missing operations on a copy of the state. The parameters describe the listing that the seller
        has in mind, because a price or a purpose may add steps. Outsiders learn only what the asset and its listings show.
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {name: seller, in: query, description: "default: who lists or operates it, or else an owner", schema: {type: string}}
        - {name: provider, in: query, description: "who desensitises a product; default: the one that was asked last", schema: {type: string}}
        - {name: price, in: query, description: "minor units and currency, such as 50000:CNY", schema: {type: string}}
        - {name: way, in: query, description: "Shows the steps to this provision instead of a sale, until the owners have stated one", schema: {type: string, enum: [open, application, shared]}}
        - {name: calls, in: query, description: "the listing sells calls, so no file must be deliverable", schema: {type: boolean}}
        - {name: term_ms, in: query, description: "of a licence", schema: {type: integer, format: int64, minimum: 0}}
        - {name: purpose, in: query, description: "separated by commas", schema: {type: string}}
        - {name: exchange, in: query, schema: {type: string}}
      responses:
        "200":
          description: Every step in order, including those that are done
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AssetSteps"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/products/preview:
    get:
      operationId: previewProduct
      tags: [assets]
      summary: The shares and the steps of a product that the caller has not registered yet
      description: The node simulates the registration and the sale, with the caller as sole owner and seller. Commands say PRODUCT for the code.
      parameters:
        - {name: from, in: query, required: true, description: "the codes of 1 to 16 sources, separated by commas", schema: {type: string}}
        - {name: sector, in: query, description: "default: that of the first source", schema: {type: string}}
        - {name: level, in: query, description: "such as IMPORTANT; at least that of the sources", schema: {type: string}}
        - {name: source, in: query, description: "such as PUBLIC_DATA; default: the strictest among the sources", schema: {type: string}}
        - {name: provider, in: query, description: "who desensitises it", schema: {type: string}}
        - {name: price, in: query, description: "minor units and currency, such as 50000:CNY", schema: {type: string}}
        - {name: term_ms, in: query, description: "of a licence", schema: {type: integer, format: int64, minimum: 0}}
        - {name: purpose, in: query, description: "separated by commas", schema: {type: string}}
        - {name: exchange, in: query, schema: {type: string}}
      responses:
        "200":
          description: Nothing was changed. A registration that would be refused gives one blocked step.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ProductPreview"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/steps:
    get:
      operationId: listCases
      tags: [assets]
      summary: The cases that an office can decide, or the steps that a seller has left
      description: A page may be short or empty although more follow.
      parameters:
        - {name: renewals, in: query, schema: {type: boolean, default: false}, description: "Adds the certificates and reviews that /v1/waiting asks the office to renew"}
        - {name: part, in: query, schema: {type: string, enum: [office, seller], default: office}}
        - {name: asset, in: query, description: "only the office's case of this asset", schema: {type: string}}
        - {name: listing, in: query, description: "only the office's case of this listing", schema: {type: string}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of cases, each with the office's own steps or with all that are left
          content:
            application/json:
              schema:
                title: CasePage
                type: object
                required: [cases, stamp]
                properties:
                  cases: {type: array, items: {$ref: "#/components/schemas/AssetSteps"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/assets/{code}/sale:
    get:
      operationId: getSaleTerms
      tags: [assets]
      summary: What a buyer of the whole asset would get
      description: |
        Copy `content` and `grants` into a `trade_ownership`, and the ledger refuses it if either has changed. The dates say how
        long grants stay on the asset after a sale; "0" means that none does. Beyond 32 grants they also count revoked ones.
        `sold_until_ms` is for paid licences, and `grants_ending` counts the owners' own grants, which a sale ends.
        For a `transfer_shares`, name the seller and the basis points: the answer then keeps the owners' grants that would stay.
      parameters:
        - {$ref: "#/components/parameters/AssetCode"}
        - {name: seller, in: query, description: "the owner that sells shares; needs basis_points", schema: {type: string}}
        - {name: basis_points, in: query, schema: {type: integer, minimum: 1, maximum: 10000}}
        - {name: buyer, in: query, description: "matters only if it owns a share already", schema: {type: string}}
      responses:
        "200":
          description: The terms, without holders or the prices that they paid
          content:
            application/json:
              schema:
                title: SaleTerms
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
                  subscribers_follow: {type: boolean, description: "The asset is a series. Whoever takes control of it serves the seller's subscribers, and earns their later periods"}
                  open_deliveries: {type: boolean}
                  open_exclusive_deliveries: {type: boolean}
                  irrevocable_until_ms: {$ref: "#/components/schemas/Number64"}
                  agreements_until_ms: {$ref: "#/components/schemas/Number64"}
                  offered_until_ms: {$ref: "#/components/schemas/Number64"}
                  owners_operation_until_ms: {$ref: "#/components/schemas/Number64"}
                  owners_exclusive_until_ms: {$ref: "#/components/schemas/Number64"}
                  pledged_until_ms: {$ref: "#/components/schemas/Number64"}
                  rights:
                    type: array
                    description: the operation rights and exclusive rights that stay
                    items:
                      type: object
                      properties:
                        right: {type: string}
                        actions: {type: array, items: {type: string}}
                        exclusive: {type: boolean}
                        valid_from_ms: {$ref: "#/components/schemas/Number64"}
                        valid_until_ms: {$ref: "#/components/schemas/Number64"}
                        revocable: {type: boolean, description: "by the asset's owners"}
                        held_by_owner: {type: boolean}
                  rights_left_off: {type: boolean, description: "older grants were not read; exclusive ones always are"}
                  sources:
                    type: array
                    description: of a product, at every depth
                    items:
                      type: object
                      properties:
                        asset: {type: string}
                        valid_until_ms: {$ref: "#/components/schemas/Number64"}
                        owners_basis_points: {type: integer}
                        price_min: {$ref: "#/components/schemas/Money"}
                        revocable: {type: boolean, description: "somebody other than the sellers can end the product, unless it signs the sale"}
                  sources_basis_points: {type: integer, description: "what the sources' owners take of every price"}
                  constraints: {type: array, items: {type: object}, description: "every licence of a product must keep to these"}
                  shares_content: {type: boolean, description: "the asset is a copy, or its owners consented to one"}
                  former_owner_may_object: {type: boolean}
                  carries_data: {type: boolean, description: "false: a `trade_ownership` pays at once and delivers nothing"}
                  reserved: {type: boolean, description: "an open order buys it or a twin, so nobody else can"}
                  delivery_possible: {type: boolean, description: "an `order_ownership` can sell it with its data, under escrow"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/rights:
    get:
      operationId: getRights
      tags: [assets]
      summary: Who may do what with an asset, now or at a past height
      description: |
        The stamp is the state that was read. Every record that the answer rests on is named in `proof_keys`; each can be
        proven to a stranger by /v1/proofs/state?key=&at=, which also proves that a holder was never granted anything.
        A caller who does not see the asset in full gets the grants that name it both now and at that height.
        Follow `next_cursor` with `holder` too. docs/reference/queries.md lists how many grants a holder may have.
      parameters:
        - {name: asset, in: query, required: true, schema: {type: string}}
        - {name: holder, in: query, schema: {type: string}}
        - {name: at, in: query, description: "a past height: who could use it then", schema: {$ref: "#/components/schemas/Number64"}}
        - {name: edition, in: query, description: "With `holder`, adds `use` for this edition. 0 is the newest at that height.", schema: {type: integer}}
        - {name: content, in: query, description: "With `edition`, asks about the file with this fingerprint instead.", schema: {$ref: "#/components/schemas/Hex32"}}
        - {name: time_ms, in: query, description: "Judges that state at this later moment, or now if that is earlier.", schema: {$ref: "#/components/schemas/Number64"}}
        - {$ref: "#/components/parameters/Cursor"}
      responses:
        "200":
          description: Grants, newest first, with their state
          content:
            application/json:
              schema:
                title: RightsPage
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
                  use:
                    title: UseAsked
                    type: object
                    required: [edition, time_ms, ways]
                    properties:
                      edition: {type: integer, description: "0 for an asset without content, and for a file that is no edition"}
                      time_ms: {$ref: "#/components/schemas/Number64"}
                      ways:
                        type: array
                        items:
                          title: WayToUse
                          type: object
                          required: [basis, code]
                          properties:
                            basis: {type: string, description: "a grant of this page, OWNER or OPEN"}
                            code: {type: string, description: "OK, or why the holder could not use the edition in this way"}
                            until_ms: {$ref: "#/components/schemas/Number64"}
                            stops_ms: {type: array, items: {$ref: "#/components/schemas/Number64"}, description: "when a paid licence's clock stood: pairs of beginning and end"}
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
  /v1/deals:
    get:
      operationId: getDeals
      tags: [reports]
      summary: The deals that were made in a period, as they stand at its end (docs/reference/deals.md)
      description: A page can be short or empty, so follow `next_cursor` until it is absent.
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
        - {name: limit, in: query, description: "Deals or steps per page; more than 5,000 counts as 5,000", schema: {type: integer, minimum: 1, default: 1000}}
        - {name: party, in: query, description: "The buyer, the seller, the exchange or a payee", schema: {type: string}}
        - {name: asset, in: query, description: "An asset's code", schema: {type: string}}
        - {name: products, in: query, description: "Adds the deals of all that was made from the asset", schema: {type: boolean}}
        - {name: sector, in: query, description: "A sector code", schema: {type: string}}
        - {name: table, in: query, description: "`parts` has each payee's part of the deals. `steps` has the period's payments, also those of older deals. `sums` adds the deals up, in one answer", schema: {type: string, enum: [deals, parts, steps, sums], default: deals}}
        - {name: rows, in: query, description: "Ids of the journal, with commas between them. Selects their deals, in one answer and without another filter", schema: {type: string}}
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
  /v1/journal:
    get:
      operationId: getJournal
      tags: [reports]
      summary: What happened on the ledger, as far as you may see it (docs/reference/journal.md)
      description: |
        Without `asset` or `reference`, a page also ends after the blocks that hold 100,000 rows, whoever may see them. It can
        then be short or empty, so follow `next_cursor` until it is absent.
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
        - {name: reference, in: query, description: "The sender's own reference. If `kind` includes settlements, an order's reference finds its settlement too", schema: {type: string}}
        - {name: order, in: query, description: "`desc` puts the newest row first", schema: {type: string, enum: [asc, desc]}}
        - {name: keys, in: query, description: "Adds the columns `keys` and `key_label`: which of your keys signed. A page then has at most 200 rows", schema: {type: string, enum: ["true"]}}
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
      operationId: getAlertsReport
      tags: [reports]
      summary: The suspicious trades of a period, for supervisors (docs/reference/alerts.md)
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
        - {name: rule, in: query, description: "The rule that raised the alert. Alerts of `combination` come only when it is named here, and a secrecy authority may read them too", schema: {type: string, enum: [return, to-and-fro, mutual, circle, price-jump, price-outlier, concentration, dormant, related, combination, shortfall, missing-day, refunded, deep-discount, swap, related-trials, trial-relay, stuck-series, underpaid-owner]}}
        - {name: sector, in: query, description: "The sector that its trades share", schema: {type: string}}
        - {name: party, in: query, description: "A buyer or seller in its trades", schema: {type: string}}
        - {name: asset, in: query, description: "The asset that its trades share, or one of the datasets of a combination", schema: {type: string}}
        - {name: deals, in: query, description: "Adds the alerts about deals and editions, such as `refunded` and `stuck-series`. Without `party`, it also leaves out routine round trips", schema: {type: boolean, default: false}}
        - {name: custody, in: query, description: "Adds the alerts about custody accounts, `shortfall` and `missing-day`", schema: {type: boolean, default: false}}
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
  /v1/alert-cases:
    get:
      operationId: listAlertCases
      tags: [reports]
      summary: Alerts as cases, newest first; the first page also counts them (docs/reference/cases.md)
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
        - {name: limit, in: query, description: "Cases per page", schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
        - {name: rule, in: query, description: "The rule that raised the alert", schema: {type: string}}
        - {name: status, in: query, description: "What has been decided", schema: {type: string, enum: [open, handed-over, closed]}}
        - {name: deals, in: query, description: "Adds the alerts about deals and editions, such as `refunded` and `stuck-series`. Without `party`, it also leaves out routine round trips", schema: {type: boolean, default: false}}
        - {name: currency, in: query, description: "Leaves out the alerts about other currencies", schema: {type: string}}
        - {name: sector, in: query, description: "The sector that its trades share", schema: {type: string}}
        - {name: party, in: query, description: "A buyer or seller in its trades", schema: {type: string}}
        - {name: asset, in: query, description: "The asset that its trades share", schema: {type: string}}
        - {name: counts, in: query, description: "With false, the first page leaves out the tables `counts` and `currencies`, which add up the whole period", schema: {type: boolean, default: true}}
        - {name: handed, in: query, description: "Only the cases that wait for the caller", schema: {type: string, enum: [me]}}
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
  /v1/alert-cases/{id}:
    get:
      operationId: getAlertCase
      tags: [reports]
      summary: One case, with its statements, its trades and what the caller may do
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: deals, in: query, description: "Adds the tables `deals` and `totals`, with all the money of the cited deals", schema: {type: boolean}}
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
      operationId: listAlerts
      tags: [reports]
      summary: Alerts as a feed; every answer has a cursor to poll with
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: cursor, in: query, description: "The last next_cursor, or the id of the last alert handled", schema: {type: string}}
        - {name: limit, in: query, description: "Alerts per page; more than 1,000 counts as 1,000", schema: {type: integer, minimum: 1, default: 1000}}
        - {name: rule, in: query, description: "The rule that raised the alert. Alerts of `combination` come only when it is named here, and a secrecy authority may read them too", schema: {type: string, enum: [return, to-and-fro, mutual, circle, price-jump, price-outlier, concentration, dormant, related, combination, shortfall, missing-day, refunded, deep-discount, swap, related-trials, trial-relay, stuck-series, underpaid-owner]}}
        - {name: sector, in: query, description: "The sector that its trades share", schema: {type: string}}
        - {name: party, in: query, description: "A buyer or seller in its trades", schema: {type: string}}
        - {name: asset, in: query, description: "The asset that its trades share, or one of the datasets of a combination", schema: {type: string}}
        - {name: deals, in: query, description: "Adds the alerts about deals and editions, such as `refunded` and `stuck-series`. Without `party`, it also leaves out routine round trips", schema: {type: boolean, default: false}}
        - {name: custody, in: query, description: "Adds the alerts about custody accounts, `shortfall` and `missing-day`", schema: {type: boolean, default: false}}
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
      operationId: getStatement
      tags: [reports]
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
        - {name: details, in: query, description: "Adds the columns of /v1/books/statement to the same rows", schema: {type: boolean}}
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
  /v1/books/statement:
    get:
      operationId: getBooksStatement
      tags: [reports]
      summary: A statement with gross, fee, tax, shares, net and cost, and with calls summed by product and day
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {name: month, in: query, description: "Such as 2026-12, instead of from and to", schema: {type: string}}
        - {name: party, in: query, description: "Your own organisation by default", schema: {type: string}}
        - {name: currency, in: query, description: "Only this currency", schema: {type: string}}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: "Rows of each table per page; more than 20,000 counts as 20,000", schema: {type: integer, minimum: 1, default: 20000}}
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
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
  /v1/books/invoices:
    get:
      operationId: getBooksInvoices
      tags: [reports]
      summary: What you must invoice and be invoiced for, and the recorded invoices
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {name: month, in: query, description: "Such as 2026-12, always in Beijing time; the newest block's by default", schema: {type: string}}
        - {name: party, in: query, description: "Your own organisation by default", schema: {type: string}}
        - {name: currency, in: query, description: "Only this currency", schema: {type: string}}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: "Rows of each table per page; more than 20,000 counts as 20,000", schema: {type: integer, minimum: 1, default: 20000}}
        - {name: as_issued, in: query, description: "Adds the table prepaid, and rounds included VAT once for each invoice", schema: {type: boolean, default: false}}
        - {name: vat, in: query, description: "The rate in basis points to assume for your income that has none stated", schema: {type: integer, minimum: 0, maximum: 5000}}
        - {name: table, in: query, description: "Only the table with this name", schema: {type: string}}
        - {name: months, in: query, description: "So many months, up to and including that one", schema: {type: integer, minimum: 1, maximum: 24, default: 1}}
        - {name: part, in: query, description: "Such as 3/20: divides the other parties into twenty parts, and gives the third", schema: {type: string}}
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
  /v1/books/month:
    get:
      operationId: getBooksMonth
      tags: [reports]
      summary: A month from opening to closing balance, with each sale and its invoice
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {name: month, in: query, description: "Such as 2026-12, always in Beijing time; the newest block's by default", schema: {type: string}}
        - {name: party, in: query, description: "Your own organisation by default", schema: {type: string}}
        - {name: currency, in: query, description: "Only this currency", schema: {type: string}}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: "Rows of each table per page; more than 20,000 counts as 20,000", schema: {type: integer, minimum: 1, default: 20000}}
        - {name: as_issued, in: query, description: "Adds the table prepaid, and rounds included VAT once for each invoice", schema: {type: boolean, default: false}}
        - {name: vat, in: query, description: "The rate in basis points to assume for your income that has none stated", schema: {type: integer, minimum: 0, maximum: 5000}}
        - {name: table, in: query, description: "Only the table with this name", schema: {type: string}}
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
  /v1/reports/pairs:
    get:
      operationId: getUnusualPairs
      tags: [reports]
      summary: The most unusual pairs of seller and buyer, for supervisors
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
        - {name: party, in: query, description: "Only this organisation's pairs", schema: {type: string}}
        - {name: asset, in: query, description: "Only pairs that traded this asset", schema: {type: string}}
        - {name: currency, in: query, description: "Only pairs in this currency", schema: {type: string}}
        - {name: top, in: query, description: "Pairs to list", schema: {type: integer, minimum: 0, maximum: 10000, default: 20}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/market-trend:
    get:
      operationId: getMarketTrend
      tags: [reports]
      summary: Volume, value and prices of one currency over time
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
        - {name: currency, in: query, description: "The currency of the trades", schema: {type: string, default: CNY}}
        - {$ref: "#/components/parameters/Net"}
        - {name: step, in: query, description: "A fixed step; by default it follows the span of the trades", schema: {type: string, enum: [month]}}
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
  /v1/reports/market-day:
    get:
      operationId: getMarketDay
      tags: [reports]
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
        - {$ref: "#/components/parameters/Net"}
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
      operationId: getCatalogueReport
      tags: [reports]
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
        - {$ref: "#/components/parameters/Obtainable"}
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
      operationId: getPlatformsReport
      tags: [reports]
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
  /v1/reports/targets:
    get:
      operationId: getTargetsReport
      tags: [reports]
      summary: The targets of the policy against the ledger
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {$ref: "#/components/parameters/Net"}
        - {$ref: "#/components/parameters/Obtainable"}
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
  /v1/reports/plan:
    get:
      operationId: getPlanReport
      tags: [reports]
      summary: Yearly plans and their tasks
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
        - {name: top, in: query, description: "Rows of each table", schema: {type: integer, minimum: 0, maximum: 10000, default: 1000}}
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
  /v1/reports/requests:
    get:
      operationId: getRequestsReport
      tags: [reports]
      summary: Requests for data and their matching listings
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
        - {name: top, in: query, description: "Rows of each table", schema: {type: integer, minimum: 0, maximum: 10000, default: 1000}}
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
  /v1/reports/complaints:
    get:
      operationId: getComplaintsReport
      tags: [reports]
      summary: Orders with a complaint, by seller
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
  /v1/reports/year:
    get:
      operationId: getYearReport
      tags: [reports]
      summary: The year's report as a page that prints on A4
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {name: year, in: query, description: "In Beijing time; by default that of the newest block", schema: {type: integer}}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Lang"}
      responses:
        "200":
          description: The page that `sanquan report year` saves, with the caller as its issuer
          content:
            application/json:
              schema:
                title: YearPage
                type: object
                required: [page, stamp]
                properties:
                  stamp: {$ref: "#/components/schemas/Stamp"}
                  page: {type: string, description: "HTML without scripts"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/disclosure:
    get:
      operationId: getDisclosureReport
      tags: [reports]
      summary: Yearly disclosures and fee ceilings of public data
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: top, in: query, description: "Rows of each table", schema: {type: integer, minimum: 0, maximum: 10000, default: 1000}}
        - {$ref: "#/components/parameters/Net"}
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
      operationId: getScorecard
      tags: [reports]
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
        - {$ref: "#/components/parameters/Obtainable"}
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
      operationId: getDueReport
      tags: [reports]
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
      operationId: getDescendantsReport
      tags: [reports]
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
        - {$ref: "#/components/parameters/Net"}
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
      operationId: getMoneyReport
      tags: [reports]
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
  /v1/reports/custody:
    get:
      operationId: getCustodyReport
      tags: [reports]
      summary: Where members pay in, with their references, registered accounts, payouts and corrections (docs/reference/reports.md)
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: party, in: query, description: "Only this member; for banks and supervisors", schema: {type: string}}
        - {name: currency, in: query, description: "Only this currency", schema: {type: string}}
        - {name: top, in: query, description: "Rows of each list that grows with time", schema: {type: integer, minimum: 0, maximum: 10000, default: 100}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/reports/reconciliation:
    get:
      operationId: getReconciliationReport
      tags: [reports]
      summary: The custody accounts against the ledger's money, for banks and supervisors (docs/reference/reports.md)
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/To"}
        - {$ref: "#/components/parameters/Day"}
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/Format"}
        - {$ref: "#/components/parameters/Lang"}
        - {name: currency, in: query, description: "Only this currency", schema: {type: string}}
        - {name: top, in: query, description: "Rows of each list that grows with time", schema: {type: integer, minimum: 0, maximum: 10000, default: 100}}
      responses:
        "200": {$ref: "#/components/responses/Tables"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/waiting:
    get:
      operationId: getWaiting
      tags: [reports]
      summary: What waits for the caller, with deadlines and commands
      description: |
        With `limit`, `cursor`, `q`, `kind`, `sector`, `late` or `order`, the answer is one page of all kinds at the present height.
        It also has the kinds `step`, `rejected` and `complained`, and the fields `title`, `asset_title` and `publisher`.
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
        - {name: q, in: query, description: "Up to 8 words that occur in the item's id or title, or in its asset's code, title or publisher", schema: {type: string}}
        - {name: kind, in: query, description: "Narrows the items, but not the counts", schema: {type: string}}
        - {name: sector, in: query, description: "The sector of the item's asset", schema: {type: string}}
        - {name: late, in: query, description: "Only overdue items", schema: {type: boolean, default: false}}
        - {name: order, in: query, description: "By deadline", schema: {type: string, enum: [asc, desc], default: asc}}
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
      operationId: getBlockAtTime
      tags: [ledger]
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
                title: BlockAtTime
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
  /v1/shop:
    get:
      operationId: listOffers
      tags: [market]
      summary: The listings that can be ordered now, newest first
      description: Anonymous callers see public listings only. A page may be short while `next_cursor` is set.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: q, in: query, description: "Words that must all occur in the asset's entry, as in /v1/assets", schema: {type: string}}
        - {name: sector, in: query, schema: {type: string}}
        - {name: asset, in: query, description: "Up to 100 asset codes, with commas between them", schema: {type: string}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
        - {name: order, in: query, description: "With `relevance`, the best matches of `q` come first. By price, trials and other currencies come last", schema: {type: string, enum: [newest, relevance, cheapest, dearest], default: newest}}
        - {name: frequency, in: query, description: "A subscription's period, such as R/P1D, or `irregular`; `once` for one file, and `calls` for an API", schema: {type: string}}
        - {name: min_price, in: query, description: "In minor units. Either bound leaves out trials and other currencies", schema: {type: string, pattern: "^[0-9]+$"}}
        - {name: max_price, in: query, description: "In minor units; 0 finds what is free", schema: {type: string, pattern: "^[0-9]+$"}}
        - {name: currency, in: query, description: "The currency in which prices are compared", schema: {type: string, default: CNY}}
        - {name: way, in: query, description: "Products, data that is provided without a price, or all of them", schema: {type: string, enum: [sale, open, application, all], default: sale}}
      responses:
        "200":
          description: Offers, which name neither a split nor a customer
          content:
            application/json:
              schema:
                title: OfferPage
                type: object
                required: [offers, total, sectors, stamp]
                properties:
                  offers:
                    type: array
                    items:
                      title: ShopOffer
                      type: object
                      required: [id, asset, seller, sector, licence_term_ms, exclusive, about]
                      properties:
                        id: {type: string}
                        asset: {type: string}
                        seller: {type: string}
                        sector: {type: string}
                        price: {$ref: "#/components/schemas/Money"}
                        licence_term_ms: {$ref: "#/components/schemas/Number64"}
                        exclusive: {type: boolean}
                        about: {$ref: "#/components/schemas/ListingAbout"}
                        calls: {$ref: "#/components/schemas/CallOffer"}
                  datasets: {type: array, items: {$ref: "#/components/schemas/Provision"}, description: "With `way`: the provided datasets on this page"}
                  sequence: {type: array, items: {type: string}, description: "With `way`: the ids of the offers and the codes of the datasets, in the page's order"}
                  ways:
                    title: ShopWays
                    type: object
                    description: "With `way`: the matches of each way, whatever it says"
                    required: [sale, open, application]
                    properties:
                      sale: {type: integer}
                      open: {type: integer}
                      application: {type: integer}
                  total: {type: integer, description: "The matches; it includes stopped listings that lie on other pages"}
                  sectors: {type: array, items: {type: string}, description: "The sectors with matches, whatever `sector` says"}
                  frequencies: {type: array, items: {type: string}, description: "Up to 100 frequencies with matches, whatever `frequency` says"}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/market/listings:
    get:
      operationId: listListings
      tags: [market]
      summary: What is for sale
      description: Anonymous callers see listings of assets whose access level is PUBLIC, unless the seller has said no on the form public-listing.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/At"}
        - {$ref: "#/components/parameters/Zone"}
        - {name: sector, in: query, schema: {type: string}}
        - {name: asset, in: query, schema: {type: string}}
        - {name: status, in: query, schema: {type: string, examples: [LISTED]}}
        - {name: q, in: query, description: "Words that must all occur in the asset's entry, as in /v1/assets. Implies `details`; not with `at`", schema: {type: string}}
        - {name: open, in: query, description: "Only listings that can be ordered now; not with `at`", schema: {type: boolean}}
        - {name: details, in: query, description: "Adds `about` to each listing; not with `at`", schema: {type: boolean}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "503": {$ref: "#/components/responses/Problem"}
        "200":
          description: Listings; revenue splits only for those whom they name, the asset's owners and authority, and auditors
          content:
            application/json:
              schema:
                title: ListingPage
                type: object
                required: [listings, stamp]
                properties:
                  listings: {type: array, items: {$ref: "#/components/schemas/Listing"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/market/listings/{id}:
    get:
      operationId: getListing
      tags: [market]
      summary: One listing, as the list shows it
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The record of the listing
          content:
            application/json:
              schema:
                title: ListingAnswer
                type: object
                required: [listing, stamp]
                properties:
                  listing: {$ref: "#/components/schemas/Listing"}
                  about: {$ref: "#/components/schemas/ListingAbout"}
                  acceptance_ms_min: {$ref: "#/components/schemas/Number64", description: "The buyer's least time to complain after a paid delivery; from rules version 3"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/market/listings/{id}/purchase:
    get:
      operationId: getOwnPurchase
      tags: [market]
      summary: The reference under which the caller buys this listing's asset without paying twice
      description: |
        It names the order to continue, or an unused reference that is the same for every listing of the asset.
        A caller with more than 10,000 orders gets MISSING_FIELD, and must choose its own references.
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: What the caller has for the asset
          content:
            application/json:
              schema:
                title: OwnPurchase
                type: object
                required: [already_bought, reference, order, listing, grant, stamp]
                properties:
                  already_bought: {type: boolean, description: "Do not go on: this open order or running licence is another purchase"}
                  reference: {type: string}
                  order: {type: string, description: "Empty for a new order, and for a licence that came without one"}
                  listing: {type: string, description: "Of that order"}
                  grant: {type: string}
                  agreed:
                    description: The lowest price that a negotiation or a private offer gives the caller for this listing, or null
                    oneOf:
                      - title: AgreedPrice
                        type: object
                        required: [negotiation, price]
                        properties:
                          negotiation: {type: string}
                          price: {$ref: "#/components/schemas/Money"}
                          until_ms: {$ref: "#/components/schemas/Number64", description: "The end of a private offer"}
                      - {type: "null"}
                  successor: {type: string, description: "The listing that has taken this one's place"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/market/orders:
    get:
      operationId: listOrders
      tags: [market]
      summary: The orders that the caller is a party of, or whose asset it owns or regulates; all of them for auditors
      parameters:
        - {name: delivered, in: query, description: the delivered digest, schema: {$ref: "#/components/schemas/Hex32"}}
        - {name: details, in: query, description: "adds `account`, `deposit`, `sale`, `holding`, `refund` and `refundable` to the orders that have them", schema: {type: boolean}}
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
                title: OrderPage
                type: object
                required: [orders, stamp]
                properties:
                  orders: {type: array, items: {$ref: "#/components/schemas/ListedOrder"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/market/complaints:
    get:
      operationId: listComplaints
      tags: [market]
      summary: The open complaints about orders that the caller may read; all of them for the leading group and its office
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of complaints
          content:
            application/json:
              schema:
                title: ComplaintPage
                type: object
                required: [complaints, stamp]
                properties:
                  complaints:
                    type: array
                    items:
                      title: OpenComplaint
                      type: object
                      required: [order]
                      properties:
                        order: {type: string}
                        decision_deadline_ms: {$ref: "#/components/schemas/Number64", description: "The last moment for a first decision. Under rules version 1, the one that version 2 would set. Absent once the side that would lose by it has referred the complaint"}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/market/orders/{id}:
    get:
      operationId: getOrder
      tags: [market]
      summary: One order, for those whose list of orders holds it
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The record of the order
          content:
            application/json:
              schema:
                title: OrderAnswer
                type: object
                required: [order, stamp]
                properties:
                  order: {$ref: "#/components/schemas/OrderRecord"}
                  sealed: {$ref: "#/components/schemas/SealedOrder"}
                  ordered_content: {$ref: "#/components/schemas/Hex", description: "The asset's fingerprint when the order was placed; of a series, that of the newest edition on sale then"}
                  dispute: {$ref: "#/components/schemas/DisputeRecord"}
                  dispute_status: {type: string, enum: [OPENED, PANEL, DECIDED, APPEALED, FINAL, CLOSED]}
                  ruling:
                    title: Ruling
                    type: object
                    required: [refund_basis_points]
                    properties:
                      refund_basis_points: {type: integer}
                      appeal_ends_ms: {$ref: "#/components/schemas/Number64", description: "The ruling is final from then on. Absent during an appeal that does not lapse"}
                  hearing:
                    title: Hearing
                    description: Present while a complaint is open
                    type: object
                    required: [needs_panel, may_convene, may_resolve]
                    properties:
                      needs_panel: {type: boolean}
                      may_convene: {type: boolean, description: "The caller can convene a panel now"}
                      may_resolve: {type: boolean, description: "The caller can decide the complaint alone"}
                      may_refer: {type: boolean, description: "The caller can take the complaint to the stand-ins"}
                      may_withdraw: {type: boolean, description: "The caller can take the complaint back"}
                      concession:
                        title: Concession
                        description: What the caller's own `resolve_complaint` with `refund` would pay. Only for the seller, from rules version 6
                        type: object
                        required: [refund, kept]
                        properties:
                          refund: {$ref: "#/components/schemas/Money"}
                          kept:
                            description: What the caller pays to each other owner that does not cosign
                            type: array
                            items:
                              title: KeptPart
                              type: object
                              required: [organisation, money]
                              properties:
                                organisation: {type: string}
                                money: {$ref: "#/components/schemas/Money"}
                      referred: {type: boolean}
                      on_silence: {type: string, enum: [BUYER_REFUNDED, SELLER_PAID, RULING_STANDS, DECISION_AWAITED], description: "What follows if nobody acts"}
                      decision_deadline_ms: {$ref: "#/components/schemas/Number64", description: "Without a ruling by then, the buyer can take the price back, or the seller of a sealed order is paid"}
                  complaint_deadline_ms: {$ref: "#/components/schemas/Number64", description: "Until when the buyer can complain of the delivery or the deposit; from rules version 3"}
                  hearing_record: {$ref: "#/components/schemas/HearingRecord"}
                  deposit: {$ref: "#/components/schemas/Deposit"}
                  sale: {$ref: "#/components/schemas/OwnershipOrderRecord", description: "Present if the order buys the whole asset"}
                  holding: {$ref: "#/components/schemas/HoldingRecord", description: "Of a renewal, a renewed order and an order of a series"}
                  refund: {$ref: "#/components/schemas/RefundRecord", description: "What the seller has given back of its own accord"}
                  refundable: {$ref: "#/components/schemas/Money", description: "Of a settled order, from rules version 4: what the seller can still give back"}
                  account: {$ref: "#/components/schemas/OrderAccount"}
                  host: {type: string, description: "Its exchange, if that has hosted the order and so may not judge it; otherwise the present host, if any"}
                  licence:
                    title: OrderedLicence
                    description: Of a settled order, from rules version 4
                    type: object
                    required: [state, paid]
                    properties:
                      state: {type: string, description: "OK, or the code that says why it cannot be used"}
                      paid: {type: boolean, description: "It outlasts its seller's right"}
                      until_ms: {$ref: "#/components/schemas/Number64"}
                      added_ms: {$ref: "#/components/schemas/Number64", description: "As for a Grant"}
                      waits: {type: boolean}
                  remedies:
                    description: What the caller can do now, from rules version 4
                    type: array
                    items:
                      title: Remedy
                      type: object
                      required: [kind, command]
                      properties:
                        kind: {type: string, examples: [complain, refer-complaint, withdraw-complaint, concede, settle, cancel, settle-deposit, appeal]}
                        command: {type: string}
                  hold:
                    title: PriceHold
                    description: An objection keeps the price in escrow
                    type: object
                    required: [asset, then]
                    properties:
                      asset: {type: string, description: "The order's asset, or a source of it"}
                      until_ms: {$ref: "#/components/schemas/Number64", description: "Absent while a decision is awaited, and once the buyer can cancel the order"}
                      then: {type: string, enum: [SELLER_PAID, BUYER_REFUNDED, DECISION_AWAITED], description: "What follows if nobody decides by then"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/holdings:
    get:
      operationId: listHoldings
      tags: [market]
      summary: The caller's licences and packages, one holding for each asset
      parameters:
        - {name: asset, in: query, schema: {type: string}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of holdings, those that have ended too
          content:
            application/json:
              schema:
                title: HoldingPage
                type: object
                required: [holdings, stamp]
                properties:
                  holdings: {type: array, items: {$ref: "#/components/schemas/Holding"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/access:
    get:
      operationId: getAccess
      tags: [market]
      summary: Whether a seller's server may send an asset's file or answer a call now
      description: |
        For the seller and its host, also by their delivery keys, and for the holder. It tries the delivery and a use out under the ledger's
        rules. A refusal is an answer too, with `allowed` false. The terms are absent with ACCESS_UNKNOWN and ACCESS_NOT_OPEN.
      parameters:
        - {name: asset, in: query, description: "Alone, it asks about the open channel. With `key`, it also asks whether the buyer of the asset, or an office that reviews it, may download it", schema: {type: string}}
        - {name: order, in: query, schema: {type: string}}
        - {name: grant, in: query, schema: {type: string}}
        - {name: edition, in: query, description: "Asks about this edition instead of what was delivered; not with `sample`, `calls` or `meter`. The word `newest` is accepted too", schema: {type: integer, minimum: 1}}
        - {name: use, in: query, description: "The reference of the record_use that pays for this download", schema: {type: string}}
        - {name: key, in: query, description: "The id of the key that signed the download request", schema: {type: string}}
        - {name: meter, in: query, description: "Asks whether a call on this meter may be answered", schema: {type: string}}
        - {name: calls, in: query, description: "With `order` or `grant`, it asks about a licence for calls instead of a file", schema: {type: string, enum: ["true", "1"]}}
        - {name: sealed, in: query, description: "With `order`, it asks about the sealed copy. Without it, a sealed order answers ORDER_SEALED until its key is released", schema: {type: string, enum: ["true"]}}
        - {name: sample, in: query, description: "With `asset` alone, it asks about the sample. `fingerprint` is then the sample's digest, and a refusal has no terms", schema: {type: string, enum: ["true"]}}
        - {name: hosted_for, in: query, description: "The seller for whom the caller would send the bytes as a host. Samples and the open channel are then refused unless that hosting is in force", schema: {type: string}}
      responses:
        "200":
          description: The decision
          content:
            application/json:
              schema:
                title: AccessAnswer
                type: object
                required: [allowed, code, number, stamp]
                properties:
                  allowed: {type: boolean}
                  code: {type: string, description: "OK, or why not"}
                  number: {type: integer}
                  signer:
                    title: AccessSigner
                    description: Present if `key` is live and has the power for this download, and with KEY_LACKS_POWER
                    type: object
                    required: [organisation, key]
                    properties:
                      organisation: {type: string}
                      key: {$ref: "#/components/schemas/PublicKey"}
                  basis: {type: string, enum: [ORDER, GRANT, OPEN, SAMPLE, METER, OWNER, REVIEW], description: "A settled order answers GRANT"}
                  asset: {type: string}
                  seller: {type: string}
                  holder: {type: string}
                  order: {type: string}
                  grant: {type: string}
                  fingerprint: {$ref: "#/components/schemas/Hex"}
                  edition: {type: integer, description: "That has this fingerprint; absent if the asset has no editions on record"}
                  deliver: {type: boolean, description: "The delivery must be recorded before the first byte"}
                  metered: {type: boolean, description: "Each download spends a use"}
                  paid_by_use: {type: boolean}
                  file: {type: string, description: "the name under which the owners provide the file"}
                  calls: {$ref: "#/components/schemas/CallOffer"}
                  meter: {$ref: "#/components/schemas/Meter"}
                  sealed: {$ref: "#/components/schemas/SealedOrder"}
                  uses_left: {$ref: "#/components/schemas/Number64"}
                  until_ms: {$ref: "#/components/schemas/Number64", description: "The end of the licence; 0 in the open channel"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/deposits:
    get:
      operationId: listDeposits
      tags: [market]
      summary: The open and disputed deposits of the orders that the caller may read; for a delivery key, as seller
      parameters:
        - {name: asset, in: query, schema: {type: string}}
        - {name: ripe, in: query, description: "only those that are ripe, or have something due", schema: {type: boolean}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of deposits
          content:
            application/json:
              schema:
                title: DepositPage
                type: object
                required: [deposits, stamp]
                properties:
                  deposits: {type: array, items: {$ref: "#/components/schemas/Deposit"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/meters:
    get:
      operationId: listMeters
      tags: [market]
      summary: The caller's meters that are not closed, as buyer or seller; for a delivery key, as seller
      parameters:
        - {name: asset, in: query, schema: {type: string}}
        - {name: order, in: query, schema: {type: string}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of meters
          content:
            application/json:
              schema:
                title: MeterPage
                type: object
                required: [meters, stamp]
                properties:
                  meters: {type: array, items: {$ref: "#/components/schemas/Meter"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/meters/{id}:
    get:
      operationId: getMeter
      tags: [market]
      summary: One meter, for its parties, the asset's owners and authority, and auditors
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The meter
          content:
            application/json:
              schema:
                title: MeterAnswer
                type: object
                required: [meter, stamp]
                properties:
                  meter: {$ref: "#/components/schemas/Meter"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/open/{code}:
    get:
      operationId: getOpenFile
      tags: [market]
      summary: An open dataset's file, who sends it, and its lasting addresses
      description: Without a parameter, it is about the newest edition. An asset that is not open looks like one that does not exist.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: code, in: path, required: true, schema: {type: string}}
        - {name: edition, in: query, schema: {type: integer, minimum: 1}}
        - {name: content, in: query, schema: {type: string}, description: "Finds the edition with this fingerprint; the code is WRONG_CONTENT if there is none"}
      responses:
        "200":
          description: A refusal is an answer too
          content:
            application/json:
              schema:
                title: OpenFileAnswer
                type: object
                required: [allowed, code, gone, stamp]
                properties:
                  allowed: {type: boolean}
                  code: {type: string}
                  gone: {type: boolean, description: It was corrected or withdrawn}
                  asset: {type: string}
                  seller: {type: string, description: The owner whose service or host sends it}
                  service: {$ref: "#/components/schemas/ServiceRecord"}
                  edition: {type: integer}
                  newest: {type: integer}
                  fingerprint: {$ref: "#/components/schemas/Hex"}
                  name: {type: string}
                  path: {type: string, description: "Of the newest edition, at any portal or local console"}
                  edition_path: {type: string}
                  portal: {type: string, description: "That of the seller's host, or else of an exchange; may be empty"}
                  url: {type: string, description: "`path` at that portal, or else at the service; may be empty"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/services/{organisation}:
    get:
      operationId: getService
      tags: [market]
      summary: Where an organisation serves its files, and its delivery keys
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{name: organisation, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The published service, or null
          content:
            application/json:
              schema:
                title: ServiceAnswer
                type: object
                required: [organisation, service, delivery_keys, stamp]
                properties:
                  organisation: {type: string}
                  service: {oneOf: [{$ref: "#/components/schemas/ServiceRecord"}, {type: "null"}]}
                  host: {type: string, description: "The host that it has named. `service` is then that host's, or null if the host has lost its standing"}
                  hosted_assets: {type: array, items: {type: string}, description: "For the organisation itself"}
                  hosting: {$ref: "#/components/schemas/HostServiceRecord", description: "Its own offer to deliver for others"}
                  delivery_keys:
                    type: array
                    description: Those that are not revoked
                    items:
                      title: DeliveryKey
                      type: object
                      required: [key_id, key, live, valid_from_ms, valid_until_ms]
                      properties:
                        key_id: {$ref: "#/components/schemas/Hex"}
                        key: {$ref: "#/components/schemas/PublicKey"}
                        live: {type: boolean}
                        valid_from_ms: {$ref: "#/components/schemas/Number64"}
                        valid_until_ms: {$ref: "#/components/schemas/Number64"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/services/{organisation}/assets:
    get:
      operationId: listServedAssets
      tags: [market]
      summary: What an organisation's server has to deliver; for that organisation and its delivery keys
      parameters:
        - {name: organisation, in: path, required: true, schema: {type: string}}
        - {name: asset, in: query, schema: {type: string}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: One row for each of its listings, in any state
          content:
            application/json:
              schema:
                title: ServedAssetPage
                type: object
                required: [rules, assets, stamp]
                properties:
                  rules: {type: integer, description: "The rules version in force"}
                  assets: {type: array, items: {$ref: "#/components/schemas/ServedAsset"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/hosts:
    get:
      operationId: listHosts
      tags: [market]
      summary: The exchanges and platform companies that deliver for others
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Those that are active and still have their role
          content:
            application/json:
              schema:
                title: HostPage
                type: object
                required: [hosts, stamp]
                properties:
                  hosts: {type: array, items: {$ref: "#/components/schemas/Host"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/hosts/{organisation}/assets:
    get:
      operationId: listHostedAssets
      tags: [market]
      summary: What a host has to deliver; for that host and its delivery keys
      parameters:
        - {name: organisation, in: path, required: true, schema: {type: string}}
        - {name: asset, in: query, schema: {type: string}}
        - {name: seller, in: query, schema: {type: string}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: One row for each asset and seller, whether it is listed or not
          content:
            application/json:
              schema:
                title: HostedAssetPage
                type: object
                required: [rules, assets, stamp]
                properties:
                  rules: {type: integer, description: "The rules version in force"}
                  assets: {type: array, items: {$ref: "#/components/schemas/HostedAsset"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/hosts/{organisation}/uploader:
    get:
      operationId: getUploader
      tags: [market]
      summary: Whether a host may take an upload that a key has signed; for that host and its delivery keys
      parameters:
        - {name: organisation, in: path, required: true, schema: {type: string}}
        - {name: key, in: query, required: true, description: "The id of that key", schema: {type: string}}
        - {name: asset, in: query, schema: {type: string}}
        - {name: content, in: query, description: "The fingerprint of the file, with `asset`", schema: {type: string}}
      responses:
        "200":
          description: The decision. The host verifies the signature itself
          content:
            application/json:
              schema:
                title: UploaderAnswer
                type: object
                required: [allowed, code, number, may_sell, may_publish, hosted, stamp]
                properties:
                  allowed: {type: boolean, description: "The key's organisation has named this host, or could do so"}
                  code: {type: string, description: "OK, or why not"}
                  number: {type: integer}
                  may_sell: {type: boolean}
                  may_publish: {type: boolean}
                  hosted: {type: boolean, description: "It has named this host, and for `asset` if that is given"}
                  signer:
                    title: UploadSigner
                    description: Present if the key is live and may sell or publish
                    type: object
                    required: [organisation, key]
                    properties:
                      organisation: {type: string}
                      key: {$ref: "#/components/schemas/PublicKey"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/organisations:
    get:
      operationId: listOrganisations
      tags: [organisations]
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
                title: OrganisationPage
                type: object
                required: [organisations, stamp]
                properties:
                  organisations: {type: array, items: {$ref: "#/components/schemas/OrganisationEntry"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/organisations/{id}:
    get:
      operationId: getOrganisation
      tags: [organisations]
      summary: An organisation, its roles and its keys
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: Public register
          content:
            application/json:
              schema:
                title: Organisation
                type: object
                required: [id, organisation, roles, keys, stamp]
                properties:
                  id: {type: string}
                  organisation: {$ref: "#/components/schemas/OrganisationRecord"}
                  roles: {type: array, items: {$ref: "#/components/schemas/HeldRole"}}
                  keys: {type: array, items: {$ref: "#/components/schemas/HeldKey"}}
                  team_keys:
                    type: array
                    description: Those that are not revoked; absent without any
                    items:
                      title: TeamKey
                      type: object
                      required: [key_id, organisation, key, valid_from_ms, valid_until_ms, revoked_ms, revoked_by, reason, powers, signs_alone]
                      properties:
                        key_id: {$ref: "#/components/schemas/Hex"}
                        organisation: {type: string}
                        key: {$ref: "#/components/schemas/PublicKey"}
                        valid_from_ms: {$ref: "#/components/schemas/Number64"}
                        valid_until_ms: {$ref: "#/components/schemas/Number64"}
                        revoked_ms: {$ref: "#/components/schemas/Number64"}
                        revoked_by: {type: string}
                        reason: {type: string}
                        powers: {type: array, items: {type: string, enum: [POWER_READ, POWER_SPEND, POWER_SELL, POWER_PUBLISH, POWER_PAYOUT, POWER_DECIDE, POWER_ADMINISTER]}}
                        signs_alone: {type: boolean, description: "It meets the whole threshold, and no other key of its organisation may sign beside it"}
                  shareholders: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/organisations/{id}/team:
    get:
      operationId: getTeam
      tags: [organisations]
      summary: An organisation's keys with their labels, powers and spending, for itself and its supervisors
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The keys that are not revoked
          content:
            application/json:
              schema:
                title: Team
                type: object
                required: [organisation, threshold, day_ends_ms, people, stamp]
                properties:
                  organisation: {type: string}
                  threshold: {type: integer}
                  day_ends_ms: {$ref: "#/components/schemas/Number64"}
                  people:
                    type: array
                    items:
                      title: TeamMember
                      type: object
                      required: [key_id, kind, live, powers, label, daily, spent_today, added_ms, valid_until_ms]
                      properties:
                        key_id: {$ref: "#/components/schemas/Hex"}
                        kind: {type: string, enum: [ORDINARY, TEAM, DELIVERY]}
                        live: {type: boolean}
                        powers: {type: array, items: {type: string, enum: [POWER_READ, POWER_SPEND, POWER_SELL, POWER_PUBLISH, POWER_PAYOUT, POWER_DECIDE, POWER_ADMINISTER]}}
                        label: {type: string, description: Empty unless it is a team key}
                        daily: {type: array, items: {$ref: "#/components/schemas/Money"}}
                        spent_today: {type: array, items: {$ref: "#/components/schemas/Money"}}
                        added_ms: {$ref: "#/components/schemas/Number64"}
                        valid_until_ms: {$ref: "#/components/schemas/Number64"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/organisations/{id}/commitments:
    get:
      operationId: getCommitments
      tags: [organisations]
      summary: What team keys began that still acts, and what has ended with a key but can be kept
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {name: key, in: query, schema: {type: string}, description: Only what the key with this id began}
      responses:
        "200":
          description: The commitments, for the organisation and its supervisors
          content:
            application/json:
              schema:
                title: Commitments
                type: object
                required: [organisation, complete, commitments, stamp]
                properties:
                  organisation: {type: string}
                  complete: {type: boolean, description: False if a limit cut the list short}
                  commitments:
                    type: array
                    items:
                      title: Commitment
                      type: object
                      required: [commitment, kind, asset, party, labels, ended]
                      properties:
                        commitment: {type: string, description: Its name in keep_commitments}
                        kind: {type: string, examples: [listing, negotiation, meter, draft, mandate, agreement, bank-account]}
                        asset: {type: string, description: Empty if it concerns none}
                        party: {type: string, description: "The other side, or empty"}
                        price: {$ref: "#/components/schemas/Money"}
                        labels: {type: array, items: {type: string}, description: Of the keys that began it}
                        ended: {type: boolean}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/keys/{key_id}:
    get:
      operationId: getKey
      tags: [organisations]
      summary: Whose a key is, and what it may do
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{name: key_id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: An administrator's key has all powers, and a delivery key none of them. Check `live`, because a revoked key keeps its entry
          content:
            application/json:
              schema:
                title: KeyAnswer
                type: object
                required: [key_id, kind, live, powers, organisation, key, stamp]
                properties:
                  key_id: {$ref: "#/components/schemas/Hex"}
                  kind: {type: string, enum: [ORDINARY, TEAM, DELIVERY]}
                  live: {type: boolean}
                  powers: {type: array, items: {type: string, enum: [POWER_READ, POWER_SPEND, POWER_SELL, POWER_PUBLISH, POWER_PAYOUT, POWER_DECIDE, POWER_ADMINISTER]}}
                  organisation: {type: string}
                  key: {$ref: "#/components/schemas/PublicKey"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/balances/{organisation}:
    get:
      operationId: getBalances
      tags: [organisations]
      summary: What an organisation can spend, for itself, the settlement banks and auditors
      parameters: [{name: organisation, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: One entry per currency
          content:
            application/json:
              schema:
                title: Balances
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
      operationId: getSupply
      tags: [organisations]
      summary: Money issued, redeemed and in circulation, per currency
      security: [{}, {challenge: []}, {certificate: []}]
      responses:
        "200":
          description: In minor units
          content:
            application/json:
              schema:
                title: Supply
                type: object
                required: [supply, stamp]
                properties:
                  supply: {type: object, additionalProperties: {$ref: "#/components/schemas/SupplyRecord"}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/nodes:
    get:
      operationId: listNodes
      tags: [network]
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
                title: NodePage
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
      operationId: listEpochs
      tags: [network]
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
                title: EpochPage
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
      operationId: listDrafts
      tags: [transactions]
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
                title: DraftPage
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
      operationId: getDraft
      tags: [transactions]
      summary: One draft, open or not, for those whom it names and auditors
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The draft
          content:
            application/json:
              schema:
                title: DraftAnswer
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
  /v1/rules:
    get:
      operationId: listRuleTables
      tags: [policy]
      summary: The names of the rule tables
      security: [{}, {challenge: []}, {certificate: []}]
      responses:
        "200":
          description: Forms, requirements and each code list. A ledger at rules version 1 answers 404.
          content:
            application/json:
              schema:
                title: RuleTables
                type: object
                required: [tables, stamp]
                properties:
                  tables: {type: array, items: {type: string}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/rules/{table}:
    get:
      operationId: listRuleRows
      tags: [policy]
      summary: All forms, all requirements, or one code list
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: table, in: path, required: true, schema: {type: string, examples: [form]}}
        - {name: key, in: query, description: "Only this row", schema: {type: string}}
      responses:
        "200":
          description: By key. The version that the next block applies comes before pending ones.
          content:
            application/json:
              schema:
                title: RuleRows
                type: object
                required: [rows, stamp]
                properties:
                  rows: {type: array, items: {$ref: "#/components/schemas/RuleRowEntry"}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/stops:
    get:
      operationId: listStops
      tags: [policy]
      summary: The stops on a subject that the caller may read, including questions that are not yet overdue
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {name: subject, in: query, required: true, description: "A state key, such as asset/CODE", schema: {type: string}}
      responses:
        "200":
          description: Empty before rules version 3
          content:
            application/json:
              schema:
                title: StopList
                type: object
                required: [stops, stamp]
                properties:
                  stops: {type: array, items: {$ref: "#/components/schemas/Stop"}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/statements:
    get:
      operationId: listStatements
      tags: [policy]
      summary: The signed statements that the caller may read
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: subject, in: query, description: "A state key, such as asset/CODE", schema: {type: string}}
        - {name: form, in: query, description: "The name of a form", schema: {type: string}}
        - {name: by, in: query, description: "The id of the signer", schema: {type: string}}
        - {name: status, in: query, schema: {$ref: "#/components/schemas/StatementStatus"}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: By id. A page may be short or empty, so follow next_cursor.
          content:
            application/json:
              schema:
                title: StatementPage
                type: object
                required: [statements, stamp]
                properties:
                  statements: {type: array, items: {$ref: "#/components/schemas/StatementEntry"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/statements/{id}:
    get:
      operationId: getSignedStatement
      tags: [policy]
      summary: A signed statement and its present status
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: For supervisors, those involved, and the readers that its form names
          content:
            application/json:
              schema:
                title: SignedStatement
                type: object
                required: [id, statement, status, stamp]
                properties:
                  id: {type: string}
                  statement: {$ref: "#/components/schemas/StatementRecord"}
                  status: {$ref: "#/components/schemas/StatementStatus"}
                  stop_ends_ms: {$ref: "#/components/schemas/Number64", description: "When the stop that this statement imposes ends"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/tenders:
    get:
      operationId: listTenders
      tags: [policy]
      summary: Tenders for franchises, with their results
      description: Everybody sees a tender and its winner. A bid is shown to its bidder, the organiser and auditors.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: id, in: query, description: "Only this tender, with its bids", schema: {type: string}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A page of tenders, in the order of their ids
          content:
            application/json:
              schema:
                title: TenderPage
                type: object
                required: [tenders, stamp]
                properties:
                  tenders: {type: array, items: {$ref: "#/components/schemas/Tender"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/records:
    get:
      operationId: listRecords
      tags: [ledger]
      summary: Any record of the state that the caller may read
      description: |
        Proposals, mandates, negotiations, objections, freezes, rule parameters and all else that has no path of its
        own; docs/reference/data-on-disk.md lists the keys. `key` names one record, or with a slash at its end all below it, of which
        the answer holds those that the caller may read. Who may is said at /v1/proofs/state, which proves the same records.
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: key, in: query, required: true, schema: {type: string, maxLength: 255, examples: ["tender/"]}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
        - {name: follow, in: query, description: "Gives the lines or payouts that bank-waiting/, payout-open/, payout-of/ or one payout file lists, instead of the list's entries", schema: {type: boolean, default: false}}
        - {name: from_day, in: query, description: "Starts the list bank-line/CURRENCY/BANK/ at this day, unless there is a cursor", schema: {type: string, examples: ["2026-12-01"]}}
      responses:
        "200":
          description: In the order of their keys
          content:
            application/json:
              schema:
                title: RecordPage
                type: object
                required: [records, stamp]
                properties:
                  records: {type: array, items: {$ref: "#/components/schemas/RecordEntry"}}
                  next_cursor: {type: string}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/changes:
    get:
      operationId: listChanges
      tags: [ledger]
      summary: The records that each block wrote or deleted
      description: |
        For auditors and the informatisation authority, or with `own` for any member. Applying the blocks in order from 0 (genesis) gives the state at every
        height. A page holds whole blocks without a gap, and may be shorter than `limit`. Continue with the height after its
        last block. The page is empty when the node has not reached `from`. A node that lacks the block answers HISTORY_PRUNED.
      security: [{challenge: []}, {certificate: []}]
      parameters:
        - {name: from, in: query, schema: {type: integer, minimum: 0, default: 0}}
        - {name: types, in: query, description: First words of the keys; all by default, schema: {type: string, examples: ["asset,balance"]}}
        - {name: own, in: query, description: "Only public records, catalogue entries, keys that name the caller, and its orders, grants, deposits, renewals, refunds, payouts and corrections", schema: {type: string, enum: ["true"]}}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: A change without `record` is a deletion
          content:
            application/json:
              schema:
                title: ChangePage
                type: object
                required: [blocks, stamp]
                properties:
                  blocks:
                    type: array
                    items:
                      type: object
                      required: [height, time_ms, state_root, header_digest, changes]
                      properties:
                        height: {$ref: "#/components/schemas/Number64"}
                        time_ms: {$ref: "#/components/schemas/Number64"}
                        state_root: {type: string}
                        header_digest: {type: string}
                        changes: {type: array, items: {$ref: "#/components/schemas/RecordChange"}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/blocks/{height}:
    get:
      operationId: getBlock
      tags: [ledger]
      summary: A block with its transactions, each as far as the caller may see it
      parameters: [{$ref: "#/components/parameters/Height"}]
      responses:
        "200":
          description: Header, transactions, certificate
          content:
            application/json:
              schema:
                title: BlockAnswer
                type: object
                required: [header, transactions, certificate, stamp]
                properties:
                  header: {$ref: "#/components/schemas/Header"}
                  transactions: {type: array, items: {$ref: "#/components/schemas/BlockTransaction"}}
                  certificate: {$ref: "#/components/schemas/Hex"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/headers/{height}:
    get:
      operationId: getHeader
      tags: [ledger]
      summary: A block's header with its certificate
      security: [{}, {challenge: []}, {certificate: []}]
      parameters: [{$ref: "#/components/parameters/Height"}]
      responses:
        "200":
          description: Decoded, and as the bytes whose digest is certified
          content:
            application/json:
              schema:
                title: HeaderAnswer
                type: object
                required: [header, header_bytes, certificate, stamp]
                properties:
                  header: {$ref: "#/components/schemas/Header"}
                  header_bytes: {$ref: "#/components/schemas/Hex"}
                  certificate: {$ref: "#/components/schemas/Hex"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/proofs/receipt/{id}:
    get:
      operationId: proveReceipt
      tags: [proofs]
      summary: The voucher of a transaction's receipt, for those who may see all of its operations
      description: |
        A receipt is proven whole, so that the voucher of a batch shows every operation in it. A party to one of its trades uses
        /v1/proofs/trade instead.
      parameters: [{name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Hex32"}}]
      responses:
        "200": {$ref: "#/components/responses/Voucher"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/proofs/trade:
    get:
      operationId: proveTrade
      tags: [proofs]
      summary: The voucher of one licence, sale or paid use, with names, title and price
      description: |
        Give `id` or `reference`. The voucher shows what the caller may see of this trade, and nothing of the other trades in its
        batch. A mere payee of a sale or use is shown only its own payment. NOT_SEALED passes with the next block, so ask again.
        A sale or use from before rules version 3, and a share of revenue, get UNSUPPORTED.
      parameters:
        - {name: id, in: query, description: "An order, a row of the journal, or a transaction with one trade that the caller sees", schema: {type: string, examples: ["812.0.17.0"]}}
        - {name: reference, in: query, description: "The reference of the order, sale or use", schema: {type: string}}
      responses:
        "200":
          description: A self-contained file that `sanquan verify` checks offline
          content: {application/vnd.sanquan.trade-voucher: {schema: {type: string, format: binary}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
        "504": {$ref: "#/components/responses/Problem"}
  /v1/proofs/state:
    get:
      operationId: proveState
      tags: [proofs]
      summary: The voucher of a state key's value or absence, now or at an earlier height
      description: |
        Anyone may prove code lists, rules, organisations, roles, nodes, epochs, franchises, tenders, the money supply and assets
        whose access level is PUBLIC. Registered organisations may prove all assets. Any other record is available to the parties
        that it or its key names, the owners and authority of its asset, the informatisation authority and auditors. The leading
        group also reads proposals, banks read balances, and a tender's organiser reads its bids.

        A proof of an earlier value needs the right to read that value too: opening an asset does not open the time in which it
        was closed. A proof without `at` is of the block before the newest, so it is refused until a block follows the opening.

        A proof also shows parts of neighbouring records. The node answers 403 (401 to an anonymous caller) when a proof of
        absence would expose another party's secret, or when the proof of a bid would name a rival. Auditors can obtain every
        proof. docs/reference/visibility.md has the rules and lists what remains visible.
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
      operationId: proveCheckpoint
      tags: [proofs]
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
      operationId: getTrustFile
      tags: [proofs]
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
      operationId: proveConsistency
      tags: [proofs]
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
      operationId: followEvents
      tags: [ledger]
      summary: Server-sent events, one per block
      description: |
        `id` is the height; send it back as Last-Event-ID (or `after`) to resume. Event types, each with its data under
        `x-events`: `block`, and `alarm` (without an id) when this node does not agree with a certified block or has halted,
        and again when it knows more. Blocks before the stream's begin come at the pace of the address's budget; a
        newcomer may take the place of a stream when the node has no other for it. HISTORY_PRUNED: this node began later than
        the block to resume at; ask another one, or resume at the height that /v1/status tells.
        A request with `Accept: text/event-stream` and no cursor first gets an `id` without an event, so that it can resume
        even before its first block.
        A ledger that was restored from an older backup uses heights again. To notice that, keep the last block's `position`
        and send `Accept: text/event-stream; positions=1`. A `position` event then names the block at your cursor, or the
        node's newest one while it lags. Your block is lost if that one has your height and another digest, or a later time.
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
            position: {type: object, required: [position], properties: {position: {type: string}}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /v1/status:
    get:
      operationId: getStatus
      tags: [network]
      summary: How this node is
      security: [{}, {challenge: []}, {certificate: []}]
      responses:
        "200":
          description: Chain, role, height, root, health
          content:
            application/json:
              schema:
                title: NodeStatus
                type: object
                required: [chain_id, hash, profile, name, role, build, height, view, epoch, time_ms, state_root, peers_connected, pool_transactions, diverged, divergence, halted, abstaining, stamp]
                properties:
                  chain_id: {$ref: "#/components/schemas/Hex32"}
                  hash: {type: string, enum: [sha256, sm3], description: Of blocks and state}
                  suite: {type: string, enum: [standard, sm], description: "sm: every key is SM2, and fingerprints and other digests are SM3"}
                  profile: {type: string, enum: [demo, production]}
                  name: {type: string}
                  role: {type: string, enum: [validator, audit]}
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
                  device_fault: {type: string, description: "the code with which the vote key's device fails, such as DEVICE_LOCKED; else empty"}
                  health: {$ref: "#/components/schemas/NodeHealth"}
                  evidence_against: {type: array, items: {type: string}, description: the validators that /v1/evidence names}
                  history:
                    type: object
                    properties:
                      first_height: {$ref: "#/components/schemas/Number64", description: of the blocks that the node keeps}
                      keep_hours: {type: integer, description: "0: it does not prune"}
                      archive: {type: boolean, description: it keeps every block for the others}
                      confirmed_by: {type: string, description: the archive node that it relies on now}
                      confirmations: {type: integer, description: how many archive nodes must confirm a block before it is pruned}
                      confirming: {type: array, items: {type: string}, description: "the archive nodes that confirm now, if it prunes"}
                      whole_from: {$ref: "#/components/schemas/Number64", description: "as first_height, but without a snapshot's blocks, which have no receipts"}
                      lost_before: {$ref: "#/components/schemas/Number64", description: the ledger records the blocks below this height as lost}
                      last_backup_ms: {$ref: "#/components/schemas/Number64", description: "only of an archive node; 0 if no backup is recorded"}
                      unconfirmed_blocks: {$ref: "#/components/schemas/Number64", description: old blocks that stay because too few archive nodes have confirmed them}
                      problem: {type: string, description: why it cannot prune or be an archive; normally empty}
                  storage_faults:
                    type: object
                    additionalProperties: {type: integer}
                    description: reads and writes that failed or found damage since the node started or repaired the store, by store; normally empty
                  data_check:
                    type: object
                    description: the background check of stored files
                    properties:
                      enabled: {type: boolean}
                      last_pass_ms: {$ref: "#/components/schemas/Number64", description: when the last complete pass ended; 0 before the first}
                      repaired: {type: integer, description: files that the node has repaired since it started}
                      damaged:
                        type: array
                        items:
                          type: object
                          properties:
                            file: {type: string, description: path within the data directory}
                            reason: {type: string, description: why the node cannot repair it; empty while it tries}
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
      operationId: listCheckpoints
      tags: [proofs]
      summary: The newest block's height and digest; `sanquan verify FILE --anchor HEIGHT:DIGEST --checkpoint FILE` also needs the file of /v1/proofs/checkpoint?at=HEIGHT
      security: [{}, {challenge: []}, {certificate: []}]
      responses:
        "200":
          description: Height, digest, header, certificate
          content:
            application/json:
              schema:
                title: Checkpoints
                type: object
                required: [chain_id, checkpoints, stamp]
                properties:
                  chain_id: {$ref: "#/components/schemas/Hex32"}
                  checkpoints: {type: array, items: {$ref: "#/components/schemas/Checkpoint"}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/genesis:
    get:
      operationId: getGenesis
      tags: [network]
      summary: The genesis file
      security: [{}, {challenge: []}, {certificate: []}]
      parameters:
        - {name: format, in: query, schema: {type: string, enum: [json, binary], default: json}}
      responses:
        "200":
          description: Decoded, or the very bytes whose digest is the chain id
          content:
            application/json:
              schema:
                title: GenesisAnswer
                type: object
                required: [chain_id, genesis, stamp]
                properties:
                  chain_id: {$ref: "#/components/schemas/Hex32"}
                  genesis: {$ref: "#/components/schemas/Genesis"}
                  stamp: {$ref: "#/components/schemas/Stamp"}
            application/octet-stream: {schema: {type: string, format: binary}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /v1/evidence:
    get:
      operationId: listEvidence
      tags: [network]
      summary: Conflicting signed messages that this node has seen since it started; the first of each validator and kind
      security: [{}, {challenge: []}, {certificate: []}]
      responses:
        "200":
          description: Normally empty
          content:
            application/json:
              schema:
                title: EvidenceList
                type: object
                required: [evidence, stamp]
                properties:
                  evidence: {type: array, items: {$ref: "#/components/schemas/EvidenceEntry"}}
                  stamp: {$ref: "#/components/schemas/Stamp"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Problem"}
  /readyz:
    get:
      operationId: getReadiness
      tags: [network]
      summary: 200 while the node is up to date and sees a quorum, otherwise 503
      security: [{}]
      responses:
        "200":
          description: ready
          content: {application/json: {schema: {$ref: "#/components/schemas/Readiness"}}}
        "400": {$ref: "#/components/responses/Problem"}
        "503":
          description: not ready
          content: {application/json: {schema: {$ref: "#/components/schemas/Readiness"}}}
  /healthz:
    get:
      operationId: getHealth
      tags: [network]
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
      operationId: getMetrics
      tags: [network]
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
        hex(SHA-256(body)), with SM3 under the SM suite; ts lies within a minute of the node's clock.
    certificate:
      type: mutualTLS
      description: A certificate that is valid now and carries an Ed25519 or P-256 key that the ledger has in force.
  parameters:
    Cursor: {name: cursor, in: query, schema: {type: string}}
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
    Obtainable: {name: obtainable, in: query, description: "Leads with the datasets whose files can be obtained, and adds overdue applications", schema: {type: boolean, default: false}}
    Portal: {name: portal, in: query, description: "The portal at which open files are addressed; by default, that of their host", schema: {type: string}}
    Net: {name: net, in: query, description: "Allows for refunds, other sources and repeated editions; see docs/reference/reports.md, Gross and net", schema: {type: boolean, default: false}}
    From: {name: from, in: query, description: "The first height, date or RFC 3339 time to include", schema: {type: string}}
    To: {name: to, in: query, description: "The last height, date or RFC 3339 time to include", schema: {type: string}}
    Day: {name: day, in: query, description: "One date, instead of from and to", schema: {type: string}}
    At: {name: at, in: query, description: "Answer as of this height, date or RFC 3339 time", schema: {type: string}}
    Zone: {name: zone, in: query, description: "The zone of dates and local times: Z, or an offset. The default is +08:00", schema: {type: string}}
    Format: {name: format, in: query, description: "Overrides Accept; `words` is CSV for people", schema: {type: string, enum: [json, csv, words]}}
    Lang: {name: lang, in: query, description: "Overrides Accept-Language", schema: {type: string, enum: [en, zh]}}
    AssetCode: {name: code, in: path, required: true, schema: {type: string, pattern: "^[0-9]{6}[A-Z][0-9]{2}[0-9]{8}[0-9A-Z]$"}}
    AskedGrant: {name: grant, in: query, description: "Adds `included` to each edition. For the parties of the grant; for a delivery key, as seller", schema: {type: string}}
    AskedOrder: {name: order, in: query, description: "The same for an order, instead of `grant`", schema: {type: string}}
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
      description: A page of assets in code order. A search puts matches in the title first
      content:
        application/json:
          schema:
            title: AssetPage
            type: object
            required: [assets, stamp]
            properties:
              assets: {type: array, items: {$ref: "#/components/schemas/AssetEntry"}}
              total: {type: integer, description: All matches of a search}
              facets: {type: object, description: The 25 commonest values of each filter, additionalProperties: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}}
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
        names: {type: object, additionalProperties: {$ref: "#/components/schemas/Text"}}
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
          # Generators pass over patternProperties and make a plain map. They fail on a oneOf of text and list elsewhere.
          items: {type: object, additionalProperties: true, patternProperties: {".": {oneOf: [{type: string}, {type: array, items: {}}]}}}
    Hex: {type: string, pattern: "^([0-9a-f]{2})*$"}
    Hex32: {type: string, pattern: "^[0-9a-f]{64}$"}
    Number64: {type: string, pattern: "^(0|[1-9][0-9]{0,19})$"}
    Amount: {type: string, pattern: "^(0|[1-9][0-9]*)$", description: "Minor units, such as fen"}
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
        signatures: {type: array, items: {$ref: "#/components/schemas/Signature"}, description: In strictly ascending order of key id}
    Signature:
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
        mode: {type: string, enum: [ATOMIC, INDEPENDENT], default: INDEPENDENT}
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
          description: Together they may weigh 3,000, which is 187 orders. docs/reference/api.md lists the weights.
          items: {$ref: "#/components/schemas/Operation"}
    Receipt:
      type: object
      description: "A caller who may see none of the operations gets a summary, with `id` instead of `transaction_id`, `height`, `index` and `number`"
      required: [code, results]
      dependentRequired: {transaction_id: [height, index]}
      properties:
        done: {type: boolean, description: "every operation took effect"}
        id: {$ref: "#/components/schemas/Hex32"}
        transaction_id: {$ref: "#/components/schemas/Hex32"}
        height: {$ref: "#/components/schemas/Number64"}
        index: {type: integer}
        code: {type: string}
        number: {type: integer}
        results: {type: array, items: {$ref: "#/components/schemas/OperationResult"}}
    OperationResult:
      type: object
      required: [code, rule, subject]
      properties:
        done: {type: boolean, description: "whether it took effect; false with code OK means rolled back"}
        code: {type: string}
        number: {type: integer}
        rule: {type: string}
        rule_version: {type: integer}
        subject: {type: string, description: "The id of what was created or changed"}
        facts: {type: array, items: {$ref: "#/components/schemas/Fact"}}
        would_pass: {type: array, items: {$ref: "#/components/schemas/Fact"}}
        en: {type: string}
        zh: {type: string}
    Fact:
      type: object
      description: "A value that a rule read, or would have needed"
      required: [name, value]
      properties:
        name: {type: string}
        value: {type: string}
        zh: {type: string, description: "The name in Chinese, in a refusal"}
        money: {$ref: "#/components/schemas/Money", description: "The value once more, if it is an amount in a known currency"}
    ProductPreview:
      type: object
      required: [sector, level, access, source_class, inputs, first, dues, steps, stamp]
      properties:
        sector: {type: string}
        level: {$ref: "#/components/schemas/Level"}
        access: {$ref: "#/components/schemas/AccessLevel"}
        source_class: {$ref: "#/components/schemas/SourceClass"}
        inputs: {type: array, items: {$ref: "#/components/schemas/AggregationInput"}, description: "for aggregate_assets"}
        first: {type: array, items: {$ref: "#/components/schemas/Operation"}, description: "to sign before aggregate_assets"}
        dues: {type: object, additionalProperties: {type: integer}, description: "basis points of the sources' owners"}
        minimum_price: {$ref: "#/components/schemas/Money"}
        grant_until_ms: {$ref: "#/components/schemas/Number64", description: "every licence must end by then"}
        steps: {type: array, items: {$ref: "#/components/schemas/SaleStep"}, description: "those after the registration, without operations"}
        stamp: {$ref: "#/components/schemas/Stamp"}
    SaleStep:
      type: object
      required: [step, state, title, sentence, role, who, by]
      properties:
        step: {type: string, description: "such as grade, certify, secrecy-review, grant, offer, approve, statement, serve or obstacle"}
        state:
          type: string
          enum: [done, ready, waiting, later, blocked]
          description: "ready: accepted now; waiting: for not_before_ms; later: after an earlier step; blocked: see refusal"
        title: {$ref: "#/components/schemas/Text"}
        sentence: {$ref: "#/components/schemas/Text"}
        role: {type: string}
        who: {$ref: "#/components/schemas/Text"}
        by: {type: array, items: {type: string}, description: "those known to be able to sign: founding offices, parties and the caller"}
        not_before_ms: {$ref: "#/components/schemas/Number64"}
        command: {type: string}
        operation: {$ref: "#/components/schemas/Operation"}
        needs: {type: array, items: {type: string}, description: "fields of the operation that its signer fills in"}
        listing_record: {$ref: "#/components/schemas/ListingRecord"}
        plan: {$ref: "#/components/schemas/Plan", description: "Of that listing"}
        replaced_record: {$ref: "#/components/schemas/ListingRecord", description: "The listing whose place it takes"}
        edition_record: {$ref: "#/components/schemas/EditionRecord", description: "The edition that this step lets out"}
        refusal:
          type: object
          required: [code]
          properties:
            code: {type: string}
            en: {type: string}
            zh: {type: string}
            facts: {type: array, items: {$ref: "#/components/schemas/Fact"}}
            would_pass: {type: array, items: {$ref: "#/components/schemas/Fact"}}
    StatedRoute:
      type: object
      description: A statement api-route
      required: [statement, seller, name, method, target, about, parameters, answer, reviewed]
      properties:
        statement: {type: string}
        seller: {type: string}
        name: {type: string}
        method: {type: string}
        target: {type: string, description: "the fingerprint of its path at the seller's service"}
        about: {type: string}
        parameters: {type: string, description: "their names"}
        answer: {type: string, description: "an example, or empty"}
        reviewed: {type: boolean}
    AssetSteps:
      type: object
      required: [code, title, owners, asset, steps]
      properties:
        code: {type: string}
        title: {$ref: "#/components/schemas/Text"}
        owners: {type: array, items: {type: string}}
        asset: {$ref: "#/components/schemas/AssetRecord"}
        steps: {type: array, items: {$ref: "#/components/schemas/SaleStep"}}
        seller: {type: string}
        desensitising:
          title: DesensitisingRequest
          type: object
          description: The newest request to a provider, until the product has been processed
          required: [draft, number, provider, status, reason, terms]
          properties:
            draft: {type: string}
            number: {type: integer}
            provider: {type: string}
            status: {type: string, description: "open, refused or expired"}
            reason: {type: string, description: "of a refusal"}
            terms: {$ref: "#/components/schemas/SubmitDraft"}
        on_sale: {type: boolean, description: "a listing can be ordered now"}
        provision:
          type: object
          description: The owners' statement. The steps then lead to it instead of a sale, unless the question names a price.
          required: [statement, way, file, terms, conditions, offices, in_force]
          properties:
            statement: {type: string}
            way: {type: string, description: "open, application, shared or entrusted"}
            entrusting: {$ref: "#/components/schemas/Entrusting"}
            file: {type: string}
            terms: {type: string, description: "the terms of use"}
            conditions: {type: array, items: {type: string}}
            offices: {type: array, items: {type: string}}
            in_force: {type: boolean, description: "an authority has approved this way, or the platform has its grant"}
        obtainable: {type: boolean, description: "with `provision`: nothing stops the file, and a service or host delivers it"}
        rules: {type: integer, description: "the rules version in force"}
        grant: {type: string, description: "under which the seller can list"}
        grant_until_ms: {$ref: "#/components/schemas/Number64", description: "the end of that grant, or the latest end of a new one"}
        dues: {type: object, additionalProperties: {type: integer}, description: "least basis points of the other owners"}
        exchanges: {type: array, items: {type: string}}
        tariffs: {type: object, description: "By exchange, for those that have published one: its fee in basis points", additionalProperties: {type: object, required: [files, calls], properties: {files: {type: integer}, calls: {type: integer}}}}
        listing: {type: string, description: "open, or waiting for approval"}
        last_listing:
          type: object
          description: the seller's newest, in any state
          properties:
            id: {type: string}
            status: {type: string}
        dataset: {$ref: "#/components/schemas/Dataset"}
        description: {$ref: "#/components/schemas/Text"}
        listing_record: {$ref: "#/components/schemas/ListingRecord"}
        plan: {$ref: "#/components/schemas/Plan", description: "Of that listing"}
        series: {$ref: "#/components/schemas/Series", description: "in an office's case"}
        api_routes: {type: array, description: "For members. It is empty if calls over public data lack their statements.", items: {$ref: "#/components/schemas/StatedRoute"}}
        routes_seen: {$ref: "#/components/schemas/Hex32", description: "for the field seen of a review that covers these routes"}
        seen: {$ref: "#/components/schemas/Hex32", description: "for the field seen of an office's decision"}
        stamp: {$ref: "#/components/schemas/Stamp"}
    ReceiptSummary:
      type: object
      description: What an event shows of a receipt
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
        stage: {type: string, enum: [admitted, final, sealed]}
        height: {$ref: "#/components/schemas/Number64"}
        index: {type: integer}
        accepted: {type: boolean}
        operations_done: {type: integer, description: "operations that took effect, or would in a dry run"}
        operations_refused: {type: integer, description: an ATOMIC transaction stops at its first refusal}
        receipt: {$ref: "#/components/schemas/Receipt"}
        transaction: {$ref: "#/components/schemas/VisibleTransaction"}
        voucher: {$ref: "#/components/schemas/Hex"}
        stamp: {$ref: "#/components/schemas/Stamp"}
    DatasetRevision:
      type: object
      description: The optional members are shown to the asset's owners and supervisors, and to the revision's author
      required: [revision, time_ms, fields]
      properties:
        revision: {type: integer}
        time_ms: {$ref: "#/components/schemas/Number64"}
        fields: {type: array, items: {type: string}, description: "What changed, such as title, details.distributions, owner, gone or restored"}
        revised_by: {type: string}
        reason: {type: string}
        earlier: {type: object, additionalProperties: true, description: "The earlier value of each field"}
        evidence: {$ref: "#/components/schemas/Hex"}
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
        edition: {type: integer, description: "The edition that the operation recorded or changed"}
        edition_change: {$ref: "#/components/schemas/EditionChange"}
        details: {$ref: "#/components/schemas/Operation"}
        facts: {type: array, items: {$ref: "#/components/schemas/Fact"}}
        would_pass: {type: array, items: {$ref: "#/components/schemas/Fact"}}
        en: {type: string}
        zh: {type: string}
    Grant:
      type: object
      required: [id, grant, state, rests_on]
      properties:
        blocked_by: {type: string, description: "Why the holder gets no data although `state` is OK, such as CONTENT_WITHDRAWN. Proofs do not cover it"}
        id: {type: string}
        grant: {$ref: "#/components/schemas/GrantRecord"}
        state: {type: string, description: "OK, or the code that says why it cannot be used"}
        effective_until_ms: {$ref: "#/components/schemas/Number64", description: "The end of a paid licence that gained time while its use was stopped. Absent otherwise, and while a stop has no end."}
        added_ms: {$ref: "#/components/schemas/Number64", description: "The time that it has gained"}
        paid: {type: boolean, description: "From rules version 4: it was paid for in advance, so the owners cannot revoke it"}
        waits: {type: boolean, description: "Its term stands still until an office decides"}
        revocation: {type: string, description: "The stop to appeal against, if an office revoked it"}
        call_price_min: {$ref: "#/components/schemas/Money", description: "The minimum price of `per_calls` calls"}
        per_calls: {type: integer}
        owners_basis_points: {type: integer, description: "The owners' share of what is earned under the grant"}
        price_min: {$ref: "#/components/schemas/Money", description: The minimum price that the owners have set}
        rests_on: {type: array, items: {type: string}, description: ids of the grants above it}
    Node:
      type: object
      required: [name, node, validator_now, validator_next]
      properties:
        name: {type: string}
        node: {$ref: "#/components/schemas/NodeRecord"}
        validator_now: {type: boolean, description: it certifies the next block}
        validator_next: {type: boolean, description: it does in the epoch that was decided last}
    Epoch:
      type: object
      required: [number, first_height, decided_by, validators]
      properties:
        number: {$ref: "#/components/schemas/Number64"}
        first_height: {$ref: "#/components/schemas/Number64"}
        decided_by: {type: string, description: "id of the proposal; empty: genesis"}
        validators: {type: array, items: {$ref: "#/components/schemas/Validator"}}
    Draft:
      type: object
      description: DraftRecord with the draft decoded; `content` is what SignDraft names it by
      required: [id, submitter, draft, content, status]
      properties:
        id: {type: string}
        submitter: {type: string}
        draft: {$ref: "#/components/schemas/SubmitDraft"}
        content: {$ref: "#/components/schemas/Hex32"}
        signed: {type: array, items: {type: string}}
        status: {$ref: "#/components/schemas/DraftStatus"}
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
        position: {type: string, description: "Height, time_ms and header digest, joined by hyphens"}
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
        history_from: {$ref: "#/components/schemas/HistoryFrom"}
        history_lost: {$ref: "#/components/schemas/HistoryLost"}
    HistoryFrom:
      type: string
      description: The node lacks the blocks below this height, so an archive node may know more. With NOT_FOUND, treat it as HISTORY_PRUNED
    HistoryLost:
      type: object
      description: The operators have recorded that the blocks before this one are lost. If no other node answers, treat it as HISTORY_LOST
      properties:
        first_block: {$ref: "#/components/schemas/Number64"}
        time_ms: {$ref: "#/components/schemas/Number64"}
    Readiness:
      type: object
      required: [status, reason, stamp]
      properties:
        status: {type: string, enum: [ready, no_quorum, catching_up, stalled, diverged, halted]}
        reason: {type: string}
        stamp: {$ref: "#/components/schemas/Stamp"}
    NodeHealth:
      type: object
      properties:
        state: {type: string, description: the status that /readyz reports}
        reason: {type: string}
        votes: {type: boolean}
        wrong_vote_key: {type: boolean, description: this epoch lists the node as a validator with another key}
        awaits_snapshot: {type: boolean, description: "the node is about to begin with a snapshot, so it needs no old blocks"}
        signature_tables: {type: boolean, description: the node checks frequent signers with prepared tables now}
        table_alarm: {type: string, description: how a table was found wrong; empty if none was}
        validators: {type: integer}
        connected: {type: integer, description: "validators, including this node"}
        voting: {type: integer}
        needed: {type: integer}
        blocks_behind: {$ref: "#/components/schemas/Number64"}
        quiet_ms: {$ref: "#/components/schemas/Number64"}
        uptime_ms: {$ref: "#/components/schemas/Number64"}
        clock_ms: {$ref: "#/components/schemas/Number64"}
        nodes: {type: array, items: {$ref: "#/components/schemas/NodePresence"}}
    NodePresence:
      type: object
      properties:
        name: {type: string}
        validator: {type: boolean}
        connected: {type: boolean}
        votes: {type: boolean}
        duplicated: {type: boolean, description: two processes seem to use its key}
    EvidenceEntry:
      type: object
      properties:
        validator: {type: string, description: empty when no single signer can be named}
        kind: {type: string, enum: [two_notarize_votes, two_finalize_votes, nullify_and_finalize, two_proposals, conflicting_certificates]}
        epoch: {$ref: "#/components/schemas/Number64"}
        view: {$ref: "#/components/schemas/Number64"}
        count: {$ref: "#/components/schemas/Number64"}
        first: {type: string, description: a signed message as a peer frame in hexadecimal}
        second: {type: string, description: the message that contradicts it}
    Health:
      type: object
      required: [status, reason, role, stamp]
      properties:
        status: {type: string, enum: [ok, diverged, halted]}
        reason: {type: string, description: empty while it is well}
        role: {type: string}
        stamp: {$ref: "#/components/schemas/Stamp"}
    VisibleTransaction:
      type: object
      description: "A TransactionBody as far as the caller may see it"
      required: [chain_id, sender, valid_until_ms, mode, operations]
      properties:
        chain_id: {$ref: "#/components/schemas/Hex32"}
        sender: {type: string}
        nonce: {$ref: "#/components/schemas/Hex"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        mode: {$ref: "#/components/schemas/Mode"}
        operations: {type: array, items: {$ref: "#/components/schemas/VisibleOperation"}}
        cosigners: {type: array, items: {type: string}}
    BlockTransaction:
      type: object
      required: [receipt]
      properties:
        receipt: {$ref: "#/components/schemas/Receipt"}
        transaction: {$ref: "#/components/schemas/VisibleTransaction"}
    Header:
      allOf:
        - {$ref: "#/components/schemas/BlockHeader"}
        - type: object
          required: [digest]
          properties:
            digest: {$ref: "#/components/schemas/Hex32"}
    Checkpoint:
      type: object
      required: [height, epoch, digest, time_ms, header, certificate]
      properties:
        height: {$ref: "#/components/schemas/Number64"}
        epoch: {$ref: "#/components/schemas/Number64"}
        digest: {$ref: "#/components/schemas/Hex32"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        header: {$ref: "#/components/schemas/Hex"}
        certificate: {$ref: "#/components/schemas/Hex"}
    RuleRowEntry:
      type: object
      required: [row, version, activation_height, status]
      properties:
        row: {$ref: "#/components/schemas/RuleRow"}
        version: {$ref: "#/components/schemas/Number64"}
        activation_height: {$ref: "#/components/schemas/Number64"}
        status: {type: string, enum: [in-force, retired, pending, "off"], description: "A default requirement is off until the policy set applies"}
        signers: {$ref: "#/components/schemas/Text"}
    StatementStatus:
      type: string
      enum: [IN_FORCE, OPEN, OVERDUE, ANSWERED, EXPIRED, CHANGED, REPLACED, ENDED]
    StatementEntry:
      type: object
      required: [id, statement, status]
      properties:
        id: {type: string}
        statement: {$ref: "#/components/schemas/StatementRecord"}
        status: {$ref: "#/components/schemas/StatementStatus"}
        stop_ends_ms: {$ref: "#/components/schemas/Number64"}
    RecordEntry:
      type: object
      required: [key, record]
      properties:
        key: {type: string}
        record: {type: object, additionalProperties: true, description: "The key decides the schema: OrderRecord for order/ID, and so on"}
        offer_until_ms: {$ref: "#/components/schemas/Number64", description: "Of a negotiation that is a private offer, its end"}
        credits: {type: array, items: {}, description: "Of a draft that corrects credits, the CreditRecord for each of its operations, or null"}
        words:
          type: object
          description: Of a proposal, who proposes what, and why
          required: [zh, en]
          properties: {zh: {type: string}, en: {type: string}}
    RecordChange:
      type: object
      required: [key]
      properties:
        key: {type: string}
        record: {type: object, additionalProperties: true, description: "The key decides the schema: OrderRecord for order/ID, and so on"}
    OrganisationEntry:
      type: object
      required: [id, organisation]
      properties:
        id: {type: string}
        organisation: {$ref: "#/components/schemas/OrganisationRecord"}
    HeldRole:
      allOf:
        - {$ref: "#/components/schemas/RoleRecord"}
        - type: object
          required: [role]
          properties:
            role: {type: string, description: "With its sector or kind of provider after a slash"}
    HeldKey:
      description: "A key that is not revoked"
      allOf:
        - {$ref: "#/components/schemas/KeyRecord"}
        - type: object
          required: [key_id]
          properties:
            key_id: {$ref: "#/components/schemas/Hex"}
    ListedOrder:
      description: "An order in a list. With `details`, it also has these members of OrderAnswer"
      allOf:
        - {$ref: "#/components/schemas/OrderRecord"}
        - type: object
          properties:
            deposit: {$ref: "#/components/schemas/Deposit"}
            sale: {$ref: "#/components/schemas/OwnershipOrderRecord"}
            holding: {$ref: "#/components/schemas/HoldingRecord"}
            refund: {$ref: "#/components/schemas/RefundRecord"}
            refundable: {$ref: "#/components/schemas/Money"}
            account: {$ref: "#/components/schemas/OrderAccount"}
            host: {type: string}
    Deposit:
      description: "The price of an order for calls, which claims draw down, or of a subscription, which is released month by month. A time is absent while it depends on a decision"
      allOf:
        - {$ref: "#/components/schemas/DepositRecord"}
        - type: object
          required: [order, asset, listing, rest]
          properties:
            order: {type: string}
            asset: {type: string}
            listing: {type: string}
            subscription: {type: boolean}
            due: {$ref: "#/components/schemas/Money", description: "What `settle_deposit` would release now for the months that a subscription has run"}
            rest: {$ref: "#/components/schemas/Money", description: "What is still in escrow. The members below are absent once it is 0"}
            term_ends_ms: {$ref: "#/components/schemas/Number64"}
            settle_after_ms: {$ref: "#/components/schemas/Number64"}
            refund_basis_points: {type: integer, description: "The part of the rest that then goes back, unless somebody acts first"}
            ripe: {type: boolean, description: "`settle_deposit` would settle the rest now"}
            returning: {$ref: "#/components/schemas/Money", description: "What goes back to the buyer at the end, for the periods that a subscription has missed"}
            refunded_ahead: {$ref: "#/components/schemas/Money", description: "What the seller's side has refunded already. It counts towards a ruling or a return, and the deposit then repays it"}
    OrderAccount:
      description: "Where an order's price stands (docs/reference/subscriptions.md). `paid_out`, `returned` and `held` sum to `price`"
      type: object
      required: [price, earned, paid_out, returned, held, returning]
      properties:
        price: {$ref: "#/components/schemas/Money", description: "As it was ordered"}
        earned: {$ref: "#/components/schemas/Money", description: "The price of what the buyer could obtain so far, at most what was not returned"}
        paid_out: {$ref: "#/components/schemas/Money", description: "What the payees have received and not refunded"}
        returned: {$ref: "#/components/schemas/Money", description: "What the buyer has got back"}
        held: {$ref: "#/components/schemas/Money", description: "What is neither paid out nor returned"}
        returning: {$ref: "#/components/schemas/Money", description: "The part of that which goes back at the end, unless the missed periods still come"}
        from_ms: {$ref: "#/components/schemas/Number64", description: "The beginning of a subscription's span"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "The end of that span"}
        week_ms: {$ref: "#/components/schemas/Number64", description: "From rules version 6: how long the buyer can download each edition and complain, before its money leaves escrow"}
        record_by_ms: {$ref: "#/components/schemas/Number64", description: "The edition of the last owed period must be recorded before then"}
        downloads_until_ms: {$ref: "#/components/schemas/Number64", description: "Until when the buyer can download and complain, as things stand; absent while that waits for a decision"}
        periods_owed: {type: integer, description: "Of a subscription whose series promises a frequency"}
        periods_obtained: {type: integer, description: "Those with an edition that the buyer could obtain"}
        periods_missed: {type: integer, description: "Those that are overdue without one"}
        vat: {$ref: "#/components/schemas/VatRate"}
    Series:
      description: An asset's editions as a whole (docs/reference/queries.md)
      type: object
      required: [live, approved, graded, reviewed, frequency, period_ms, editions, newest, on_sale, last_ms, due_ms, overdue, on_time, late, revisions, waiting, reviewers, publishers]
      properties:
        live: {type: boolean, description: "The dataset is declared to be real-time data"}
        approved: {type: boolean, description: "It is live, graded and reviewed"}
        graded: {type: boolean, description: "Since its description last changed"}
        reviewed: {type: boolean, description: "By the secrecy authority, since its description last changed"}
        calendar: {$ref: "#/components/schemas/Calendar"}
        no_data_ms: {type: array, items: {$ref: "#/components/schemas/Number64"}, description: The beginnings of the recent periods that have no data}
        frequency: {type: string, description: "As described now; empty if none is", examples: [R/P1D]}
        period_ms: {$ref: "#/components/schemas/Number64", description: "The approved time between editions; 0 without a promise"}
        editions: {type: integer, description: "The highest number"}
        newest: {type: integer, description: "The published edition with the latest date that corrects none; before rules version 5, the highest"}
        on_sale: {type: integer, description: "What a new order is delivered; 0 if nothing is on sale"}
        last_ms: {$ref: "#/components/schemas/Number64", description: "When the latest edition that corrects none came, or the series was approved"}
        due_ms: {$ref: "#/components/schemas/Number64", description: "The next edition is late after this time; 0 without a promise"}
        overdue: {type: boolean}
        on_time: {type: integer}
        late: {type: integer}
        repeated: {type: integer, description: "How many of the newest 20 editions repeat the bytes of an earlier one among them; absent for none"}
        revisions: {type: integer, description: "Rises whenever a recorded edition changes its status"}
        waiting: {type: array, items: {type: integer}, description: "The editions that wait for an office"}
        reviewers: {type: array, items: {$ref: "#/components/schemas/Role"}, description: "The offices that must see the next edition"}
        publishers: {type: array, items: {$ref: "#/components/schemas/Publisher"}, description: "Whom the present owners allow to publish"}
    Edition:
      allOf:
        - {$ref: "#/components/schemas/EditionRecord"}
        - type: object
          required: [state]
          properties:
            state: {type: string, description: "OK, or the code that keeps everybody from downloading it", examples: [OK, EDITION_WAITING, EDITION_STOPPED, CONTENT_WITHDRAWN]}
            dated_ms: {$ref: "#/components/schemas/Number64", description: "From rules version 5: the moment by which editions are ordered"}
            repeats: {type: integer, description: "The nearest of the 19 editions before it that has the same bytes"}
            included: {type: string, description: "With `grant` or `order`: OK, or the code that says why the licence does not include it. Only /v1/access says whether the licence is in force"}
    Holding:
      description: "One customer's licences and packages for one asset. An end that waits for an office's decision is 18446744073709551615"
      type: object
      required: [asset, title, until_ms, running, renews, listing, subscription, licences]
      properties:
        downloads_until_ms: {$ref: "#/components/schemas/Number64", description: "Only while a subscription has expired and its editions can still be downloaded: when that ends"}
        editions_until_ms: {$ref: "#/components/schemas/Number64", description: "When the last subscription stops bringing new editions; the licence can last longer"}
        asset: {type: string}
        title: {$ref: "#/components/schemas/Text"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "When the last licence ends"}
        renewal_stop: {type: string, description: "With `asset`: why a program should not renew unasked now, PROMISE_CHANGED or CONTENT_REPEATS"}
        renews_while_overdue: {type: boolean, description: "With `asset`: the series is overdue, but so briefly that a program should still renew"}
        running: {type: boolean, description: "A licence has neither ended nor been used up"}
        blocked_by: {type: string, description: "The code of what bars every such licence now, such as CONTENT_WITHDRAWN"}
        uses_left: {$ref: "#/components/schemas/Number64", description: "If all running licences count uses"}
        renews: {type: string, description: "The order that a renewal names; empty if there is none"}
        listing: {type: string, description: "That order's listing, or its successor"}
        subscription: {type: boolean, description: "The latest order bought a subscription"}
        licences: {type: array, items: {$ref: "#/components/schemas/HeldLicence"}, description: "Oldest first"}
    HeldLicence:
      type: object
      required: [grant, order, listing, from_ms, until_ms]
      properties:
        grant: {type: string}
        order: {type: string, description: "Empty, like `listing`, for a licence that was granted directly"}
        listing: {type: string}
        plan: {$ref: "#/components/schemas/Plan"}
        from_ms: {$ref: "#/components/schemas/Number64"}
        until_ms: {$ref: "#/components/schemas/Number64"}
        downloads_until_ms: {$ref: "#/components/schemas/Number64", description: "Only while a subscription has expired and its editions can still be downloaded: when that ends"}
        uses_left: {$ref: "#/components/schemas/Number64"}
    Customer:
      description: A holder, with its running licence that ends last
      type: object
      required: [holder, until_ms, order, listing]
      properties:
        holder: {type: string}
        until_ms: {$ref: "#/components/schemas/Number64"}
        order: {type: string, description: "Empty, like `listing`, for a licence that was granted directly"}
        listing: {type: string}
    Host:
      type: object
      required: [organisation, service, sector, portal]
      properties:
        organisation: {type: string}
        service: {$ref: "#/components/schemas/ServiceRecord"}
        sector: {type: string, description: "Of a platform company; empty for an exchange"}
        portal: {type: string, description: "The address of its console; may be empty"}
    HostedAsset:
      type: object
      description: Unless `code` is OK, it has only the required members. Those that ServedAsset has too mean the same.
      required: [asset, seller, since_ms, code]
      properties:
        asset: {type: string}
        seller: {type: string}
        since_ms: {$ref: "#/components/schemas/Number64"}
        code: {type: string, enum: [OK, RAW_DATA_NOT_HOSTED, NOT_A_HOST, PROVISION_ENDED]}
        listing: {type: string}
        listed: {type: boolean}
        sold: {type: boolean}
        content: {$ref: "#/components/schemas/Hex"}
        edition: {type: integer}
        owed: {type: boolean, description: "The seller has the file on sale, or has sold it and a licence still runs"}
        erase: {type: array, items: {$ref: "#/components/schemas/Hex"}, description: "Contents that the host deletes after a withdrawal of consent, whatever `code` is"}
        editions: {type: integer, description: "How many are on record"}
        sample: {$ref: "#/components/schemas/Hex", description: "The digest that the owners have consented to; may be empty"}
        undeliverable: {$ref: "#/components/schemas/UndeliverableRecord"}
    ServedAsset:
      type: object
      required: [asset, listing, listed, sold, content, edition]
      properties:
        asset: {type: string}
        listing: {type: string}
        listed: {type: boolean, description: "The listing sells a file, and can be ordered now"}
        sold: {type: boolean, description: "The asset has had a licensee, or has an open delivery"}
        owed: {type: boolean, description: "The seller has the file on sale, or has sold it and a licence still runs"}
        content: {$ref: "#/components/schemas/Hex", description: "What a new order would be delivered; empty if there is nothing"}
        edition: {type: integer, description: "Its number; 0 without editions on record"}
        host: {type: string, description: "Who delivers it for the seller"}
        undeliverable: {$ref: "#/components/schemas/UndeliverableRecord"}
    Meter:
      description: "A buyer's deposit for calls (docs/reference/delivery-protocol.md)"
      allOf:
        - {$ref: "#/components/schemas/MeterRecord"}
        - type: object
          required: [effective_status, offer]
          properties:
            effective_status: {type: string, enum: [OPEN, ENDED, CLOSED], description: "ENDED: its time or its calls are used up"}
            route_targets: {type: object, additionalProperties: {type: string}, description: "In /v1/access: the fingerprint of each stated route's path, which is empty until its review"}
            offer: {$ref: "#/components/schemas/CallOffer"}
    Listing:
      description: "A listing as the rules see it now (docs/reference/queries.md)"
      allOf:
        - {$ref: "#/components/schemas/ListingRecord"}
        - type: object
          properties:
            effective_status: {type: string}
            blocked_by: {type: string}
            stops: {type: array, items: {$ref: "#/components/schemas/Stop"}, description: "For members, from rules version 3: the stops in force"}
            acceptance_ms_max: {$ref: "#/components/schemas/Number64"}
            calls: {$ref: "#/components/schemas/CallOffer", description: "Present if the listing sells calls"}
            split_hidden: {type: boolean, description: "The caller may not see the split"}
            about: {$ref: "#/components/schemas/ListingAbout", description: "In a list with `q` or `details`"}
    Provision:
      description: A dataset that its owners provide without a price, or entrust to a platform
      type: object
      required: [asset, statement, way, state, obtainable, title, description, sector, provider, provider_name, conditions, terms, file_name, media_type, content, edition, frequency, since_ms, modified_ms]
      properties:
        asset: {type: string}
        statement: {type: string, description: "The owners' statement. Ending it withdraws the dataset"}
        way: {type: string, enum: [open, application, shared, entrusted]}
        state: {type: string, description: "OK, or the code that keeps everybody from the file now"}
        obtainable: {type: boolean, description: "The state is OK"}
        title: {$ref: "#/components/schemas/Text"}
        description: {$ref: "#/components/schemas/Text"}
        sector: {type: string}
        provider: {type: string}
        provider_name: {$ref: "#/components/schemas/Text"}
        conditions: {type: string, description: "What an applicant must meet"}
        terms: {type: string, description: "The terms of use, as words or an address"}
        file_name: {type: string}
        media_type: {type: string}
        content: {$ref: "#/components/schemas/Hex", description: "The fingerprint of the newest edition"}
        size: {$ref: "#/components/schemas/Number64", description: "In bytes"}
        edition: {type: integer, description: "The number of the newest edition"}
        date: {type: string, description: "The date that the edition is about"}
        frequency: {type: string, description: "A series' period or `irregular`; otherwise `once`"}
        since_ms: {$ref: "#/components/schemas/Number64", description: "When the owners made their statement"}
        modified_ms: {$ref: "#/components/schemas/Number64", description: "When the file or its description last changed"}
        host: {type: string}
        service: {type: string, description: "host:port of the server that delivers"}
        offices: {type: array, items: {type: string}, description: "With whom it is shared"}
        path: {type: string, description: "Of open data: where every portal has the newest edition"}
        edition_path: {type: string, description: "Where every portal has this edition"}
        address: {type: string, description: "The newest edition's whole address, at the host's portal or else at the service"}
        edition_address: {type: string}
        held: {type: boolean, description: "For members: the owners consent that the caller receives the file"}
        grant: {type: string, description: "With `held`: the grant under which the caller fetches the file"}
        application: {$ref: "#/components/schemas/DataApplication", description: "The caller's newest; only of a single dataset"}
        inspections: {$ref: "#/components/schemas/FileInspections", description: "Only of a single dataset"}
        inspections_v2: {$ref: "#/components/schemas/FileInspections", description: "In place of `inspections`, if the file must be compared by the signed layout"}
        withdrawal: {type: array, items: {$ref: "#/components/schemas/Operation"}, description: "For its provider, of a single dataset: what to sign to withdraw it"}
        entrusting: {$ref: "#/components/schemas/Entrusting"}
        renewal: {type: array, items: {$ref: "#/components/schemas/Operation"}, description: "For its provider: what to sign to entrust it to the successor"}
        ending: {$ref: "#/components/schemas/EntrustingEnd", description: "For its provider, of a single dataset"}
    Entrusting:
      type: object
      required: [status, platform, platform_name, basis_points, term_ms]
      properties:
        status: {type: string, enum: [pending, entrusted, lapsed], description: "It has lapsed when the platform's grant or franchise has ended"}
        platform: {type: string}
        platform_name: {$ref: "#/components/schemas/Text"}
        basis_points: {type: integer, description: "The owners' share of each product's price"}
        term_ms: {$ref: "#/components/schemas/Number64"}
        price_min: {$ref: "#/components/schemas/Money"}
        grant: {type: string, description: "The platform's, while it is in force"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "The end of that grant"}
        successor: {type: string, description: "The platform that can get a new term: after a lapse, or in the second half of its present one"}
        successor_name: {$ref: "#/components/schemas/Text"}
    EntrustingEnd:
      description: What a withdrawal of entrusted data would affect
      type: object
      required: [products, paid_licences, until_ms, left_off]
      properties:
        products:
          type: array
          description: They stop selling
          items:
            title: AffectedProduct
            type: object
            required: [asset, title, paid_licences]
            properties:
              asset: {type: string}
              title: {$ref: "#/components/schemas/Text"}
              paid_licences: {type: integer}
        paid_licences: {type: integer, description: "The running ones, of the dataset and those products"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "When the last of them ends"}
        left_off: {type: boolean, description: "There may be more"}
    DataApplication:
      type: object
      required: [id, asset, title, applicant, applicant_name, provider, purpose, reason, made_ms, due_ms, status]
      properties:
        id: {type: string}
        asset: {type: string}
        title: {$ref: "#/components/schemas/Text"}
        applicant: {type: string}
        applicant_name: {$ref: "#/components/schemas/Text"}
        provider: {type: string}
        purpose: {type: string}
        reason: {type: string}
        made_ms: {$ref: "#/components/schemas/Number64"}
        due_ms: {$ref: "#/components/schemas/Number64"}
        status: {type: string, enum: [OPEN, OVERDUE, APPROVED, REFUSED, WITHDRAWN, ENDED], description: "WITHDRAWN by the applicant, or ENDED together with its access or the provision"}
        answered_ms: {$ref: "#/components/schemas/Number64"}
        answer_reason: {type: string}
        approval: {type: array, items: {$ref: "#/components/schemas/Operation"}, description: "For the provider, while the application is open: what to sign to approve it"}
    Tender:
      type: object
      required: [id, terms, organiser, opened_ms, stage, bid_count]
      properties:
        id: {type: string}
        terms: {$ref: "#/components/schemas/OpenTender"}
        organiser: {type: string}
        opened_ms: {$ref: "#/components/schemas/Number64"}
        stage: {$ref: "#/components/schemas/TenderStage"}
        bid_count: {type: integer, minimum: 0}
        award_ends_ms: {$ref: "#/components/schemas/Number64"}
        winner: {type: string}
        reason: {type: string, description: of the award or the cancellation}
        franchise: {$ref: "#/components/schemas/FranchiseRecord"}
        may_decide: {type: boolean, description: "The caller is the organiser, or may stand in for it."}
        own_bid: {$ref: "#/components/schemas/TenderBid"}
        bids:
          type: array
          description: With `id`, up to 5,000 bids that the caller may read. The lowest price comes first, and sealed bids last.
          items: {$ref: "#/components/schemas/TenderBid"}
    TenderStage:
      type: string
      description: A void tender has no bid, or the time for its award has passed.
      enum: [notice, bidding, revealing, deciding, void, awarded, cancelled]
    TenderBid:
      type: object
      required: [bidder, commitment, submitted_ms, revealed, proposal]
      properties:
        bidder: {type: string}
        commitment: {$ref: "#/components/schemas/Hex"}
        submitted_ms: {$ref: "#/components/schemas/Number64"}
        revealed: {type: boolean}
        price: {$ref: "#/components/schemas/Money"}
        proposal: {$ref: "#/components/schemas/Hex", description: "The fingerprint of the bid documents, once it is revealed"}
    DataHolder:
      description: The owners' consent that one party has the file
      type: object
      required: [holder, name, role, statement, since_ms, running]
      properties:
        holder: {type: string}
        name: {$ref: "#/components/schemas/Text"}
        role: {type: string, enum: [host, recipient]}
        statement: {type: string, description: "Ending it withdraws the party's access"}
        since_ms: {$ref: "#/components/schemas/Number64"}
        until_ms: {$ref: "#/components/schemas/Number64"}
        running: {type: boolean, description: "A recipient needs both the consent and a usable licence"}
        blocked_by: {type: string, description: "The code of what bars a licence that has not ended"}
        ended_ms: {$ref: "#/components/schemas/Number64"}
        end_reason: {type: string}
        withdrawal: {type: array, items: {$ref: "#/components/schemas/Operation"}, description: "For the owners, while a recipient's consent runs: what to sign to end its access"}
    ListingAbout:
      description: What a buyer reads beside the terms
      type: object
      required: [title, description, seller_name, media_type, content, download, has_service]
      properties:
        title: {$ref: "#/components/schemas/Text"}
        description: {$ref: "#/components/schemas/Text"}
        seller_name: {$ref: "#/components/schemas/Text"}
        media_type: {type: string}
        content: {$ref: "#/components/schemas/Hex", description: "The registered fingerprint; empty if there is none"}
        download: {type: string, description: "OK, or the code with which /v1/access would refuse every buyer"}
        public: {type: boolean, description: "Visitors find the listing in /v1/shop"}
        sealed: {type: string, description: "OK, or the code with which an order for a sealed delivery would be refused"}
        has_sample: {type: boolean, description: "Only of a single listing, and only if anybody may have a sample"}
        has_service: {type: boolean, description: "The seller has published a service to download from, or a host delivers this asset"}
        host: {type: string}
        first_fee: {$ref: "#/components/schemas/Money", description: "The fee per use. Add it once to the order's price, for the first download"}
        sealed_required: {type: boolean, description: "The seller accepts only orders for a sealed delivery"}
        deposit: {type: boolean, description: "The price stays in escrow, and claims or a subscription's months draw it down"}
        plan: {$ref: "#/components/schemas/Plan"}
        vat:
          type: object
          description: "Absent if the seller has stated no rate"
          required: [rate_basis_points, included, amount, total]
          properties:
            rate_basis_points: {type: integer}
            included: {type: boolean, description: "If false, the buyer owes the VAT to the seller outside the ledger"}
            exempt: {type: boolean, description: "Present if the income is exempt; the rate is then 0"}
            amount: {type: string, description: "The VAT of the listed price, in minor units"}
            total: {type: string, description: "The listed price with VAT"}
        successor: {type: string, description: "The listing that has taken this one's place, through all changes"}
        series: {$ref: "#/components/schemas/Series", description: "For live data, and for an asset with editions on record"}
        undeliverable: {$ref: "#/components/schemas/UndeliverableRecord", description: "The seller's server says that it cannot deliver"}
        trial_used: {type: boolean, description: "Of a trial, for members: the caller has had its trial of the asset"}
        customers: {type: integer, description: "For the seller, on a single listing: how many organisations have a running licence for the asset from it"}
        inspections: {$ref: "#/components/schemas/FileInspections", description: "Only of a single listing, from rules version 5"}
        inspections_v2: {$ref: "#/components/schemas/FileInspections", description: "In place of `inspections`, if the file must be compared by the signed layout"}
    FileInspections:
      description: The signers' word about one file. Validators never see the data
      type: object
      required: [file, may_sign]
      properties:
        file: {$ref: "#/components/schemas/Hex", description: "The fingerprint"}
        may_sign: {type: boolean, description: "The caller's organisation may sign an inspection of this asset"}
        knows_layouts: {type: boolean, description: "The node shows signed layouts"}
        seller: {$ref: "#/components/schemas/SignedInspection"}
        office: {$ref: "#/components/schemas/SignedInspection", description: "It outweighs the seller's"}
        latest: {$ref: "#/components/schemas/SignedInspection", description: "The seller's newest, of any file. A listing leaves it out"}
        before: {$ref: "#/components/schemas/SignedInspection", description: "Of the file that was desensitised into this one. A listing leaves it out"}
        promise: {$ref: "#/components/schemas/ColumnPromise"}
    SignedInspection:
      type: object
      required: [statement, signer, made_ms, contradicts, omitted_columns, explanations, result]
      properties:
        statement: {type: string}
        signer: {type: string}
        made_ms: {$ref: "#/components/schemas/Number64"}
        contradicts: {type: boolean, description: "An office found the seller's counts to be wrong"}
        omitted_columns: {type: integer, description: "How many columns of a very wide file the result leaves out"}
        explanations: {type: object, additionalProperties: {type: string}, description: "Why identifiers are not personal, by NAME or SHEET/NAME of their column"}
        result: {$ref: "#/components/schemas/Inspection"}
    Inspection:
      description: As `sanquan inspect --json` prints it
      type: object
      required: [version, inspected, bytes, rows, repeated_rows, identifiers, columns]
      properties:
        version: {type: integer, description: "Of the inspecting program's rules for counting"}
        inspected: {type: boolean}
        skipped_files: {type: integer, description: "Files of an archive that were not read"}
        bytes: {type: integer}
        rows: {type: integer}
        repeated_rows: {type: integer}
        repeated_rows_estimated: {type: boolean}
        layout:
          title: InspectedLayout
          description: How the file was read. What is absent is guessed for each table
          type: object
          properties:
            title_rows: {type: integer}
            header_rows: {type: integer, description: "How many rows of headings follow the titles"}
            delimiter: {type: string}
            quoting: {type: boolean}
            schema: {type: string, description: "A Table Schema in JSON that says how cells are written"}
            doubtful: {type: boolean, description: "The headings may be a row of data"}
            new_reading: {type: boolean, description: "Version 1 of the inspector finds other rows or names"}
            hides_tables: {type: boolean, description: "Numbers stand for the names of files and sheets"}
            hides_columns: {type: boolean, description: "Numbers stand for the names of columns"}
        identifiers: {type: integer}
        sheets:
          type: array
          items:
            title: InspectedSheet
            type: object
            required: [name, rows]
            properties:
              name: {type: string}
              rows: {type: integer}
        columns: {type: array, items: {$ref: "#/components/schemas/InspectedColumn"}}
    InspectedColumn:
      type: object
      required: [name, type, empty, identifiers]
      properties:
        name: {type: string}
        sheet: {type: string, description: "Only if the file holds several tables"}
        type: {type: string, description: "As in Table Schema"}
        empty: {type: integer}
        identifiers: {type: integer}
        kinds:
          title: IdentifierKinds
          type: object
          required: [id_number, mobile, bank_card, email]
          properties:
            id_number: {type: integer}
            mobile: {type: integer}
            bank_card: {type: integer}
            email: {type: integer}
        description: {type: string}
    ColumnPromise:
      type: object
      required: [statement, signer, made_ms, note, columns]
      properties:
        statement: {type: string, description: "It changes with the promise"}
        signer: {type: string}
        made_ms: {$ref: "#/components/schemas/Number64"}
        note: {type: string, description: "For subscribers"}
        columns: {type: array, items: {$ref: "#/components/schemas/InspectedColumn"}}
    SealedOrder:
      description: Present for a sealed order. A cancelled order keeps its last step
      type: object
      required: [step, buyer, seller, content, root, length, confirmed_ms, release_deadline_ms, key, proven_bad, bad_chunk]
      properties:
        step: {type: string, enum: [ORDERED, CONFIRMED, RELEASED, PROVEN_BAD]}
        buyer: {type: string}
        seller: {type: string}
        content: {$ref: "#/components/schemas/Hex", description: "The digest that the copy must open to"}
        root: {$ref: "#/components/schemas/Hex", description: "Empty until the buyer confirms its copy"}
        length: {$ref: "#/components/schemas/Number64", description: "Of the salt and the file together"}
        confirmed_ms: {$ref: "#/components/schemas/Number64"}
        release_deadline_ms: {$ref: "#/components/schemas/Number64"}
        key: {$ref: "#/components/schemas/Hex", description: "Empty until the seller releases it"}
        proven_bad: {type: boolean}
        bad_chunk: {$ref: "#/components/schemas/Number64"}
    AssetEntry:
      type: object
      required: [code, asset]
      properties:
        code: {type: string}
        asset: {$ref: "#/components/schemas/AssetRecord"}
        effective_status: {type: string}
        blocked_by: {type: string}
        stops: {type: array, items: {$ref: "#/components/schemas/Stop"}, description: "For members, from rules version 3: the stops in force"}
        title: {$ref: "#/components/schemas/Text"}
        catalogue: {type: string}
        identifier: {type: string}
        publisher: {type: string, description: Only in a search}
        gone: {type: boolean, description: Only in a search}
    FacetCount:
      type: object
      required: [value, count]
      properties:
        value: {type: string}
        count: {type: integer}
    DcatDocument:
      type: object
      description: The members that DCAT defines, with `stamp`, and with `next_cursor` if more pages follow
      additionalProperties: true
    CatalogueEntry:
      type: object
      required: [code, catalogue, identifier, digest, fingerprint, revisions, gone]
      properties:
        code: {type: string}
        catalogue: {type: string}
        identifier: {type: string}
        publisher: {type: string}
        registered_by: {type: string}
        status: {type: string}
        access: {type: string}
        source_class: {type: string}
        publisher_path: {type: array, items: {type: string}}
        owners: {type: array, items: {type: string}}
        digest: {type: string, description: The digest of the record as it was published}
        fingerprint: {type: string, description: SHA-256 of the encoded Dataset followed by the encoded DatasetDetails}
        revisions: {type: integer}
        gone: {type: boolean}
    Stop:
      type: object
      description: "Only its parties, their supervisors and those who decide on it see the members after `until_ms`"
      required: [stop, kind]
      properties:
        stop: {type: string, description: "The subject of appeal_stop and decide_stop"}
        kind: {type: string, enum: [FREEZE, SUSPENSION, NEGATIVE_REVIEW, CORE_GRADING, PROHIBITION, ADVERSE_FINDING, CLOSURE_AWAITED, CONSENT_WITHDRAWN, REVOCATION, STOPPED_EDITION]}
        form: {type: string}
        may_appeal: {type: boolean, description: "The caller can appeal now; from rules version 4"}
        own_appeal: {$ref: "#/components/schemas/StopAppeal", description: "The caller's open appeal"}
        until_ms: {$ref: "#/components/schemas/Number64"}
        due_ms: {$ref: "#/components/schemas/Number64"}
        by: {type: string}
        since_ms: {$ref: "#/components/schemas/Number64"}
        reason: {type: string}
        evidence: {type: string}
        appeal: {type: object, title: PendingAppeal, properties: {decide_by_ms: {$ref: "#/components/schemas/Number64"}, by: {type: string}, reason: {type: string}}, additionalProperties: true, description: "`decide_by_ms`; for the parties and those who decide also `by`, `stop`, `reason`, `evidence` and `time_ms`"}
        appeals: {type: array, items: {$ref: "#/components/schemas/StopAppeal"}, description: "In /v1/stops, for the owners and the offices: all open appeals"}
        more_appeals_key: {type: string, description: "After 100 appellants, /v1/records lists them all under this key"}
        decision: {type: object, title: UpholdingDecision, properties: {by: {type: string}, reason: {type: string}}, additionalProperties: true, description: "Of an upheld stop: `by`, `upheld`, `reason` and `time_ms`"}
    ActiveFreeze:
      type: object
      description: "Shown to those who may read the freeze"
      required: [by, reason, ratified, until_ms]
      properties:
        by: {type: string}
        reason: {type: string}
        ratified: {type: boolean}
        until_ms: {$ref: "#/components/schemas/Number64"}
    ProvenanceNode:
      type: object
      required: [code]
      properties:
        code: {type: string}
        open: {type: boolean, description: "false, beside the code alone: the caller may not read this asset"}
        asset: {$ref: "#/components/schemas/AssetRecord"}
        title: {$ref: "#/components/schemas/Text"}
        publisher: {type: string}
        effective_status: {type: string}
        blocked_by: {type: string}
        stops: {type: array, items: {$ref: "#/components/schemas/Stop"}, description: "For members, from rules version 3: the stops in force"}
        derivation: {$ref: "#/components/schemas/DerivationRecord"}
        processings: {type: array, items: {$ref: "#/components/schemas/ProcessingRecord"}}
        processings_left_off: {type: boolean}
        not_needed: {type: array, items: {$ref: "#/components/schemas/SkippedStage"}}
        sources: {type: array, items: {$ref: "#/components/schemas/ProvenanceSource"}}
        sources_left_off: {type: boolean}
        payments: {type: array, items: {$ref: "#/components/schemas/Payment"}}
        payments_left_off: {type: boolean}
        trades: {type: array, items: {$ref: "#/components/schemas/Trade"}, description: "For members: the newest 100 sales, settlements and paid uses, as far as the journal shows them to the caller"}
        trades_left_off: {type: boolean}
        refunds: {type: array, items: {$ref: "#/components/schemas/Trade"}, description: "For members: what sellers gave back of settled orders, newest first. `price` is the refunded sum"}
        refunds_left_off: {type: boolean}
    ContentMatch:
      type: object
      required: [asset, title, owners, standing]
      properties:
        asset: {type: string}
        title: {$ref: "#/components/schemas/Text"}
        owners: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}}
        standing: {type: string, description: "`original`, `permitted` (a copy with a title), `registered` (no certificate covers the bytes), `ended`, or `copy` (without a title)"}
        edition: {type: integer, description: "The latest edition with these bytes"}
        date: {type: string}
        edition_status: {type: string}
    TracedAsset:
      type: object
      required: [code, title, owners, editions, open, holders, holders_hidden, holders_left_off]
      properties:
        code: {type: string}
        title: {$ref: "#/components/schemas/Text"}
        owners: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}}
        editions: {type: integer}
        open: {type: boolean, description: "Its channel gives the data out without a licence, so the ledger does not know all who have it"}
        holders: {type: array, items: {$ref: "#/components/schemas/TracedHolder"}, description: "One for each right that has not ended"}
        holders_hidden: {type: boolean, description: "The caller may not see other holders, if there are any"}
        holders_left_off: {type: boolean}
        content: {$ref: "#/components/schemas/Hex32", description: "The file that `parties` is about, if the request named one"}
        parties: {type: array, items: {$ref: "#/components/schemas/TracedParty"}, description: "Each party that has or had the data or a right to it, except the owners. `holders_hidden` applies"}
        parties_left_off: {type: boolean, description: "Parties, or their older rights and files, may be missing"}
        deletions: {type: array, items: {$ref: "#/components/schemas/OwedDeletion"}, description: "After a withdrawal of consent: the present and former holders that the caller may see"}
    OwedDeletion:
      type: object
      required: [holder, due_ms]
      properties:
        holder: {type: string}
        due_ms: {$ref: "#/components/schemas/Number64"}
        confirmed_ms: {$ref: "#/components/schemas/Number64", description: "When the holder signed `copy-deletion`"}
    TracedParty:
      type: object
      required: [party, how, delivered, available, files_left_off, code, basis]
      properties:
        party: {type: string}
        how: {type: array, items: {type: string}, description: "A holder's `basis`, `ordered`, `applicant`, `entrusted`, `processor`, `host`, `former-host` or `former-owner`"}
        delivered: {type: array, items: {$ref: "#/components/schemas/TracedFile"}, description: "Up to 20 files whose delivery, download or processing is on the ledger"}
        available: {type: array, items: {$ref: "#/components/schemas/TracedFile"}, description: "Up to 20 further files that it may have got without a record"}
        files_left_off: {type: boolean}
        code: {type: string, description: "`OK`, or why it may not use the file, or else the newest edition, now. /v1/rights gives the same answer"}
        basis: {type: string, description: "The decisive grant, `OPEN` or `NONE`"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "The end of that grant's term"}
    TracedFile:
      type: object
      required: [fingerprint, edition]
      properties:
        fingerprint: {$ref: "#/components/schemas/Hex32"}
        edition: {type: integer, description: "0 for a file that is no edition"}
    TracedHolder:
      type: object
      required: [holder, grant, basis, from_ms, until_ms]
      properties:
        holder: {type: string}
        grant: {type: string}
        basis: {type: string, description: "`paid`, `per-use`, `free`, `refunded` (in full), `exchange` (under an agreement) or `operator`"}
        from_ms: {$ref: "#/components/schemas/Number64"}
        until_ms: {$ref: "#/components/schemas/Number64"}
        newest_edition: {type: integer, description: "The newest edition that the right includes"}
        blocked_by: {type: string, description: "The code that says why it cannot be used now"}
        owners_basis_points: {type: integer, description: "What an operator of the traced asset has promised its owners"}
        entrusted: {type: boolean, description: "The owners have entrusted the data under this grant"}
        fetched_editions: {type: array, items: {type: integer}, description: "Those whose download a platform has recorded. It stays listed after its grant ends"}
    TracedDeal:
      type: object
      required: [id, kind, time_ms, asset, buyer]
      properties:
        id: {type: string}
        kind: {type: string, description: "A holder's `basis` once there is a licence, `cancelled`, or else the deal's `way` as in /v1/deals"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        asset: {type: string}
        buyer: {type: string}
        price: {$ref: "#/components/schemas/Money"}
        income: {$ref: "#/components/schemas/TracedIncome"}
        hidden: {type: array, items: {type: string}, description: "Which of `price` and `income` the caller may not see"}
    TracedIncome:
      type: object
      description: "The payees' part for the traced asset alone. `received` is what they have kept after refunds"
      required: [promised, received, held, returned]
      properties:
        promised: {$ref: "#/components/schemas/Money"}
        received: {$ref: "#/components/schemas/Money"}
        held: {$ref: "#/components/schemas/Money"}
        returned: {$ref: "#/components/schemas/Money"}
    SkippedStage:
      type: object
      required: [stage, record]
      properties:
        stage: {type: string}
        record: {$ref: "#/components/schemas/NotNeededRecord"}
    ProvenanceSource:
      type: object
      required: [node, grant]
      properties:
        node: {type: integer, description: "An index into `nodes`"}
        grant: {type: string}
        grant_record: {$ref: "#/components/schemas/GrantRecord"}
        owners_basis_points: {type: integer}
        price_min: {$ref: "#/components/schemas/Money"}
        call_price_min: {$ref: "#/components/schemas/Money"}
        per_calls: {type: integer}
    Payment:
      type: object
      required: [kind, transaction_id, height, time_ms, payer, price]
      properties:
        kind: {type: string}
        transaction_id: {$ref: "#/components/schemas/Hex32"}
        height: {$ref: "#/components/schemas/Number64"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        payer: {type: string}
        payee: {type: string}
        price: {$ref: "#/components/schemas/Money"}
        order: {type: string}
        usage_grant: {type: string}
        deposit_status: {$ref: "#/components/schemas/DepositStatus", description: "If the price became a deposit; `paid` then shows what was drawn so far"}
        refund: {$ref: "#/components/schemas/RefundRecord", description: "What the seller has given back since"}
        paid: {type: array, items: {$ref: "#/components/schemas/SettlementPart"}}
    Trade:
      type: object
      required: [id, kind, time_ms]
      properties:
        id: {type: string}
        kind: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
        subject: {type: string}
        seller: {type: string}
        buyer: {type: string}
        price: {$ref: "#/components/schemas/Money"}
        calls: {$ref: "#/components/schemas/Number64", description: "The calls that a claim on a meter paid for"}
        paid: {type: array, items: {$ref: "#/components/schemas/TradeShare"}}
    TradeShare:
      type: object
      required: [organisation, money]
      properties:
        organisation: {type: string}
        money: {$ref: "#/components/schemas/Money"}
    # scripts/make_api_schemas.py generates everything below this line.
    AcceptDelivery:
      type: object
      properties:
        order: {type: string}
        received: {$ref: "#/components/schemas/Hex", description: "must equal Deliver.delivered"}
    AcceptanceRecord:
      type: object
      description: "acceptance/<listing>: exists when the seller set CreateListing.acceptance_ms_max"
      required: [acceptance_ms_max]
      properties:
        acceptance_ms_max: {$ref: "#/components/schemas/Number64"}
    AccessLevel:
      type: string
      description: "DCAT-US 1.1 accessLevel"
      enum: [ACCESS_LEVEL_UNSPECIFIED, PUBLIC, RESTRICTED_PUBLIC, NON_PUBLIC]
    Action:
      type: string
      description: "SUBLICENSE: grant usage rights under an operation-management right, or onward under a usage right · ERASE_HISTORY: nobody may"
      enum: [ACTION_UNSPECIFIED, AUTHORISE, SET_CONDITIONS, TRANSFER_OWNERSHIP, VETO, RECEIVE_REVENUE, AGGREGATE, PROCESS, LIST, PRICE, SUBLICENSE, USE, ERASE_HISTORY]
    AddDeliveryKey:
      type: object
      description: "A key that signs deliveries and nothing else. It counts toward no threshold, and RevokeKey ends it."
      properties:
        key: {$ref: "#/components/schemas/KeyRegistration"}
    AddKey:
      type: object
      properties:
        key: {$ref: "#/components/schemas/KeyRegistration"}
    AddNodeKey:
      type: object
      description: "The next TLS key of one's own node: registered first, used later, so that no connection is lost in between."
      properties:
        node: {type: string}
        tls_key: {$ref: "#/components/schemas/KeyRegistration"}
    AddTeamKey:
      type: object
      description: "An employee's key, which signs only what its powers allow. RevokeKey ends it."
      properties:
        key: {$ref: "#/components/schemas/KeyRegistration"}
        label: {type: string, description: "a role such as \"Purchasing 1\", never a personal name"}
        powers: {type: array, items: {$ref: "#/components/schemas/Power"}}
        daily: {type: array, items: {$ref: "#/components/schemas/Money"}, description: "what it may take from the balance in a day; nothing in any other currency"}
    AdmitNode:
      type: object
      description: "A node that the leading group lets in: it may connect to the others and read every block (D3)."
      properties:
        name: {type: string, description: "1..64 of [a-z0-9-_.], never used before"}
        organisation: {type: string}
        tls_key: {$ref: "#/components/schemas/KeyRegistration", description: "the ledger keeps the SHA-256 of its SubjectPublicKeyInfo"}
        vote_key: {$ref: "#/components/schemas/KeyRegistration", description: "absent: an audit node, which can never become a validator"}
        address: {type: string, description: "host:port of its peer port; empty: it dials the others"}
    AggregateAssets:
      type: object
      properties:
        output: {$ref: "#/components/schemas/RegisterAsset"}
        inputs: {type: array, items: {$ref: "#/components/schemas/AggregationInput"}, description: "strictly ascending asset"}
        constraints: {type: array, items: {$ref: "#/components/schemas/Constraint"}, description: "the output's licence: within that of every input's grant"}
    AggregationInput:
      type: object
      properties:
        asset: {type: string}
        grant: {type: string, description: "live grant with AGGREGATE, held by the sender"}
    AgreedLicence:
      type: object
      description: "A licence leg together with the legs that pay for it."
      required: [listing, asset, seller, holder, content, registered_content, revenue_basis_points, order, grant]
      properties:
        listing: {type: string}
        asset: {type: string}
        seller: {type: string}
        holder: {type: string}
        content: {$ref: "#/components/schemas/Hex"}
        registered_content: {$ref: "#/components/schemas/Hex", description: "of the asset, when the agreement was proposed"}
        price: {$ref: "#/components/schemas/Money"}
        revenue_basis_points: {type: integer, format: int64, minimum: 0}
        order: {type: string, description: "this and the grant exist once the agreement is signed"}
        grant: {type: string}
    AgreementChange:
      type: string
      description: "WITHDRAW_AGREEMENT: either party, before it is signed · SUSPEND_AGREEMENT: both parties · RESUME_AGREEMENT: either party · COMPLETE_AGREEMENT: both parties: nothing more is owed · RETIRE_AGREEMENT: both parties: the licences end now · GIVE_NOTICE: either party · CLAIM_BREACH: either party, against the other · UPHOLD_BREACH: an authority, or the accused · DISMISS_BREACH: an authority, or the claimant · REVOKE_AGREEMENT: an authority"
      enum: [AGREEMENT_CHANGE_UNSPECIFIED, WITHDRAW_AGREEMENT, SUSPEND_AGREEMENT, RESUME_AGREEMENT, COMPLETE_AGREEMENT, RETIRE_AGREEMENT, GIVE_NOTICE, CLAIM_BREACH, UPHOLD_BREACH, DISMISS_BREACH, REVOKE_AGREEMENT]
    AgreementEntry:
      type: object
      description: "The totals between one payer and one payee in one currency."
      required: [payer, payee]
      properties:
        payer: {type: string}
        payee: {type: string}
        paid: {$ref: "#/components/schemas/Money"}
        returned: {$ref: "#/components/schemas/Money"}
    AgreementMode:
      type: string
      description: "AUTHORISE_MODE: 授权: no consideration · EXCHANGE_MODE: 交换: two data legs, no money · TRADE_MODE: 交易: data against money · COOPERATION_MODE: 合作: revenue share, no price"
      enum: [AGREEMENT_MODE_UNSPECIFIED, AUTHORISE_MODE, EXCHANGE_MODE, TRADE_MODE, COOPERATION_MODE]
    AgreementRecord:
      type: object
      description: "agreement/<id>. Each of its orders points back to it from order-agreement/<order>."
      required: [id, status, mode, proposer, counterparty, licences, purpose, notice_ms, proposed_ms, signed_ms, ends_ms, notice_by, breaches, entries, reason]
      properties:
        id: {type: string}
        status: {$ref: "#/components/schemas/AgreementStatus"}
        mode: {$ref: "#/components/schemas/AgreementMode"}
        proposer: {type: string}
        counterparty: {type: string}
        licences: {type: array, items: {$ref: "#/components/schemas/AgreedLicence"}}
        purpose: {type: string}
        notice_ms: {$ref: "#/components/schemas/Number64"}
        proposed_ms: {$ref: "#/components/schemas/Number64"}
        signed_ms: {$ref: "#/components/schemas/Number64"}
        ends_ms: {$ref: "#/components/schemas/Number64", description: "of the offer; once signed, of the agreement"}
        notice_by: {type: string}
        breaches: {type: array, items: {$ref: "#/components/schemas/BreachClaim"}, description: "the open claims, or the one that was upheld"}
        entries: {type: array, items: {$ref: "#/components/schemas/AgreementEntry"}}
        reason: {type: string, description: "of the last change of status"}
        shared: {$ref: "#/components/schemas/Money", description: "the total paid as a share of revenue"}
    AgreementStatus:
      type: string
      description: "AGREEMENT_LAPSED: Time alone leads to these, so they are never stored."
      enum: [AGREEMENT_STATUS_UNSPECIFIED, AGREEMENT_PROPOSED, AGREEMENT_WITHDRAWN, AGREEMENT_IN_FORCE, AGREEMENT_SUSPENDED, AGREEMENT_COMPLETED, AGREEMENT_RETIRED, AGREEMENT_TERMINATED_FOR_BREACH, AGREEMENT_REVOKED, AGREEMENT_LAPSED, AGREEMENT_EXPIRED, AGREEMENT_TERMINATED_BY_NOTICE]
    AmendAsset:
      type: object
      description: "Adds what the registration left out, as imported catalogues do. An officer may also be replaced by another, who signs too, and the ended licence of a source by a new one."
      properties:
        asset: {type: string}
        responsible_officer: {type: string, description: "empty: as it is"}
        content: {$ref: "#/components/schemas/Hex", description: "as in RegisterAsset, once, before PROCESSED; empty: as it is"}
        source: {$ref: "#/components/schemas/AggregationInput", description: "one that the asset was made from, with the grant that it is used under from now on"}
    AmendmentKind:
      type: string
      description: "AMEND_MISSED: the account had this line on `day` · AMEND_STRUCK: it offsets the line `strikes`, which the account never had · AMEND_OPENING: the opening balance was wrong by this sum · AMEND_REGROUPED: it offsets a line, or is a part of the lines that were offset"
      enum: [AMENDMENT_KIND_UNSPECIFIED, AMEND_MISSED, AMEND_STRUCK, AMEND_OPENING, AMEND_REGROUPED]
    AnswerEffect:
      type: string
      description: "What a statement does to the one that it answers. · ANSWER_CLOSES: it is the answer that was due, so only those who must answer can give it · ANSWER_ADDS: the other statement stays as it is, as with a claim under a cover · ANSWER_ENDS: the other statement ends, as with a withdrawal of consent · ANSWER_DECIDES: it settles a question once, after all its answers or after its deadline"
      enum: [ANSWER_EFFECT_UNSPECIFIED, ANSWER_CLOSES, ANSWER_ADDS, ANSWER_ENDS, ANSWER_DECIDES]
    AnswerRule:
      type: object
      description: "Makes a statement a question: somebody must answer it by a deadline."
      properties:
        by: {type: array, items: {type: string}, description: "actors"}
        within_periods: {type: integer, format: int64, minimum: 0}
        stand_ins: {type: array, items: {type: string}, description: "actors who may also answer once it is overdue"}
        every_addressee: {type: boolean, description: "it stays open until each addressee has answered"}
        signer_sets_due: {type: boolean, description: "the signer may set another deadline"}
    AppealObjection:
      type: object
      properties:
        asset: {type: string}
        objector: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
        product: {type: string, description: "made from the asset, if the sender appeals as its owner"}
    AppealStop:
      type: object
      description: "A stop is named by its subject: \"asset/<code>\", \"organisation/<id>\", \"listing/<id>\"  the freeze of that record \"suspension/<code>\" \"review/<code>/<kind>[/<sector>]\"                    a negative review, such as \"review/<code>/ETHICS\" \"grading/<code>\"                                     a grading as core data \"statement/<id>\"                                     a statement that stands in the way of a requirement \"revocation/<key>\"                                   an office's revocation of a grant, an agreement, a listing or a role"
      properties:
        subject: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the grounds"}
    ApplicationRecord:
      type: object
      required: [id, order, organisation, purpose, output, published, recorded_ms]
      properties:
        id: {type: string}
        order: {type: string}
        organisation: {type: string}
        title: {$ref: "#/components/schemas/Text"}
        purpose: {type: string}
        output: {$ref: "#/components/schemas/Hex"}
        published: {type: boolean}
        recorded_ms: {$ref: "#/components/schemas/Number64"}
    ApprovePilotSector:
      type: object
      properties:
        code: {type: string, description: "\"P\" and two digits"}
        name: {$ref: "#/components/schemas/Text"}
        lead: {type: string, description: "organisation that becomes lead sector authority"}
        reason: {type: string}
        application: {type: string, description: "id of the lead's statement pilot-application, which holds its implementation plan"}
    AssetRecord:
      type: object
      description: "asset/<code>"
      required: [status, status_before, stage, level, level_reviewed, source_class, access, desensitised, derived, owners, content, responsible_officer, notice_ends_ms, certificate, certificate_until_ms, open_objections, reviews, processings, appeal_ends_ms, security_level]
      properties:
        status: {$ref: "#/components/schemas/AssetStatus"}
        status_before: {$ref: "#/components/schemas/AssetStatus", description: "of ASSET_SUSPENDED, ASSET_OBJECTED and while appeal_ends_ms is set: where the asset returns to"}
        stage: {$ref: "#/components/schemas/Stage"}
        level: {$ref: "#/components/schemas/Level"}
        level_reviewed: {type: boolean}
        source_class: {$ref: "#/components/schemas/SourceClass"}
        access: {$ref: "#/components/schemas/AccessLevel"}
        desensitised: {type: boolean}
        derived: {type: boolean, description: "derivation/<code> exists"}
        owners: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}, description: "ascending organisation, sum 10,000"}
        content: {$ref: "#/components/schemas/Hex"}
        responsible_officer: {type: string}
        notice_ends_ms: {$ref: "#/components/schemas/Number64"}
        certificate: {type: string}
        certificate_until_ms: {$ref: "#/components/schemas/Number64"}
        open_objections: {type: integer, format: int64, minimum: 0}
        reviews: {type: array, items: {$ref: "#/components/schemas/ReviewMark"}, description: "ascending (kind, sector)"}
        processings: {type: integer, format: int64, minimum: 0, description: "processing/<code>/<1..n> exist"}
        appeal_ends_ms: {$ref: "#/components/schemas/Number64", description: "ended by an upheld objection: an owner may appeal before"}
        security_level: {$ref: "#/components/schemas/Level", description: "set by a secrecy or cyber-security authority: only such a one goes below it"}
    AssetSerialRecord:
      type: object
      description: "asset-serial/<region><sector>"
      required: [last]
      properties:
        last: {$ref: "#/components/schemas/Number64"}
    AssetStatus:
      type: string
      description: "ASSET_DRAFT: 草稿: before it reaches the ledger · ASSET_SUBMITTED: 已提交 · ASSET_UNDER_REVIEW: 审核中 · ASSET_PUBLIC_NOTICE: 公示 · ASSET_CERTIFIED: 已确权 · ASSET_CHANGED: 已变更: certified, content replaced since · ASSET_TRANSFERRED: 已转移: certified, owner replaced since · ASSET_SUSPENDED: 已暂停 · ASSET_CANCELLED: 已注销 · ASSET_EXPIRED: 已过期 · ASSET_OBJECTED: 异议中 · ASSET_REFUSED: 不予登记"
      enum: [ASSET_STATUS_UNSPECIFIED, ASSET_DRAFT, ASSET_SUBMITTED, ASSET_UNDER_REVIEW, ASSET_PUBLIC_NOTICE, ASSET_CERTIFIED, ASSET_CHANGED, ASSET_TRANSFERRED, ASSET_SUSPENDED, ASSET_CANCELLED, ASSET_EXPIRED, ASSET_OBJECTED, ASSET_REFUSED]
    AssetStatusChange:
      type: string
      description: "REFUSE: of a registration under review or notice"
      enum: [ASSET_STATUS_CHANGE_UNSPECIFIED, SUSPEND, RESUME, CANCEL, REFUSE]
    AssetVerdict:
      type: object
      description: "What authorities hold against one asset, as far as it applies to other assets with the same content."
      required: [asset, owner, since_ms, level, ethics_negative, suspended_until_ms, frozen_until_ms]
      properties:
        asset: {type: string}
        owner: {type: string, description: "the first of its owners"}
        since_ms: {$ref: "#/components/schemas/Number64", description: "when the asset took on this content"}
        level: {$ref: "#/components/schemas/Level", description: "as reviewed"}
        ethics_negative: {type: boolean}
        suspended_until_ms: {$ref: "#/components/schemas/Number64"}
        frozen_until_ms: {$ref: "#/components/schemas/Number64"}
    AwardTender:
      type: object
      properties:
        tender: {type: string}
        winner: {type: string}
        reason: {type: string}
    BalanceRecord:
      type: object
      description: "\"balance/<organisation>/<currency>\": what is free to spend; absent when zero."
      required: [amount]
      properties:
        amount: {$ref: "#/components/schemas/Amount"}
    BankAccountRecord:
      type: object
      description: "\"bank-account/<member>/<currency>\""
      properties:
        current: {$ref: "#/components/schemas/RegisteredAccount"}
        next: {$ref: "#/components/schemas/RegisteredAccount", description: "replaces it at its from_ms"}
    BankDayRecord:
      type: object
      description: "\"bank-day/<currency>/<bank>/<day>\". The latest day can be signed again."
      required: [previous_day]
      properties:
        custody: {$ref: "#/components/schemas/CustodyRecord", description: "as signed, with this day and time"}
        cover: {$ref: "#/components/schemas/Cover"}
        previous_day: {type: integer, format: int64, minimum: 0, description: "that was signed; 0: none"}
        worst_shortfall: {$ref: "#/components/schemas/Money", description: "of all results signed for this day"}
    BankLineRecord:
      type: object
      description: "\"bank-line/<currency>/<bank>/<line>\". While it waits, \"bank-waiting/<currency>/<bank>/<line>\" holds this key."
      required: [booked_ms, open]
      properties:
        entry: {$ref: "#/components/schemas/BookLine", description: "with its present meaning"}
        booked_ms: {$ref: "#/components/schemas/Number64"}
        open: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "the sum that the meaning is about: the change, or what a correction made wait again"}
        credit: {$ref: "#/components/schemas/CreditRecord", description: "the latest"}
    BatchesOfDay:
      type: object
      required: [day, batches]
      properties:
        day: {type: string, description: "in China Standard Time, such as \"2027-03-31\""}
        batches: {$ref: "#/components/schemas/Number64"}
    BatchesRecord:
      type: object
      description: "batches/<asset>: how many new batches of live data were recorded on each of the latest days."
      required: [days]
      properties:
        days: {type: array, items: {$ref: "#/components/schemas/BatchesOfDay"}, description: "ascending"}
    BidRecord:
      type: object
      description: "\"bid/<tender>/<organisation>\""
      required: [commitment, submitted_ms, revealed, proposal]
      properties:
        commitment: {$ref: "#/components/schemas/Hex"}
        submitted_ms: {$ref: "#/components/schemas/Number64"}
        revealed: {type: boolean}
        price: {$ref: "#/components/schemas/Money"}
        proposal: {$ref: "#/components/schemas/Hex"}
    BlockHeader:
      type: object
      required: [chain_id, epoch, height, view, time_ms, parent, transactions_root, validator_set, next_validator_set, history_size, history_root, state_root, receipts_root, proposer]
      properties:
        chain_id: {$ref: "#/components/schemas/Hex"}
        epoch: {$ref: "#/components/schemas/Number64"}
        height: {$ref: "#/components/schemas/Number64"}
        view: {$ref: "#/components/schemas/Number64"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        parent: {$ref: "#/components/schemas/Hex", description: "block digest"}
        transactions_root: {$ref: "#/components/schemas/Hex", description: "RFC 6962 over SignedTransaction bytes"}
        validator_set: {$ref: "#/components/schemas/Hex", description: "digest of the set that certifies this block"}
        next_validator_set: {$ref: "#/components/schemas/Hex"}
        history_size: {$ref: "#/components/schemas/Number64", description: "RFC 6962 log of the digests of all blocks below this one, genesis first"}
        history_root: {$ref: "#/components/schemas/Hex"}
        state_root: {$ref: "#/components/schemas/Hex", description: "after the parent's execution"}
        receipts_root: {$ref: "#/components/schemas/Hex", description: "of the parent: RFC 6962 over Receipt bytes"}
        proposer: {type: integer, format: int64, minimum: 0, description: "index in the validator set"}
    BookLine:
      type: object
      description: "Books the next line of the sender's statement. It must continue the last one, so no line can be booked twice."
      properties:
        currency: {type: string}
        line: {$ref: "#/components/schemas/Number64", description: "from 1"}
        day: {type: integer, format: int64, minimum: 0}
        change: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "negative if money left"}
        balance: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "after this line"}
        payer: {$ref: "#/components/schemas/Hex", description: "salted SHA-256 of the other side's name and account"}
        meaning: {$ref: "#/components/schemas/LineMeaning"}
        amendment: {$ref: "#/components/schemas/LineAmendment"}
    BreachClaim:
      type: object
      required: [accused, reason, evidence, claimed_ms]
      properties:
        accused: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
        claimed_ms: {$ref: "#/components/schemas/Number64"}
    Calendar:
      type: object
      description: "How a series divides time into periods (contracts/rights/editions/calendar.h). An irregular series has neither length nor months."
      required: [length_ms, months, working_days]
      properties:
        length_ms: {$ref: "#/components/schemas/Number64"}
        months: {type: integer, format: int64, minimum: 0}
        working_days: {type: boolean, description: "its periods are days, and only the working days are promised"}
    CalendarRecord:
      type: object
      description: "\"calendar/<asset>\""
      required: [working_days, former, newest, reaches_ms]
      properties:
        working_days: {type: boolean, description: "as the offices last approved"}
        former: {type: array, items: {$ref: "#/components/schemas/Calendar"}, description: "earlier calendars, which running orders may still have"}
        newest: {type: array, items: {$ref: "#/components/schemas/DatedEdition"}, description: "the originals with the latest dates, latest first"}
        reaches_ms: {$ref: "#/components/schemas/Number64", description: "the latest date in any period's entry"}
    CallOffer:
      type: object
      description: "In CreateListing, and as the record \"call-offer/<listing>\"."
      properties:
        routes: {type: array, items: {$ref: "#/components/schemas/CallRoute"}}
        price: {$ref: "#/components/schemas/Money", description: "of `per_calls` calls; absent when the listing's price pays for all of them"}
        per_calls: {type: integer, format: int64, minimum: 0, description: "lets one call cost less than a minor unit"}
        window: {type: integer, format: int64, minimum: 0, description: "calls that a buyer signs for before it has their answers"}
    CallRoute:
      type: object
      description: "The public name of a route. Its address stays in the seller's own configuration."
      properties:
        name: {type: string}
        method: {type: string, description: "GET or POST"}
        about: {type: string}
    CancelDraft:
      type: object
      properties:
        draft: {type: string}
        reason: {type: string}
    CancelOrder:
      type: object
      properties:
        order: {type: string}
        reason: {type: string}
    CancelTender:
      type: object
      properties:
        tender: {type: string}
        reason: {type: string}
    CastVote:
      type: object
      properties:
        proposal: {type: string, description: "id from the receipt"}
        approve: {type: boolean}
    CertifyAsset:
      type: object
      properties:
        asset: {type: string}
        seen: {$ref: "#/components/schemas/Hex", description: "optional: `seen` of /v1/steps; the operation is refused if the asset has changed since"}
    ChangeAgreement:
      type: object
      properties:
        agreement: {type: string}
        change: {$ref: "#/components/schemas/AgreementChange"}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex", description: "with CLAIM_BREACH and REVOKE_AGREEMENT"}
        accused: {type: string, description: "with UPHOLD_BREACH and DISMISS_BREACH"}
    ChangeAssetStatus:
      type: object
      properties:
        asset: {type: string}
        change: {$ref: "#/components/schemas/AssetStatusChange"}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex", description: "32 bytes or empty; see the parameter asset.cancel_needs_evidence"}
    ChangeEdition:
      type: object
      properties:
        asset: {type: string}
        edition: {type: integer, format: int64, minimum: 0}
        change: {$ref: "#/components/schemas/EditionChange"}
        reason: {type: string, description: "mandatory, except with APPROVE_EDITION"}
    ChangeListing:
      type: object
      properties:
        listing: {type: string}
        change: {$ref: "#/components/schemas/ListingChange"}
        reason: {type: string, description: "mandatory when an authority revokes the listing, or its exchange refuses it with DELIST"}
        seen: {$ref: "#/components/schemas/Hex", description: "as in CertifyAsset, of the listed asset"}
    ChangeNodeAddress:
      type: object
      description: "Where the others find one's own node from now on."
      properties:
        node: {type: string}
        address: {type: string, description: "host:port; empty: it dials the others"}
    ChangeSeries:
      type: object
      properties:
        asset: {type: string}
        change: {$ref: "#/components/schemas/SeriesChange"}
        publisher: {type: string, description: "with ALLOW_PUBLISHER and FORBID_PUBLISHER"}
        by_server: {type: boolean, description: "with ALLOW_PUBLISHER: its delivery keys may publish too"}
        date: {type: string, description: "with SAY_NO_DATA: a date in that period; empty: now"}
    ChangeTeamKey:
      type: object
      description: "Replaces a team key's label, powers and daily sums. What it has spent today still counts."
      properties:
        key_id: {$ref: "#/components/schemas/Hex"}
        label: {type: string}
        powers: {type: array, items: {$ref: "#/components/schemas/Power"}}
        daily: {type: array, items: {$ref: "#/components/schemas/Money"}}
    Channel:
      type: string
      description: "CHANNEL_TRADE: 交易: no restriction; every asset begins here · CHANNEL_EXCHANGE: 交换: for other data or for free, never for money · CHANNEL_SHARE: 共享: for free, between authorised bodies · CHANNEL_OPEN: 开放: for free, and never exclusively"
      enum: [CHANNEL_UNSPECIFIED, CHANNEL_TRADE, CHANNEL_EXCHANGE, CHANNEL_SHARE, CHANNEL_OPEN]
    ChannelRecord:
      type: object
      description: "channel/<asset>: absent for CHANNEL_TRADE."
      required: [channel, bodies]
      properties:
        channel: {$ref: "#/components/schemas/Channel"}
        bodies: {type: array, items: {type: string}, description: "strictly ascending"}
    ClaimMeter:
      type: object
      description: "The seller is paid for the calls that it has answered."
      properties:
        meter: {type: string}
        calls: {$ref: "#/components/schemas/Number64", description: "since the meter was opened"}
        total: {$ref: "#/components/schemas/Number64", description: "what the buyer signed for; at least `calls`"}
        signature: {$ref: "#/components/schemas/Hex", description: "of the meter's key"}
    ClaimOrganisation:
      type: object
      properties:
        id: {type: string}
        keys: {type: array, items: {$ref: "#/components/schemas/KeyRegistration"}}
        threshold: {type: integer, format: int64, minimum: 0}
        evidence: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the documents shown"}
        kind: {$ref: "#/components/schemas/OrganisationKind", description: "of an organisation that was registered without one"}
    ClockRecord:
      type: object
      description: "clock/<asset>: what the ledger needs to know how long the asset's paid licences can run."
      required: [since_ms, longest_term_ms, subjects]
      properties:
        since_ms: {$ref: "#/components/schemas/Number64", description: "when the first of them was ordered"}
        longest_term_ms: {$ref: "#/components/schemas/Number64"}
        subjects: {type: array, items: {type: string}, description: "the keys of their latest sellers and listings"}
    CloseBankDay:
      type: object
      description: "The bank vouches for the account's balance at the end of a day. The ledger adds the result from its own sums."
      properties:
        currency: {type: string}
        day: {type: integer, format: int64, minimum: 0}
        lines: {$ref: "#/components/schemas/Number64"}
        balance: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$"}
    CloseMeter:
      type: object
      description: "The buyer ends a running meter, or takes back the rest once the time for claims is over."
      properties:
        meter: {type: string}
        all_claimed: {type: boolean, description: "the seller's word, which closes the meter at once"}
    CollectedDataset:
      type: object
      required: [asset, time_ms, unasked]
      properties:
        asset: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
        unasked: {type: boolean, description: "a licence that its holder did not sign"}
    CollectedRecord:
      type: object
      description: "collected/<organisation>/<sector or region>: the latest datasets that it and the companies that it holds have acquired. It is kept only while combination.review_required is 1."
      required: [datasets]
      properties:
        datasets: {type: array, items: {$ref: "#/components/schemas/CollectedDataset"}, description: "oldest first"}
    CollectionRecord:
      type: object
      description: "collection/<asset>"
      required: [contents]
      properties:
        contents: {type: array, items: {$ref: "#/components/schemas/Hex"}, description: "the latest batches of live data, newest last"}
    CommitmentRecord:
      type: object
      description: "\"commitment/<organisation>/<commitment>\": who began something that acts later. Without this record, ordinary keys began it before any recovery."
      required: [keys, recoveries]
      properties:
        keys: {type: array, items: {$ref: "#/components/schemas/Hex"}, description: "the team keys that signed"}
        recoveries: {$ref: "#/components/schemas/Number64", description: "RecoveryRecord.recoveries at that time"}
    Complain:
      type: object
      properties:
        order: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
    ComplaintPause:
      type: object
      description: "A complaint that has ended. The editions that appeared meanwhile could be downloaded only afterwards."
      required: [from_ms, until_ms]
      properties:
        from_ms: {$ref: "#/components/schemas/Number64"}
        until_ms: {$ref: "#/components/schemas/Number64"}
    ComplaintTimeRecord:
      type: object
      description: "complaint-time/<order>: only for a paid delivery whose acceptance deadline left the buyer too little time."
      required: [until_ms]
      properties:
        until_ms: {$ref: "#/components/schemas/Number64"}
    ConfirmCopy:
      type: object
      description: "The buyer holds the whole sealed copy. This counts as the handover, and starts the seller's time to release the key."
      properties:
        order: {type: string}
        root: {$ref: "#/components/schemas/Hex", description: "of the copy, as the buyer computed it"}
        length: {$ref: "#/components/schemas/Number64", description: "of the salt and the file together"}
    ConfirmOrganisation:
      type: object
      description: "The informatisation authority confirms that a company which an exchange entered really holds the entry's keys."
      properties:
        id: {type: string}
        key_ids: {type: array, items: {$ref: "#/components/schemas/Hex"}, description: "the keys that the evidence names: all that the organisation has, in any order"}
        evidence: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the documents shown"}
    Constraint:
      type: object
      description: "One ODRL 2.2 constraint."
      properties:
        left_operand: {type: string, description: "count, dateTime, purpose, recipient, spatial, payAmount; others are refused"}
        operator: {type: string, description: "eq, gt, gteq, lt, lteq, neq, isA, isPartOf, isAnyOf, isNoneOf"}
        right_operand: {type: array, items: {type: string}}
        unit: {type: string, description: "ISO 4217 for payAmount"}
    ContentHolder:
      type: object
      description: "A certified asset that has the content, or had it. It stands for its twins too."
      required: [asset, since_ms, withdrawals, desensitised, decided, consented, ceded, origin, collected_ms, first_sellers]
      properties:
        asset: {type: string}
        since_ms: {$ref: "#/components/schemas/Number64", description: "set for a product only"}
        withdrawals: {$ref: "#/components/schemas/Number64", description: "TwinsRecord.withdrawals when it took the content"}
        desensitised: {type: boolean}
        decided: {type: boolean}
        consented: {type: boolean, description: "it has the content for itself alone, and cannot pass it on"}
        ceded: {type: boolean, description: "it may deliver the content only while its owners own a holder that has not ceded it"}
        origin: {type: string, description: "the decided holder that its title goes back to: no earlier holder binds it"}
        collected_ms: {$ref: "#/components/schemas/Number64", description: "set for a batch only"}
        first_sellers: {type: array, items: {type: string}, description: "on an upgraded ledger: the owners at its first sale under rules version 3"}
    ContentHoldersRecord:
      type: object
      description: "digest-holders/<content>: earliest first. Without this record, digest/<content> names the only holder."
      required: [holders]
      properties:
        holders: {type: array, items: {$ref: "#/components/schemas/ContentHolder"}}
    ContentTiesRecord:
      type: object
      description: "content-ties/<asset>: exists only for a copy, an asset that has copies, and after a withdrawal of consent."
      required: [copy_of, title, first_twin, released, shares_with]
      properties:
        copy_of: {type: string}
        title: {$ref: "#/components/schemas/CopyTitle"}
        first_twin: {type: string, description: "whose record holds `twins`; empty if this one does"}
        twins: {$ref: "#/components/schemas/TwinsRecord"}
        released: {type: boolean, description: "a twin that keeps its rights by consent or decision, whoever owns the lead"}
        shares_with: {type: string, description: "the latest asset with which it shares a batch or former content"}
    ContentVerdictsRecord:
      type: object
      description: "digest-verdicts/<content>: exists only while something is held against the content."
      required: [security_level, secrecy_negative, security_negative, assets]
      properties:
        security_level: {$ref: "#/components/schemas/Level", description: "the latest grading by a secrecy or cyber-security authority"}
        secrecy_negative: {type: boolean}
        security_negative: {type: boolean}
        assets: {type: array, items: {$ref: "#/components/schemas/AssetVerdict"}, description: "ascending since_ms"}
    ContributedLicence:
      type: object
      description: "A usage right in an asset of the buyer, which the seller holds from the transfer on."
      properties:
        asset: {type: string}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        constraints: {type: array, items: {$ref: "#/components/schemas/Constraint"}}
    ContributionRecord:
      type: object
      description: "contribution/<valuation>: the transfer that a valuation backs."
      required: [appraiser, time_ms]
      properties:
        terms: {$ref: "#/components/schemas/TransferShares"}
        value: {$ref: "#/components/schemas/Money"}
        appraiser: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
    CopyPermitRecord:
      type: object
      description: "copy-permit/<asset>/<content>: the asset may take on this content."
      required: [title, statement, holder]
      properties:
        title: {$ref: "#/components/schemas/CopyTitle"}
        statement: {type: string}
        holder: {type: string, description: "whose owners consented"}
    CopyTitle:
      type: string
      description: "Why an asset may have content that a certified asset had before it. · COPY_TWIN: it has the same owners · COPY_CONSENTED: the earlier asset's owners consented · COPY_DECIDED: an authority decided · COPY_SUCCESSOR: the earlier asset has ended · COPY_PART: it has the same owners, and one of the two has the content only as a batch or had it earlier"
      enum: [COPY_TITLE_UNSPECIFIED, COPY_TWIN, COPY_CONSENTED, COPY_DECIDED, COPY_SUCCESSOR, COPY_PART]
    CorrectCredit:
      type: object
      description: "Takes back a mistaken credit. What the member no longer has becomes its debt. A second office signs too."
      properties:
        money: {$ref: "#/components/schemas/Money", description: "at most the credit"}
        line: {$ref: "#/components/schemas/Number64", description: "a deposit or a returned payout, which then waits again; or"}
        reference: {type: string, description: "that of the sender's IssueMoney; or"}
        payout: {type: string, description: "a filed one that was ended as failed, and then counts as paid"}
        reason: {type: string}
        bank: {type: string, description: "a dismissed bank that made the credit; empty: the sender"}
    CorrectionRecord:
      type: object
      description: "\"correction/<id>\". The member appeals against the stop \"revocation/correction/<id>\"."
      required: [bank, office, member, time_ms, overruled_ms, previous]
      properties:
        bank: {type: string}
        office: {type: string}
        member: {type: string}
        terms: {$ref: "#/components/schemas/CorrectCredit"}
        taken: {$ref: "#/components/schemas/Money"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        overruled_ms: {$ref: "#/components/schemas/Number64", description: "when an appeal gave the money back"}
        previous: {type: string, description: "the member's correction before this one; \"correction-last/<member>\" holds the latest id"}
    Cover:
      type: object
      description: "Money moves freely between the customers of different banks, so all accounts of a currency cover it together. funds + shortfall = supply + held + waiting_in + surplus"
      required: [funds, held, waiting_in]
      properties:
        funds: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "the balances at banks that are still in office"}
        supply: {$ref: "#/components/schemas/Money", description: "members' balances, escrows and deposits in meters"}
        held: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$"}
        waiting_in: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$"}
        surplus: {$ref: "#/components/schemas/Money"}
        shortfall: {$ref: "#/components/schemas/Money"}
    CreateListing:
      type: object
      properties:
        reference: {type: string, description: "unique per sender"}
        asset: {type: string}
        grant: {type: string, description: "live grant with LIST and PRICE, held by the sender"}
        mode: {$ref: "#/components/schemas/AgreementMode"}
        price: {$ref: "#/components/schemas/Money"}
        split: {type: array, items: {$ref: "#/components/schemas/SplitShare"}, description: "sum 10,000, in waterfall order"}
        actions: {type: array, items: {$ref: "#/components/schemas/Action"}, description: "what the buyer's usage right will allow"}
        constraints: {type: array, items: {$ref: "#/components/schemas/Constraint"}}
        licence_term_ms: {$ref: "#/components/schemas/Number64", description: "of the buyer's usage right"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        exclusive: {type: boolean}
        exchange: {type: string, description: "where it is listed; its operator checks and settles"}
        purposes: {type: array, items: {type: string}}
        acceptance_ms_max: {$ref: "#/components/schemas/Number64", description: "longest time from delivery to acceptance; 0: what the rules allow"}
        calls: {$ref: "#/components/schemas/CallOffer", description: "present when the licence is for calls instead of a file"}
        sealed_only: {type: boolean, description: "every order must ask for a sealed delivery"}
        plan: {$ref: "#/components/schemas/Plan"}
    CreditRecord:
      type: object
      description: "\"credit/<bank>/<reference>\" for an IssueMoney; that of a deposit stands in its line."
      required: [member, time_ms, correction]
      properties:
        member: {type: string}
        money: {$ref: "#/components/schemas/Money"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        correction: {type: string}
    CurrencyRecord:
      type: object
      description: "\"currency/<code>\""
      required: [exponent, name]
      properties:
        exponent: {type: integer, format: int64, minimum: 0}
        name: {type: string}
    CustodiansRecord:
      type: object
      description: "\"custodians/<currency>\""
      required: [banks]
      properties:
        banks: {type: array, items: {type: string}, description: "ascending"}
    CustodyRecord:
      type: object
      description: "\"custody/<currency>/<bank>\": the head of the chain of lines. balance = terms.opening + issued + held + waiting_in - waiting_out + own + by_hand - unrecovered"
      required: [bank, opened_ms, lines, day, balance, issued, held, waiting_in, waiting_out, own, by_hand, unrecovered, files, closed_day, closed_ms]
      properties:
        bank: {type: string}
        terms: {$ref: "#/components/schemas/OpenCustody"}
        opened_ms: {$ref: "#/components/schemas/Number64"}
        lines: {$ref: "#/components/schemas/Number64"}
        day: {type: integer, format: int64, minimum: 0, description: "of the last line"}
        balance: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$"}
        issued: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "what lines, payouts and corrections of lines have added to the supply, net"}
        held: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "members' payouts that are requested or filed"}
        waiting_in: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "receipts that wait, or that are still to be sent back"}
        waiting_out: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "debits that wait, as a positive sum"}
        own: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$"}
        by_hand: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$"}
        unrecovered: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "corrected credits that members had spent, or won back on appeal"}
        files: {$ref: "#/components/schemas/Number64"}
        closed_day: {type: integer, format: int64, minimum: 0, description: "the last that was signed; 0: none"}
        closed_ms: {$ref: "#/components/schemas/Number64"}
    DataStop:
      type: object
      required: [cause, origin, from_ms, until_ms, by, same_owners_only]
      properties:
        cause: {$ref: "#/components/schemas/DataStopCause"}
        origin: {type: string, description: "the asset, review or statement"}
        from_ms: {$ref: "#/components/schemas/Number64"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "the largest number: until somebody decides"}
        by: {type: string, description: "the signer of a statement"}
        same_owners_only: {type: boolean, description: "the owners' word does not stop other owners' assets"}
        copy: {$ref: "#/components/schemas/AssetVerdict", description: "the stop names this asset with the content, so it may spare earlier ones"}
    DataStopCause:
      type: string
      description: "CAUSE_HALT: frozen, suspended, objected to, or cancelled by an office · CAUSE_VERDICT: core data or a negative review · CAUSE_CLEARANCE: an expired certificate, or another sector's negative review"
      enum: [DATA_STOP_CAUSE_UNSPECIFIED, CAUSE_HALT, CAUSE_VERDICT, CAUSE_CLEARANCE, CAUSE_PROHIBITION, CAUSE_FINDING, CAUSE_CONSENT]
    DataStopsRecord:
      type: object
      description: "data-stops/asset/<code> and data-stops/digest/<hex>: when data was stopped, so that paid licences gain that time."
      required: [stops, released, forgotten_ms]
      properties:
        stops: {type: array, items: {$ref: "#/components/schemas/DataStop"}}
        released: {type: array, items: {$ref: "#/components/schemas/DataStop"}, description: "stops that have spared this asset since their until_ms"}
        forgotten_ms: {$ref: "#/components/schemas/Number64", description: "stops that began until then count no more"}
    Dataset:
      type: object
      description: "What a catalogue record says of a dataset (DCAT 3 names)."
      properties:
        identifier: {type: string, description: "dct:identifier, unique per catalogue"}
        catalogue: {type: string, description: "which catalogue it came from"}
        title: {$ref: "#/components/schemas/Text"}
        description: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the full description and metadata as published"}
        publisher: {type: string}
        media_type: {type: string}
        accrual_periodicity: {type: string, description: "ISO 8601 repeating duration, or empty"}
        spatial: {type: string}
        temporal: {type: string}
        license: {type: string}
        landing_page: {type: string}
        keywords: {type: array, items: {type: string}}
        issued: {type: string, description: "ISO 8601 date"}
        modified: {type: string, description: "ISO 8601 date"}
        access: {$ref: "#/components/schemas/AccessLevel"}
        real_time: {type: boolean}
    DatasetDetails:
      type: object
      description: "The rest of what a catalogue says. Dataset cannot grow, because released clients decode its record strictly. ledger/model/dataset_rules.h has the limits."
      properties:
        description: {$ref: "#/components/schemas/Text"}
        license_name: {type: string, description: "the usual name of a known licence"}
        distributions: {type: array, items: {$ref: "#/components/schemas/Distribution"}}
        languages: {type: array, items: {type: string}, description: "BCP 47"}
        publisher_path: {type: array, items: {type: string}, description: "from the topmost organisation down to the publisher"}
        translations: {type: array, items: {$ref: "#/components/schemas/Translation"}}
        themes: {type: array, items: {type: string}}
        license_text: {type: string, description: "a licence that is too long for Dataset.license"}
        outline: {type: string, description: "an area that is too long for Dataset.spatial"}
    DatasetDetailsRecord:
      type: object
      description: "dataset-details/<code>: exists once a dataset has details or a revision."
      required: [revisions, gone]
      properties:
        details: {$ref: "#/components/schemas/DatasetDetails"}
        revisions: {type: integer, format: int64, minimum: 0, description: "dataset-revision/<code>/<1..n> exist"}
        gone: {type: boolean, description: "its catalogue no longer lists it"}
    DatasetIdRecord:
      type: object
      description: "dataset-id/<digest of catalogue and identifier>"
      required: [asset]
      properties:
        asset: {type: string}
    DatasetRecord:
      type: object
      description: "dataset/<code>, as last revised"
      required: [registered_by, registered_ms]
      properties:
        dataset: {$ref: "#/components/schemas/Dataset"}
        registered_by: {type: string}
        registered_ms: {$ref: "#/components/schemas/Number64"}
    DatasetRevisionRecord:
      type: object
      description: "dataset-revision/<code>/<number>, written once"
      required: [revised_by, time_ms, reason, changed, source_class_before, owner_before, evidence]
      properties:
        revised_by: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
        reason: {type: string}
        changed: {type: array, items: {type: string}, description: "names of fields"}
        dataset_before: {$ref: "#/components/schemas/Dataset", description: "The earlier values of the fields that changed."}
        details_before: {$ref: "#/components/schemas/DatasetDetails"}
        source_class_before: {$ref: "#/components/schemas/SourceClass"}
        owner_before: {type: string}
        evidence: {$ref: "#/components/schemas/Hex", description: "for a change of owner"}
    DatedEdition:
      type: object
      required: [edition, dated_ms]
      properties:
        edition: {type: integer, format: int64, minimum: 0}
        dated_ms: {$ref: "#/components/schemas/Number64"}
    DebtRecord:
      type: object
      description: "\"bank-debt/<member>/<currency>\": what corrections could not take. It exists until it is paid or overruled."
      required: [member, corrections]
      properties:
        member: {type: string}
        owed: {$ref: "#/components/schemas/Money"}
        corrections: {type: array, items: {type: string}, description: "oldest first; each is owed its sum, less what it has taken"}
    DecideStop:
      type: object
      description: "Ends a stop or upholds it. For an incident or finding that was answered, it accepts or rejects the answer."
      properties:
        subject: {type: string, description: "as in AppealStop"}
        uphold: {type: boolean}
        reason: {type: string}
        until_ms: {$ref: "#/components/schemas/Number64", description: "for an upheld statement; 0: the longest term"}
    DeclareStageNotNeeded:
      type: object
      properties:
        asset: {type: string}
        stage: {$ref: "#/components/schemas/Stage", description: "AGGREGATED or PROCESSED"}
        reason: {type: string}
    Deliver:
      type: object
      properties:
        order: {type: string}
        delivered: {$ref: "#/components/schemas/Hex", description: "SHA-256 of what was handed over"}
    DeliveryKeysRecord:
      type: object
      description: "\"delivery-keys/<organisation>\": absent when there are none. Each has a KeyRecord at \"delivery-key/<hex of key id>\". The lists of team keys have the same shape."
      required: [keys]
      properties:
        keys: {type: array, items: {$ref: "#/components/schemas/Hex"}, description: "ids of the keys that are not revoked, in order of registration"}
    DepositRecord:
      type: object
      description: "\"deposit/<order>\": the price of a settled order for calls, or of a subscription. \"escrow/<order>\" holds what is neither drawn nor refunded."
      required: [buyer, seller, exchange, status, paid, calls, claimed, open_meters, closed_ms]
      properties:
        buyer: {type: string}
        seller: {type: string}
        exchange: {type: string}
        status: {$ref: "#/components/schemas/DepositStatus"}
        price: {$ref: "#/components/schemas/Money"}
        drawn: {$ref: "#/components/schemas/Money"}
        refunded: {$ref: "#/components/schemas/Money"}
        paid: {type: array, items: {$ref: "#/components/schemas/SettlementPart"}, description: "sums to `drawn`, in the order of the listing's split"}
        calls: {$ref: "#/components/schemas/Number64", description: "of a package; 0 when the deposit is drawn by time"}
        claimed: {$ref: "#/components/schemas/Number64"}
        open_meters: {$ref: "#/components/schemas/Number64", description: "whose calls the seller may still claim"}
        closed_ms: {$ref: "#/components/schemas/Number64"}
    DepositStatus:
      type: string
      description: "DEPOSIT_RETURNED: the rest went back to the buyer, and the licence is over"
      enum: [DEPOSIT_STATUS_UNSPECIFIED, DEPOSIT_OPEN, DEPOSIT_DISPUTED, DEPOSIT_PAID_OUT, DEPOSIT_RETURNED]
    DerivationRecord:
      type: object
      description: "derivation/<code>, written once, but for grants of the inputs that others follow on"
      required: [inputs, constraints, operator, time_ms, foreign_sectors]
      properties:
        inputs: {type: array, items: {$ref: "#/components/schemas/AggregationInput"}}
        constraints: {type: array, items: {$ref: "#/components/schemas/Constraint"}, description: "the output's licence: within each input's"}
        operator: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
        foreign_sectors: {type: array, items: {type: string}, description: "of inputs, other than the output's; ascending"}
    DismissalsRecord:
      type: object
      description: "dismissals/<asset>: exists once an objection to the asset has been dismissed."
      required: [appeal_ends_ms, open_appeals, not_appealed]
      properties:
        appeal_ends_ms: {$ref: "#/components/schemas/Number64", description: "no dismissal can be appealed from then on"}
        open_appeals: {type: integer, format: int64, minimum: 0, description: "undecided appeals against dismissals"}
        not_appealed: {type: integer, format: int64, minimum: 0, description: "dismissals that nobody has appealed"}
    DisputeRecord:
      type: object
      description: "dispute/<order>"
      required: [buyer, seller, exchange, appeal_lapses_ms]
      properties:
        buyer: {type: string}
        seller: {type: string}
        exchange: {type: string}
        price: {$ref: "#/components/schemas/Money", description: "as ordered; after a partial refund, the order holds the price that was paid"}
        complaint: {$ref: "#/components/schemas/Plea"}
        buyer_evidence: {$ref: "#/components/schemas/Plea", description: "the latest of each side"}
        seller_evidence: {$ref: "#/components/schemas/Plea"}
        panel: {$ref: "#/components/schemas/Panel"}
        appeal: {$ref: "#/components/schemas/Plea"}
        appeal_lapses_ms: {$ref: "#/components/schemas/Number64", description: "the first ruling stands if there is no second one by then"}
        appeal_panel: {$ref: "#/components/schemas/Panel"}
    Distribution:
      type: object
      description: "One way to get the data (dcat:Distribution)."
      properties:
        download_url: {type: string}
        access_url: {type: string}
        media_type: {type: string}
        format: {type: string, description: "as published, such as \"CSV\""}
        title: {type: string}
        license: {type: string, description: "where it differs from the dataset's"}
    DowngradeRecord:
      type: object
      description: "downgrade/<asset>: a security authority graded a product below its sources."
      required: [sources_level]
      properties:
        sources_level: {$ref: "#/components/schemas/Level", description: "the highest among the sources at that time"}
    DraftRecord:
      type: object
      description: "\"draft/<id>\""
      required: [submitter, draft, signed, status, submitted_ms, decided_height, reason]
      properties:
        submitter: {type: string}
        draft: {$ref: "#/components/schemas/Hex", description: "encoded SubmitDraft"}
        signed: {type: array, items: {type: string}, description: "strictly ascending organisations, without the submitter"}
        status: {$ref: "#/components/schemas/DraftStatus"}
        submitted_ms: {$ref: "#/components/schemas/Number64"}
        decided_height: {$ref: "#/components/schemas/Number64"}
        reason: {type: string, description: "of a cancellation"}
    DraftStatus:
      type: string
      enum: [DRAFT_STATUS_UNSPECIFIED, DRAFT_OPEN, DRAFT_DONE, DRAFT_CANCELLED]
    EditionChange:
      type: string
      description: "APPROVE_EDITION: an office lets a waiting edition out, or lifts a stop · STOP_EDITION: an office refuses a waiting edition, stops a published one, or upholds a stop on appeal · WITHDRAW_EDITION: its seller takes it off sale; whoever has paid for it keeps it · APPEAL_EDITION: an owner takes a stop to the leading group"
      enum: [EDITION_CHANGE_UNSPECIFIED, APPROVE_EDITION, STOP_EDITION, WITHDRAW_EDITION, APPEAL_EDITION]
    EditionLinkRecord:
      type: object
      description: "\"edition-of/<asset>/<content>\": the latest edition with this content. \"digest-stopped/<content>\": the edition whose stop bars this content, whichever asset has it."
      required: [asset, edition, held]
      properties:
        asset: {type: string}
        edition: {type: integer, format: int64, minimum: 0}
        held: {type: boolean, description: "no office has let this content out yet"}
    EditionNote:
      type: object
      description: "What a publisher says about an edition (edition.proto)."
      properties:
        size: {$ref: "#/components/schemas/Number64", description: "of the file, in bytes"}
        date: {type: string, description: "that the data is about: ISO 8601, from a year down to a second; empty: the day of the block"}
        note: {type: string}
        replaces: {type: integer, format: int64, minimum: 0, description: "the edition that it corrects; 0 if it adds to the earlier ones"}
        name: {type: string, description: "of the file, without a folder; optional"}
    EditionRecord:
      type: object
      description: "\"edition/<asset>/<number>\". The registered content is edition 1, whose record is written when it is first needed."
      required: [asset, number, content, size, date, note, name, status, replaces, original, replaced_by, latest, publisher, recorded_ms, published_ms, replaced_ms, withdrawn_ms, withdrawal, late, awaits]
      properties:
        asset: {type: string}
        number: {type: integer, format: int64, minimum: 0}
        content: {$ref: "#/components/schemas/Hex"}
        size: {$ref: "#/components/schemas/Number64", description: "in bytes; 0 if nobody stated it"}
        date: {type: string, description: "that the data is about"}
        note: {type: string}
        name: {type: string, description: "of the file"}
        status: {$ref: "#/components/schemas/EditionStatus"}
        replaces: {type: integer, format: int64, minimum: 0, description: "0 if it adds to the earlier ones"}
        original: {type: integer, format: int64, minimum: 0, description: "the edition that it corrects, through all corrections; its own number if it adds"}
        replaced_by: {type: integer, format: int64, minimum: 0, description: "the next published correction"}
        latest: {type: integer, format: int64, minimum: 0, description: "of an original: its newest published correction"}
        publisher: {type: string}
        recorded_ms: {$ref: "#/components/schemas/Number64"}
        published_ms: {$ref: "#/components/schemas/Number64", description: "0 until the offices have let it out"}
        replaced_ms: {$ref: "#/components/schemas/Number64"}
        withdrawn_ms: {$ref: "#/components/schemas/Number64"}
        withdrawal: {type: string, description: "the seller's reason"}
        late: {type: boolean}
        awaits: {type: array, items: {$ref: "#/components/schemas/Role"}, description: "the offices that must still see it; empty for one that waits for the asset's reviews"}
        stop: {$ref: "#/components/schemas/EditionStop"}
    EditionStatus:
      type: string
      description: "EDITION_WAITING: for an office"
      enum: [EDITION_STATUS_UNSPECIFIED, EDITION_WAITING, EDITION_PUBLISHED, EDITION_STOPPED]
    EditionStop:
      type: object
      description: "An office's stop of an edition, and the appeal against it."
      required: [by, reason, time_ms, appeal, appealed_ms, upheld_by]
      properties:
        by: {type: string}
        reason: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
        appeal: {type: string, description: "the owner's reason"}
        appealed_ms: {$ref: "#/components/schemas/Number64"}
        upheld_by: {type: string, description: "a member of the leading group, whose word is final"}
    EndHosting:
      type: object
      description: "Sent by the seller or by its host. Licences run on, and the seller still owes their files."
      properties:
        asset: {type: string, description: "empty: all assets of the seller"}
        seller: {type: string, description: "empty: the sender"}
    EndPayout:
      type: object
      description: "Ends a payout that no statement has shown, and returns its money. The member can until it is filed, and the bank until it is confirmed. A regulator can if the bank was dismissed, or the payout is overdue."
      properties:
        payout: {type: string}
        reason: {type: string, description: "the member needs none"}
        paid: {type: boolean, description: "a regulator found that the transfer was made, so nothing is returned"}
    EndStatement:
      type: object
      properties:
        statement: {type: string, description: "id from the receipt"}
        reason: {type: string}
    EpochRecord:
      type: object
      description: "\"epoch/<number>\": which validators certify the blocks from `first_height` on, until the next epoch's first."
      required: [validator_set, first_height, decided_by]
      properties:
        validator_set: {$ref: "#/components/schemas/Hex", description: "encoded ValidatorSet"}
        first_height: {$ref: "#/components/schemas/Number64"}
        decided_by: {type: string, description: "proposal, or transaction of a restart; empty: genesis"}
    EpochsRecord:
      type: object
      description: "\"epochs\""
      required: [count]
      properties:
        count: {$ref: "#/components/schemas/Number64", description: "the last one may still lie ahead"}
    EscrowRecord:
      type: object
      description: "\"escrow/<order>\": money of one open order; absent when released."
      properties:
        money: {$ref: "#/components/schemas/Money"}
    FieldType:
      type: string
      description: "Every value is text, in the notation shown here. · FIELD_TEXT: one line · FIELD_NUMBER: \"120000\" · FIELD_MONEY: \"500000 CNY\", in minor units · FIELD_DATE: \"2027-03-31\" · FIELD_FLAG: \"yes\" or \"no\" · FIELD_CODE: an entry of a code list · FIELD_DIGEST: 64 lower-case hexadecimal digits; a person appears only as a salted digest · FIELD_ORGANISATION: its id · FIELD_RECORD: a state key, such as \"order/O-…\""
      enum: [FIELD_TYPE_UNSPECIFIED, FIELD_TEXT, FIELD_NUMBER, FIELD_MONEY, FIELD_DATE, FIELD_FLAG, FIELD_CODE, FIELD_DIGEST, FIELD_ORGANISATION, FIELD_RECORD]
    FilePayouts:
      type: object
      description: "Puts requested payouts into the sender's next file for a batch transfer."
      properties:
        currency: {type: string}
        file: {$ref: "#/components/schemas/Number64", description: "from 1"}
        payouts: {type: array, items: {type: string}, description: "strictly ascending"}
        mark: {$ref: "#/components/schemas/Hex", description: "at most 32 random bytes, by which a clerk tells its own file from a colleague's"}
    Form:
      type: object
      properties:
        subjects: {type: array, items: {type: string}, description: "kinds of subject: ledger/model/actors.def"}
        signers: {type: array, items: {type: string}, description: "actors; may be empty with ANSWER_CLOSES"}
        cosigners: {type: array, items: {type: string}, description: "actors, one of whom signs the transaction too; empty: nobody has to"}
        unrelated: {type: boolean, description: "the signer has no interest in the subject"}
        fields: {type: array, items: {$ref: "#/components/schemas/FormField"}}
        key_field: {type: string, description: "A statement replaces its signer's earlier one on the same form and subject, unless they differ in this field. Questions replace nothing, and an answer replaces only an answer to the same statement."}
        term_ms_max: {$ref: "#/components/schemas/Number64", description: "0: it may last until somebody ends it"}
        ends_on_change: {type: boolean, description: "of the asset's content"}
        may_be_negative: {type: boolean}
        evidence_optional: {type: boolean}
        addressees: {type: array, items: {type: string}, description: "actors; when set, a statement names at least one organisation that is such an actor"}
        answer: {$ref: "#/components/schemas/AnswerRule"}
        answers: {type: array, items: {type: string}, description: "forms; when set, a statement answers one of them and shares its subject"}
        effect: {$ref: "#/components/schemas/AnswerEffect", description: "set exactly when `answers` is"}
        enders: {type: array, items: {type: string}, description: "actors who may end it, besides its signer"}
        irrevocable: {type: boolean, description: "its signer can neither end nor replace it"}
        readers: {type: array, items: {type: string}, description: "Actors who may read it, besides supervisors, its signer, its addressees, those who may answer it and the parties to its subject. \"public\" needs no account."}
        review: {$ref: "#/components/schemas/ReviewKind", description: "set when record_review makes it, instead of make_statement"}
        description: {$ref: "#/components/schemas/Text"}
        clauses: {type: array, items: {type: integer, format: int64, minimum: 0}, description: "rows of docs/reference/policy.md"}
    FormField:
      type: object
      properties:
        name: {type: string}
        title: {$ref: "#/components/schemas/Text"}
        type: {$ref: "#/components/schemas/FieldType"}
        optional: {type: boolean}
        many: {type: boolean, description: "may be given several times"}
        list: {type: string, description: "code: the code list"}
        least: {$ref: "#/components/schemas/Number64", description: "number"}
        most: {$ref: "#/components/schemas/Number64", description: "number; 0: no limit"}
        at_most: {type: string, description: "number: another field, which it cannot exceed"}
        summed: {type: boolean, description: "number: adds to the signer's sum for the year"}
        kinds: {type: array, items: {type: string}, description: "record: the first words of the keys that it may cite; empty: any that can be cited"}
        form: {type: string, description: "Record: the cited statement has this form and is in force. Digest: the signer's organisation is the subject of a statement in force that has this form and this digest as its key, such as a staff credential."}
        actors: {type: array, items: {type: string}, description: "organisation: what it must be"}
        past: {type: boolean, description: "date: today at the latest, in China Standard Time"}
    FormerPeriod:
      type: object
      description: "The value that a parameter had before it was lowered. Periods that began under it keep their length."
      required: [parameter, value, activation_height, until_ms]
      properties:
        parameter: {type: string}
        value: {$ref: "#/components/schemas/Number64"}
        activation_height: {$ref: "#/components/schemas/Number64", description: "of the lower value"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "when the lower value came into force; 0 until then"}
    FormerPeriodsRecord:
      type: object
      description: "former-periods/all"
      required: [periods]
      properties:
        periods: {type: array, items: {$ref: "#/components/schemas/FormerPeriod"}}
    FranchiseEndRecord:
      type: object
      description: "franchise-end/<franchise>: the franchise ended before its term. Its own record says when."
      required: [awarded_until_ms, ended_by, decision, proposal]
      properties:
        awarded_until_ms: {$ref: "#/components/schemas/Number64"}
        ended_by: {type: string, description: "the company that surrendered it, or the authority that revoked it"}
        decision: {type: string, description: "the authority's statement; empty after a surrender"}
        proposal: {type: string, description: "by which the leading group ratified that statement"}
    FranchiseRecord:
      type: object
      description: "\"franchise/<id>\""
      required: [sector, platform, tender, exclusive, valid_from_ms, valid_until_ms]
      properties:
        sector: {type: string}
        platform: {type: string}
        tender: {type: string}
        exclusive: {type: boolean}
        valid_from_ms: {$ref: "#/components/schemas/Number64"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
    Freeze:
      type: object
      description: "An emergency freeze: effective in the next block, expires by itself, needs ratification."
      properties:
        subject: {type: string, description: "state key of an asset, organisation, listing: \"asset/...\", \"organisation/...\", \"listing/...\""}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
        expires_ms: {$ref: "#/components/schemas/Number64"}
    FreezeRatification:
      type: object
      required: [member, expires_ms, agreed_ms]
      properties:
        member: {type: string, description: "of the leading group"}
        expires_ms: {$ref: "#/components/schemas/Number64"}
        agreed_ms: {$ref: "#/components/schemas/Number64"}
    FreezeRecord:
      type: object
      description: "\"freeze/<state key of the subject>\""
      required: [by, reason, evidence, since_ms, expires_ms, ratify_until_ms, ratified, ratifications]
      properties:
        by: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
        since_ms: {$ref: "#/components/schemas/Number64"}
        expires_ms: {$ref: "#/components/schemas/Number64", description: "once ratified: what the leading group agreed on"}
        ratify_until_ms: {$ref: "#/components/schemas/Number64", description: "unratified, the freeze ends here at the latest"}
        ratified: {type: boolean}
        ratifications: {type: array, items: {$ref: "#/components/schemas/FreezeRatification"}, description: "strictly ascending members"}
    Genesis:
      type: object
      required: [format, network, profile, hash, time_ms, key_algorithms, organisations, roles, validators, audit_nodes, leading_group_quorum, parameters, sectors, regions, currencies, heartbeat_ms, view_timeout_ms, state_reappends_per_entry]
      properties:
        format: {type: integer, format: int64, minimum: 0, description: "1"}
        network: {type: string, description: "1..32 of [a-z0-9-]"}
        profile: {$ref: "#/components/schemas/Profile"}
        hash: {$ref: "#/components/schemas/HashName"}
        time_ms: {$ref: "#/components/schemas/Number64", description: "of block 0"}
        key_algorithms: {type: array, items: {$ref: "#/components/schemas/KeyAlgorithm"}, description: "admitted, strictly ascending"}
        organisations: {type: array, items: {$ref: "#/components/schemas/GenesisOrganisation"}, description: "strictly ascending id"}
        roles: {type: array, items: {$ref: "#/components/schemas/GenesisRole"}}
        validators: {type: array, items: {$ref: "#/components/schemas/Validator"}, description: "of epoch 0, in index order"}
        audit_nodes: {type: array, items: {$ref: "#/components/schemas/GenesisAuditNode"}}
        leading_group_quorum: {type: integer, format: int64, minimum: 0, description: "more than half of the members, and not all of three or more"}
        parameters: {type: array, items: {$ref: "#/components/schemas/GenesisParameter"}, description: "strictly ascending name; others have their defaults"}
        sectors: {type: array, items: {$ref: "#/components/schemas/GenesisSector"}, description: "strictly ascending code"}
        regions: {type: array, items: {$ref: "#/components/schemas/GenesisRegion"}, description: "strictly ascending code"}
        currencies: {type: array, items: {$ref: "#/components/schemas/GenesisCurrency"}, description: "strictly ascending code"}
        heartbeat_ms: {$ref: "#/components/schemas/Number64", description: "an idle network finalizes an empty block this often"}
        view_timeout_ms: {$ref: "#/components/schemas/Number64", description: "before back-off"}
        state_reappends_per_entry: {type: integer, format: int64, minimum: 0, description: "bounds the growth of the state log (D6)"}
    GenesisAuditNode:
      type: object
      required: [organisation, name, tls_key]
      properties:
        organisation: {type: string}
        name: {type: string}
        tls_key: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the SubjectPublicKeyInfo"}
    GenesisCurrency:
      type: object
      required: [code, exponent, name]
      properties:
        code: {type: string, description: "ISO 4217"}
        exponent: {type: integer, format: int64, minimum: 0}
        name: {type: string}
    GenesisOrganisation:
      type: object
      required: [id, kind, region, keys, threshold]
      properties:
        id: {type: string}
        name: {$ref: "#/components/schemas/Text"}
        kind: {$ref: "#/components/schemas/OrganisationKind"}
        region: {type: string}
        keys: {type: array, items: {$ref: "#/components/schemas/PublicKey"}}
        threshold: {type: integer, format: int64, minimum: 0}
    GenesisParameter:
      type: object
      required: [name, value]
      properties:
        name: {type: string}
        value: {$ref: "#/components/schemas/Number64"}
    GenesisRegion:
      type: object
      required: [code, level, name_zh]
      properties:
        code: {type: string, description: "GB/T 2260"}
        level: {type: string}
        name_zh: {type: string}
    GenesisRole:
      type: object
      required: [organisation, role, sector, provider_kind, lead]
      properties:
        organisation: {type: string}
        role: {$ref: "#/components/schemas/Role"}
        sector: {type: string}
        provider_kind: {$ref: "#/components/schemas/ProviderKind"}
        lead: {type: boolean}
    GenesisSector:
      type: object
      required: [code, kind]
      properties:
        code: {type: string}
        kind: {type: string, description: "\"industry\", \"field\""}
        name: {$ref: "#/components/schemas/Text"}
    GovernanceRecord:
      type: object
      description: "\"governance\": the leading group, and the one market supervisor."
      required: [members, informatisation_authority]
      properties:
        members: {type: array, items: {type: string}, description: "strictly ascending"}
        informatisation_authority: {type: string}
    GrantIndexRecord:
      type: object
      description: "grants/<asset>: the newest grants; full pages move to grants/<asset>/<page>."
      required: [grants, full_pages, exclusive, operation_until_ms, usage_until_ms, page_operation_until_ms, page_usage_until_ms, open_deliveries, open_exclusive_deliveries, sold_until_ms, operation_page, usage_page]
      properties:
        grants: {type: array, items: {type: string}}
        full_pages: {type: integer, format: int64, minimum: 0}
        exclusive: {type: array, items: {type: string}, description: "exclusive grants, revoked and ended ones removed when a new one is added"}
        operation_until_ms: {$ref: "#/components/schemas/Number64", description: "no operation-management grant of the asset ends later"}
        usage_until_ms: {$ref: "#/components/schemas/Number64", description: "no usage grant of the asset ends later"}
        page_operation_until_ms: {$ref: "#/components/schemas/Number64", description: "as above, of this page; without grants under one of their own right that is not exclusive"}
        page_usage_until_ms: {$ref: "#/components/schemas/Number64"}
        open_deliveries: {type: integer, format: int64, minimum: 0, description: "orders that were delivered and neither settled nor refunded; not of a page"}
        open_exclusive_deliveries: {type: integer, format: int64, minimum: 0, description: "those of them that sell an exclusive licence"}
        sold_until_ms: {$ref: "#/components/schemas/Number64", description: "no licence that an order paid for ends later; not of a page"}
        operation_page: {type: integer, format: int64, minimum: 0, description: "the newest full page before this one that page_operation_until_ms is set in; 0: none"}
        usage_page: {type: integer, format: int64, minimum: 0, description: "as above, page_usage_until_ms"}
    GrantMandate:
      type: object
      properties:
        reference: {type: string, description: "unique per sender"}
        broker: {type: string, description: "an exchange"}
        may_buy: {type: boolean}
        may_sell: {type: boolean}
        price_max: {$ref: "#/components/schemas/Money", description: "per operation, in this currency only"}
        assets: {type: array, items: {type: string}, description: "empty: all"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        price_min: {$ref: "#/components/schemas/Money", description: "per sale, in price_max's currency; absent: any above nothing"}
        total: {$ref: "#/components/schemas/Money", description: "of all purchases together, in price_max's currency; absent: no limit"}
    GrantRecord:
      type: object
      description: "grant/<id>"
      required: [asset, grantor, holder, right, actions, exclusive, valid_from_ms, valid_until_ms, parent, delegation_depth, constraints, franchise, granted_ms, revoked_ms, revoked_by, order]
      properties:
        asset: {type: string}
        grantor: {type: string}
        holder: {type: string}
        right: {$ref: "#/components/schemas/Right"}
        actions: {type: array, items: {$ref: "#/components/schemas/Action"}}
        exclusive: {type: boolean}
        valid_from_ms: {$ref: "#/components/schemas/Number64"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        parent: {type: string}
        delegation_depth: {type: integer, format: int64, minimum: 0}
        constraints: {type: array, items: {$ref: "#/components/schemas/Constraint"}}
        franchise: {type: string, description: "sector whose franchise the right rests on, or empty"}
        granted_ms: {$ref: "#/components/schemas/Number64"}
        revoked_ms: {$ref: "#/components/schemas/Number64"}
        revoked_by: {type: string}
        order: {type: string, description: "whose settlement made the grant, or empty"}
    GrantRight:
      type: object
      properties:
        asset: {type: string}
        holder: {type: string}
        right: {$ref: "#/components/schemas/Right", description: "OPERATION_MANAGEMENT or USAGE"}
        actions: {type: array, items: {$ref: "#/components/schemas/Action"}, description: "strictly ascending"}
        exclusive: {type: boolean}
        valid_from_ms: {$ref: "#/components/schemas/Number64"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        parent: {type: string, description: "grant under which a delegate grants; empty: the owner grants"}
        delegation_depth: {type: integer, format: int64, minimum: 0, description: "how many further levels may follow; below the parent's"}
        constraints: {type: array, items: {$ref: "#/components/schemas/Constraint"}}
        owners_basis_points: {type: integer, format: int64, minimum: 0, description: "Only the owners set the rest. These terms bind every delegate, and every product made under the grant. the owners' share of every price; 0: the network's least share"}
        price_min: {$ref: "#/components/schemas/Money", description: "least price of a licence, a paid use or a product"}
        call_price_min: {$ref: "#/components/schemas/Money", description: "least price of `per_calls` calls"}
        per_calls: {type: integer, format: int64, minimum: 0, description: "0 counts as 1"}
        lowers_terms: {type: boolean, description: "the owners accept less than a running grant to the same holder gives them"}
    GrantRole:
      type: object
      properties:
        organisation: {type: string}
        role: {$ref: "#/components/schemas/Role"}
        sector: {type: string, description: "for SECTOR_AUTHORITY"}
        provider_kind: {$ref: "#/components/schemas/ProviderKind", description: "for SERVICE_PROVIDER"}
        lead: {type: boolean, description: "SECTOR_AUTHORITY: the one lead of a shared sector (牵头部门)"}
        valid_until_ms: {$ref: "#/components/schemas/Number64", description: "0: until revoked"}
    HashName:
      type: string
      enum: [HASH_NAME_UNSPECIFIED, SHA256, SM3]
    HearingRecord:
      type: object
      description: "\"hearing/<order>\": stands beside the dispute's record."
      required: [buyer, seller, exchange, withdrawn_ms]
      properties:
        buyer: {type: string}
        seller: {type: string}
        exchange: {type: string}
        buyer_referral: {$ref: "#/components/schemas/Plea"}
        seller_referral: {$ref: "#/components/schemas/Plea", description: "by the seller or an owner"}
        decision: {$ref: "#/components/schemas/Plea", description: "An arbiter that decided alone. The dispute's record shows it as a panel with one seat."}
        appeal_decision: {$ref: "#/components/schemas/Plea"}
        withdrawn_ms: {$ref: "#/components/schemas/Number64"}
    HolderRecord:
      type: object
      description: "right/<asset>/<holder>: exists only when a grant was ever made to the holder, so one absence proof says \"never\"."
      required: [grants]
      properties:
        grants: {type: array, items: {type: string}, description: "Newest last; when the list is full, revoked and ended ones leave it (grant/<id> stays), and a licence that is settled while it is full of live ones does not join it."}
    HoldingRecord:
      type: object
      description: "\"holding/<order>\": the order's place in its buyer's holding. Exists for a renewal, a renewed order and an order of a series."
      required: [buyer, seller, exchange, edition, renews, begins_ms, renewed_by]
      properties:
        buyer: {type: string}
        seller: {type: string}
        exchange: {type: string}
        edition: {type: integer, format: int64, minimum: 0, description: "the newest on sale when the order was placed, which its delivery hands over"}
        renews: {type: string, description: "the order whose licence it continues"}
        begins_ms: {$ref: "#/components/schemas/Number64", description: "of a renewal: when that licence ends, and the paid term begins"}
        renewed_by: {type: string, description: "the latest order that continues this one"}
    HoldsRecord:
      type: object
      description: "holds/<asset>: the objections that can hold the price of its orders in escrow."
      required: [objections]
      properties:
        objections: {type: array, items: {$ref: "#/components/schemas/OpenObjection"}}
    HostAsset:
      type: object
      description: "The sender lets a host keep the asset's files, which the host can read, and deliver them for the sender."
      properties:
        asset: {type: string}
        host: {type: string}
    HostRecord:
      type: object
      description: "\"host/<seller>\": absent when nothing is hosted."
      required: [host, assets]
      properties:
        host: {type: string}
        assets: {type: array, items: {type: string}}
    HostServiceRecord:
      type: object
      description: "\"host-service/<host>\""
      required: [sector, portal]
      properties:
        service: {$ref: "#/components/schemas/ServiceRecord"}
        sector: {type: string}
        portal: {type: string}
    HostedRecord:
      type: object
      description: "\"hosted/<host>/<asset>/<seller>\": it outlasts the hosting, because a host never judges the orders that it served."
      required: [host, asset, seller, since_ms, ended_ms]
      properties:
        host: {type: string}
        asset: {type: string}
        seller: {type: string}
        since_ms: {$ref: "#/components/schemas/Number64"}
        ended_ms: {$ref: "#/components/schemas/Number64", description: "0: not ended"}
    InvoiceNumberRecord:
      type: object
      description: "invoice-number/<issuer>/<number>: exists until the invoice is voided."
      required: [customer, credit_note, months]
      properties:
        customer: {type: string}
        credit_note: {type: boolean}
        months: {type: array, items: {type: string}, description: "ascending"}
    InvoiceRecord:
      type: object
      description: "invoice/<issuer>/<month>/<customer>/<number>"
      required: [issuer, recorded_ms, voided_ms, reason]
      properties:
        issuer: {type: string}
        terms: {$ref: "#/components/schemas/RecordInvoice"}
        recorded_ms: {$ref: "#/components/schemas/Number64"}
        voided_ms: {$ref: "#/components/schemas/Number64"}
        reason: {type: string}
    IssueMoney:
      type: object
      properties:
        to: {type: string}
        money: {$ref: "#/components/schemas/Money"}
        reference: {type: string, description: "of the bank's own booking, unique per bank"}
    IssueVoucher:
      type: object
      properties:
        order: {type: string}
    KeepCommitments:
      type: object
      description: "An administrator takes over what a key began, so that it does not end with that key, or counts again after its end."
      properties:
        commitments: {type: array, items: {type: string}, description: "at most 64, as in \"listing/<id>\""}
    KeyAlgorithm:
      type: string
      description: "ED25519: RFC 8032, raw 32-byte key · SM2: GB/T 32918, uncompressed SEC1 point · ECDSA_P256: FIPS 186-5, uncompressed SEC1 point"
      enum: [KEY_ALGORITHM_UNSPECIFIED, ED25519, SM2, ECDSA_P256]
    KeyRecord:
      type: object
      description: "\"key/<hex of key id>\": a key belongs to one organisation for ever, revoked or not."
      required: [organisation, valid_from_ms, valid_until_ms, revoked_ms, revoked_by, reason]
      properties:
        organisation: {type: string}
        key: {$ref: "#/components/schemas/PublicKey"}
        valid_from_ms: {$ref: "#/components/schemas/Number64"}
        valid_until_ms: {$ref: "#/components/schemas/Number64", description: "0: until revoked"}
        revoked_ms: {$ref: "#/components/schemas/Number64", description: "0: not revoked"}
        revoked_by: {type: string}
        reason: {type: string}
    KeyRegistration:
      type: object
      properties:
        key: {$ref: "#/components/schemas/PublicKey"}
        possession: {$ref: "#/components/schemas/Hex", description: "by the key, over domain_message(\"key-possession\", chain, organisation id || 0x00 || tag || key bytes)"}
        valid_from_ms: {$ref: "#/components/schemas/Number64", description: "0: at once"}
        valid_until_ms: {$ref: "#/components/schemas/Number64", description: "0: until revoked"}
    Leg:
      type: object
      description: "Every leg names a listing, so that all money passes through a split that pays the owners."
      properties:
        kind: {$ref: "#/components/schemas/LegKind"}
        listing: {type: string}
        content: {$ref: "#/components/schemas/Hex", description: "LICENCE_LEG: SHA-256 of what is handed over; empty: the registered content"}
        price: {$ref: "#/components/schemas/Money", description: "MONEY_LEG"}
        basis_points: {type: integer, format: int64, minimum: 0, description: "REVENUE_LEG"}
    LegKind:
      type: string
      description: "LICENCE_LEG: the listing's seller gives the other party a usage right · MONEY_LEG: the price of that licence · REVENUE_LEG: a share of what its holder earns with that licence"
      enum: [LEG_KIND_UNSPECIFIED, LICENCE_LEG, MONEY_LEG, REVENUE_LEG]
    Level:
      type: string
      description: "GB/T 43697-2024 · GENERAL: 一般 · IMPORTANT: 重要 · CORE: 核心: never tradable"
      enum: [LEVEL_UNSPECIFIED, GENERAL, IMPORTANT, CORE]
    LicenseAsset:
      type: object
      properties:
        asset: {type: string}
        grant: {type: string, description: "live operation-management grant held by the sender; empty: the owners operate an open sector themselves"}
    LiftFreeze:
      type: object
      properties:
        subject: {type: string}
        reason: {type: string}
    LineAmendment:
      type: object
      description: "Why a line is booked that is not the statement's next one. As a reversal, such a line may also undo the confirmation of the payouts that it names, which are then open again. It is stored beside its line, as \"bank-amendment/<currency>/<bank>/<line>\"."
      properties:
        kind: {$ref: "#/components/schemas/AmendmentKind"}
        reason: {type: string}
        day: {type: integer, format: int64, minimum: 0}
        place: {type: integer, format: int64, minimum: 0, description: "how many lines of `day` precede it"}
        strikes: {$ref: "#/components/schemas/Number64"}
    LineKind:
      type: string
      description: "LINE_WAITING: a person must say what it is · LINE_DEPOSIT: credits `member` · LINE_PAYOUT: confirms `payouts`, whose sum it is · LINE_PAYOUT_RETURNED: the one confirmed payout in `payouts` came back · LINE_REVERSAL: it and the line `reverses` cancel each other · LINE_OWN: the bank's charge, interest or top-up · LINE_BY_HAND: IssueMoney or RedeemMoney books it · LINE_SENT_BACK: goes back to its payer, by a payout that the ledger makes and enters in `payouts`"
      enum: [LINE_KIND_UNSPECIFIED, LINE_WAITING, LINE_DEPOSIT, LINE_PAYOUT, LINE_PAYOUT_RETURNED, LINE_REVERSAL, LINE_OWN, LINE_BY_HAND, LINE_SENT_BACK]
    LineMeaning:
      type: object
      properties:
        kind: {$ref: "#/components/schemas/LineKind"}
        member: {type: string}
        payouts: {type: array, items: {type: string}, description: "strictly ascending"}
        reverses: {$ref: "#/components/schemas/Number64"}
    ListingChange:
      type: string
      description: "REVOKE_LISTING: by an authority · APPROVE: compliance check by the exchange: ComplianceCheck -> Listed"
      enum: [LISTING_CHANGE_UNSPECIFIED, PAUSE, UNPAUSE, DELIST, REVOKE_LISTING, APPROVE]
    ListingRecord:
      type: object
      required: [id, seller, status, sector, created_ms]
      properties:
        id: {type: string}
        seller: {type: string}
        status: {$ref: "#/components/schemas/ListingStatus"}
        terms: {$ref: "#/components/schemas/CreateListing"}
        sector: {type: string}
        created_ms: {$ref: "#/components/schemas/Number64"}
    ListingStatus:
      type: string
      description: "LISTING_REVOKED: by an authority"
      enum: [LISTING_STATUS_UNSPECIFIED, COMPLIANCE_CHECK, LISTED, PAUSED, DELISTED, LISTING_REVOKED]
    MakeCounterEntry:
      type: object
      description: "A payee returns money that it received under the agreement. The original payment stays on record."
      properties:
        agreement: {type: string}
        reference: {type: string, description: "unique per sender"}
        to: {type: string, description: "the party that paid"}
        money: {$ref: "#/components/schemas/Money"}
        reason: {type: string}
    MakePrivateOffer:
      type: object
      description: "A seller offers one buyer a listing for less. It is recorded as a FINALIZED negotiation, which the seller can TERMINATE until it is used."
      properties:
        reference: {type: string, description: "unique per sender"}
        listing: {type: string}
        buyer: {type: string}
        price: {$ref: "#/components/schemas/Money"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
    MakeStatement:
      type: object
      properties:
        form: {type: string}
        subject: {type: string, description: "a state key, such as \"asset/…\"; an answer may leave it empty"}
        evidence: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the report or other document"}
        values: {type: array, items: {$ref: "#/components/schemas/Fact"}, description: "by field name, in any order"}
        valid_until_ms: {$ref: "#/components/schemas/Number64", description: "0: the form's longest term"}
        answers: {type: string, description: "id of a statement"}
        negative: {type: boolean, description: "failed, refused or suspended"}
        addressees: {type: array, items: {type: string}, description: "organisations"}
        due_ms: {$ref: "#/components/schemas/Number64", description: "0: the form's deadline"}
        reference: {type: string, description: "optional; unique per sender, so that sending it again cannot count twice"}
        content: {$ref: "#/components/schemas/Hex", description: "optional; the asset's content that the signer examined, which must still be current"}
    MandateIndexRecord:
      type: object
      description: "\"mandates/<grantor>/<broker>\""
      required: [mandates]
      properties:
        mandates: {type: array, items: {type: string}, description: "in order of granting"}
    MandateRecord:
      type: object
      description: "\"mandate/<id>\""
      required: [grantor, granted_ms, revoked_ms]
      properties:
        grantor: {type: string}
        terms: {$ref: "#/components/schemas/GrantMandate"}
        granted_ms: {$ref: "#/components/schemas/Number64"}
        revoked_ms: {$ref: "#/components/schemas/Number64", description: "0: not revoked"}
    MandateTotal:
      type: object
      required: [mandate]
      properties:
        mandate: {type: string}
        total: {$ref: "#/components/schemas/Money"}
        left: {$ref: "#/components/schemas/Money"}
    MandateTotalsRecord:
      type: object
      description: "\"mandate-totals/<grantor>/<broker>\": absent when none of these mandates has a total."
      required: [totals]
      properties:
        totals: {type: array, items: {$ref: "#/components/schemas/MandateTotal"}, description: "in order of granting"}
    MeterRecord:
      type: object
      description: "\"meter/<id>\". While it is open, \"escrow/<id>\" holds the deposit less what was paid, and a ReferenceRecord stands at \"meter-of/<organisation>/<id>\" for each party."
      required: [id, status, order, grant, listing, asset, buyer, seller, calls, claimed, opened_ms, until_ms, claim_until_ms, closed_ms, purpose, recipient, spatial, rounding]
      properties:
        id: {type: string}
        status: {$ref: "#/components/schemas/MeterStatus"}
        order: {type: string}
        grant: {type: string}
        listing: {type: string}
        asset: {type: string}
        buyer: {type: string}
        seller: {type: string}
        key: {$ref: "#/components/schemas/PublicKey"}
        calls: {$ref: "#/components/schemas/Number64"}
        claimed: {$ref: "#/components/schemas/Number64"}
        deposit: {$ref: "#/components/schemas/Money"}
        paid: {$ref: "#/components/schemas/Money"}
        opened_ms: {$ref: "#/components/schemas/Number64"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "no call is allowed from then on"}
        claim_until_ms: {$ref: "#/components/schemas/Number64", description: "the buyer may close after it"}
        closed_ms: {$ref: "#/components/schemas/Number64"}
        purpose: {type: string}
        recipient: {type: string}
        spatial: {type: string}
        rounding: {type: array, items: {$ref: "#/components/schemas/MeterRounding"}}
    MeterRounding:
      type: object
      description: "How far a payee is from its part of all that a meter has paid. The next claims make it good."
      required: [payee]
      properties:
        payee: {type: string}
        behind: {$ref: "#/components/schemas/Money"}
        ahead: {$ref: "#/components/schemas/Money"}
    MeterSplitRecord:
      type: object
      description: "meter-split/<meter>: exists while a meter with a deposit is open."
      required: [changes]
      properties:
        split: {$ref: "#/components/schemas/Split", description: "as it was at the opening"}
        changes: {$ref: "#/components/schemas/Number64", description: "of the owners of the asset and its sources, until then"}
    MeterStatus:
      type: string
      enum: [METER_STATUS_UNSPECIFIED, METER_OPEN, METER_CLOSED]
    Mode:
      type: string
      description: "ATOMIC: all operations or none · INDEPENDENT: each operation stands alone, with a result of its own"
      enum: [MODE_UNSPECIFIED, ATOMIC, INDEPENDENT]
    Money:
      type: object
      properties:
        currency: {type: string, description: "ISO 4217"}
        amount: {$ref: "#/components/schemas/Amount"}
    NamedOfficerRecord:
      type: object
      description: "officer-named/<asset>: the registration named a responsible officer that has not signed."
      required: [organisation, owners]
      properties:
        organisation: {type: string}
        owners: {type: array, items: {type: string}, description: "at that time, ascending; the offer lapses when they change"}
    Negotiate:
      type: object
      properties:
        negotiation: {type: string, description: "empty for the first REQUEST; then the id from its receipt"}
        listing: {type: string}
        message: {$ref: "#/components/schemas/NegotiationMessage"}
        price: {$ref: "#/components/schemas/Money"}
        reason: {type: string}
        reference: {type: string, description: "unique per sender, with the first REQUEST"}
    NegotiationMessage:
      type: string
      description: "Dataspace Protocol · CONCLUDE: ContractNegotiationEventMessage FINALIZED; FINALIZE is a vote of block.proto"
      enum: [NEGOTIATION_MESSAGE_UNSPECIFIED, REQUEST, OFFER, ACCEPT, AGREE, VERIFY, CONCLUDE, TERMINATE]
    NegotiationRecord:
      type: object
      required: [id, listing, consumer, provider, state, reason, used]
      properties:
        id: {type: string}
        listing: {type: string}
        consumer: {type: string}
        provider: {type: string}
        state: {$ref: "#/components/schemas/NegotiationState"}
        price: {$ref: "#/components/schemas/Money", description: "of the last REQUEST or OFFER"}
        reason: {type: string, description: "of a TERMINATE"}
        used: {type: boolean, description: "an order was placed on it"}
    NegotiationState:
      type: string
      description: "Dataspace Protocol 2025-1, contract negotiation"
      enum: [NEGOTIATION_STATE_UNSPECIFIED, REQUESTED, OFFERED, ACCEPTED, AGREED, VERIFIED, FINALIZED, TERMINATED]
    NetworkRecord:
      type: object
      description: "\"network\": what genesis fixed for ever."
      required: [name, profile, key_algorithms]
      properties:
        name: {type: string}
        profile: {$ref: "#/components/schemas/Profile"}
        key_algorithms: {type: array, items: {$ref: "#/components/schemas/KeyAlgorithm"}, description: "admitted for new keys, ascending"}
    NodeRecord:
      type: object
      description: "\"node/<name>\": a node that may connect to the others; a name belongs to one node for ever."
      required: [organisation, tls_keys, admitted_by, ready_height, ready_state_root, removed_ms, removal_reason, address]
      properties:
        organisation: {type: string}
        tls_keys: {type: array, items: {$ref: "#/components/schemas/Hex"}, description: "one, or two while a key is being replaced"}
        vote_key: {$ref: "#/components/schemas/PublicKey", description: "absent: an audit node"}
        admitted_by: {type: string, description: "proposal; empty: genesis"}
        ready_height: {$ref: "#/components/schemas/Number64", description: "last report of its organisation; 0: none"}
        ready_state_root: {$ref: "#/components/schemas/Hex"}
        removed_ms: {$ref: "#/components/schemas/Number64", description: "0: may connect"}
        removal_reason: {type: string}
        address: {type: string, description: "host:port; empty: as the others' configuration says, or it dials them"}
    NodesRecord:
      type: object
      description: "\"nodes\": names of all that may connect, strictly ascending."
      required: [names]
      properties:
        names: {type: array, items: {type: string}}
    NotNeededRecord:
      type: object
      description: "not-needed/<code>/<stage>, written once"
      required: [reason, declared_by, time_ms]
      properties:
        reason: {type: string}
        declared_by: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
    ObjectToAsset:
      type: object
      properties:
        asset: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
    ObjectionAppeal:
      type: object
      description: "申诉, once per objection; the decision on it is final."
      required: [against, appealed_by, reason, evidence, time_ms, resolved_by, resolution, resolved_ms]
      properties:
        against: {$ref: "#/components/schemas/ObjectionState", description: "the decision appealed: OBJECTION_UPHELD or OBJECTION_DISMISSED"}
        appealed_by: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        resolved_by: {type: string}
        resolution: {type: string}
        resolved_ms: {$ref: "#/components/schemas/Number64"}
    ObjectionRecord:
      type: object
      description: "objection/<asset>/<objector>"
      required: [state, reason, evidence, time_ms, resolved_by, resolution, resolved_ms, appeal_ends_ms]
      properties:
        state: {$ref: "#/components/schemas/ObjectionState"}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        resolved_by: {type: string}
        resolution: {type: string}
        resolved_ms: {$ref: "#/components/schemas/Number64"}
        appeal_ends_ms: {$ref: "#/components/schemas/Number64", description: "set by the first decision"}
        appeal: {$ref: "#/components/schemas/ObjectionAppeal"}
    ObjectionState:
      type: string
      enum: [OBJECTION_STATE_UNSPECIFIED, OBJECTION_OPEN, OBJECTION_UPHELD, OBJECTION_DISMISSED, OBJECTION_APPEALED]
    OfferHosting:
      type: object
      description: "Where the sender delivers for others from now on. Without any field, it withdraws the offer."
      properties:
        address: {type: string, description: "host:port, reached by https"}
        tls_key: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the server's SubjectPublicKeyInfo"}
        sector: {type: string, description: "of a platform company's franchise; empty for an exchange"}
        portal: {type: string, description: "optional; the https address of the console where sellers upload and buyers download"}
    OffersRecord:
      type: object
      description: "offers/<asset>: how long sellers rely on the asset's present content and reviews."
      required: [seller, until_ms, others_until_ms]
      properties:
        seller: {type: string, description: "whose offer ends last"}
        until_ms: {$ref: "#/components/schemas/Number64"}
        others_until_ms: {$ref: "#/components/schemas/Number64", description: "no offer of another seller ends later"}
    OpenCustody:
      type: object
      description: "Publishes where members pay in. Sent again, it changes these details. The opening counts only until a line is booked."
      properties:
        currency: {type: string}
        account_name: {type: string, description: "户名"}
        account_number: {type: string, description: "账号"}
        branch: {type: string, description: "开户行"}
        opening: {type: string, pattern: "^(0|-?[1-9][0-9]{0,18})$", description: "the balance before the first line"}
        day: {type: integer, format: int64, minimum: 0, description: "no line is older; 0: any day"}
    OpenItem:
      type: object
      required: [id, reference, expires_ms]
      properties:
        id: {type: string}
        reference: {type: string}
        expires_ms: {$ref: "#/components/schemas/Number64"}
    OpenItemsRecord:
      type: object
      description: "quota-open/<organisation>/<kind>: its open negotiations, open drafts or uncertified assets, oldest first."
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/OpenItem"}}
    OpenMeter:
      type: object
      description: "The buyer of a settled order sets money and uses aside for calls."
      properties:
        reference: {type: string, description: "unique per sender"}
        order: {type: string}
        calls: {$ref: "#/components/schemas/Number64"}
        deposit: {$ref: "#/components/schemas/Money", description: "the price of these calls, rounded up"}
        key: {$ref: "#/components/schemas/PublicKey", description: "signs the running totals, and nothing on the ledger"}
        until_ms: {$ref: "#/components/schemas/Number64"}
        purpose: {type: string, description: "these three as in RecordUse; no purpose means the order's"}
        recipient: {type: string}
        spatial: {type: string}
    OpenObjection:
      type: object
      description: "An objection that is open, or an owner's open appeal against an upheld one."
      required: [objector, since_ms, upheld]
      properties:
        objector: {type: string}
        since_ms: {$ref: "#/components/schemas/Number64"}
        upheld: {type: boolean}
    OpenTender:
      type: object
      properties:
        reference: {type: string, description: "unique per sender"}
        sector: {type: string}
        title: {$ref: "#/components/schemas/Text"}
        source: {type: string, description: "e.g. the OCDS ocid that it was published under"}
        bids_open_ms: {$ref: "#/components/schemas/Number64", description: "end of the notice period"}
        bids_close_ms: {$ref: "#/components/schemas/Number64"}
        reveal_ends_ms: {$ref: "#/components/schemas/Number64"}
        franchise_term_ms: {$ref: "#/components/schemas/Number64"}
        exclusive: {type: boolean}
    Operation:
      type: object
      minProperties: 1
      maxProperties: 1
      properties:
        register_organisation: {$ref: "#/components/schemas/RegisterOrganisation"}
        claim_organisation: {$ref: "#/components/schemas/ClaimOrganisation"}
        add_key: {$ref: "#/components/schemas/AddKey"}
        revoke_key: {$ref: "#/components/schemas/RevokeKey"}
        grant_role: {$ref: "#/components/schemas/GrantRole"}
        revoke_role: {$ref: "#/components/schemas/RevokeRole"}
        set_threshold: {$ref: "#/components/schemas/SetThreshold"}
        confirm_organisation: {$ref: "#/components/schemas/ConfirmOrganisation"}
        approve_pilot_sector: {$ref: "#/components/schemas/ApprovePilotSector"}
        submit_proposal: {$ref: "#/components/schemas/SubmitProposal"}
        cast_vote: {$ref: "#/components/schemas/CastVote"}
        open_tender: {$ref: "#/components/schemas/OpenTender"}
        submit_bid: {$ref: "#/components/schemas/SubmitBid"}
        reveal_bid: {$ref: "#/components/schemas/RevealBid"}
        award_tender: {$ref: "#/components/schemas/AwardTender"}
        cancel_tender: {$ref: "#/components/schemas/CancelTender"}
        issue_money: {$ref: "#/components/schemas/IssueMoney"}
        redeem_money: {$ref: "#/components/schemas/RedeemMoney"}
        grant_mandate: {$ref: "#/components/schemas/GrantMandate"}
        revoke_mandate: {$ref: "#/components/schemas/RevokeMandate"}
        freeze: {$ref: "#/components/schemas/Freeze"}
        lift_freeze: {$ref: "#/components/schemas/LiftFreeze"}
        ratify_freeze: {$ref: "#/components/schemas/RatifyFreeze"}
        add_node_key: {$ref: "#/components/schemas/AddNodeKey"}
        revoke_node_key: {$ref: "#/components/schemas/RevokeNodeKey"}
        replace_vote_key: {$ref: "#/components/schemas/ReplaceVoteKey"}
        report_readiness: {$ref: "#/components/schemas/ReportReadiness"}
        change_node_address: {$ref: "#/components/schemas/ChangeNodeAddress"}
        restart_ledger: {$ref: "#/components/schemas/RestartLedger"}
        submit_draft: {$ref: "#/components/schemas/SubmitDraft"}
        sign_draft: {$ref: "#/components/schemas/SignDraft"}
        cancel_draft: {$ref: "#/components/schemas/CancelDraft"}
        register_asset: {$ref: "#/components/schemas/RegisterAsset"}
        object_to_asset: {$ref: "#/components/schemas/ObjectToAsset"}
        resolve_objection: {$ref: "#/components/schemas/ResolveObjection"}
        certify_asset: {$ref: "#/components/schemas/CertifyAsset"}
        review_grading: {$ref: "#/components/schemas/ReviewGrading"}
        change_asset_status: {$ref: "#/components/schemas/ChangeAssetStatus"}
        appeal_objection: {$ref: "#/components/schemas/AppealObjection"}
        amend_asset: {$ref: "#/components/schemas/AmendAsset"}
        grant_right: {$ref: "#/components/schemas/GrantRight"}
        revoke_right: {$ref: "#/components/schemas/RevokeRight"}
        record_use: {$ref: "#/components/schemas/RecordUse"}
        license_asset: {$ref: "#/components/schemas/LicenseAsset"}
        aggregate_assets: {$ref: "#/components/schemas/AggregateAssets"}
        process_asset: {$ref: "#/components/schemas/ProcessAsset"}
        declare_stage_not_needed: {$ref: "#/components/schemas/DeclareStageNotNeeded"}
        record_review: {$ref: "#/components/schemas/RecordReview"}
        create_listing: {$ref: "#/components/schemas/CreateListing"}
        change_listing: {$ref: "#/components/schemas/ChangeListing"}
        negotiate: {$ref: "#/components/schemas/Negotiate"}
        place_order: {$ref: "#/components/schemas/PlaceOrder"}
        deliver: {$ref: "#/components/schemas/Deliver"}
        accept_delivery: {$ref: "#/components/schemas/AcceptDelivery"}
        complain: {$ref: "#/components/schemas/Complain"}
        resolve_complaint: {$ref: "#/components/schemas/ResolveComplaint"}
        cancel_order: {$ref: "#/components/schemas/CancelOrder"}
        settle_order: {$ref: "#/components/schemas/SettleOrder"}
        record_collection: {$ref: "#/components/schemas/RecordCollection"}
        record_application: {$ref: "#/components/schemas/RecordApplication"}
        issue_voucher: {$ref: "#/components/schemas/IssueVoucher"}
        trade_ownership: {$ref: "#/components/schemas/TradeOwnership"}
        order_ownership: {$ref: "#/components/schemas/OrderOwnership", description: "split.proto"}
        propose_agreement: {$ref: "#/components/schemas/ProposeAgreement"}
        sign_agreement: {$ref: "#/components/schemas/SignAgreement"}
        change_agreement: {$ref: "#/components/schemas/ChangeAgreement"}
        share_revenue: {$ref: "#/components/schemas/ShareRevenue"}
        make_counter_entry: {$ref: "#/components/schemas/MakeCounterEntry"}
        transfer_shares: {$ref: "#/components/schemas/TransferShares"}
        set_channel: {$ref: "#/components/schemas/SetChannel"}
        make_statement: {$ref: "#/components/schemas/MakeStatement"}
        end_statement: {$ref: "#/components/schemas/EndStatement"}
        appeal_stop: {$ref: "#/components/schemas/AppealStop"}
        decide_stop: {$ref: "#/components/schemas/DecideStop"}
        revise_dataset: {$ref: "#/components/schemas/ReviseDataset"}
        separate_asset: {$ref: "#/components/schemas/SeparateAsset"}
        add_delivery_key: {$ref: "#/components/schemas/AddDeliveryKey"}
        publish_service: {$ref: "#/components/schemas/PublishService"}
        offer_hosting: {$ref: "#/components/schemas/OfferHosting"}
        host_asset: {$ref: "#/components/schemas/HostAsset"}
        end_hosting: {$ref: "#/components/schemas/EndHosting"}
        add_team_key: {$ref: "#/components/schemas/AddTeamKey"}
        change_team_key: {$ref: "#/components/schemas/ChangeTeamKey"}
        keep_commitments: {$ref: "#/components/schemas/KeepCommitments"}
        rename_organisation: {$ref: "#/components/schemas/RenameOrganisation"}
        confirm_copy: {$ref: "#/components/schemas/ConfirmCopy"}
        release_key: {$ref: "#/components/schemas/ReleaseKey"}
        prove_bad_chunk: {$ref: "#/components/schemas/ProveBadChunk"}
        withdraw_complaint: {$ref: "#/components/schemas/WithdrawComplaint"}
        refer_complaint: {$ref: "#/components/schemas/ReferComplaint"}
        settle_deposit: {$ref: "#/components/schemas/SettleDeposit"}
        change_edition: {$ref: "#/components/schemas/ChangeEdition"}
        change_series: {$ref: "#/components/schemas/ChangeSeries"}
        report_delivery: {$ref: "#/components/schemas/ReportDelivery"}
        make_private_offer: {$ref: "#/components/schemas/MakePrivateOffer"}
        refund_order: {$ref: "#/components/schemas/RefundOrder"}
        open_meter: {$ref: "#/components/schemas/OpenMeter"}
        claim_meter: {$ref: "#/components/schemas/ClaimMeter"}
        close_meter: {$ref: "#/components/schemas/CloseMeter"}
        open_custody: {$ref: "#/components/schemas/OpenCustody"}
        book_line: {$ref: "#/components/schemas/BookLine"}
        resolve_line: {$ref: "#/components/schemas/ResolveLine"}
        register_account: {$ref: "#/components/schemas/RegisterAccount"}
        request_payout: {$ref: "#/components/schemas/RequestPayout"}
        file_payouts: {$ref: "#/components/schemas/FilePayouts"}
        end_payout: {$ref: "#/components/schemas/EndPayout"}
        close_bank_day: {$ref: "#/components/schemas/CloseBankDay"}
        correct_credit: {$ref: "#/components/schemas/CorrectCredit"}
        settle_debt: {$ref: "#/components/schemas/SettleDebt"}
        set_vat: {$ref: "#/components/schemas/SetVat"}
        record_invoice: {$ref: "#/components/schemas/RecordInvoice"}
        void_invoice: {$ref: "#/components/schemas/VoidInvoice"}
    OrderAccountRecord:
      type: object
      description: "\"order-account/<order>\": what the order has fixed, and what is decided about its price (contracts/market/deposits/account.h). Exists for a subscription, a history, prepaid calls, a renewal and an agreed price. Any other order says all this itself."
      required: [buyer, seller, exchange, priced_ms, from_ms, until_ms, dated_from_ms, first_period, repeats_edition, called_ms, week_ms, pauses]
      properties:
        buyer: {type: string}
        seller: {type: string}
        exchange: {type: string}
        priced_ms: {$ref: "#/components/schemas/Number64", description: "the VAT of this moment holds"}
        from_ms: {$ref: "#/components/schemas/Number64", description: "a subscription's span, in which its editions appear"}
        until_ms: {$ref: "#/components/schemas/Number64"}
        calendar: {$ref: "#/components/schemas/Calendar"}
        dated_from_ms: {$ref: "#/components/schemas/Number64", description: "the periods that it is owed begin here, and last as long as the span"}
        first_period: {$ref: "#/components/schemas/Number64", description: "that of the edition with which the holding began; no earlier one earns anything"}
        repeats_edition: {type: boolean, description: "a renewal's buyer already has the edition that is delivered"}
        released: {$ref: "#/components/schemas/Money", description: "to the payees, and beyond complaint"}
        awarded: {$ref: "#/components/schemas/Money", description: "to the buyer, by rulings"}
        prepaid: {$ref: "#/components/schemas/Money", description: "of calls: refunds from the payees' balances that no return has counted yet"}
        called_ms: {$ref: "#/components/schemas/Number64", description: "of calls: when the earliest meter with a claim was opened"}
        week_ms: {$ref: "#/components/schemas/Number64", description: "the time to look at each edition; 0 for an order from before rules version 6"}
        pauses: {type: array, items: {$ref: "#/components/schemas/ComplaintPause"}}
    OrderOwnership:
      type: object
      description: "The owners sell a whole asset with its data. The sellers and the buyer sign. The price waits in the escrow of an order without a listing, whose settlement passes the ownership."
      properties:
        asset: {type: string, description: "the first seven fields as in TradeOwnership"}
        seller: {type: string}
        buyer: {type: string}
        price: {$ref: "#/components/schemas/Money"}
        client_reference: {type: string}
        content: {$ref: "#/components/schemas/Hex"}
        grants: {$ref: "#/components/schemas/Hex"}
        exchange: {type: string, description: "hears a complaint"}
        delivery_ms: {$ref: "#/components/schemas/Number64", description: "from the last signature to the delivery deadline; 0: seven days"}
        acceptance_ms: {$ref: "#/components/schemas/Number64", description: "from that deadline to the acceptance deadline; 0: seven days, or what the rules allow"}
        fees: {type: array, items: {$ref: "#/components/schemas/SplitShare"}, description: "at most one TAX, and then at most one EXCHANGE_FEE"}
        sealed: {type: boolean, description: "the delivery must be sealed"}
    OrderRecord:
      type: object
      required: [id, listing, asset, buyer, seller, exchange, status, purpose, delivery_deadline_ms, acceptance_deadline_ms, delivered, complaint, usage_grant, placed_ms, settled_ms, paid, voucher, applications]
      properties:
        id: {type: string}
        listing: {type: string}
        asset: {type: string}
        buyer: {type: string}
        seller: {type: string}
        exchange: {type: string}
        status: {$ref: "#/components/schemas/OrderStatus"}
        price: {$ref: "#/components/schemas/Money"}
        purpose: {type: string}
        delivery_deadline_ms: {$ref: "#/components/schemas/Number64"}
        acceptance_deadline_ms: {$ref: "#/components/schemas/Number64"}
        delivered: {$ref: "#/components/schemas/Hex"}
        complaint: {$ref: "#/components/schemas/Hex", description: "evidence"}
        usage_grant: {type: string, description: "of the buyer, from settlement on"}
        placed_ms: {$ref: "#/components/schemas/Number64"}
        settled_ms: {$ref: "#/components/schemas/Number64"}
        paid: {type: array, items: {$ref: "#/components/schemas/SettlementPart"}}
        voucher: {type: string, description: "number of the issued voucher"}
        applications: {type: integer, format: int64, minimum: 0}
    OrderStatus:
      type: string
      description: "FUNDED: the price stands in escrow"
      enum: [ORDER_STATUS_UNSPECIFIED, FUNDED, DELIVERED, DELIVERY_ACCEPTED, COMPLAINED, SETTLED, REFUNDED]
    OrganisationKind:
      type: string
      description: "GOVERNMENT_BODY: 政府机构 · ASSOCIATION: 行业协会 · ENTERPRISE: 企业 · INSTITUTION: 事业单位 · INDIVIDUAL: 个人: a salted pseudonym, never a name"
      enum: [ORGANISATION_KIND_UNSPECIFIED, GOVERNMENT_BODY, ASSOCIATION, ENTERPRISE, INSTITUTION, INDIVIDUAL]
    OrganisationRecord:
      type: object
      description: "\"organisation/<id>\""
      required: [kind, region, threshold, keys, source, registered_by, registered_ms, claim_evidence, claimed_ms]
      properties:
        name: {$ref: "#/components/schemas/Text"}
        kind: {$ref: "#/components/schemas/OrganisationKind"}
        region: {type: string}
        threshold: {type: integer, format: int64, minimum: 0, description: "signatures needed; 0: unclaimed, can act on nothing"}
        keys: {type: array, items: {$ref: "#/components/schemas/Hex"}, description: "ids of keys that are not revoked, in order of registration"}
        source: {type: string}
        registered_by: {type: string, description: "empty: genesis"}
        registered_ms: {$ref: "#/components/schemas/Number64"}
        claim_evidence: {$ref: "#/components/schemas/Hex"}
        claimed_ms: {$ref: "#/components/schemas/Number64", description: "when it was last given keys on evidence; 0: never"}
    OwnerChangesRecord:
      type: object
      description: "grant-owners/<asset>: the changes of a licensed asset's owners under rules version 4 and later."
      required: [changes, changed_ms, first_owners, first_changed_ms]
      properties:
        changes: {$ref: "#/components/schemas/Number64"}
        changed_ms: {$ref: "#/components/schemas/Number64"}
        first_owners: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}, description: "Meters from before the upgrade pay the owners from before the first change."}
        first_changed_ms: {$ref: "#/components/schemas/Number64"}
    OwnershipOrderRecord:
      type: object
      description: "order-sale/<order>. While the order is open, a ReferenceRecord at \"order-reserve/<content>/<first owner>\" names it."
      required: [content, sources, signers]
      properties:
        split: {$ref: "#/components/schemas/Split"}
        content: {$ref: "#/components/schemas/Hex"}
        sources: {$ref: "#/components/schemas/Hex", description: "the state of pledges and sources that the buyer signed for"}
        signers: {type: array, items: {type: string}, description: "of the sale; ascending"}
    OwnershipShare:
      type: object
      properties:
        organisation: {type: string}
        basis_points: {type: integer, format: int64, minimum: 0}
    PactRecord:
      type: object
      description: "revenue-pact/<asset>: the last revenue terms that all co-owners signed."
      required: [owners, owners_basis_points, until_ms, per_calls]
      properties:
        owners: {type: array, items: {type: string}}
        owners_basis_points: {type: integer, format: int64, minimum: 0}
        until_ms: {$ref: "#/components/schemas/Number64"}
        price_min: {$ref: "#/components/schemas/Money"}
        call_price_min: {$ref: "#/components/schemas/Money"}
        per_calls: {type: integer, format: int64, minimum: 0}
    Panel:
      type: object
      required: [convened_by, seats, opinions_due_ms, last_opinion_ms, appeal_periods]
      properties:
        convened_by: {type: string}
        seats: {type: array, items: {$ref: "#/components/schemas/PanelSeat"}}
        opinions_due_ms: {$ref: "#/components/schemas/Number64"}
        last_opinion_ms: {$ref: "#/components/schemas/Number64"}
        appeal_periods: {$ref: "#/components/schemas/Number64", description: "as the rule stood when the panel was convened"}
    PanelSeat:
      type: object
      required: [organisation, opinion, refund_basis_points]
      properties:
        organisation: {type: string}
        opinion: {type: string, description: "id of the statement; empty until the member gives it"}
        refund_basis_points: {type: integer, format: int64, minimum: 0}
    ParameterRecord:
      type: object
      description: "\"parameter/<name>\": the version in force and those that will follow, ascending by activation height."
      required: [versions]
      properties:
        versions: {type: array, items: {$ref: "#/components/schemas/ParameterVersion"}}
    ParameterVersion:
      type: object
      required: [value, version, activation_height]
      properties:
        value: {$ref: "#/components/schemas/Number64"}
        version: {$ref: "#/components/schemas/Number64", description: "1 at genesis"}
        activation_height: {$ref: "#/components/schemas/Number64"}
    PayoutFileRecord:
      type: object
      description: "\"payout-file/<currency>/<bank>/<file>\""
      required: [payouts, time_ms, mark]
      properties:
        payouts: {type: array, items: {type: string}}
        time_ms: {$ref: "#/components/schemas/Number64"}
        mark: {$ref: "#/components/schemas/Hex"}
    PayoutRecord:
      type: object
      description: "\"payout/<id>\". \"payout-of/<member>/<time>/<id>\" holds the id, and so does \"payout-open/<currency>/<bank>/<id>\" while it is requested or filed."
      required: [member, bank, account, reference, status, requested_ms, changed_ms, due_ms, file, line, sends_back, reason]
      properties:
        member: {type: string, description: "empty if it sends a line back"}
        bank: {type: string}
        money: {$ref: "#/components/schemas/Money"}
        account: {$ref: "#/components/schemas/Hex", description: "the member's when it asked, or the line's payer"}
        reference: {type: string}
        status: {$ref: "#/components/schemas/PayoutStatus"}
        requested_ms: {$ref: "#/components/schemas/Number64"}
        changed_ms: {$ref: "#/components/schemas/Number64"}
        due_ms: {$ref: "#/components/schemas/Number64", description: "from then on, an open payout is overdue"}
        file: {$ref: "#/components/schemas/Number64"}
        line: {$ref: "#/components/schemas/Number64", description: "that confirmed or returned it; a payout that is confirmed without one counts as booked by hand"}
        sends_back: {$ref: "#/components/schemas/Number64", description: "a line"}
        reason: {type: string}
        credit: {$ref: "#/components/schemas/CreditRecord", description: "if it failed after it was filed"}
    PayoutStatus:
      type: string
      description: "PAYOUT_CANCELLED: by the member · PAYOUT_FAILED: before the money left · PAYOUT_RETURNED: after it was confirmed"
      enum: [PAYOUT_STATUS_UNSPECIFIED, PAYOUT_REQUESTED, PAYOUT_FILED, PAYOUT_CONFIRMED, PAYOUT_CANCELLED, PAYOUT_FAILED, PAYOUT_RETURNED]
    PendingAnswer:
      type: object
      description: "An answer that an office has not accepted yet."
      required: [form, question, until_ms, rejected]
      properties:
        form: {type: string, description: "of the question"}
        question: {type: string, description: "statement id"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "from here on, the offices' silence counts as acceptance"}
        rejected: {type: boolean}
    PeriodEntry:
      type: object
      required: [period, edition, since_ms, others, no_data, doubtful]
      properties:
        period: {$ref: "#/components/schemas/Number64"}
        edition: {type: integer, format: int64, minimum: 0, description: "the one that fills it; 0 while none is out, or all are stopped"}
        since_ms: {$ref: "#/components/schemas/Number64", description: "when that edition appeared"}
        others: {type: array, items: {type: integer, format: int64, minimum: 0}, description: "the period's latest other files and corrections, in any state"}
        no_data: {type: boolean, description: "as its publisher said"}
        doubtful: {type: boolean, description: "one of its files is trivial or was stopped, so accounts read them; from rules version 6"}
    PeriodsRecord:
      type: object
      description: "\"periods/<asset>/<calendar>/<page>\": the entries of consecutive periods, ascending."
      required: [entries]
      properties:
        entries: {type: array, items: {$ref: "#/components/schemas/PeriodEntry"}}
    PilotRecord:
      type: object
      description: "pilot/<sector>: the application that the approval of a pilot sector cited."
      required: [application, plan, organisation, time_ms]
      properties:
        application: {type: string}
        plan: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the implementation plan"}
        organisation: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
    PlaceOrder:
      type: object
      properties:
        client_reference: {type: string, description: "unique per sender for the life of the order"}
        listing: {type: string}
        negotiation: {type: string, description: "a FINALIZED one, or empty at the listed price"}
        price: {$ref: "#/components/schemas/Money"}
        delivery_deadline_ms: {$ref: "#/components/schemas/Number64"}
        acceptance_deadline_ms: {$ref: "#/components/schemas/Number64"}
        purpose: {type: string}
        sealed_content: {$ref: "#/components/schemas/Hex", description: "asks for a sealed delivery of this digest: the asset's content or a recorded batch"}
        renews: {type: string, description: "the buyer's settled order whose licence this one continues"}
    Plan:
      type: object
      description: "Which of a product's offers a listing is, and which editions its licence includes."
      properties:
        name: {type: string, description: "such as \"month\""}
        subscription: {type: boolean, description: "the licence includes the editions that appear during its term"}
        history_ms: {$ref: "#/components/schemas/Number64", description: "it also includes those that appeared this long before the order; the largest number means all"}
        trial: {type: boolean, description: "each buyer gets one trial of the asset"}
        replaces: {type: string, description: "a listing of the same seller and asset, which stays on sale until this one is approved"}
    PlanRecord:
      type: object
      description: "\"plan/<listing>\": exists when the listing has a plan or a successor."
      required: [successor]
      properties:
        plan: {$ref: "#/components/schemas/Plan"}
        successor: {type: string}
    Plea:
      type: object
      description: "What one side says in a dispute."
      required: [organisation, reason, evidence, time_ms]
      properties:
        organisation: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
        time_ms: {$ref: "#/components/schemas/Number64"}
    PledgeRecord:
      type: object
      description: "grant-pledge/<grant>: a product that rests on this grant was sold. It says whose revocation spares the product."
      required: [asset, owners_bound, grantor_bound, sellers, spared]
      properties:
        asset: {type: string}
        owners_bound: {type: boolean, description: "the asset's owners, whoever they are by then"}
        grantor_bound: {type: boolean, description: "whoever passed this right on"}
        sellers: {type: array, items: {type: string}, description: "the latest sellers of such products, newest last"}
        spared: {type: boolean, description: "the grant was revoked, and still serves the products that rest on it"}
    Power:
      type: string
      description: "POWER_READ: every team key has it · POWER_SPEND: buy, download and call · POWER_SELL: register, list and deliver · POWER_PUBLISH: add and withdraw editions · POWER_PAYOUT: ask the bank for a payout, and sign it · POWER_DECIDE: decide an office's cases · POWER_ADMINISTER: all powers without a daily sum, as one signature toward the threshold"
      enum: [POWER_UNSPECIFIED, POWER_READ, POWER_SPEND, POWER_SELL, POWER_PUBLISH, POWER_PAYOUT, POWER_DECIDE, POWER_ADMINISTER]
    PricedRecord:
      type: object
      description: "\"priced/<negotiation>\": when its price was last named."
      required: [buyer, seller, priced_ms]
      properties:
        buyer: {type: string}
        seller: {type: string}
        priced_ms: {$ref: "#/components/schemas/Number64"}
    PrivateOfferRecord:
      type: object
      description: "\"private-offer/<negotiation>\""
      required: [buyer, seller, valid_until_ms]
      properties:
        buyer: {type: string}
        seller: {type: string}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
    ProcessAsset:
      type: object
      properties:
        asset: {type: string}
        grant: {type: string, description: "live grant with PROCESS, held by the sender"}
        steps: {type: array, items: {$ref: "#/components/schemas/ProcessingStep"}}
        edition: {$ref: "#/components/schemas/EditionNote", description: "present when the output corrects the content, so that licensees get it too"}
    ProcessingKind:
      type: string
      description: "STEP_DECRYPTION: 解密 · STEP_DESENSITISING: 脱敏 · STEP_CLEANING: 清洗 · STEP_ANNOTATION: 标注 · STEP_LABELLING: 标签 · STEP_TRANSFORMATION: 加工"
      enum: [PROCESSING_KIND_UNSPECIFIED, STEP_DECRYPTION, STEP_DESENSITISING, STEP_CLEANING, STEP_ANNOTATION, STEP_LABELLING, STEP_TRANSFORMATION]
    ProcessingRecord:
      type: object
      description: "processing/<code>/<number>, written once"
      required: [steps, grant, operator, time_ms]
      properties:
        steps: {type: array, items: {$ref: "#/components/schemas/ProcessingStep"}}
        grant: {type: string}
        operator: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
    ProcessingStep:
      type: object
      properties:
        kind: {$ref: "#/components/schemas/ProcessingKind"}
        tool: {type: string}
        tool_version: {type: string}
        input: {$ref: "#/components/schemas/Hex", description: "SHA-256; the first step's equals the asset's content"}
        output: {$ref: "#/components/schemas/Hex", description: "SHA-256; equals the next step's input"}
        operator: {type: string, description: "organisation, accredited for the kind where one is needed"}
        standard: {type: string}
    Profile:
      type: string
      description: "PRODUCTION: periods count working days · DEMO: periods count seconds"
      enum: [PROFILE_UNSPECIFIED, PRODUCTION, DEMO]
    PromiseRecord:
      type: object
      description: "revenue-promise/<grant>: what the owners are owed besides \"revenue/<grant>\". A delegation copies its parent's record."
      required: [asset, holder, per_calls, majority, minority_basis_points, minority]
      properties:
        asset: {type: string}
        holder: {type: string}
        call_price_min: {$ref: "#/components/schemas/Money"}
        per_calls: {type: integer, format: int64, minimum: 0}
        majority: {type: array, items: {type: string}, description: "the owners who signed the grant, if others did not; ascending"}
        minority_basis_points: {type: integer, format: int64, minimum: 0, description: "the owners' share of the pact, which those others keep"}
        minority: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}, description: "those others, with what they owned then"}
    ProposalRecord:
      type: object
      description: "\"proposal/<id>\""
      required: [proposer, submitted_ms, status, approvals, rejections, decided_height]
      properties:
        proposer: {type: string}
        proposal: {$ref: "#/components/schemas/SubmitProposal"}
        submitted_ms: {$ref: "#/components/schemas/Number64"}
        status: {$ref: "#/components/schemas/ProposalStatus"}
        approvals: {type: array, items: {type: string}, description: "strictly ascending organisations"}
        rejections: {type: array, items: {type: string}}
        decided_height: {$ref: "#/components/schemas/Number64"}
    ProposalStatus:
      type: string
      enum: [PROPOSAL_STATUS_UNSPECIFIED, PROPOSAL_OPEN, PROPOSAL_ENACTED, PROPOSAL_REJECTED]
    ProposeAgreement:
      type: object
      properties:
        reference: {type: string, description: "unique per sender"}
        to: {type: string, description: "the other party"}
        legs: {type: array, items: {$ref: "#/components/schemas/Leg"}}
        purpose: {type: string}
        expires_ms: {$ref: "#/components/schemas/Number64", description: "of the offer"}
        notice_ms: {$ref: "#/components/schemas/Number64", description: "either party may end the agreement with this notice; 0: neither may"}
    ProveBadChunk:
      type: object
      description: "The buyer shows a chunk of the confirmed copy that does not lead to the ordered content, and is refunded."
      properties:
        order: {type: string}
        index: {$ref: "#/components/schemas/Number64"}
        piece: {$ref: "#/components/schemas/Hex", description: "the sealed chunk and, unless it is the last, its sealed state"}
        path: {type: array, items: {$ref: "#/components/schemas/Hex"}, description: "from its leaf to the root"}
        previous_leaf: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the sealed chunk before it, and that chunk's sealed state; empty at index 0"}
        previous_path: {type: array, items: {$ref: "#/components/schemas/Hex"}}
    ProviderKind:
      type: string
      description: "COLLECTION: 数据采集 · DECRYPTION: 解密 · DESENSITISING: 脱敏 · CLEANING: 清洗 · ANNOTATION: 资产标注 · LABELLING: 数据标签 · VALUATION: 价值评估 · QUALITY: 质量管理 · LIABILITY_INSURANCE: 责任保险 · SECURITY: 安全保护"
      enum: [PROVIDER_KIND_UNSPECIFIED, COLLECTION, DECRYPTION, DESENSITISING, CLEANING, ANNOTATION, LABELLING, VALUATION, QUALITY, LIABILITY_INSURANCE, SECURITY]
    PublicKey:
      type: object
      properties:
        algorithm: {$ref: "#/components/schemas/KeyAlgorithm"}
        key: {$ref: "#/components/schemas/Hex"}
    PublishService:
      type: object
      description: "Where buyers download the sender's files from now on. Without both fields, it withdraws the service."
      properties:
        address: {type: string, description: "host:port, reached by https"}
        tls_key: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the server's SubjectPublicKeyInfo"}
    Publisher:
      type: object
      required: [organisation, by_server]
      properties:
        organisation: {type: string}
        by_server: {type: boolean}
    QuotaRecord:
      type: object
      description: "quota/<organisation>: the records that its transactions added on the last day on which they added any."
      required: [day, records, sector]
      properties:
        day: {$ref: "#/components/schemas/Number64", description: "days since 1970 in UTC"}
        records: {$ref: "#/components/schemas/Number64"}
        sector: {type: string, description: "where it last showed a role that earns the higher quota"}
    RatifyFreeze:
      type: object
      properties:
        subject: {type: string}
        expires_ms: {$ref: "#/components/schemas/Number64"}
    RecordApplication:
      type: object
      properties:
        order: {type: string}
        title: {$ref: "#/components/schemas/Text"}
        purpose: {type: string}
        output: {$ref: "#/components/schemas/Hex", description: "SHA-256 of what was built or published"}
        published: {type: boolean}
    RecordCollection:
      type: object
      description: "A batch of live data (Dataset.real_time) that may be delivered. From rules version 4 on, it is the series' next edition."
      properties:
        asset: {type: string}
        content: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the batch"}
        edition: {$ref: "#/components/schemas/EditionNote", description: "with the registered content and before any other edition, it describes edition 1"}
    RecordInvoice:
      type: object
      description: "An invoice for several months is recorded once for each, with that month's part as its total."
      properties:
        number: {type: string}
        customer: {type: string}
        month: {type: string, description: "of the payments or refunds, as in \"2026-12\""}
        total: {$ref: "#/components/schemas/Money", description: "with VAT; positive for a credit note too"}
        credit_note: {type: boolean}
        sales: {type: array, items: {type: string}, description: "the orders, grants or journal rows that it covers, prepaid:ORDER, or reverses:NUMBER; none: the month's oldest"}
    RecordReview:
      type: object
      properties:
        asset: {type: string}
        kind: {$ref: "#/components/schemas/ReviewKind"}
        passed: {type: boolean}
        evidence: {$ref: "#/components/schemas/Hex"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        reason: {type: string}
        sector: {type: string, description: "SECTOR_REVIEW: whose authority speaks"}
        seen: {$ref: "#/components/schemas/Hex", description: "as in CertifyAsset"}
    RecordUse:
      type: object
      properties:
        grant: {type: string}
        action: {$ref: "#/components/schemas/Action"}
        purpose: {type: string}
        recipient: {type: string}
        spatial: {type: string}
        count: {$ref: "#/components/schemas/Number64"}
        paid: {$ref: "#/components/schemas/Money"}
        reference: {type: string, description: "optional, unique per sender: a repeated use is refused and pays nothing"}
    RecoveryRecord:
      type: object
      description: "\"recovery/<organisation>\": how often offices have replaced all of its keys, from rules version 5 on."
      required: [recoveries, recovered_ms, objected_ms]
      properties:
        recoveries: {$ref: "#/components/schemas/Number64"}
        recovered_ms: {$ref: "#/components/schemas/Number64", description: "the latest"}
        objected_ms: {$ref: "#/components/schemas/Number64", description: "when its present keys last objected to a recovery; 0: never"}
    RedeemMoney:
      type: object
      properties:
        from: {type: string, description: "must sign too"}
        money: {$ref: "#/components/schemas/Money"}
        reference: {type: string}
    ReferComplaint:
      type: object
      description: "A side takes an undecided complaint or appeal to the stand-ins. No deadline decides against that side afterwards."
      properties:
        order: {type: string}
        reason: {type: string}
    ReferenceRecord:
      type: object
      description: "\"reference/<organisation>/<kind>/<reference>\": makes a sender's own reference unique."
      required: [subject]
      properties:
        subject: {type: string}
    RefundOrder:
      type: object
      description: "The seller gives back a part of a settled order's price, or all of it. The licence runs on. Another payee that cosigns bears its own part of the sum."
      properties:
        reference: {type: string, description: "unique per sender"}
        order: {type: string}
        money: {$ref: "#/components/schemas/Money"}
        reason: {type: string}
    RefundRecord:
      type: object
      description: "\"refund/<order>\": what the seller has given back of its own accord."
      required: [buyer, seller, exchange, borne, refunded_ms]
      properties:
        buyer: {type: string}
        seller: {type: string}
        exchange: {type: string}
        refunded: {$ref: "#/components/schemas/Money"}
        borne: {type: array, items: {$ref: "#/components/schemas/SettlementPart"}, description: "one for each payer, without a part; sums to `refunded`"}
        refunded_ms: {$ref: "#/components/schemas/Number64", description: "the latest time"}
    RegionRecord:
      type: object
      description: "\"region/<code>\""
      required: [level, name_zh]
      properties:
        level: {type: string}
        name_zh: {type: string}
    RegisterAccount:
      type: object
      description: "Names the account that the sender's payouts go to. The first counts at once, and a change after `bank.account_wait_ms`."
      properties:
        currency: {type: string}
        bank: {type: string, description: "that pays; empty: the only one with a custody account"}
        account: {$ref: "#/components/schemas/Hex", description: "salted SHA-256; empty: withdraws the change that waits"}
    RegisterAsset:
      type: object
      properties:
        dataset: {$ref: "#/components/schemas/Dataset"}
        owners: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}, description: "sum 10,000"}
        sector: {type: string}
        region: {type: string, description: "must be the registering authority's"}
        level: {$ref: "#/components/schemas/Level"}
        source_class: {$ref: "#/components/schemas/SourceClass"}
        content: {$ref: "#/components/schemas/Hex", description: "salted commitment to the data, 32 bytes; or empty for a catalogue entry"}
        responsible_officer: {type: string, description: "organisation that answers for security"}
        details: {$ref: "#/components/schemas/DatasetDetails", description: "a catalogue entry that has them may leave source_class unknown"}
    RegisterOrganisation:
      type: object
      properties:
        id: {type: string, description: "unified social credit code (GB 32100-2015) or \"X-\" and 1..62 of [A-Z0-9-]"}
        name: {$ref: "#/components/schemas/Text"}
        kind: {$ref: "#/components/schemas/OrganisationKind"}
        region: {type: string, description: "GB/T 2260"}
        keys: {type: array, items: {$ref: "#/components/schemas/KeyRegistration"}, description: "none: an unclaimed organisation, which can grant nothing until it is claimed"}
        threshold: {type: integer, format: int64, minimum: 0, description: "signatures needed; 0 only when there are no keys"}
        source: {type: string, description: "for unclaimed ones: where the name was found"}
    RegisteredAccount:
      type: object
      required: [bank, account, from_ms]
      properties:
        bank: {type: string}
        account: {$ref: "#/components/schemas/Hex"}
        from_ms: {$ref: "#/components/schemas/Number64"}
    ReleaseKey:
      type: object
      description: "The seller publishes the key, which delivers the order. Even a refused release shows the key to node operators."
      properties:
        order: {type: string}
        root: {$ref: "#/components/schemas/Hex", description: "these two repeat the confirmation, so that the seller signs for that very copy"}
        length: {$ref: "#/components/schemas/Number64"}
        key: {$ref: "#/components/schemas/Hex", description: "AES-256"}
    RemoveNode:
      type: object
      properties:
        name: {type: string}
        reason: {type: string}
    RenameOrganisation:
      type: object
      description: "The informatisation authority enters an organisation's new name. The organisation signs too, unless it has no keys."
      properties:
        id: {type: string}
        name: {$ref: "#/components/schemas/Text"}
        evidence: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the documents shown"}
    ReplaceVoteKey:
      type: object
      description: "A fresh vote key of one's own node: after a theft or a lost vote log. It counts from the next epoch on."
      properties:
        node: {type: string}
        vote_key: {$ref: "#/components/schemas/KeyRegistration"}
    ReportDelivery:
      type: object
      description: "A seller's server says that it cannot deliver what the asset's listings offer, or that it can again."
      properties:
        asset: {type: string}
        failing: {type: boolean}
        edition: {type: integer, format: int64, minimum: 0, description: "one that is missing, if the asset has editions"}
        seller: {type: string, description: "for whom a host reports; empty: the sender"}
    ReportReadiness:
      type: object
      description: "That one's own node is up and has executed the chain to this point: needed before it may become a validator."
      properties:
        node: {type: string}
        height: {$ref: "#/components/schemas/Number64"}
        state_root: {$ref: "#/components/schemas/Hex", description: "after that block"}
    RequestPayout:
      type: object
      description: "Takes the sum from the sender's balance at once."
      properties:
        money: {$ref: "#/components/schemas/Money"}
        reference: {type: string, description: "unique per sender"}
    Requirement:
      type: object
      description: "What an operation needs besides what its contract asks."
      properties:
        gate: {type: string, description: "\"list\", \"order\", \"deliver\", …"}
        when: {type: string, description: "such as \"level gteq IMPORTANT\"; empty: always"}
        needs: {type: string, description: "such as \"risk-assessment of asset\""}
        clause: {type: integer, format: int64, minimum: 0, description: "row of docs/reference/policy.md"}
    ReservedUsesRecord:
      type: object
      description: "reserved-uses/<grant>: a contributed licence took these uses from its product's limit in advance."
      required: [count]
      properties:
        count: {$ref: "#/components/schemas/Number64"}
    ResolveComplaint:
      type: object
      properties:
        order: {type: string}
        refund: {type: boolean}
        reason: {type: string}
    ResolveLine:
      type: object
      description: "Says what a line is that waits, or that was booked as the bank's own or as booked by hand."
      properties:
        currency: {type: string}
        line: {$ref: "#/components/schemas/Number64"}
        meaning: {$ref: "#/components/schemas/LineMeaning"}
        bank: {type: string, description: "a dismissed bank, whose line the sender resolves with a second office; empty: the sender"}
    ResolveObjection:
      type: object
      properties:
        asset: {type: string}
        objector: {type: string}
        upheld: {type: boolean}
        reason: {type: string}
    RestartLedger:
      type: object
      description: "The leading group starts a halted ledger again: so many validators have lost their vote logs that the others are no quorum (D7). Stands alone in a block of its own, right above the block that it names, and makes both final: nobody votes."
      properties:
        parent: {$ref: "#/components/schemas/Hex", description: "digest of the last block that may be final"}
        validators: {type: array, items: {$ref: "#/components/schemas/RestartedValidator"}, description: "of the next epoch, in index order"}
        reason: {type: string}
        next_validator_set: {$ref: "#/components/schemas/Hex", description: "digest: by it a verifier without the state knows whom the group meant"}
    RestartedValidator:
      type: object
      description: "A validator of the epoch that a restart begins."
      properties:
        node: {type: string}
        vote_key: {$ref: "#/components/schemas/KeyRegistration", description: "a fresh one, where the log of its votes was lost; absent: the key that it has"}
        tls_key: {$ref: "#/components/schemas/KeyRegistration", description: "a fresh one, where that is lost too; all that it had end"}
    RevealBid:
      type: object
      properties:
        tender: {type: string}
        price: {$ref: "#/components/schemas/Money"}
        proposal: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the offered documents"}
        salt: {$ref: "#/components/schemas/Hex", description: "32 bytes"}
    RevenueTermsRecord:
      type: object
      description: "revenue/<grant>: what the owners are owed under a grant that can earn money. A delegation copies its parent's record."
      required: [asset, holder, owners_basis_points, stated]
      properties:
        asset: {type: string}
        holder: {type: string}
        owners_basis_points: {type: integer, format: int64, minimum: 0}
        stated: {type: boolean, description: "by the owners; otherwise the share is the network's least share when they granted"}
        price_min: {$ref: "#/components/schemas/Money"}
    ReviewGrading:
      type: object
      properties:
        asset: {type: string}
        level: {$ref: "#/components/schemas/Level"}
        evidence: {$ref: "#/components/schemas/Hex"}
        reason: {type: string, description: "mandatory when the level falls"}
        seen: {$ref: "#/components/schemas/Hex", description: "as in CertifyAsset"}
    ReviewKind:
      type: string
      description: "SECRECY: 保密审查 · SECURITY_REVIEW: 安全审查 · ETHICS: 伦理审查 · SECTOR_REVIEW: 行业审查: of an asset derived from another sector's data, by that sector's authority"
      enum: [REVIEW_KIND_UNSPECIFIED, SECRECY, SECURITY_REVIEW, ETHICS, SECTOR_REVIEW]
    ReviewMark:
      type: object
      description: "The latest review of one kind, as the trade gate needs it."
      required: [kind, passed, valid_until_ms, sector]
      properties:
        kind: {$ref: "#/components/schemas/ReviewKind"}
        passed: {type: boolean}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        sector: {type: string, description: "SECTOR_REVIEW only"}
    ReviewRecord:
      type: object
      description: "review/<asset>/<kind>[/<sector>]: the latest review with its evidence"
      required: [passed, evidence, valid_until_ms, reason, reviewer, time_ms]
      properties:
        passed: {type: boolean}
        evidence: {$ref: "#/components/schemas/Hex"}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        reason: {type: string}
        reviewer: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
    ReviseDataset:
      type: object
      description: "Changes what a dataset says about itself. Its catalogue, identifier, code and rights stay."
      properties:
        asset: {type: string}
        dataset: {$ref: "#/components/schemas/Dataset"}
        details: {$ref: "#/components/schemas/DatasetDetails"}
        replace: {type: boolean, description: "the two above are complete; otherwise empty fields stay as they are"}
        source_class: {$ref: "#/components/schemas/SourceClass", description: "unspecified: as it is"}
        gone: {type: boolean, description: "its catalogue no longer lists it"}
        restored: {type: boolean, description: "its catalogue lists it again, which `replace` implies"}
        reason: {type: string}
    RevisionRecord:
      type: object
      description: "grant-revision/<asset>: the last change to the asset's content, or to what rests on it"
      required: [number, changed_ms, signers, earlier_ms]
      properties:
        number: {$ref: "#/components/schemas/Number64"}
        changed_ms: {$ref: "#/components/schemas/Number64"}
        signers: {type: array, items: {type: string}, description: "they signed every change after earlier_ms; ascending"}
        earlier_ms: {$ref: "#/components/schemas/Number64"}
    RevocationRecord:
      type: object
      description: "revocation/<key of a grant, an agreement, a listing, a role or a correction>: one office revoked it, and an appeal can restore it."
      required: [by, reason, evidence, time_ms, appeal_ends_ms, final_ms, keeps_place, grants, former_status, former_until_ms, lead]
      properties:
        by: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        appeal_ends_ms: {$ref: "#/components/schemas/Number64"}
        final_ms: {$ref: "#/components/schemas/Number64", description: "later than appeal_ends_ms while an appeal is open"}
        keeps_place: {type: boolean, description: "until it is final, the grants still stand in the way of exclusive rights"}
        grants: {type: array, items: {type: string}, description: "that ended with it"}
        former_status: {type: integer, format: int64, minimum: 0, description: "What a successful appeal puts back. of the agreement or the listing"}
        former_until_ms: {$ref: "#/components/schemas/Number64", description: "the end of the agreement or the role"}
        lead: {type: boolean, description: "the role led its sector"}
    RevokeKey:
      type: object
      properties:
        key_id: {$ref: "#/components/schemas/Hex"}
        reason: {type: string}
        organisation: {type: string, description: "empty: the sender; the informatisation authority may name another"}
    RevokeMandate:
      type: object
      properties:
        mandate: {type: string}
    RevokeNodeKey:
      type: object
      properties:
        node: {type: string}
        tls_key: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the SubjectPublicKeyInfo"}
        reason: {type: string}
    RevokeRight:
      type: object
      properties:
        grant: {type: string}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex", description: "32 bytes or empty; see the parameter right.revoke_needs_evidence"}
    RevokeRole:
      type: object
      properties:
        organisation: {type: string}
        role: {$ref: "#/components/schemas/Role"}
        sector: {type: string}
        provider_kind: {$ref: "#/components/schemas/ProviderKind"}
        reason: {type: string}
    Right:
      type: string
      description: "三权 · OWNERSHIP: 所有权 · OPERATION_MANAGEMENT: 经营管理权 · USAGE: 使用权"
      enum: [RIGHT_UNSPECIFIED, OWNERSHIP, OPERATION_MANAGEMENT, USAGE]
    Role:
      type: string
      description: "LEADING_GROUP: 领导小组 (member) · OFFICE: 领导小组办公室 · SECTOR_AUTHORITY: 行业主管部门, per sector · INFORMATISATION_AUTHORITY: 信息化主管部门 · SECRECY_AUTHORITY: 保密主管部门 · CYBER_SECURITY_AUTHORITY: 信息安全主管部门 · PLATFORM_COMPANY: 行业大数据平台公司, per sector, follows from a franchise · EXCHANGE: 数据交易中心 · EXCHANGE_MEMBER: 交易会员 · ASSET_OWNER: 数据资产所有权人 · DATA_USER: 使用方 · SERVICE_PROVIDER: 第三方机构, per kind · SETTLEMENT_BANK: 结算银行 · AUDITOR: 审计"
      enum: [ROLE_UNSPECIFIED, LEADING_GROUP, OFFICE, SECTOR_AUTHORITY, INFORMATISATION_AUTHORITY, SECRECY_AUTHORITY, CYBER_SECURITY_AUTHORITY, PLATFORM_COMPANY, EXCHANGE, EXCHANGE_MEMBER, ASSET_OWNER, DATA_USER, SERVICE_PROVIDER, SETTLEMENT_BANK, AUDITOR]
    RoleRecord:
      type: object
      description: "\"role/<organisation>/<role>/<sector or provider kind>\""
      required: [granted_by, granted_ms, valid_until_ms, lead]
      properties:
        granted_by: {type: string, description: "organisation, proposal id, franchise id; empty: genesis"}
        granted_ms: {$ref: "#/components/schemas/Number64"}
        valid_until_ms: {$ref: "#/components/schemas/Number64", description: "0: until revoked"}
        lead: {type: boolean}
    RuleIndexRecord:
      type: object
      description: "rule-index/<name>: the rows that have a record."
      required: [keys]
      properties:
        keys: {type: array, items: {type: string}}
    RuleRow:
      type: object
      properties:
        table: {type: string, description: "\"form\", \"requirement\", or the name of a code list"}
        key: {type: string}
        sector: {type: string, description: "the only sector in which it applies; empty: all"}
        title: {$ref: "#/components/schemas/Text"}
        retired: {type: boolean, description: "old records keep it, and new ones cannot use it"}
        form: {$ref: "#/components/schemas/Form"}
        requirement: {$ref: "#/components/schemas/Requirement"}
        exponent: {type: integer, format: int64, minimum: 0, description: "of a currency"}
        document: {$ref: "#/components/schemas/Hex", description: "SHA-256 of a standard or schema, or empty"}
        threshold: {$ref: "#/components/schemas/Money", description: "in the list price-threshold: the amount of a currency that counts as 100,000 yuan"}
    RuleRowRecord:
      type: object
      description: "rule/<table>/<key>: the version in force and those that will follow, ascending by activation height."
      required: [versions]
      properties:
        versions: {type: array, items: {$ref: "#/components/schemas/RuleRowVersion"}}
    RuleRowVersion:
      type: object
      required: [version, activation_height]
      properties:
        row: {$ref: "#/components/schemas/RuleRow"}
        version: {$ref: "#/components/schemas/Number64"}
        activation_height: {$ref: "#/components/schemas/Number64"}
    SealedOrderRecord:
      type: object
      description: "\"sealed-order/<order>\": exists from the moment when a sealed order is placed."
      required: [buyer, seller, content, root, length, confirmed_ms, release_deadline_ms, key, proven_bad, bad_chunk]
      properties:
        buyer: {type: string}
        seller: {type: string}
        content: {$ref: "#/components/schemas/Hex", description: "the digest that the copy must open to"}
        root: {$ref: "#/components/schemas/Hex", description: "empty until the buyer confirms"}
        length: {$ref: "#/components/schemas/Number64"}
        confirmed_ms: {$ref: "#/components/schemas/Number64"}
        release_deadline_ms: {$ref: "#/components/schemas/Number64"}
        key: {$ref: "#/components/schemas/Hex", description: "empty until the seller releases it"}
        proven_bad: {type: boolean}
        bad_chunk: {$ref: "#/components/schemas/Number64"}
    SealingRecord:
      type: object
      description: "\"sealing/<listing>\": exists when the seller set CreateListing.sealed_only."
      required: [sealed_only]
      properties:
        sealed_only: {type: boolean}
    SectorRecord:
      type: object
      description: "\"sector/<code>\""
      required: [kind, lead, franchises, approved_by]
      properties:
        name: {$ref: "#/components/schemas/Text"}
        kind: {type: string, description: "\"industry\", \"field\", \"pilot\""}
        lead: {type: string, description: "organisation; empty: none yet"}
        franchises: {type: array, items: {type: string}, description: "awarded and perhaps not yet ended, in order of award"}
        approved_by: {type: string, description: "pilot sectors"}
    SellerRecord:
      type: object
      description: "grant-seller/<asset>/<organisation>: what the rights of this seller go on earning belongs to the owners."
      required: [sold_ms]
      properties:
        sold_ms: {$ref: "#/components/schemas/Number64"}
    SeparateAsset:
      type: object
      description: "Moves an imported asset from the owner that it was filed under to its real publisher, and starts a new public notice."
      properties:
        asset: {type: string}
        owner: {type: string}
        evidence: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the documents shown"}
        reason: {type: string}
    SeparationRecord:
      type: object
      description: "dataset-separation/<asset>: one office took the asset from owners that had no keys. They may still object."
      required: [former_owners]
      properties:
        former_owners: {type: array, items: {type: string}, description: "oldest first"}
    SeriesChange:
      type: string
      description: "REVIEW_EACH_EDITION: an office demands to see each edition first · REVIEW_NO_EDITION: it gives that up · ALLOW_PUBLISHER: the owners let an organisation publish alone · SAY_NO_DATA: a publisher says that a period has no data"
      enum: [SERIES_CHANGE_UNSPECIFIED, REVIEW_EACH_EDITION, REVIEW_NO_EDITION, ALLOW_PUBLISHER, FORBID_PUBLISHER, SAY_NO_DATA]
    SeriesHandover:
      type: object
      description: "A change of the owners who control a series."
      required: [time_ms, heir, left, before, editions]
      properties:
        time_ms: {$ref: "#/components/schemas/Number64"}
        heir: {type: string, description: "the largest owner, who serves the subscribers of those who left"}
        left: {type: array, items: {type: string}, description: "the sellers that gave up their rights; ascending"}
        before: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}, description: "the owners until then"}
        split: {$ref: "#/components/schemas/Split", description: "of a sale by the new owners, without tax and fees"}
        editions: {type: integer, format: int64, minimum: 0, description: "recorded until then"}
    SeriesRecord:
      type: object
      description: "\"series/<asset>\": exists once the asset has an edition's record, or an office has reviewed it as live data."
      required: [editions, newest, graded_as, reviewed_as, period_ms, last_ms, on_time, late, reviewers, default_waived, waiting, appealed, publishers, allowed_by, revisions]
      properties:
        editions: {type: integer, format: int64, minimum: 0, description: "edition/<asset>/<1..n> exist"}
        newest: {type: integer, format: int64, minimum: 0, description: "the highest published edition that corrects none"}
        graded_as: {$ref: "#/components/schemas/Hex", description: "What the two offices approved: digests of the described fields and the frequency."}
        reviewed_as: {$ref: "#/components/schemas/Hex"}
        period_ms: {$ref: "#/components/schemas/Number64", description: "the promised time between editions; 0 without a promise"}
        last_ms: {$ref: "#/components/schemas/Number64", description: "when the latest edition that corrects none was recorded, or the series was approved"}
        on_time: {type: integer, format: int64, minimum: 0}
        late: {type: integer, format: int64, minimum: 0}
        reviewers: {type: array, items: {$ref: "#/components/schemas/Role"}, description: "offices that demand to see each edition"}
        default_waived: {type: boolean, description: "the secrecy authority need not see personal, important or public data"}
        waiting: {type: array, items: {type: integer, format: int64, minimum: 0}, description: "editions that wait for an office, ascending"}
        appealed: {type: array, items: {type: integer, format: int64, minimum: 0}, description: "stops that wait for the leading group"}
        publishers: {type: array, items: {$ref: "#/components/schemas/Publisher"}}
        allowed_by: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}, description: "the owners who named them; other owners are not bound"}
        revisions: {type: integer, format: int64, minimum: 0, description: "counts the changes to editions that were already recorded, so that followers know when to look back"}
    ServiceRecord:
      type: object
      description: "\"service/<organisation>\""
      required: [address, tls_key, published_ms]
      properties:
        address: {type: string}
        tls_key: {$ref: "#/components/schemas/Hex"}
        published_ms: {$ref: "#/components/schemas/Number64"}
    SetChannel:
      type: object
      description: "The owners and the sector's authority decide how an asset may circulate."
      properties:
        asset: {type: string}
        channel: {$ref: "#/components/schemas/Channel"}
        bodies: {type: array, items: {type: string}, description: "CHANNEL_SHARE: the authorised bodies besides the owners"}
    SetHolidays:
      type: object
      description: "Adds a year's entries to the code lists `holiday` and `workday`. Each is a day or a span, such as \"2027-10-01..2027-10-07\"."
      properties:
        holidays: {type: array, items: {type: string}}
        workdays: {type: array, items: {type: string}}
    SetRuleParameter:
      type: object
      properties:
        name: {type: string}
        value: {$ref: "#/components/schemas/Number64"}
        activation_height: {$ref: "#/components/schemas/Number64"}
        withdraw: {type: boolean, description: "removes the pending version with this value and height instead of adding one"}
    SetRuleRow:
      type: object
      description: "A proposal's action: the next version of a row."
      properties:
        row: {$ref: "#/components/schemas/RuleRow"}
        activation_height: {$ref: "#/components/schemas/Number64", description: "The earliest height. The version never begins sooner than governance.activation_delay_blocks after the deciding vote."}
    SetThreshold:
      type: object
      description: "Signatures that an organisation needs from now on; signed by as many as it needed before."
      properties:
        threshold: {type: integer, format: int64, minimum: 0}
    SetValidators:
      type: object
      description: "The validators of the next epoch, in index order; takes up the vote keys that their nodes have registered since."
      properties:
        nodes: {type: array, items: {type: string}}
    SetVat:
      type: object
      description: "Holds for orders from the next block on. Without a listing, it is the sender's usual rate, which holds for all its other income."
      properties:
        listing: {type: string}
        listing_reference: {type: string, description: "instead of the id, so that one transaction can create a listing and state its VAT"}
        rate_basis_points: {type: integer, format: int64, minimum: 0, description: "600 is 6 %"}
        not_included: {type: boolean, description: "the buyer owes the VAT on top of the price, outside the ledger; only for a listing"}
        exempt: {type: boolean, description: "exempt income, which differs from a rate of 0 %; it takes neither a rate nor not_included"}
    SettleDebt:
      type: object
      description: "Pays a member's debt from its free balance, as far as that reaches. The member or a settlement bank sends it."
      properties:
        member: {type: string}
        currency: {type: string}
    SettleDeposit:
      type: object
      description: "Carries out the result of a complaint about a deposit, releases the months that a subscription has run, or pays out the rest after the term. The rules say who gets what."
      properties:
        order: {type: string}
    SettleOrder:
      type: object
      properties:
        order: {type: string}
    SettlementPart:
      type: object
      description: "One payee's part of a settlement."
      required: [part, organisation, amount]
      properties:
        part: {$ref: "#/components/schemas/SplitPart"}
        organisation: {type: string}
        amount: {$ref: "#/components/schemas/Amount"}
    ShareRevenue:
      type: object
      description: "The holder of a cooperation's licence declares revenue and pays the agreed share of it."
      properties:
        agreement: {type: string}
        reference: {type: string, description: "unique per sender"}
        revenue: {$ref: "#/components/schemas/Money"}
        evidence: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the accounts"}
    SignAgreement:
      type: object
      properties:
        agreement: {type: string}
    SignDraft:
      type: object
      properties:
        draft: {type: string, description: "id from the receipt"}
        content: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the encoded SubmitDraft: what the signer has read"}
    SourceClass:
      type: string
      description: "PUBLIC_DATA: 公共数据 · ENTERPRISE_DATA: 企业数据 · PERSONAL_DATA: 个人数据"
      enum: [SOURCE_CLASS_UNSPECIFIED, PUBLIC_DATA, ENTERPRISE_DATA, PERSONAL_DATA]
    SourceRecord:
      type: object
      description: "grant-source/<asset>: what the buyers of products need to know about one of their sources."
      required: [pledged_until_ms, owners_max, number, changed_ms, seller, earlier_ms, pledged_ms, buyer]
      properties:
        pledged_until_ms: {$ref: "#/components/schemas/Number64", description: "until then, the owners do not take the asset from the products that were sold"}
        owners_max: {type: integer, format: int64, minimum: 0, description: "more owners would make such a product unsaleable"}
        number: {$ref: "#/components/schemas/Number64", description: "counts the changes of control and of the asset's own source grants"}
        changed_ms: {$ref: "#/components/schemas/Number64"}
        seller: {type: string, description: "the last change concerns only the products of this owner, which gave up control"}
        earlier_ms: {$ref: "#/components/schemas/Number64"}
        pledged_ms: {$ref: "#/components/schemas/Number64", description: "when the pledge last grew"}
        buyer: {type: string, description: "of all those products; empty once there have been several"}
    Split:
      type: object
      description: "Also the record \"listing-split/<listing>\". That exists if the listing's split covers calls or uses, or if the ledger rounded an owner's share up."
      required: [shares, seller, owners]
      properties:
        shares: {type: array, items: {$ref: "#/components/schemas/SplitShare"}, description: "sum 10,000; a share without an organisation goes to `owners`"}
        seller: {type: string, description: "bears the rounding"}
        owners: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}}
    SplitPart:
      type: string
      enum: [SPLIT_PART_UNSPECIFIED, TAX, EXCHANGE_FEE, SERVICE_FEE, OPERATOR, OWNER]
    SplitShare:
      type: object
      properties:
        part: {$ref: "#/components/schemas/SplitPart"}
        organisation: {type: string}
        basis_points: {type: integer, format: int64, minimum: 0}
    Stage:
      type: string
      description: "五阶段 · LICENSED: 授权许可 · AGGREGATED: 整合汇集 · PROCESSED: 处理加工 · TRADED: 交换或交易 · APPLIED: 应用与发布"
      enum: [STAGE_UNSPECIFIED, REGISTERED, LICENSED, AGGREGATED, PROCESSED, TRADED, APPLIED]
    StakesRecord:
      type: object
      description: "stakes/<company>: exists once the company has passed on a share."
      required: [owners]
      properties:
        owners: {type: array, items: {$ref: "#/components/schemas/OwnershipShare"}, description: "ascending organisation, sum 10,000"}
    StandingWithdrawal:
      type: object
      description: "A withdrawal of consent that no office has overruled."
      required: [statement, number, time_ms]
      properties:
        statement: {type: string}
        number: {$ref: "#/components/schemas/Number64", description: "TwinsRecord.withdrawals when it was counted"}
        time_ms: {$ref: "#/components/schemas/Number64"}
    StatementIndexRecord:
      type: object
      description: "statements/<form>/<subject>[/<digest of key>]: statements that nobody has ended, replaced or closed, oldest first."
      required: [marks]
      properties:
        marks: {type: array, items: {$ref: "#/components/schemas/StatementMark"}}
    StatementLinkRecord:
      type: object
      description: "statement-of/<subject>/<id>: every statement ever made about a subject. statement-due/<addressee, or \"-\" for none>/<id>: questions that nobody has closed or ended."
      required: [statement, form]
      properties:
        statement: {type: string}
        form: {type: string}
    StatementMark:
      type: object
      description: "What a gate needs to know of a statement."
      required: [id, signer, negative, valid_until_ms, due_ms, asset_version]
      properties:
        id: {type: string}
        signer: {type: string}
        negative: {type: boolean}
        valid_until_ms: {$ref: "#/components/schemas/Number64"}
        due_ms: {$ref: "#/components/schemas/Number64"}
        asset_version: {$ref: "#/components/schemas/Hex"}
    StatementRecord:
      type: object
      description: "statement/<id>"
      required: [id, signer, made_ms, form_version, key, sector, asset, asset_version, asker, answered_by, answered_ms, answer, decision, ended_ms, ended_by, end_reason, successor]
      properties:
        id: {type: string}
        signer: {type: string}
        terms: {$ref: "#/components/schemas/MakeStatement", description: "As signed, with subject, valid_until_ms (0: no end) and due_ms (0: no question) filled in."}
        made_ms: {$ref: "#/components/schemas/Number64"}
        form_version: {$ref: "#/components/schemas/Number64"}
        key: {type: string, description: "the value of the form's key field"}
        sector: {type: string, description: "of the subject, or else the value of a field named \"sector\""}
        asset: {type: string, description: "of the subject, if it has one"}
        asset_version: {$ref: "#/components/schemas/Hex", description: "set when a change of the asset's content ends the statement"}
        asker: {type: string, description: "who signed the statement that this one answers"}
        answer_rule: {$ref: "#/components/schemas/AnswerRule", description: "as the form had it when the question was asked"}
        answered_by: {type: array, items: {type: string}, description: "strictly ascending"}
        answered_ms: {$ref: "#/components/schemas/Number64", description: "when the question was closed"}
        answer: {type: string, description: "the statement that closed it"}
        decision: {type: string, description: "the statement that decided it"}
        ended_ms: {$ref: "#/components/schemas/Number64"}
        ended_by: {type: string}
        end_reason: {type: string}
        successor: {type: string, description: "the statement that replaced or ended it"}
    StopAppeal:
      type: object
      required: [by, stop, reason, evidence, time_ms, decide_by_ms]
      properties:
        by: {type: string}
        stop: {type: string, description: "as AppealStop named it"}
        reason: {type: string}
        evidence: {$ref: "#/components/schemas/Hex"}
        time_ms: {$ref: "#/components/schemas/Number64"}
        decide_by_ms: {$ref: "#/components/schemas/Number64"}
    StopCaseRecord:
      type: object
      description: "stop-case/<subject>/<form or kind of stop>/<signer, or \"-\" for any office>: all such stops share one term and one appeal, so that signing a stop again gains no time."
      required: [since_ms, ends_ms, released_ms, lapsed_ms, upheld_ms, upheld_until_ms, pause_until_ms]
      properties:
        since_ms: {$ref: "#/components/schemas/Number64", description: "when the running term began"}
        ends_ms: {$ref: "#/components/schemas/Number64", description: "the stops lapse here unless they are upheld; 0: no term is running"}
        released_ms: {$ref: "#/components/schemas/Number64", description: "when the latest of them ended or will end without a decision; 0: not known yet"}
        lapsed_ms: {$ref: "#/components/schemas/Number64", description: "stops made before this time have lapsed"}
        upheld_ms: {$ref: "#/components/schemas/Number64", description: "stops made up to this time were upheld …"}
        upheld_until_ms: {$ref: "#/components/schemas/Number64", description: "… and last until this one"}
        pause_until_ms: {$ref: "#/components/schemas/Number64", description: "after an overruled stop, the signer cannot repeat it alone before this time"}
        appeal: {$ref: "#/components/schemas/StopAppeal", description: "while it is undecided"}
        decision: {$ref: "#/components/schemas/StopDecision", description: "the latest"}
    StopDecision:
      type: object
      required: [by, upheld, reason, time_ms]
      properties:
        by: {type: string}
        upheld: {type: boolean}
        reason: {type: string}
        time_ms: {$ref: "#/components/schemas/Number64"}
    StopWatchRecord:
      type: object
      description: "stop-watch/<subject>: exists once a statement has stopped the asset, the organisation, or an asset of the organisation. A sale looks for stops only if its seller has this record."
      required: [since_ms, answers]
      properties:
        since_ms: {$ref: "#/components/schemas/Number64"}
        answers: {type: array, items: {$ref: "#/components/schemas/PendingAnswer"}}
    StopsRecord:
      type: object
      description: "stops/asset/<code>, stops/organisation/<id>"
      required: [stops]
      properties:
        stops: {type: array, items: {$ref: "#/components/schemas/UseStop"}, description: "ascending, without overlap"}
    SubmitBid:
      type: object
      properties:
        tender: {type: string}
        commitment: {$ref: "#/components/schemas/Hex", description: "to the RevealBid that will follow: ledger/model/bid_commitment.h"}
    SubmitDraft:
      type: object
      description: "Operations that several organisations sign over days, longer than a transaction stays valid (D4). They are done, all or none, when the last of the signers has signed."
      properties:
        reference: {type: string, description: "unique per sender"}
        signers: {type: array, items: {type: string}, description: "besides the sender, strictly ascending"}
        operations: {type: array, items: {$ref: "#/components/schemas/Operation"}, description: "as if the sender sent them; no drafts among them"}
        expires_ms: {$ref: "#/components/schemas/Number64"}
    SubmitProposal:
      type: object
      properties:
        reference: {type: string, description: "unique per sender"}
        reason: {type: string}
        voting_ends_ms: {$ref: "#/components/schemas/Number64"}
        set_rule_parameter: {$ref: "#/components/schemas/SetRuleParameter", description: "Exactly one of these is set: what the leading group shall enact."}
        grant_role: {$ref: "#/components/schemas/GrantRole"}
        revoke_role: {$ref: "#/components/schemas/RevokeRole"}
        admit_node: {$ref: "#/components/schemas/AdmitNode"}
        remove_node: {$ref: "#/components/schemas/RemoveNode"}
        set_validators: {$ref: "#/components/schemas/SetValidators"}
        upgrade_rules: {$ref: "#/components/schemas/UpgradeRules"}
        set_rule_row: {$ref: "#/components/schemas/SetRuleRow"}
        set_holidays: {$ref: "#/components/schemas/SetHolidays"}
    SuccessionRecord:
      type: object
      description: "succession/<asset>"
      required: [handovers]
      properties:
        handovers: {type: array, items: {$ref: "#/components/schemas/SeriesHandover"}, description: "oldest first"}
    SupplyRecord:
      type: object
      description: "\"supply/<currency>\""
      required: [issued, redeemed]
      properties:
        issued: {$ref: "#/components/schemas/Amount"}
        redeemed: {$ref: "#/components/schemas/Amount"}
    TeamKeyRecord:
      type: object
      description: "\"team-key/<hex of key id>\": stands beside the KeyRecord at \"delivery-key/<hex of key id>\", also after a revocation."
      required: [organisation, label, powers, daily, since_ms, day, spent]
      properties:
        organisation: {type: string}
        label: {type: string}
        powers: {type: array, items: {$ref: "#/components/schemas/Power"}}
        daily: {type: array, items: {$ref: "#/components/schemas/Money"}}
        since_ms: {$ref: "#/components/schemas/Number64"}
        day: {$ref: "#/components/schemas/Number64", description: "of its latest payment, in days since 1970 in Beijing"}
        spent: {type: array, items: {$ref: "#/components/schemas/Money"}, description: "on that day"}
    TenderRecord:
      type: object
      description: "\"tender/<id>\""
      required: [organiser, opened_ms, status, bids, winner, franchise, reason]
      properties:
        terms: {$ref: "#/components/schemas/OpenTender"}
        organiser: {type: string}
        opened_ms: {$ref: "#/components/schemas/Number64"}
        status: {$ref: "#/components/schemas/TenderStatus"}
        bids: {type: integer, format: int64, minimum: 0}
        winner: {type: string}
        franchise: {type: string}
        reason: {type: string}
    TenderStatus:
      type: string
      enum: [TENDER_STATUS_UNSPECIFIED, TENDER_OPEN, TENDER_AWARDED, TENDER_CANCELLED]
    Text:
      type: object
      properties:
        zh: {type: string}
        en: {type: string}
    TradeOwnership:
      type: object
      description: "Ownership passes from seller to buyer against money, at once."
      properties:
        asset: {type: string}
        seller: {type: string}
        buyer: {type: string, description: "empty: the source did not record who bought; always refused"}
        price: {$ref: "#/components/schemas/Money"}
        client_reference: {type: string, description: "unique per sender"}
        content: {$ref: "#/components/schemas/Hex", description: "What the buyer saw, from GET /v1/assets/{code}/sale. Without `grants`, the sale is refused if the asset changed after the buyer could have signed."}
        grants: {$ref: "#/components/schemas/Hex", description: "digest of what rests on that content"}
    TradesRecord:
      type: object
      description: "trades/<height>: exists for a block with sales or paid uses, so that each can be proven without the rest of its batch."
      required: [root, time_ms]
      properties:
        root: {$ref: "#/components/schemas/Hex", description: "RFC 6962 over the block's TradeLeaf bytes (proof.proto)"}
        time_ms: {$ref: "#/components/schemas/Number64"}
    TransferShares:
      type: object
      description: "A part of an asset or of a company passes from seller to buyer, together with what the buyer gives for it."
      properties:
        asset: {type: string, description: "exactly one of these two is set"}
        company: {type: string, description: "it holds all of its own shares until it passes some on"}
        seller: {type: string}
        buyer: {type: string}
        basis_points: {type: integer, format: int64, minimum: 0, description: "of the whole"}
        client_reference: {type: string, description: "unique per sender"}
        grants: {$ref: "#/components/schemas/Hex", description: "what the buyer saw in GET /v1/assets/{code}/sale; required once the asset has changed or has grants"}
        price: {$ref: "#/components/schemas/Money", description: "The buyer gives at least one of these. A gift names a price of 0."}
        licence: {$ref: "#/components/schemas/ContributedLicence"}
        valuation: {type: string, description: "Id of a valuation statement about the licensed asset or, for technology and patents, about the buyer."}
    Translation:
      type: object
      description: "Title and description in a language other than Chinese and English."
      properties:
        language: {type: string, description: "BCP 47"}
        title: {type: string}
        description: {type: string}
    TwinsRecord:
      type: object
      description: "What an asset shares with its twins: the assets that its owners had certified with the same content."
      required: [lead, licensed, copies, withdrawals, standing, class_of, channel_of, public_data]
      properties:
        lead: {type: string, description: "its owners own the content: the twin that was sold last. Empty without twins."}
        licensed: {type: array, items: {type: string}, description: "the twins on which rights may be running, or that have taken on more content"}
        copies: {type: array, items: {type: string}, description: "the assets that the owners consented to"}
        withdrawals: {$ref: "#/components/schemas/Number64", description: "of consent, ever"}
        standing: {type: array, items: {$ref: "#/components/schemas/StandingWithdrawal"}, description: "the latest of them, oldest first"}
        class_of: {type: string, description: "the twin whose source class binds all"}
        channel_of: {type: string, description: "the twin whose channel binds all"}
        public_data: {type: boolean, description: "the content keeps the duties of public data while it is classed as personal data"}
    UnconfirmedRecord:
      type: object
      description: "unconfirmed/<organisation>: an exchange entered this company, and no authority has seen its evidence yet."
      required: [entered_by]
      properties:
        entered_by: {type: string}
    UndeliverableRecord:
      type: object
      description: "\"undeliverable/<asset>/<seller>\": exists while the seller's server says so."
      required: [since_ms, edition]
      properties:
        since_ms: {$ref: "#/components/schemas/Number64"}
        edition: {type: integer, format: int64, minimum: 0}
    UpgradeRules:
      type: object
      description: "Adopts the next rules version (docs/reference/compatibility.md). It replaces an upgrade that is enacted but not yet in force."
      properties:
        version: {type: integer, format: int64, minimum: 0}
        activation_height: {$ref: "#/components/schemas/Number64", description: "The earliest height. The version never begins sooner than governance.activation_delay_blocks after the deciding vote."}
    UsageRecord:
      type: object
      description: "use/<grant>; of a derived asset also use/<code>, when its derivation limits the uses of all grants together"
      required: [count, first_use_ms, last_use_ms, paid]
      properties:
        count: {$ref: "#/components/schemas/Number64", description: "with all that licences sold under it, and assets derived under it, allow, if it limits them"}
        first_use_ms: {$ref: "#/components/schemas/Number64"}
        last_use_ms: {$ref: "#/components/schemas/Number64"}
        paid: {type: array, items: {$ref: "#/components/schemas/Money"}, description: "ascending currency"}
    UseStop:
      type: object
      description: "A time during which paid use was stopped."
      required: [from_ms, until_ms, sold_until_ms]
      properties:
        from_ms: {$ref: "#/components/schemas/Number64"}
        until_ms: {$ref: "#/components/schemas/Number64", description: "the largest number: until somebody decides"}
        sold_until_ms: {$ref: "#/components/schemas/Number64", description: "GrantIndexRecord.sold_until_ms when the stop began"}
    Validator:
      type: object
      required: [organisation, name, tls_key]
      properties:
        organisation: {type: string}
        name: {type: string}
        vote_key: {$ref: "#/components/schemas/PublicKey"}
        tls_key: {$ref: "#/components/schemas/Hex", description: "SHA-256 of the SubjectPublicKeyInfo"}
    VatExemptionRecord:
      type: object
      description: "vat-exemption/<listing> and vat-exemption/<organisation>. The VatRecord says 0 % for the same times."
      required: [changed_ms]
      properties:
        changed_ms: {type: array, items: {$ref: "#/components/schemas/Number64"}, description: "when the exemption began, ended, began again, and so on"}
    VatRate:
      type: object
      required: [rate_basis_points, not_included, stated_ms]
      properties:
        rate_basis_points: {type: integer, format: int64, minimum: 0}
        not_included: {type: boolean}
        stated_ms: {$ref: "#/components/schemas/Number64"}
    VatRecord:
      type: object
      description: "vat/<listing> and vat/<organisation>. Earlier rates stay, because they hold for the sales of their time."
      required: [rates]
      properties:
        rates: {type: array, items: {$ref: "#/components/schemas/VatRate"}, description: "the oldest first"}
    VisibleOperation:
      type: object
      description: "An Operation whose one member is null when the caller may not see it"
      properties:
        register_organisation: {oneOf: [{$ref: "#/components/schemas/RegisterOrganisation"}, {type: "null"}]}
        claim_organisation: {oneOf: [{$ref: "#/components/schemas/ClaimOrganisation"}, {type: "null"}]}
        add_key: {oneOf: [{$ref: "#/components/schemas/AddKey"}, {type: "null"}]}
        revoke_key: {oneOf: [{$ref: "#/components/schemas/RevokeKey"}, {type: "null"}]}
        grant_role: {oneOf: [{$ref: "#/components/schemas/GrantRole"}, {type: "null"}]}
        revoke_role: {oneOf: [{$ref: "#/components/schemas/RevokeRole"}, {type: "null"}]}
        set_threshold: {oneOf: [{$ref: "#/components/schemas/SetThreshold"}, {type: "null"}]}
        confirm_organisation: {oneOf: [{$ref: "#/components/schemas/ConfirmOrganisation"}, {type: "null"}]}
        approve_pilot_sector: {oneOf: [{$ref: "#/components/schemas/ApprovePilotSector"}, {type: "null"}]}
        submit_proposal: {oneOf: [{$ref: "#/components/schemas/SubmitProposal"}, {type: "null"}]}
        cast_vote: {oneOf: [{$ref: "#/components/schemas/CastVote"}, {type: "null"}]}
        open_tender: {oneOf: [{$ref: "#/components/schemas/OpenTender"}, {type: "null"}]}
        submit_bid: {oneOf: [{$ref: "#/components/schemas/SubmitBid"}, {type: "null"}]}
        reveal_bid: {oneOf: [{$ref: "#/components/schemas/RevealBid"}, {type: "null"}]}
        award_tender: {oneOf: [{$ref: "#/components/schemas/AwardTender"}, {type: "null"}]}
        cancel_tender: {oneOf: [{$ref: "#/components/schemas/CancelTender"}, {type: "null"}]}
        issue_money: {oneOf: [{$ref: "#/components/schemas/IssueMoney"}, {type: "null"}]}
        redeem_money: {oneOf: [{$ref: "#/components/schemas/RedeemMoney"}, {type: "null"}]}
        grant_mandate: {oneOf: [{$ref: "#/components/schemas/GrantMandate"}, {type: "null"}]}
        revoke_mandate: {oneOf: [{$ref: "#/components/schemas/RevokeMandate"}, {type: "null"}]}
        freeze: {oneOf: [{$ref: "#/components/schemas/Freeze"}, {type: "null"}]}
        lift_freeze: {oneOf: [{$ref: "#/components/schemas/LiftFreeze"}, {type: "null"}]}
        ratify_freeze: {oneOf: [{$ref: "#/components/schemas/RatifyFreeze"}, {type: "null"}]}
        add_node_key: {oneOf: [{$ref: "#/components/schemas/AddNodeKey"}, {type: "null"}]}
        revoke_node_key: {oneOf: [{$ref: "#/components/schemas/RevokeNodeKey"}, {type: "null"}]}
        replace_vote_key: {oneOf: [{$ref: "#/components/schemas/ReplaceVoteKey"}, {type: "null"}]}
        report_readiness: {oneOf: [{$ref: "#/components/schemas/ReportReadiness"}, {type: "null"}]}
        change_node_address: {oneOf: [{$ref: "#/components/schemas/ChangeNodeAddress"}, {type: "null"}]}
        restart_ledger: {oneOf: [{$ref: "#/components/schemas/RestartLedger"}, {type: "null"}]}
        submit_draft: {oneOf: [{$ref: "#/components/schemas/SubmitDraft"}, {type: "null"}]}
        sign_draft: {oneOf: [{$ref: "#/components/schemas/SignDraft"}, {type: "null"}]}
        cancel_draft: {oneOf: [{$ref: "#/components/schemas/CancelDraft"}, {type: "null"}]}
        register_asset: {oneOf: [{$ref: "#/components/schemas/RegisterAsset"}, {type: "null"}]}
        object_to_asset: {oneOf: [{$ref: "#/components/schemas/ObjectToAsset"}, {type: "null"}]}
        resolve_objection: {oneOf: [{$ref: "#/components/schemas/ResolveObjection"}, {type: "null"}]}
        certify_asset: {oneOf: [{$ref: "#/components/schemas/CertifyAsset"}, {type: "null"}]}
        review_grading: {oneOf: [{$ref: "#/components/schemas/ReviewGrading"}, {type: "null"}]}
        change_asset_status: {oneOf: [{$ref: "#/components/schemas/ChangeAssetStatus"}, {type: "null"}]}
        appeal_objection: {oneOf: [{$ref: "#/components/schemas/AppealObjection"}, {type: "null"}]}
        amend_asset: {oneOf: [{$ref: "#/components/schemas/AmendAsset"}, {type: "null"}]}
        grant_right: {oneOf: [{$ref: "#/components/schemas/GrantRight"}, {type: "null"}]}
        revoke_right: {oneOf: [{$ref: "#/components/schemas/RevokeRight"}, {type: "null"}]}
        record_use: {oneOf: [{$ref: "#/components/schemas/RecordUse"}, {type: "null"}]}
        license_asset: {oneOf: [{$ref: "#/components/schemas/LicenseAsset"}, {type: "null"}]}
        aggregate_assets: {oneOf: [{$ref: "#/components/schemas/AggregateAssets"}, {type: "null"}]}
        process_asset: {oneOf: [{$ref: "#/components/schemas/ProcessAsset"}, {type: "null"}]}
        declare_stage_not_needed: {oneOf: [{$ref: "#/components/schemas/DeclareStageNotNeeded"}, {type: "null"}]}
        record_review: {oneOf: [{$ref: "#/components/schemas/RecordReview"}, {type: "null"}]}
        create_listing: {oneOf: [{$ref: "#/components/schemas/CreateListing"}, {type: "null"}]}
        change_listing: {oneOf: [{$ref: "#/components/schemas/ChangeListing"}, {type: "null"}]}
        negotiate: {oneOf: [{$ref: "#/components/schemas/Negotiate"}, {type: "null"}]}
        place_order: {oneOf: [{$ref: "#/components/schemas/PlaceOrder"}, {type: "null"}]}
        deliver: {oneOf: [{$ref: "#/components/schemas/Deliver"}, {type: "null"}]}
        accept_delivery: {oneOf: [{$ref: "#/components/schemas/AcceptDelivery"}, {type: "null"}]}
        complain: {oneOf: [{$ref: "#/components/schemas/Complain"}, {type: "null"}]}
        resolve_complaint: {oneOf: [{$ref: "#/components/schemas/ResolveComplaint"}, {type: "null"}]}
        cancel_order: {oneOf: [{$ref: "#/components/schemas/CancelOrder"}, {type: "null"}]}
        settle_order: {oneOf: [{$ref: "#/components/schemas/SettleOrder"}, {type: "null"}]}
        record_collection: {oneOf: [{$ref: "#/components/schemas/RecordCollection"}, {type: "null"}]}
        record_application: {oneOf: [{$ref: "#/components/schemas/RecordApplication"}, {type: "null"}]}
        issue_voucher: {oneOf: [{$ref: "#/components/schemas/IssueVoucher"}, {type: "null"}]}
        trade_ownership: {oneOf: [{$ref: "#/components/schemas/TradeOwnership"}, {type: "null"}]}
        order_ownership: {oneOf: [{$ref: "#/components/schemas/OrderOwnership"}, {type: "null"}]}
        propose_agreement: {oneOf: [{$ref: "#/components/schemas/ProposeAgreement"}, {type: "null"}]}
        sign_agreement: {oneOf: [{$ref: "#/components/schemas/SignAgreement"}, {type: "null"}]}
        change_agreement: {oneOf: [{$ref: "#/components/schemas/ChangeAgreement"}, {type: "null"}]}
        share_revenue: {oneOf: [{$ref: "#/components/schemas/ShareRevenue"}, {type: "null"}]}
        make_counter_entry: {oneOf: [{$ref: "#/components/schemas/MakeCounterEntry"}, {type: "null"}]}
        transfer_shares: {oneOf: [{$ref: "#/components/schemas/TransferShares"}, {type: "null"}]}
        set_channel: {oneOf: [{$ref: "#/components/schemas/SetChannel"}, {type: "null"}]}
        make_statement: {oneOf: [{$ref: "#/components/schemas/MakeStatement"}, {type: "null"}]}
        end_statement: {oneOf: [{$ref: "#/components/schemas/EndStatement"}, {type: "null"}]}
        appeal_stop: {oneOf: [{$ref: "#/components/schemas/AppealStop"}, {type: "null"}]}
        decide_stop: {oneOf: [{$ref: "#/components/schemas/DecideStop"}, {type: "null"}]}
        revise_dataset: {oneOf: [{$ref: "#/components/schemas/ReviseDataset"}, {type: "null"}]}
        separate_asset: {oneOf: [{$ref: "#/components/schemas/SeparateAsset"}, {type: "null"}]}
        add_delivery_key: {oneOf: [{$ref: "#/components/schemas/AddDeliveryKey"}, {type: "null"}]}
        publish_service: {oneOf: [{$ref: "#/components/schemas/PublishService"}, {type: "null"}]}
        offer_hosting: {oneOf: [{$ref: "#/components/schemas/OfferHosting"}, {type: "null"}]}
        host_asset: {oneOf: [{$ref: "#/components/schemas/HostAsset"}, {type: "null"}]}
        end_hosting: {oneOf: [{$ref: "#/components/schemas/EndHosting"}, {type: "null"}]}
        add_team_key: {oneOf: [{$ref: "#/components/schemas/AddTeamKey"}, {type: "null"}]}
        change_team_key: {oneOf: [{$ref: "#/components/schemas/ChangeTeamKey"}, {type: "null"}]}
        keep_commitments: {oneOf: [{$ref: "#/components/schemas/KeepCommitments"}, {type: "null"}]}
        rename_organisation: {oneOf: [{$ref: "#/components/schemas/RenameOrganisation"}, {type: "null"}]}
        confirm_copy: {oneOf: [{$ref: "#/components/schemas/ConfirmCopy"}, {type: "null"}]}
        release_key: {oneOf: [{$ref: "#/components/schemas/ReleaseKey"}, {type: "null"}]}
        prove_bad_chunk: {oneOf: [{$ref: "#/components/schemas/ProveBadChunk"}, {type: "null"}]}
        withdraw_complaint: {oneOf: [{$ref: "#/components/schemas/WithdrawComplaint"}, {type: "null"}]}
        refer_complaint: {oneOf: [{$ref: "#/components/schemas/ReferComplaint"}, {type: "null"}]}
        settle_deposit: {oneOf: [{$ref: "#/components/schemas/SettleDeposit"}, {type: "null"}]}
        change_edition: {oneOf: [{$ref: "#/components/schemas/ChangeEdition"}, {type: "null"}]}
        change_series: {oneOf: [{$ref: "#/components/schemas/ChangeSeries"}, {type: "null"}]}
        report_delivery: {oneOf: [{$ref: "#/components/schemas/ReportDelivery"}, {type: "null"}]}
        make_private_offer: {oneOf: [{$ref: "#/components/schemas/MakePrivateOffer"}, {type: "null"}]}
        refund_order: {oneOf: [{$ref: "#/components/schemas/RefundOrder"}, {type: "null"}]}
        open_meter: {oneOf: [{$ref: "#/components/schemas/OpenMeter"}, {type: "null"}]}
        claim_meter: {oneOf: [{$ref: "#/components/schemas/ClaimMeter"}, {type: "null"}]}
        close_meter: {oneOf: [{$ref: "#/components/schemas/CloseMeter"}, {type: "null"}]}
        open_custody: {oneOf: [{$ref: "#/components/schemas/OpenCustody"}, {type: "null"}]}
        book_line: {oneOf: [{$ref: "#/components/schemas/BookLine"}, {type: "null"}]}
        resolve_line: {oneOf: [{$ref: "#/components/schemas/ResolveLine"}, {type: "null"}]}
        register_account: {oneOf: [{$ref: "#/components/schemas/RegisterAccount"}, {type: "null"}]}
        request_payout: {oneOf: [{$ref: "#/components/schemas/RequestPayout"}, {type: "null"}]}
        file_payouts: {oneOf: [{$ref: "#/components/schemas/FilePayouts"}, {type: "null"}]}
        end_payout: {oneOf: [{$ref: "#/components/schemas/EndPayout"}, {type: "null"}]}
        close_bank_day: {oneOf: [{$ref: "#/components/schemas/CloseBankDay"}, {type: "null"}]}
        correct_credit: {oneOf: [{$ref: "#/components/schemas/CorrectCredit"}, {type: "null"}]}
        settle_debt: {oneOf: [{$ref: "#/components/schemas/SettleDebt"}, {type: "null"}]}
        set_vat: {oneOf: [{$ref: "#/components/schemas/SetVat"}, {type: "null"}]}
        record_invoice: {oneOf: [{$ref: "#/components/schemas/RecordInvoice"}, {type: "null"}]}
        void_invoice: {oneOf: [{$ref: "#/components/schemas/VoidInvoice"}, {type: "null"}]}
    VoidInvoice:
      type: object
      description: "Takes back a mistyped or cancelled invoice, for all of its months. Its number is then free again."
      properties:
        number: {type: string}
        reason: {type: string, description: "optional"}
    VoucherRecord:
      type: object
      required: [number, order, asset, buyer, seller, delivered, settled_ms, issued_ms, profile]
      properties:
        number: {type: string}
        order: {type: string}
        asset: {type: string}
        buyer: {type: string}
        seller: {type: string}
        price: {$ref: "#/components/schemas/Money"}
        delivered: {$ref: "#/components/schemas/Hex"}
        settled_ms: {$ref: "#/components/schemas/Number64"}
        issued_ms: {$ref: "#/components/schemas/Number64"}
        profile: {type: string, description: "\"demo\" or \"production\""}
    WaiverRecord:
      type: object
      description: "price-waiver/<asset>/<sample's digest, or \"open\">: the sources' grants whose owners let this out for nothing."
      required: [grants]
      properties:
        grants: {type: array, items: {type: string}, description: "ascending"}
    WasPublicRecord:
      type: object
      description: "was-public/<asset>: exists once a revision has withdrawn the asset from the public."
      required: [until_ms]
      properties:
        until_ms: {$ref: "#/components/schemas/Number64", description: "whoever paid for a licence by then may still publish what it builds"}
    WithdrawComplaint:
      type: object
      description: "The buyer takes its complaint back. A delivery then counts as accepted, and a deposit runs on."
      properties:
        order: {type: string}
    WithdrawalsRecord:
      type: object
      description: "digest-withdrawn/<content>: the withdrawals of consent by the cyber-security authority, which reach every asset with this content. content-cleared/<product>/<content>: those on its sources that came earlier in the block in which it took on this content."
      required: [statements]
      properties:
        statements: {type: array, items: {type: string}, description: "oldest first"}
    YearlySumRecord:
      type: object
      description: "statement-sum/<organisation>/<year>/<form>/<field>: ending a statement subtracts nothing."
      required: [sum]
      properties:
        sum: {$ref: "#/components/schemas/Number64"}
