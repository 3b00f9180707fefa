// Checks the files that a reader drops: vouchers, checkpoints, trust files and cover sheets.
import { codeName, generateKey, verifyFile, verifySignature, type VerifiedVoucher, type wire } from '@sanquan/client';
import { t, type Text } from '../../frame/language';
import type { Receipt } from '../../frame/signing/transact';
import { CASE_BYTES_MAX, isCaseFile, type VerifiedCase, verifyCase } from './case-file';
import { readRight, rightClaim, type RightClaim } from './right';
import { verifySeal } from './seal';

const FILE_BYTES_MAX = 24 << 20; // The largest voucher, in base64.
const BUNDLED_MAX = 256;

export type Trusted = Parameters<typeof verifyFile>[1];
export type Proof = ReturnType<typeof verifyFile>;
export type Fact = VerifiedVoucher['fact'];
/** Proven records, by state key, and the proven times of blocks, by `timeKey`. */
export type Records = Map<string, unknown>;

export interface Finding {
  name: string;
  /** The first is what the file is about. Empty when any part was refused. */
  proofs: Proof[];
  cover?: boolean;
  case?: VerifiedCase;
  right?: { claim: RightClaim; vouchers: VerifiedVoucher[] };
  error?: Error & { code?: string };
}

export async function readBounded(file: File): Promise<Uint8Array> {
  if (file.size > ((await file.slice(0, 1).text()) === '<' ? CASE_BYTES_MAX : FILE_BYTES_MAX))
    throw Object.assign(new Error(t('文件过大。', 'The file is too large.')), { code: 'TOO_LONG' });
  return new Uint8Array(await file.arrayBuffer());
}

/** A cover sheet is searched as text and never parsed as HTML, because a stranger wrote it. */
function bundled(bytes: Uint8Array): Uint8Array[] {
  const sheet = new TextDecoder().decode(bytes);
  const vouchers = [];
  for (const [, base64] of /^\s*</.test(sheet) ? sheet.matchAll(/data-voucher="([^"]*)"/g) : []) {
    if (vouchers.length === BUNDLED_MAX) throw new Error(`more than ${BUNDLED_MAX} vouchers`);
    vouchers.push(Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)));
  }
  if (!vouchers.length && /^<!doctype/i.test(sheet))
    throw Object.assign(new Error('the page encloses no voucher'), { code: 'NOT_FOUND' });
  return vouchers;
}

/** Throws if the page has changed since it was sealed, or is a proof of a right whose vouchers contradict it. */
function rightIn(page: Uint8Array, proofs: Proof[], trusted: Trusted): Finding['right'] {
  const claim = rightClaim(new TextDecoder().decode(page), verifySeal(page, trusted));
  if (!claim) return undefined;
  const vouchers = proofs.flatMap((proof) => ('fact' in proof ? [proof] : []));
  const facts = vouchers.map(({ fact }) => fact);
  readRight(claim, facts);
  return { claim, vouchers };
}

/** The first signature check builds the curve's tables. That can happen while the reader looks for the file. */
export async function warmUp(): Promise<void> {
  const [key, message] = [generateKey(), new Uint8Array(1)];
  verifySignature(key.publicKey, message, await key.sign(message));
}

export async function check(file: File, trusted: Trusted): Promise<Finding> {
  try {
    const bytes = await readBounded(file);
    if (isCaseFile(bytes)) return { name: file.name, proofs: [], case: verifyCase(bytes, trusted) };
    const inside = bundled(bytes);
    const start = performance.now();
    const proofs = (inside.length ? inside : [bytes]).map((voucher) => verifyFile(voucher, trusted));
    performance.measure('verify', { start });
    const cover = inside.length > 0;
    return { name: file.name, proofs, cover, right: cover ? rightIn(bytes, proofs, trusted) : undefined };
  } catch (error) {
    return { name: file.name, proofs: [], error: error as Error };
  }
}

export const tradeOf = (proof?: Proof) => (proof && 'trade' in proof ? proof.trade : undefined);

export const timeKey = (height: string) => `#${height}`;

export function provenRecords(findings: Finding[]): Records {
  const facts = findings.flatMap(({ proofs }) => proofs).flatMap((proof) => ('fact' in proof ? [proof.fact] : []));
  const records: Records = new Map(facts.filter(({ value }) => value).map(({ key = '', value }) => [key, value]));
  for (const { kind, height, time_ms } of facts) if (kind === 'checkpoint') records.set(timeKey(height), time_ms);
  for (const trade of findings.flatMap(({ proofs }) => proofs.flatMap((proof) => tradeOf(proof) ?? []))) {
    records.set(`dataset/${trade.asset}`, { dataset: { title: trade.title } });
    for (const party of [trade.seller, trade.buyer, ...trade.payments.map(({ payee }) => payee)]) {
      if (party) records.set(`organisation/${party.id}`, { name: party.name });
    }
  }
  return records;
}

export function provenName(records: Records, key: string): Text | undefined {
  const record = records.get(key) as (wire.OrganisationRecord & wire.DatasetRecord) | undefined;
  return record?.name ?? record?.dataset?.title;
}

/** The receipt with its codes by name, as the API gives it. */
export function receiptOf({ receipt }: Fact): Receipt {
  const results = (receipt?.results ?? []).map((result) => ({ ...result, code: codeName(result.code ?? 0) }));
  return { transaction_id: receipt?.transaction_id ?? '', code: codeName(receipt?.code ?? 0), results };
}
