# What client/import/trades reads of /v1/journal?kind=sale.
components:
  schemas:
    SaleRow:
      type: object
      x-row: true
      required: [id, time]
      properties:
        id: {type: string}
        time: {type: integer}
        transaction: {type: string}
        sender: {type: string}
        asset: {type: string}
        seller: {type: string}
        buyer: {type: string}
        amount: {type: string}
        currency: {type: string}
        reference: {type: string}
