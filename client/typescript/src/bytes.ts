// Bytes appear as lower-case hexadecimal throughout the API. Such strings compare and sort as their bytes do.
import { concatBytes, hexToBytes, utf8ToBytes } from "@noble/hashes/utils";
import { check } from "./error.js";

export { utf8ToBytes as utf8 };

/** Raw or hexadecimal. */
export type Bytes = Uint8Array | string;

const DIGITS = utf8ToBytes("0123456789abcdef");
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export function fromUtf8(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

export function toHex(bytes: Uint8Array): string {
  // Appending to a string would take dozens of times the memory of a large file.
  const digits = new Uint8Array(bytes.length * 2);
  for (let i = 0; i < bytes.length; i++) {
    digits[2 * i] = DIGITS[bytes[i] >> 4];
    digits[2 * i + 1] = DIGITS[bytes[i] & 15];
  }
  return fromUtf8(digits);
}

export function fromHex(text: string, place = "the value"): Uint8Array {
  check(text.length % 2 === 0 && !/[^0-9a-f]/.test(text), "BAD_HEX", `${place} must be lower-case hexadecimal`);
  return hexToBytes(text);
}

export function raw(bytes: Bytes): Uint8Array {
  return typeof bytes === "string" ? fromHex(bytes) : bytes;
}

export function join(...parts: Bytes[]): Uint8Array {
  return concatBytes(...parts.map(raw));
}

export function isAscending<T extends string | number>(values: T[]): boolean {
  return values.every((value, i) => i === 0 || values[i - 1] < value);
}

/** Takes fields from the front of outside bytes; BAD_ENCODING when they run out. */
export class ByteReader {
  constructor(public rest: Uint8Array) {}

  take(count: number): Uint8Array {
    check(count <= this.rest.length, "BAD_ENCODING", "the data ends too early");
    const taken = this.rest.subarray(0, count);
    this.rest = this.rest.subarray(count);
    return taken;
  }

  byte(): number {
    return this.take(1)[0];
  }

  bigEndian(count: number): bigint {
    return BigInt(`0x0${toHex(this.take(count))}`);
  }
}
