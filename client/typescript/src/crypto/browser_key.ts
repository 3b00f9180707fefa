// Keys for a browser to keep in IndexedDB. WebCrypto signs with them, and gives their secret to no script.
import { p256 } from "@noble/curves/nist";
import { randomBytes } from "@noble/hashes/utils";
import { toHex } from "../bytes.js";
import type { Chain } from "./digest.js";
import { type KeyAlgorithm, keyId, type PublicKey } from "./signature.js";
import { importKey, keyAlgorithm, type Signer } from "./signer.js";

// Every browser has P-256, and only recent ones have Ed25519.
const ECDSA = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };

/** IndexedDB stores it as it is. `handle` is a CryptoKey, a type that programs for Node.js may lack. */
export type BrowserKey = { publicKey: PublicKey; handle: object } | { algorithm: KeyAlgorithm; secret: Uint8Array };

/** False on the SM suite, because WebCrypto has no SM2, and on insecure pages, which have no WebCrypto. */
export function hidesBrowserKeys(chain?: Pick<Chain, "suite">): boolean {
  return chain?.suite !== "sm" && Boolean(globalThis.crypto?.subtle);
}

/** Unless `hidesBrowserKeys`, the result holds its secret, which any script of the page can read. */
export async function createBrowserKey(chain: Pick<Chain, "suite">): Promise<BrowserKey> {
  if (!hidesBrowserKeys(chain)) return { algorithm: keyAlgorithm(chain), secret: randomBytes(32) };
  const pair = await crypto.subtle.generateKey(ECDSA, false, ["sign", "verify"]);
  const key = toHex(new Uint8Array(await crypto.subtle.exportKey("raw", pair.publicKey)));
  return { publicKey: { algorithm: "ECDSA_P256", key }, handle: pair.privateKey };
}

/** The signer for a new or stored key. */
export function openBrowserKey(key: BrowserKey): Signer {
  if ("secret" in key) return importKey(key.algorithm, key.secret);
  return {
    id: keyId(key.publicKey),
    publicKey: key.publicKey,
    async sign(message) {
      const plain = await crypto.subtle.sign(ECDSA, key.handle as CryptoKey, new Uint8Array(message));
      return p256.Signature.fromBytes(new Uint8Array(plain), "compact").toBytes("der");
    },
  };
}
