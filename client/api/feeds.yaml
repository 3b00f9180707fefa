# What client/notices reads of the rows of /v1/waiting, /v1/alerts and /v1/journal, and what client/mirror checks in the last.
components:
  schemas:
    FeedRow:
      type: object
      x-row: true
      required: [id]
      properties:
        id: {type: string}
        kind: {type: string}
        kind_zh: {type: string}
        operation: {type: string}
        subject: {type: string}
        sentence: {type: string}
        sentence_zh: {type: string}
        about: {type: string}
        about_zh: {type: string}
        asset: {type: string}
        party: {type: string}
        seller: {type: string}
        buyer: {type: string}
        reference: {type: string}
        currency: {type: string}
        amount: {type: string}
        compared: {type: string}
        threshold: {type: string}
        late: {type: string}
        command: {type: string}
        time: {type: integer}
        deadline: {type: integer}
        parties: {type: array, items: {type: string}}
        movements:
          type: array
          items:
            title: FeedMovement
            type: object
            required: [party, amount]
            properties:
              party: {type: string}
              amount: {type: string}
    MirroredRow:
      type: object
      x-row: true
      required: [height]
      properties:
        height: {type: integer}
        hidden: {type: array, items: {type: string}}
