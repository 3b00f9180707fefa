openapi: 3.1.0
info:
  title: What a bank's clerk reports and stores
  description: Only what the C++ client reads back. client/bank writes all of it.
  version: "1"
components:
  schemas:
    ClerkLine:
      required: [number, day, amount, name, account, text, kind, member, payout, cause, why, suggested]
      properties:
        number: {type: integer}
        day: {type: string}
        amount: {type: string}
        name: {type: string}
        account: {type: string}
        text: {type: string}
        kind: {type: string}
        member: {type: string}
        payout: {type: string}
        cause: {type: string}
        why: {type: string}
        suggested: {type: string}
        reverses: {type: integer}
        amendment: {type: string}
    ClerkLines:
      required: [currency, lines]
      properties:
        currency: {type: string}
        lines: {type: array, items: {$ref: "#/components/schemas/ClerkLine"}}
    ClerkImport:
      required: [currency, booked, balance, counts, notes, lines]
      properties:
        currency: {type: string}
        booked: {type: integer}
        balance: {type: string}
        counts: {type: object, additionalProperties: {type: integer}}
        amendments: {type: array, items: {$ref: "#/components/schemas/ClerkLine"}}
        notes: {type: array, items: {type: string}}
        lines: {type: array, items: {$ref: "#/components/schemas/ClerkLine"}}
    ClerkSigning:
      required: [currency, day]
      properties:
        currency: {type: string}
        day: {type: string}
    ClerkFiling:
      required: [file, unfinished, more, left_out, open_files]
      properties:
        file: {type: integer}
        unfinished: {type: boolean}
        more: {type: integer}
        left_out: {type: array, items: {$ref: "#/components/schemas/ClerkOmission"}}
        open_files: {type: array, items: {$ref: "#/components/schemas/ClerkOpenFile"}}
    ClerkOmission:
      required: [payout, amount, why]
      properties:
        payout: {type: string}
        amount: {type: string}
        why: {type: string}
    ClerkOpenFile:
      required: [file, count]
      properties:
        file: {type: integer}
        count: {type: integer}
    ClerkPayoutFile:
      required: [file, count, total, currency, is_copy]
      properties:
        file: {type: integer}
        count: {type: integer}
        total: {type: string}
        currency: {type: string}
        is_copy: {type: boolean}
    ClerkAccount:
      description: A member's account file, and the report of taking it
      required: [member, holder, account]
      properties:
        member: {type: string}
        bank: {type: string}
        currency: {type: string}
        holder: {type: string}
        account: {type: string}
        branch: {type: string}
        salt: {type: string}
    ClerkNote:
      description: What the private folder knows about a booked line
      required: [digest, salt, name, account, branch, remark, cause, suggested]
      properties:
        digest: {type: string}
        salt: {type: string}
        name: {type: string}
        account: {type: string}
        branch: {type: string}
        remark: {type: string}
        cause: {type: string}
        suggested: {type: string}
    ClerkSentPayout:
      required: [payout, member, account, amount]
      properties:
        payout: {type: string}
        member: {type: string}
        account: {type: string}
        amount: {$ref: "../../docs/openapi.yaml#/components/schemas/Number64"}
    ClerkResumption:
      required: [currency, day, file, filed, unmatched]
      properties:
        currency: {type: string}
        day: {type: string}
        file: {type: integer}
        filed: {type: array, items: {$ref: "#/components/schemas/ClerkSentPayout"}}
        unmatched: {type: array, items: {$ref: "#/components/schemas/ClerkSentPayout"}}
    ClerkMemo:
      description: How far an import, a filing or the writing of a file has come
      properties:
        day: {type: string}
        lines: {type: integer}
        file: {type: integer}
        mark: {type: string}
        payouts: {type: array, items: {$ref: "#/components/schemas/ClerkSentPayout"}}
        currency: {type: string}
