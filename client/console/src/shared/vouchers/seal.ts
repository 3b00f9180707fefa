// The seal of a page, as in client/cli/proofs/paper_seal.cc: a member's signature of every byte before the last line.
import {
  claimedGenesis,
  type decoded,
  digest,
  domainMessage,
  keyId,
  type PublicKey,
  type Signer,
  type Trusted,
  verifySignature,
  verifyVoucher,
} from '@sanquan/client';
import { base64 } from './case-file';

export type SignerVouchers = { organisation: Uint8Array; key: Uint8Array };
export type PaperSigner = ReturnType<typeof verifySigner>;

const part = (name: string, bytes: Uint8Array) => `<div hidden data-${name}="${base64(bytes)}"></div>\n`;
const readPart = (page: string, name: string) =>
  Uint8Array.from(atob(new RegExp(`data-${name}="([^"]*)`).exec(page)?.[1] ?? ''), (letter) => letter.charCodeAt(0));

/** The vouchers have verified, so the chain that they name is the trusted one. */
const message = (vouchers: SignerVouchers, key: PublicKey, page: Uint8Array) =>
  domainMessage(
    'paper',
    { id: claimedGenesis(vouchers.key) },
    digest(key.algorithm === 'SM2' ? 'sm3' : 'sha256', page),
  );

function insist(holds: boolean): void {
  if (!holds) throw Object.assign(new Error('this is not the proof that was signed'), { code: 'PROOF_INVALID' });
}

/** Throws unless the key was the organisation's and in force. */
export function verifySigner(vouchers: SignerVouchers, trusted: Trusted) {
  const named = verifyVoucher(vouchers.organisation, trusted).fact;
  const basis = verifyVoucher(vouchers.key, trusted);
  insist(named.kind === 'held' && basis.fact.kind === 'held' && /^(delivery-)?key\//.test(basis.fact.key ?? ''));
  const record = basis.fact.value as decoded.KeyRecord;
  const time = Number(basis.fact.time_ms);
  insist(named.key === `organisation/${record.organisation}` && !Number(record.revoked_ms));
  insist(Number(record.valid_from_ms) <= time && time < (Number(record.valid_until_ms) || Infinity));
  const key = record.key as PublicKey;
  const { name } = named.value as decoded.OrganisationRecord;
  return {
    id: record.organisation,
    name,
    key,
    keyId: keyId(key),
    isLimited: !basis.fact.key?.startsWith('key/'),
    basis,
  };
}

export async function sealPaper(page: string, vouchers: SignerVouchers, key: Signer): Promise<string> {
  const signed = page + part('signer', vouchers.organisation) + part('signer-key', vouchers.key);
  return signed + part('seal', await key.sign(message(vouchers, key.publicKey, new TextEncoder().encode(signed))));
}

/** Nothing for a page without a seal. Throws after any change. */
export function verifySeal(bytes: Uint8Array, trusted: Trusted): PaperSigner | undefined {
  const page = new TextDecoder().decode(bytes);
  if (!page.includes('data-seal="')) return undefined;
  const signature = readPart(page, 'seal');
  const lastLine = part('seal', signature);
  insist(page.endsWith(lastLine));
  const vouchers = { organisation: readPart(page, 'signer'), key: readPart(page, 'signer-key') };
  const signer = verifySigner(vouchers, trusted);
  insist(verifySignature(signer.key, message(vouchers, signer.key, bytes.subarray(0, -lastLine.length)), signature));
  return signer;
}
