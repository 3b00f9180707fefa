// The errors of this package. Their codes are those of docs/reference/codes.md.
// Every module throws them, so transaction.ts and trade/money.ts declare the members that have their types.
import { CODES } from "./generated/tables.js";
import type { Outcome, Problem } from "./http/answers.js";

export class SanquanError extends Error {
  override name = "SanquanError";
  /** The HTTP status, when a node refused the request. */
  declare status?: number;
  declare problem?: Problem;
  /** Look this transaction up before you build it again. */
  declare transactionId?: string;
  /** A paid call may have been charged. Repeat it with this `id`: a new one could pay twice. */
  declare callId?: string;
  /** How long the server asks us to wait. */
  declare retryAfterMs?: number;
  /** Holds the receipt, when a rule refused an operation. */
  declare outcome?: Outcome;
  /** What that rule read, and what it would have accepted. Amounts in these texts are minor units. */
  declare facts?: Record<string, string>;
  declare wouldPass?: Record<string, string>;

  constructor(
    readonly code: string,
    message: string,
    details: Partial<SanquanError> = {},
  ) {
    super(message);
    Object.assign(this, details);
  }
}

/** No way led to the server, so nothing was sent. */
export class NotConnected extends SanquanError {
  /** What each way met. It is empty unless a web proxy is set. */
  proxyNote = "";
}

/** The end of a message that replaces this error's own. */
export function proxyNoteOf(error: unknown): string {
  return error instanceof NotConnected && error.proxyNote ? `; ${error.proxyNote}` : "";
}

/** The seller's bytes have the fingerprint `received` instead of `expected`. They were not accepted, and are kept in `file`. */
export class WrongContent extends SanquanError {
  constructor(
    readonly expected: string,
    readonly received: string,
    readonly file: string,
    readonly order?: string,
  ) {
    const advice = order ? `; unless you call orders.complain("${order}") before the deadline, the seller is paid` : "";
    super("WRONG_CONTENT", `the delivery in ${file} should have the fingerprint ${expected}, not ${received}${advice}`);
  }
}

export function check(condition: unknown, code: string, message: string): asserts condition {
  if (!condition) throw new SanquanError(code, message);
}

/** Runs a library call on outside bytes, and gives whatever it throws a stable code. */
export function withCode<T>(code: string, message: string, call: () => T): T {
  try {
    return call();
  } catch (cause) {
    throw cause instanceof SanquanError ? cause : new SanquanError(code, message, { cause });
  }
}

/** The result of `call`, or undefined when it throws. */
export function attempt<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}

/** The name of a receipt's code, such as "OK" for 0. */
export function codeName(number: number): string {
  return CODES[number] ?? "UNKNOWN";
}
