// Changes vouchers, and compares the package's verdicts with those of `sanquan verify`.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { digest, encode, SanquanError, toHex, verifyFile } from "../dist/index.js";

export const LONG = Boolean(process.env.SANQUAN_LONG);

export async function all(iterable) {
  const items = [];
  for await (const item of iterable) items.push(item);
  return items;
}

/** Runs `sanquan --json` in a folder that holds `files`, and returns its answers. */
export function sanquan(words, files = {}) {
  const cwd = mkdtempSync(join(tmpdir(), "sanquan-typescript-"));
  try {
    for (const [name, content] of Object.entries(files)) writeFileSync(join(cwd, name), content);
    const { stdout, error } = spawnSync(join(process.env.SANQUAN_BIN, "sanquan"), ["--json", ...words], {
      cwd,
      encoding: "utf8",
      maxBuffer: 1 << 26,
    });
    assert.ifError(error);
    return stdout
      .split(/^(?=\{)/m)
      .filter(Boolean)
      .map((text) => JSON.parse(text));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Appends the checksum, as a forger would. Without this, no change would reach the checks behind it. */
export function seal(voucher) {
  const checksum = toHex(
    digest("sha256", Buffer.from("sanquan/voucher/v1\0"), encode("Voucher", { ...voucher, checksum: "" })),
  );
  return encode("Voucher", { ...voucher, checksum });
}

/** Copies of a message with one thing changed: a member dropped, an item repeated, or a scalar replaced by each of `vary`. */
export function* changes(value, vary, name = "") {
  if (Array.isArray(value)) {
    if (value.length > 0) yield* [value.slice(1), [value[0], ...value], [value[0], ...value.slice(0, -1)]];
    for (const [i, item] of value.entries()) {
      for (const changed of changes(item, vary, name)) yield Object.assign([...value], { [i]: changed });
    }
  } else if (typeof value === "object") {
    for (const [key, member] of Object.entries(value)) {
      for (const changed of [undefined, ...changes(member, vary, key)]) yield { ...value, [key]: changed };
    }
  } else {
    yield* vary(value, name);
  }
}

/** Varies a scalar. Of hexadecimal bytes, it flips a bit in one out of every `step`. */
export const varyEvery = (step) =>
  function* (value, name) {
    if (typeof value === "number" || (/^\d{1,15}$/.test(value) && name !== "sides")) {
      yield* [Number(value) + 1, Math.abs(value - 1)];
    } else if (/^([0-9a-f]{2})+$/.test(value)) {
      yield `${value}00`;
      for (let at = value.length / 2 - 1; at >= 0; at -= step) {
        const bytes = Buffer.from(value, "hex");
        bytes[at] ^= 1 << at % 8;
        yield toHex(bytes);
      }
    } else if (/^[A-Z][A-Z0-9_]+$/.test(value)) {
      yield* [1, 2, 3, 257];
    } else if (value) {
      yield* [`${value} `, `${value}\u202e`, `${value}节点`, value.repeat(65)];
    }
  };

function verdict(bytes, trusted) {
  try {
    return verifyFile(bytes, trusted);
  } catch (error) {
    assert.ok(error instanceof SanquanError, error);
    return undefined;
  }
}

/** Both verifiers accept the same files and read the same from them. Returns what they accept, and undefined for the rest. */
export function expectAgreement(files, trusted) {
  const flags = trusted.checkpoint
    ? ["--anchor", trusted.anchor, "--checkpoint", "checkpoint"]
    : ["--genesis-digest", trusted];
  const answers = sanquan(["verify", ...flags, ...Object.keys(files)], {
    ...files,
    checkpoint: trusted.checkpoint ?? "",
  });
  const accepted = new Map(answers.filter((answer) => answer.verified).map((answer) => [Number(answer.file), answer]));
  return files.map((bytes, i) => {
    const [ours, theirs] = [verdict(bytes, trusted), accepted.get(i)];
    assert.equal(
      Boolean(ours),
      Boolean(theirs),
      `only ${ours ? "the package" : "sanquan"} accepts file ${i}: ${toHex(bytes)}`,
    );
    assert.deepEqual(ours?.sets, theirs?.sets);
    for (const [name, value] of Object.entries(ours?.assumptions ?? {}))
      assert.deepEqual(value, theirs.assumptions[name], name);
    for (const name of ["kind", "height", "time_ms", "key", "at", "since", "value", "anchor"]) {
      assert.deepEqual(ours?.fact?.[name], theirs?.fact?.[name], name);
    }
    return ours;
  });
}
