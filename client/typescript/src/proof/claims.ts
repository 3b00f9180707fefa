// Checks the claim of a voucher against its certified headers.
import { numberToBytesBE } from "@noble/curves/utils";
import { fromHex, isAscending, toHex, utf8 } from "../bytes.js";
import { decode } from "../codec.js";
import { type Chain, domainMessage, type HashName, hexDigest } from "../crypto/digest.js";
import { checkKey, tlsPin, verifySignature } from "../crypto/signature.js";
import { check } from "../error.js";
import type { CheckpointClaim, MerklePath, Receipt, ReceiptClaim, Voucher } from "../generated/decoded.js";
import type { Header } from "./header.js";
import { type StateFact, verifyState } from "./state.js";

export interface Claim extends Omit<StateFact, "kind"> {
  kind: "receipt" | StateFact["kind"] | "checkpoint";
  /** Refusals have receipts too. An operation took effect only if its own code and the receipt's are both 0. */
  receipt?: Receipt;
  /** A checkpoint's HEIGHT:DIGEST. */
  anchor?: string;
  /** Anybody can add a signature under any name. Compare each pin with the ledger's record of that node. */
  audits?: { node: string; tls_pin: string }[];
}

const INVALID = "PROOF_INVALID";
// The characters that ledger/base/text.cc bars from names.
const HIDDEN = /[\p{Cc}\p{Co}\p{DI}\p{NChar}\u2800\ufff0-\ufffd\u{13430}-\u{1345f}\u{1d159}]|(?! )\p{Z}|^ | $/u;

/** The Merkle root that the path leads to from the leaf. */
export function followPath(hash: HashName, leaf: string, path?: MerklePath): string {
  const { siblings = [], sides: encodedSides = "" } = path ?? {};
  const sides = fromHex(encodedSides);
  check(
    siblings.length <= 64 &&
      sides.length === siblings.length &&
      siblings.every((one, i) => one.length === 64 && sides[i] <= 1),
    INVALID,
    "a Merkle path is malformed",
  );
  return siblings.reduce(
    (node, sibling, i) => hexDigest(hash, "01", sides[i] ? sibling + node : node + sibling),
    hexDigest(hash, "00", leaf),
  );
}

function verifyReceipt({ hash }: Chain, block: Header, root: string, claim: ReceiptClaim): Claim {
  check(followPath(hash, claim.receipt, claim.path) === root, INVALID, "the receipt is not in the block");
  const receipt = decode("Receipt", claim.receipt);
  check(receipt.height === block.height, INVALID, "the receipt names another block");
  return { kind: "receipt", receipt };
}

function verifyCheckpoint(chain: Chain, block: Header, claim: CheckpointClaim): Claim {
  check(claim.audits.length <= 64, "TOO_LONG", "a checkpoint has at most 64 audit signatures");
  const message = domainMessage("checkpoint", chain, numberToBytesBE(BigInt(block.height), 8), block.digest);
  const audits = claim.audits.map(({ node, key, signature }) => {
    check(
      node && utf8(node).length <= 64 && !HIDDEN.test(node),
      "BAD_TEXT",
      "an audit node's name has 1 to 64 bytes of visible text",
    );
    check(
      verifySignature(checkKey(key), message, signature),
      INVALID,
      `the signature of audit node ${node} does not verify`,
    );
    return { node, tls_pin: tlsPin(checkKey(key)) };
  });
  check(isAscending(audits.map(({ node }) => toHex(utf8(node)))), INVALID, "audit nodes are repeated or out of order");
  check(new Set(audits.map((audit) => audit.tls_pin)).size === audits.length, INVALID, "two audit nodes share a key");
  return { kind: "checkpoint", anchor: `${block.height}:${block.digest}`, audits };
}

/** The results of a block are certified by the header after it. */
export function verifyClaim(chain: Chain, [block, next]: Header[], voucher: Voucher): Claim {
  if (voucher.receipt) return verifyReceipt(chain, block, next.receipts_root, voucher.receipt);
  if (voucher.state) return verifyState(chain.hash, next.state_root, block.height, voucher.state);
  check(voucher.checkpoint, "MISSING_FIELD", "the voucher makes no claim");
  return verifyCheckpoint(chain, block, voucher.checkpoint);
}
