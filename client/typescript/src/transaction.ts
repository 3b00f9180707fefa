// Builds and signs transactions without a node.
import { randomBytes } from "@noble/hashes/utils";
import { type Bytes, fromHex, isAscending, toHex, utf8 } from "./bytes.js";
import { decode, encode } from "./codec.js";
import { type Chain, domainMessage, hexDigest } from "./crypto/digest.js";
import type { Signer } from "./crypto/signer.js";
import { check } from "./error.js";
import type * as decoded from "./generated/decoded.js";
import type * as wire from "./generated/wire.js";

declare module "./error.js" {
  interface SanquanError {
    /** After TIMEOUT, submit this again. It takes effect at most once, and its `content` shows the references. */
    transaction?: Transaction;
  }
}

export type Operation = wire.Operation;

export interface BuildOptions {
  sender: string;
  /** ATOMIC (the default) does all operations or none. INDEPENDENT judges each on its own. */
  mode?: "ATOMIC" | "INDEPENDENT";
  /** The organisations that sign besides the sender. */
  cosigners?: string[];
  /** Five minutes from now by default, and at most an hour. `Client.build` counts them from the ledger's time. */
  validUntilMs?: number | string;
}

const BYTES_MAX = 1 << 20;
const OPERATIONS_MAX = 1000;
const SIGNATURES_MAX = 64;
export const VALIDITY_MS = 300_000;

function checkBody(chain: Chain, body: decoded.TransactionBody): void {
  const { sender, cosigners, operations } = body;
  check(body.chain_id === chain.id, "WRONG_CHAIN", `the transaction is not for chain ${chain.id}`);
  check(
    [sender, ...cosigners].every((id) => id && utf8(id).length <= 64),
    "MISSING_FIELD",
    "each signer needs an id of 1 to 64 bytes",
  );
  check(
    isAscending(cosigners) && !cosigners.includes(sender),
    "DUPLICATE_SIGNER",
    "cosigners must be sorted and exclude the sender",
  );
  check(body.nonce.length === 32, "BAD_LENGTH", "the nonce must have 16 bytes");
  check(
    body.mode === "ATOMIC" || body.mode === "INDEPENDENT",
    "MISSING_FIELD",
    "the mode must be ATOMIC or INDEPENDENT",
  );
  check(
    operations.length > 0 && operations.every((one) => Object.keys(one).length > 0),
    "MISSING_FIELD",
    "an operation is missing",
  );
  check(
    operations.length <= OPERATIONS_MAX && cosigners.length < SIGNATURES_MAX,
    "TRANSACTION_TOO_LARGE",
    "a transaction has at most 1,000 operations and 63 cosigners; split it",
  );
}

function checkSignatures(signatures: decoded.Signature[]): void {
  check(signatures.length <= SIGNATURES_MAX, "TRANSACTION_TOO_LARGE", "a transaction has at most 64 signatures");
  check(
    signatures.every(({ key_id, signature }) => key_id.length === 32 && signature && signature.length <= 256),
    "BAD_LENGTH",
    "a key id has 16 bytes, and a signature 1 to 128",
  );
  check(isAscending(signatures.map((one) => one.key_id)), "DUPLICATE_SIGNER", "signatures must be sorted by key id");
}

/** The ledger executes a transaction once, however often it is submitted. Building it again makes a different one. */
export class Transaction {
  readonly id: string;
  /** The bytes that each signature covers. */
  readonly message: Uint8Array;
  /** Decoded from `body`: show this to the person who signs. */
  readonly content: decoded.TransactionBody;

  constructor(
    readonly chain: Chain,
    readonly body: Uint8Array,
    readonly signatures: decoded.Signature[] = [],
  ) {
    this.content = decode("TransactionBody", body, BYTES_MAX);
    checkBody(chain, this.content);
    checkSignatures(signatures);
    this.message = domainMessage("transaction", chain, body);
    this.id = hexDigest(chain.hash, this.message);
  }

  static build(chain: Chain, operations: Operation[], options: BuildOptions): Transaction {
    return new Transaction(
      chain,
      encode("TransactionBody", {
        chain_id: chain.id,
        sender: options.sender,
        nonce: toHex(randomBytes(16)),
        valid_until_ms: String(options.validUntilMs ?? Date.now() + VALIDITY_MS),
        mode: options.mode ?? "ATOMIC",
        operations,
        cosigners: [...new Set(options.cosigners)].filter((id) => id !== options.sender).sort(),
      }),
    );
  }

  static fromBytes(chain: Chain, bytes: Bytes): Transaction {
    const { body, signatures } = decode("SignedTransaction", bytes, BYTES_MAX);
    return new Transaction(chain, fromHex(body), signatures);
  }

  /** Reads a file of `sanquan sign`. */
  static fromText(chain: Chain, text: string): Transaction {
    return Transaction.fromBytes(chain, text.trim());
  }

  /** A copy that also carries the signatures of these keys. */
  async sign(...signers: Signer[]): Promise<Transaction> {
    const all = new Map(this.signatures.map((one) => [one.key_id, one]));
    for (const signer of signers)
      all.set(signer.id, { key_id: signer.id, signature: toHex(await signer.sign(this.message)) });
    return new Transaction(
      this.chain,
      this.body,
      [...all.values()].sort((a, b) => (a.key_id < b.key_id ? -1 : 1)),
    );
  }

  toJSON(): decoded.SignedTransaction {
    return { body: toHex(this.body), signatures: this.signatures };
  }

  toBytes(): Uint8Array {
    return encode("SignedTransaction", this.toJSON());
  }

  /** The file that `sanquan sign` and `sanquan submit` read, once it has a signature. */
  toText(): string {
    return `${toHex(this.toBytes())}\n`;
  }
}
