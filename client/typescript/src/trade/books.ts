// `client.books`: an organisation's month and its invoices, as tables that the node computes.
import type * as api from "../generated/answers.js";
import type { Outcome } from "../http/answers.js";
import type { Price } from "./money.js";
import type { Session } from "./session.js";
import { vatOperation } from "./vat.js";

export type BookTable = Pick<api.Table, "name" | "zh" | "columns"> & {
  rows: Record<string, string | string[] | undefined>[];
};

export type Book = Pick<api.Tables, "time_ms" | "names" | "currencies" | "next_cursor"> & { tables: BookTable[] };

export interface Invoice {
  number: string;
  customer: string;
  /** Of the payments or refunds, as in "2026-12". */
  month: string;
  /** With VAT. It is positive for a credit note too. */
  total: Price;
  creditNote?: boolean;
  /** The sales that it covers; the month's oldest by default. Also "prepaid:ORDER" or "reverses:NUMBER". */
  sales?: string[];
}

interface BookOptions {
  /** Adds the table `prepaid`, and rounds included VAT once for each invoice. */
  asIssued?: boolean;
}

/** Every page has all tables, each with its next rows. */
export async function joinPages(load: (cursor?: string) => Promise<Book>): Promise<Book> {
  const book = await load();
  while (book.next_cursor) {
    const page = await load(book.next_cursor);
    for (const table of book.tables) {
      table.rows = table.rows.concat(page.tables.find(({ name }) => name === table.name)?.rows ?? []);
    }
    Object.assign(book.names, page.names);
    Object.assign(book.currencies, page.currencies);
    book.next_cursor = page.next_cursor;
  }
  return book;
}

export class Books {
  constructor(private readonly session: Session) {}

  /** Balances, statement and invoices of a month such as "2026-12", in Beijing time; the running one by default. */
  month(month?: string, { asIssued }: BookOptions = {}): Promise<Book> {
    return joinPages((cursor) => this.session.get("/v1/books/month", { month, as_issued: asIssued, cursor }));
  }

  /** What you must invoice and what you should receive, in the `months` that end with this one. */
  invoices(month?: string, { months, asIssued }: BookOptions & { months?: number } = {}): Promise<Book> {
    return joinPages((cursor) =>
      this.session.get("/v1/books/invoices", { month, months, as_issued: asIssued, cursor }),
    );
  }

  /** Notes an invoice that the tax system has issued. A repeat is refused with INVOICE_RECORDED. */
  async recordInvoice({ total, creditNote, ...terms }: Invoice): Promise<Outcome> {
    await this.session.requireEditions("invoices");
    const money = (await this.session.money(total)).toJSON();
    return this.session.send({ record_invoice: { ...terms, total: money, credit_note: creditNote } });
  }

  async voidInvoice(number: string, reason?: string): Promise<Outcome> {
    await this.session.requireEditions("invoices");
    return this.session.send({ void_invoice: { number, reason } });
  }

  /** In basis points. It is included in all your income that has no rate of its own. */
  async setUsualVat(rate: number | "exempt"): Promise<Outcome> {
    await this.session.requireEditions("VAT rates");
    return this.session.send(vatOperation(rate === "exempt" ? { rate: 0, exempt: true } : { rate }));
  }
}
