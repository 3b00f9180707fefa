// Times, ids and actions, as callers write them and as the ledger holds them.
import { check } from "../error.js";
import { ENUMS } from "../generated/tables.js";
import type { Action } from "../generated/wire.js";

/** Such as "90d", "12h", "30m" or "45s". */
export type Duration = `${number}${"d" | "h" | "m" | "s"}`;
/** An answer, or its id. */
export type Id = string | { id: string };

const UNITS_MS: Record<string, number> = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000 };
const LAST_MS = 8.64e15;

export function idOf(subject: Id): string {
  return typeof subject === "string" ? subject : subject.id;
}

/** An id inside a path, where it must not reach another route. */
export function segment(id: string): string {
  check(/[^.]/.test(id), "MISSING_FIELD", "the id is empty");
  return encodeURIComponent(id);
}

export function durationMs(duration: Duration): number {
  const match = /^(\d{1,8})([dhms])$/.exec(duration);
  check(match, "BAD_NUMBER", `"${duration}" is not a duration; write it like "90d"`);
  return Number(match[1]) * UNITS_MS[match[2]];
}

/** A duration counts from `nowMs`, which is the ledger's time. */
export function endMs(until: Date | Duration, nowMs: number): string {
  return String(until instanceof Date ? until.getTime() : nowMs + durationMs(until));
}

export function timeOf(ms: string): Date {
  return new Date(Math.min(Number(ms), LAST_MS));
}

export function optionalTimeOf(ms?: string): Date | undefined {
  return ms && ms !== "0" ? timeOf(ms) : undefined;
}

/** A value's place in its enum. A misspelt one comes first, and the encoder names it. */
export function rank(kind: string, value: string): number {
  return ENUMS[kind].find(([name]) => name === value)?.[1] ?? 0;
}

/** In the one order that the ledger accepts. */
export function sortedActions(actions: Action[]): Action[] {
  return [...new Set(actions)].sort((a, b) => rank("Action", a) - rank("Action", b));
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
