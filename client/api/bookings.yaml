# What a bank's answer to a request for money reads of /v1/journal?kind=issue and ?kind=redemption.
components:
  schemas:
    BookingRow:
      type: object
      x-row: true
      required: [time]
      properties:
        time: {type: integer}
        sender: {type: string}
        detail: {type: string}
        amount: {type: string}
        currency: {type: string}
