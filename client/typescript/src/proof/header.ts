// Block headers, and the rules that link each to its parent.
import { decode } from "../codec.js";
import { type Chain, domainDigest } from "../crypto/digest.js";
import { check } from "../error.js";
import type { BlockHeader } from "../generated/decoded.js";

export type Header = BlockHeader & { digest: string };

export const VALIDATORS_MAX = 128;
const HEADERS_MAX = 130;

export function follows(number: string, previous: string): boolean {
  return BigInt(number) === BigInt(previous) + 1n;
}

export function endsEpoch(header: Header): boolean {
  return header.validator_set !== header.next_validator_set;
}

export function decodeHeader(chain: Chain, bytes: string): Header {
  const header = decode("BlockHeader", bytes, 1024);
  const digests = [
    header.parent,
    header.transactions_root,
    header.validator_set,
    header.next_validator_set,
    header.history_root,
    header.state_root,
    header.receipts_root,
  ];
  check(
    digests.every((digest) => digest.length === 64),
    "BAD_LENGTH",
    "a digest in a header must have 32 bytes",
  );
  check(header.proposer < VALIDATORS_MAX, "BAD_ENCODING", "the proposer's index is out of range");
  check(header.chain_id === chain.id, "WRONG_CHAIN", "a header belongs to another chain");
  return { ...header, digest: domainDigest("block", chain, bytes) };
}

function isChild(header: Header, parent: Header): boolean {
  const inOrder = endsEpoch(parent)
    ? follows(header.epoch, parent.epoch) && header.view !== "0"
    : header.epoch === parent.epoch && BigInt(header.view) > BigInt(parent.view);
  return (
    inOrder &&
    header.parent === parent.digest &&
    header.validator_set === parent.next_validator_set &&
    follows(header.height, parent.height) &&
    follows(header.history_size, parent.history_size) &&
    BigInt(header.time_ms) > BigInt(parent.time_ms)
  );
}

export function verifyHeaders(chain: Chain, encoded: string[]): Header[] {
  check(
    encoded.length >= 2 && encoded.length <= HEADERS_MAX,
    "PROOF_INVALID",
    `a voucher has 2 to ${HEADERS_MAX} headers`,
  );
  const headers = encoded.map((bytes) => decodeHeader(chain, bytes));
  check(
    headers.slice(1).every((header, i) => isChild(header, headers[i])),
    "BLOCK_INVALID",
    "a header does not follow its parent",
  );
  return headers;
}
