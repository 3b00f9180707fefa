// Signing keys. A secret lives only in a closure, so logging or serialising a signer cannot reveal it.
import { ed25519 } from "@noble/curves/ed25519";
import { p256 } from "@noble/curves/nist";
import { randomBytes } from "@noble/hashes/utils";
import { sm2 } from "sm-crypto-v2";
import { fromHex, join, toHex, utf8 } from "../bytes.js";
import { attempt, check, withCode } from "../error.js";
import type * as wire from "../generated/wire.js";
import { type Chain, contentHash, digest, domain, domainMessage, hexDigest } from "./digest.js";
import { encodeKey, type KeyAlgorithm, keyId, type PublicKey } from "./signature.js";

/** Implement this for a key in a hardware module or a key service. P-256 and SM2 signatures are DER. */
export interface Signer {
  /** `keyId(publicKey)` */
  id: string;
  publicKey: PublicKey;
  sign(message: Uint8Array): Uint8Array | Promise<Uint8Array>;
}

const SCHEMES: Record<KeyAlgorithm, (secret: Uint8Array) => { key: string; sign: Signer["sign"] }> = {
  ED25519: (secret) => ({ key: toHex(ed25519.getPublicKey(secret)), sign: (message) => ed25519.sign(message, secret) }),
  ECDSA_P256: (secret) => ({
    key: toHex(p256.getPublicKey(secret, false)),
    sign: (message) => p256.sign(digest("sha256", message), secret).toBytes("der"),
  }),
  SM2(secret) {
    const publicKey = sm2.getPublicKeyFromPrivateKey(toHex(secret));
    return {
      key: publicKey,
      async sign(message) {
        await sm2.initRNGPool();
        return fromHex(sm2.doSignature(message, toHex(secret), { hash: true, der: true, publicKey }));
      },
    };
  },
};

/** The algorithm of new keys on this chain. */
export function keyAlgorithm(chain?: Pick<Chain, "suite">): "ED25519" | "SM2" {
  return chain?.suite === "sm" ? "SM2" : "ED25519";
}

/** The signer for a secret of 32 bytes; KEY_INVALID. */
export function importKey(algorithm: KeyAlgorithm, secret: Uint8Array): Signer {
  const { key, sign } = withCode("KEY_INVALID", `this is not a secret key for ${algorithm}`, () =>
    SCHEMES[algorithm](Uint8Array.from(secret)),
  );
  return { id: keyId({ algorithm, key }), publicKey: { algorithm, key }, sign };
}

/** A key that ends with the process. For one that lasts, run `sanquan key new` and use `openKeyFile`. */
export function generateKey(algorithm: KeyAlgorithm = "ED25519"): Signer {
  const draw = () => importKey(algorithm, randomBytes(32));
  // One draw in 2^32 exceeds the order of the curve.
  return attempt(draw) ?? draw();
}

/** The key that `wallet.pem` holds for an organisation. */
export async function walletKey(wallet: Signer, organisation: string): Promise<Signer> {
  check(wallet.publicKey.algorithm === "ED25519", "KEY_INVALID", "a wallet must be an Ed25519 key");
  return importKey("ED25519", digest("sha256", await wallet.sign(join(domain("wallet-key"), utf8(organisation)))));
}

export function possessionMessage(chain: Chain, organisation: string, key: PublicKey): Uint8Array {
  return domainMessage("key-possession", chain, utf8(`${organisation}\0`), encodeKey(key));
}

/** A public key with its proof of possession, for `register_organisation`, `claim_organisation` and `add_key`. */
export async function keyRegistration(
  chain: Chain,
  organisation: string,
  signer: Signer,
): Promise<wire.KeyRegistration> {
  check(
    chain.suite !== "sm" || signer.publicKey.algorithm === "SM2",
    "NOT_IN_SUITE",
    "this network takes only SM2 keys; make one with the algorithm `keyAlgorithm(chain)`",
  );
  const message = possessionMessage(chain, organisation, signer.publicKey);
  return { key: signer.publicKey, possession: toHex(await signer.sign(message)) };
}

/** The Authorization header of a request, valid for a minute. `target` is the path and query exactly as sent. */
export async function authorization(
  chain: Chain,
  signer: Signer,
  method: string,
  target: string,
  body?: Uint8Array,
): Promise<string> {
  const now = Date.now();
  const text = [method, target, now, hexDigest(contentHash(chain), body ?? "")].join("\n");
  const signature = await signer.sign(domainMessage("api-request", chain, utf8(text)));
  return `Sanquan key=${signer.id}, ts=${now}, signature=${toHex(signature)}`;
}

/** The Authorization header of one request to a seller's service. `target` and `range` are exactly as sent. */
export async function downloadAuthorization(
  chain: Chain,
  signer: Signer,
  { seller, target, range, timeMs }: { seller: string; target: string; range: string; timeMs: number },
): Promise<string> {
  const nonce = toHex(randomBytes(16));
  const text = ["GET", seller, target, range, timeMs, nonce].join("\n");
  const signature = toHex(await signer.sign(domainMessage("download", chain, utf8(text))));
  return `Sanquan-Download key=${encodeKey(signer.publicKey)}, ts=${timeMs}, nonce=${nonce}, signature=${signature}`;
}
