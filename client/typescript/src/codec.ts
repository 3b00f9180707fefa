// Converts between canonical protobuf and the JSON of the node's API, for every message of ledger/codec.
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { bytesToNumberBE, equalBytes, numberToVarBytesBE } from "@noble/curves/utils";
import { type Bytes, fromHex, fromUtf8, raw, toHex, utf8 } from "./bytes.js";
import { attempt, check, withCode } from "./error.js";
import type * as decoded from "./generated/decoded.js";
import { ENUMS, MESSAGES, RECORDS } from "./generated/tables.js";
import type * as wire from "./generated/wire.js";

export type MessageName = keyof wire.Messages;
export type Field = { number: number; name: string; type: string; list?: boolean; optional?: boolean; oneof?: string };
type Fields = Record<string, unknown>;
type Budget = { fields: number };

const BYTES_MAX = 16 << 20;
const FIELDS_MAX = 1 << 18;
const DEPTH_MAX = 16;
const AMOUNT_BITS = 127;
const DEFAULTS: Fields = { bool: false, uint32: 0, uint64: "0", int64: "0", amount: "0", string: "", bytes: "" };

function isNumber(type: string): boolean {
  return type === "uint64" || type === "int64" || type === "uint32" || type === "bool" || type in ENUMS;
}

/** Empty for a value that may have lost digits. */
const digitsOf = (value: unknown) =>
  typeof value === "string" || typeof value === "bigint" || Number.isSafeInteger(value) ? String(value) : "";

function toSigned(value: unknown, place: string): bigint {
  const digits = digitsOf(value);
  const fits = /^(0|-?[1-9]\d{0,18})$/.test(digits) && BigInt.asIntN(64, BigInt(digits)) === BigInt(digits);
  check(fits, "BAD_NUMBER", `${place} must be a whole number from -2^63 to 2^63 - 1`);
  return BigInt(digits);
}

function toUnsigned(value: unknown, bits: number, code: string, place: string): bigint {
  const digits = digitsOf(value);
  check(
    /^(0|[1-9]\d{0,38})$/.test(digits) && BigInt(digits) >> BigInt(bits) === 0n,
    code,
    `${place} must be a whole number below 2^${bits}`,
  );
  return BigInt(digits);
}

function toVarint(type: string, value: unknown, place: string): bigint {
  if (type === "bool") {
    check(typeof value === "boolean", "BAD_ENCODING", `${place} must be true or false`);
    return BigInt(value);
  }
  if (type === "int64") return BigInt.asUintN(64, toSigned(value, place));
  if (!(type in ENUMS)) return toUnsigned(value, type === "uint32" ? 32 : 64, "BAD_NUMBER", place);
  // Enumerations are open: a value from a newer release decodes as a number, and must encode again.
  const number = ENUMS[type].find(([name]) => name === value)?.[1] ?? value;
  check(
    typeof number === "number" && number === (number | 0),
    "BAD_REQUEST",
    `${place} must be one of ${ENUMS[type]
      .slice(1)
      .map(([name]) => name)
      .join(", ")}`,
  );
  return BigInt.asUintN(64, BigInt(number));
}

function toOctets(type: string, value: unknown, place: string): Uint8Array {
  if (type in MESSAGES) return writeMessage(type, value, place);
  check(typeof value === "string", type === "amount" ? "BAD_AMOUNT" : "BAD_ENCODING", `${place} must be a string`);
  if (type === "bytes") return fromHex(value, place);
  if (type === "amount") {
    const amount = toUnsigned(value, AMOUNT_BITS, "BAD_AMOUNT", `${place} counts minor units and`);
    return amount === 0n ? new Uint8Array() : numberToVarBytesBE(amount);
  }
  check(!/\p{Surrogate}/u.test(value), "BAD_UTF8", `${place} holds half of a character`);
  return utf8(value);
}

function writeValue(writer: BinaryWriter, field: Field, value: unknown, place: string): void {
  const keepsDefault = field.optional || field.list;
  if (isNumber(field.type)) {
    const number = toVarint(field.type, value, place);
    if (number !== 0n || keepsDefault) writer.tag(field.number, WireType.Varint).uint64(number);
  } else {
    const octets = toOctets(field.type, value, place);
    if (octets.length > 0 || keepsDefault) writer.tag(field.number, WireType.LengthDelimited).bytes(octets);
  }
}

function writeList(writer: BinaryWriter, field: Field, values: unknown, place: string): void {
  check(Array.isArray(values), "BAD_ENCODING", `${place} must be a list`);
  if (!isNumber(field.type)) {
    values.forEach((value, i) => writeValue(writer, field, value, `${place}[${i}]`));
  } else if (values.length > 0) {
    writer.tag(field.number, WireType.LengthDelimited).fork();
    values.forEach((value, i) => writer.uint64(toVarint(field.type, value, `${place}[${i}]`)));
    writer.join();
  }
}

function writeMessage(type: string, message: unknown, place: string): Uint8Array {
  check(
    message && typeof message === "object" && !Array.isArray(message),
    "BAD_ENCODING",
    `${place} must be an object`,
  );
  const unknown = Object.keys(message).find((name) => !MESSAGES[type].some((field) => field.name === name));
  check(unknown === undefined, "UNKNOWN_FIELD", `${place} has no field "${unknown}"`);
  const writer = new BinaryWriter();
  const chosen = new Set<string>();
  for (const field of MESSAGES[type]) {
    const value = (message as Fields)[field.name];
    if (value === undefined) continue;
    if (field.oneof) {
      check(!chosen.has(field.oneof), "NOT_CANONICAL", `${place} may have only one ${field.oneof}`);
      chosen.add(field.oneof);
    }
    (field.list ? writeList : writeValue)(writer, field, value, `${place}.${field.name}`);
  }
  return writer.finish();
}

function readValue(reader: BinaryReader, type: string, budget: Budget, depth: number): unknown {
  check(budget.fields-- > 0, "TOO_LONG", "the message has too many fields");
  if (type === "bool") return reader.bool();
  if (type === "uint32") return reader.uint32();
  if (type === "uint64") return reader.uint64().toString();
  if (type === "int64") return reader.int64().toString();
  if (type in ENUMS) {
    const value = reader.int32();
    return ENUMS[type].find(([, number]) => number === value)?.[0] ?? value;
  }
  const octets = reader.bytes();
  if (type in MESSAGES) return readMessage(type, octets, budget, depth + 1);
  if (type === "bytes") return toHex(octets);
  if (type === "string") return withCode("BAD_UTF8", "a text is not UTF-8", () => fromUtf8(octets));
  check(octets.length <= Math.ceil(AMOUNT_BITS / 8), "BAD_AMOUNT", "an amount is too large");
  return bytesToNumberBE(octets).toString();
}

function readMessage(type: string, bytes: Uint8Array, budget: Budget, depth: number): Fields {
  check(depth <= DEPTH_MAX, "TOO_DEEP", "the message is nested too deeply");
  const message: Fields = {};
  for (const field of MESSAGES[type]) {
    if (!field.optional) message[field.name] = field.list ? [] : (DEFAULTS[field.type] ?? ENUMS[field.type][0][0]);
  }
  for (const reader = new BinaryReader(bytes); reader.pos < reader.len; ) {
    const [number] = reader.tag();
    const field = MESSAGES[type].find((candidate) => candidate.number === number);
    check(field, "UNKNOWN_FIELD", `${type} has no field ${number}`);
    if (field.list) {
      const packed = isNumber(field.type) ? new BinaryReader(reader.bytes()) : undefined;
      do (message[field.name] as unknown[]).push(readValue(packed ?? reader, field.type, budget, depth));
      while (packed && packed.pos < packed.len);
    } else {
      message[field.name] = readValue(reader, field.type, budget, depth);
    }
  }
  return message;
}

/** The canonical bytes of a message. A refusal names the field at fault. */
export function encode<Name extends MessageName>(type: Name, message: wire.Messages[Name]): Uint8Array {
  return writeMessage(type, message, type);
}

/** Decodes canonical bytes only, so the result shows everything that they say. */
export function decode<Name extends MessageName>(
  type: Name,
  input: Bytes,
  bytesMax = BYTES_MAX,
): decoded.Messages[Name] {
  check(
    input.length <= bytesMax * (typeof input === "string" ? 2 : 1),
    "TOO_LONG",
    `${type} exceeds ${bytesMax} bytes`,
  );
  const bytes = raw(input);
  const message = withCode("BAD_ENCODING", `${type} is truncated or damaged`, () =>
    readMessage(type, bytes, { fields: FIELDS_MAX }, 0),
  );
  check(
    equalBytes(writeMessage(type, message, type), bytes),
    "NOT_CANONICAL",
    `${type} is not in its canonical encoding`,
  );
  return message as decoded.Messages[Name];
}

/** The record under a state key. A record that only a newer release knows comes back as hexadecimal. */
export function decodeRecord(key: string, value: Uint8Array): Fields | string {
  const [table] = key.split("/");
  return (Object.hasOwn(RECORDS, table) && attempt(() => decode(RECORDS[table], value))) || toHex(value);
}
