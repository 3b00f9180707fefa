// The one error of this package. Its codes are those of docs/CODES.md.
import { CODES } from "./generated/tables.js";
import type { Outcome, Problem } from "./http/answers.js";
import type { Transaction } from "./transaction.js";

export class SanquanError extends Error {
  override name = "SanquanError";
  /** The HTTP status, when a node refused the request. */
  declare status?: number;
  declare problem?: Problem;
  /** Look this transaction up before you build it again. */
  declare transactionId?: string;
  /** After TIMEOUT, submit this again. It takes effect at most once, and its `content` shows the references. */
  declare transaction?: Transaction;
  /** Holds the receipt, when a rule refused an operation. */
  declare outcome?: Outcome;

  constructor(
    readonly code: string,
    message: string,
    details: Partial<SanquanError> = {},
  ) {
    super(message);
    Object.assign(this, details);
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
