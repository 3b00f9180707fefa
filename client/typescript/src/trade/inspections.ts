// What sellers and offices have counted in a file. This package shows their results, and `sanquan inspect` makes them.
import type * as api from "../generated/answers.js";
import { timeOf } from "./values.js";

export interface Column {
  name: string;
  /** As in Table Schema. */
  type: string;
  empty: number;
  /** ID numbers, mobile numbers, bank cards and e-mail addresses. */
  identifiers: number;
  /** Empty unless the file holds several tables. */
  sheet: string;
  description: string;
  /** The seller's reason why these identifiers are not personal. */
  explanation: string;
}

/** One signer's word about a file. A count of 0 identifiers does not mean that the data is anonymous. */
export interface Inspection {
  rows: number;
  /** In bytes. */
  size: number;
  repeatedRows: number;
  identifiers: number;
  columns: Column[];
  signer: string;
  signed: Date;
  /** Of a very wide file. */
  omittedColumns: number;
  /** An office found the seller's counts to be wrong. */
  contradicts: boolean;
  raw: api.SignedInspection;
}

/** What the ledger says about one file. It is empty before rules version 5. */
export interface Inspections {
  /** An office's result outweighs the seller's. Without one, the file is "not inspected". */
  counted?: Inspection;
  seller?: Inspection;
  office?: Inspection;
  /** Of a series' coming editions. */
  promisedColumns: Column[];
}

function readColumns(columns: api.InspectedColumn[], explanations: Record<string, string> = {}): Column[] {
  // A column may be named "constructor".
  const reasons = new Map(Object.entries(explanations));
  return columns.map(({ name, type, empty, identifiers, sheet = "", description = "" }) => {
    const explanation = reasons.get(sheet ? `${sheet}/${name}` : name) ?? "";
    return { name, type, empty, identifiers, sheet, description, explanation };
  });
}

function readInspection(raw: api.SignedInspection, explanations = raw.explanations): Inspection {
  const { rows, bytes: size, repeated_rows: repeatedRows, identifiers } = raw.result;
  const { signer, contradicts, omitted_columns: omittedColumns } = raw;
  const [columns, signed] = [readColumns(raw.result.columns, explanations), timeOf(raw.made_ms)];
  return { rows, size, repeatedRows, identifiers, columns, signer, signed, omittedColumns, contradicts, raw };
}

export function readInspections(raw?: api.FileInspections): Inspections {
  const seller = raw?.seller && readInspection(raw.seller);
  const office = raw?.office && readInspection(raw.office, raw.seller?.explanations);
  return { counted: office ?? seller, seller, office, promisedColumns: readColumns(raw?.promise?.columns ?? []) };
}
