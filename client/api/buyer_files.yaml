# The files from which a buyer's command continues. Earlier releases wrote them too, so a new member is optional.
components:
  schemas:
    SavedBudget:
      description: PROFILE/calls/BUYER/LISTING/books.json; see client/trade/call/call_budget.h.
      type: object
      required: [secret, limit, spent]
      properties:
        secret: {type: string}
        currency: {type: string}
        limit: {type: string}
        reference: {type: string}
        licences: {type: object, additionalProperties: {type: string}}
        number: {type: integer}
        meter: {type: string}
        meter_order_reference: {type: string}
        spent: {type: string}
        previous_claimed: {type: integer}
    SavedDownload:
      description: FILE.part.json; see client/trade/buy/incoming_file.h.
      type: object
      properties:
        content: {type: string}
        grant: {type: string}
        use: {type: string}
        size: {type: integer}
        salt: {type: string}
    SavedFolder:
      description: FOLDER/.sanquan-editions.json; see docs/reference/delivery-protocol.md.
      type: object
      required: [format, after, revisions]
      properties:
        format: {type: integer}
        asset: {type: string}
        after: {type: integer}
        revisions: {type: integer}
        grants: {type: array, items: {type: string}}
        have: {type: array, items: {}}
        retry: {type: array, items: {}}
        withdrawn_ms: {type: integer}
