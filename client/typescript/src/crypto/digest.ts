// Hashes, and the prefix that ties everything signed to one purpose on one chain.
import { sha256 } from "@noble/hashes/sha2";
import { sm3 } from "sm-crypto-v2";
import { type Bytes, fromHex, join, toHex, utf8 } from "../bytes.js";

export type HashName = "sha256" | "sm3";
/** Under "sm", every key is SM2, and fingerprints are SM3 too. */
export type Suite = "standard" | "sm";
/** `id` is the genesis digest. The suite is "standard" unless it is named. */
export type Chain = { id: string; hash: HashName; suite?: Suite };

/** The hash of files' fingerprints, evidence, drafts and requests' bodies. */
export function contentHash(chain?: Pick<Chain, "suite">): HashName {
  return chain?.suite === "sm" ? "sm3" : "sha256";
}

export function digest(hash: HashName, ...parts: Bytes[]): Uint8Array {
  return hash === "sm3" ? fromHex(sm3(join(...parts))) : sha256(join(...parts));
}

export function hexDigest(hash: HashName, ...parts: Bytes[]): string {
  return toHex(digest(hash, ...parts));
}

export function domain(purpose: string): Uint8Array {
  return utf8(`sanquan/${purpose}/v1\0`);
}

export function domainMessage(purpose: string, chain: Pick<Chain, "id">, ...body: Bytes[]): Uint8Array {
  return join(domain(purpose), chain.id, ...body);
}

export function domainDigest(purpose: string, chain: Chain, body: Bytes): string {
  return hexDigest(chain.hash, domainMessage(purpose, chain, body));
}
