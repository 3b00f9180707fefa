openapi: 3.1.0
info:
  title: The rows of the reports that banks, bookkeepers and supervisors act on
  description: Only the cells that the C++ client reads. tests/e2e/report_rows.py holds each row against the tables in its `x-tables`.
  version: "1"
components:
  schemas:
    PayInRow:
      x-row: true
      x-tables: {custody: [accounts]}
      required: [currency, bank, account_name, account_number, reference]
      properties:
        currency: {type: string}
        bank: {type: string}
        account_name: {type: string}
        account_number: {type: string}
        branch: {type: string}
        reference: {type: string}
    CustomerRow:
      x-row: true
      x-tables: {custody: [members]}
      required: [currency, member, frozen]
      properties:
        currency: {type: string}
        member: {type: string}
        frozen: {type: string, enum: ["yes", "no"]}
        account: {type: string, description: The digest in force}
        next_account: {type: string, description: While a change waits}
        next_from: {type: integer}
    PayoutStateRow:
      x-row: true
      x-tables: {custody: [payouts]}
      required: [currency, status]
      properties:
        currency: {type: string}
        member: {type: string}
        status: {type: string}
    DebtRow:
      x-row: true
      x-tables: {custody: [debts]}
      required: [member, covered]
      properties:
        member: {type: string}
        covered: {type: string, enum: ["yes", "no"]}
    WithdrawalRow:
      x-row: true
      x-tables: {custody: [payouts]}
      required: [bank, status]
      properties:
        bank: {type: string}
        status: {type: string, enum: [requested, filed, confirmed, cancelled, failed, returned]}
        sends_back: {type: integer}
    CorrectionRow:
      x-row: true
      x-tables: {custody: [corrections]}
      required: [bank, status]
      properties:
        bank: {type: string}
        status: {type: string, enum: [in-force, appealed, overruled]}
        line: {type: integer}
        appeal_before: {type: integer}
    ReconciliationRow:
      x-row: true
      x-tables: {reconciliation: [reconciliation]}
      required: [currency, item, amount]
      properties:
        currency: {type: string}
        item: {type: string, enum: [balances, escrows, deposits, meters, unlocated, payouts, waiting_in, owed, funds, surplus, shortfall]}
        amount: {type: string}
    MonthBalanceRow:
      x-row: true
      x-tables: {month: [balances]}
      required: [month, state, currency, closing, closing_height]
      properties:
        month: {type: string}
        state: {type: string, enum: [running, closed]}
        currency: {type: string}
        closing: {type: string}
        closing_height: {type: integer}
    InvoiceHeading:
      x-tables: {invoices: [to_issue, items, recorded]}
      description: The journal hides a deal's parties from its other payees, so a row may lack one
      required: [month, document, currency]
      properties:
        month: {type: string}
        document: {title: InvoiceDocument, type: string, enum: [invoice, credit-note]}
        issuer: {type: string}
        customer: {type: string}
        currency: {type: string}
    InvoiceSumRow:
      x-row: true
      x-tables: {invoices: [to_issue]}
      allOf:
        - {$ref: "#/components/schemas/InvoiceHeading"}
        - required: [missing, status]
          properties:
            missing: {type: string}
            status: {type: string, enum: [missing, partial, invoiced, excess]}
            vat: {type: string, description: Absent if some income had no rate}
            vat_rate: {type: string}
            total: {type: string}
            corrects: {type: array, items: {type: string}}
    InvoiceItemRow:
      x-row: true
      x-tables: {invoices: [items]}
      allOf:
        - {$ref: "#/components/schemas/InvoiceHeading"}
        - required: [sale, missing]
          properties:
            sale: {type: string}
            order_reference: {type: string}
            vat_rate: {type: string}
            missing: {type: string}
    RecordedInvoiceRow:
      x-row: true
      x-tables: {invoices: [recorded]}
      allOf:
        - {$ref: "#/components/schemas/InvoiceHeading"}
        - required: [number, total, status]
          properties:
            number: {type: string}
            total: {type: string}
            status: {type: string, enum: [valid, void, reversed]}
            sales: {type: array, items: {type: string}}
    CaseRow:
      x-row: true
      x-tables: {case: [cases]}
      required: [id, time, status]
      properties:
        id: {type: string}
        time: {type: integer}
        status: {type: string}
        status_zh: {type: string}
        sentence: {type: string}
        sentence_zh: {type: string}
        sector: {type: string}
        parties: {type: array, items: {type: string}}
        rows: {type: array, items: {type: string}}
    CasePowersRow:
      x-row: true
      x-tables: {case: [powers]}
      required: [close, hand_over]
      properties:
        close: {type: string}
        hand_over: {type: string}
    CaseStepRow:
      x-row: true
      x-tables: {case: [opening, steps]}
      required: [time, signer]
      properties:
        time: {type: integer}
        signer: {type: string}
        addressees: {type: array, items: {type: string}}
        reason: {type: string}
    CitedRow:
      x-row: true
      x-tables: {case: [journal]}
      required: [id, time, kind]
      properties:
        id: {type: string}
        time: {type: integer}
        transaction: {type: string}
        kind: {type: string}
        code: {type: string}
        subject: {type: string}
        asset: {type: string}
        seller: {type: string}
        buyer: {type: string}
        currency: {type: string}
        amount: {type: string}
    CitedTradeRow:
      x-row: true
      x-tables: {case: [trades]}
      required: [id]
      properties:
        id: {type: string}
        sector: {type: string}
    AlertCountRow:
      x-row: true
      x-tables: {alert-cases: [counts]}
      required: [rule, status, alerts]
      properties:
        rule: {type: string}
        rule_zh: {type: string}
        status: {type: string}
        alerts: {type: integer}
    WaitingRow:
      x-row: true
      x-tables: {waiting: [waiting]}
      required: [kind]
      properties:
        kind: {type: string}
        subject: {type: string}
    PairRow:
      x-row: true
      description: A row of the ranking of pairs, read only to suggest a command
      x-tables: {}
      required: [buyer]
      properties:
        buyer: {type: string}
        asset: {type: string}
