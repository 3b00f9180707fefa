// Verifies a case file, as client/cli/proofs/case_file.cc does. docs/reference/cases.md has the format.
import {
  type decoded,
  digest,
  type HashName,
  toHex,
  type Trade,
  type Trusted,
  type VerifiedVoucher,
  verifyTrade,
  verifyVoucher,
} from '@sanquan/client';
import type { Text } from '../../frame/language';

export const CASE_BYTES_MAX = 128 << 20;
const MARK = '<div hidden data-case-';

export type CitedRow = Record<'id' | 'time' | 'transaction' | 'kind' | 'code', string> &
  Partial<Record<'kind_zh' | 'subject' | 'asset' | 'sender' | 'seller' | 'buyer' | 'currency' | 'amount', string>>;

/** What /v1/alert-cases/ID answered. */
export interface CaseAnswer {
  tables: { name: string; rows: unknown[] }[];
  names: Record<string, Text | undefined>;
  currencies: Record<string, number | undefined>;
}

export interface CaseContent {
  answer: CaseAnswer;
  /** For each row, whether a trade's voucher shows it beside its receipt. */
  isTrade: boolean[];
}

export interface VerifiedCase extends CaseContent {
  basis: VerifiedVoucher;
  seal: decoded.StatementRecord;
  signer?: Text;
}

export const caseRows = <Row = CitedRow>({ tables }: CaseAnswer, table = 'journal') =>
  (tables.find(({ name }) => name === table)?.rows ?? []) as Row[];
export const base64 = (bytes: Uint8Array) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
export const casePart = (name: string, bytes: Uint8Array) => `${MARK}${name}="${base64(bytes)}"></div>\n`;
export const caseDigest = (hash: HashName, page: Uint8Array) => toHex(digest(hash, page));

const partsOf = (page: string, name: string) =>
  Array.from(page.matchAll(new RegExp(`${MARK}${name}="([^"]*)"`, 'g')), ([, text]) =>
    Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0)),
  );

function insist(holds: unknown, why: string): asserts holds {
  if (!holds) throw Object.assign(new Error(why), { code: 'PROOF_INVALID' });
}

/** An order and its full refund have the same parties and sum as the trade, but the voucher proves neither. */
export const isTradeRow = ({ kind }: CitedRow) => ['sale', 'settlement', 'paid-use'].includes(kind);

export const showsRow = ({ asset, seller, buyer, price }: Trade, row: CitedRow) =>
  isTradeRow(row) &&
  !!seller &&
  asset === row.asset &&
  seller.id === row.seller &&
  buyer?.id === row.buyer &&
  price?.currency === row.currency &&
  (price?.amount ?? '0') === (row.amount ?? '0');

function receiptShowsRow({ receipt, height, time_ms }: VerifiedVoucher['fact'], row: CitedRow): boolean {
  const result = receipt?.results?.[Number(row.id.split('.')[2])];
  const isAccepted = !!result && !result.code && !receipt?.code;
  return (
    row.id.startsWith(`${height}.${receipt?.index ?? 0}.`) && row.time === time_ms && (row.code !== 'OK' || isAccepted)
  );
}

/** Each row needs its receipt, and each proof a row. */
export function verifyRows(page: string, trusted: Trusted): CaseContent {
  const tables = partsOf(page, 'tables');
  insist(tables.length === 1, 'the file holds no case');
  const answer: CaseAnswer = JSON.parse(new TextDecoder().decode(tables[0]));
  const facts = partsOf(page, 'receipt').map((part) => verifyVoucher(part, trusted).fact);
  const proven = partsOf(page, 'trade').map((part) => verifyTrade(part, trusted).trade);
  const receipts = new Map(facts.map((fact) => [fact.receipt?.transaction_id, fact]));
  const trades = new Map(proven.map((trade) => [trade.id, trade]));
  const [ids, used] = [new Set<string>(), new Set<object>()];
  const isTrade = caseRows(answer).map((row) => {
    const fact = receipts.get(row.transaction);
    const trade = trades.get(row.id) ?? trades.get(row.subject ?? '');
    const shown = trade && showsRow(trade, row) ? trade : undefined;
    insist(
      !ids.has(row.id) && fact?.receipt && receiptShowsRow(fact, row) && (shown || !trades.has(row.id)),
      `row ${row.id} differs from its proof`,
    );
    ids.add(row.id);
    used.add(fact).add(shown ?? fact);
    return !!shown;
  });
  insist(used.size === facts.length + proven.length, 'a proof belongs to none of the rows');
  return { answer, isTrade };
}

export function isCaseFile(bytes: Uint8Array): boolean {
  const page = new TextDecoder().decode(bytes);
  return /^\s*</.test(page) && page.includes(MARK);
}

/** The file is searched as text and never parsed as HTML, because a stranger wrote it. */
export function verifyCase(bytes: Uint8Array, trusted: Trusted): VerifiedCase {
  const altered = 'this is not the case file that was signed';
  const page = new TextDecoder().decode(bytes);
  const [seals, signers] = [partsOf(page, 'seal'), partsOf(page, 'signer')];
  insist(seals.length === 1 && signers.length === 1, altered);
  const lastLine = casePart('seal', seals[0]);
  const basis = verifyVoucher(seals[0], trusted);
  const seal = basis.fact.value as decoded.StatementRecord;
  insist(page.endsWith(lastLine) && basis.fact.kind === 'held' && basis.fact.key === `statement/${seal.id}`, altered);
  const { terms } = seal;
  const isSigned = (hash: HashName) => caseDigest(hash, bytes.subarray(0, -lastLine.length)) === terms?.evidence;
  insist(terms?.form === 'case-file' && (isSigned('sha256') || isSigned('sm3')), altered);
  const content = verifyRows(page, trusted);
  const named = verifyVoucher(signers[0], trusted).fact;
  const cases = caseRows<{ id: string }>(content.answer, 'cases');
  insist(named.kind === 'held' && named.key === `organisation/${seal.signer}`, altered);
  insist(cases.length === 1 && cases[0].id === seal.key, altered);
  insist(
    terms.values.some(({ name, value }) => name === 'rows' && value === String(content.isTrade.length)),
    altered,
  );
  return { ...content, basis, seal, signer: (named.value as decoded.OrganisationRecord).name };
}
