// Opens and writes the files of `sanquan key new`: PKCS#8 (RFC 5958), encrypted by PBES2 (RFC 8018). WebCrypto cannot import them.
import { base64Decode, base64Encode } from "@bufbuild/protobuf/wire";
import { cbc } from "@noble/ciphers/aes";
import { pbkdf2Async } from "@noble/hashes/pbkdf2";
import { sha256 } from "@noble/hashes/sha2";
import { randomBytes } from "@noble/hashes/utils";
import { ByteReader, type Bytes, join, toHex, utf8 } from "../bytes.js";
import { attempt, check, withCode } from "../error.js";
import type { KeyAlgorithm } from "./signature.js";
import { importKey, type Signer } from "./signer.js";

const FILE_BYTES_MAX = 16 << 10;
const ITERATIONS_MAX = 2_000_000;
// Six times the command line's count, because people choose these passphrases.
const NEW_ITERATIONS = 600_000;
// What precedes the secret in a plain key (RFC 8410 and RFC 5915).
const PREFIXES = {
  ED25519: "302e020100300506032b657004220420",
  SM2: "3041020100301306072a8648ce3d020106082a811ccf5501822d042730250201010420",
};
const [INTEGER, OCTETS, NULL, OBJECT, SEQUENCE] = ["02", "04", "05", "06", "30"];
const NOT_A_KEY = "this is not a key file; create one with `sanquan key new`";
// The object identifiers of PBES2, PBKDF2, HMAC-SHA-256 and AES-256-CBC.
const ENCRYPTION = "2a864886f70d01050d 2a864886f70d01050c 2a864886f70d0209 60864801650304012a";
const CURVES: Record<string, KeyAlgorithm> = {
  "2b6570": "ED25519",
  "2a8648ce3d030107": "ECDSA_P256",
  "2a811ccf5501822d": "SM2",
};

/** The contents of consecutive DER elements. */
function elements(der: Uint8Array): Uint8Array[] {
  const found = [];
  for (const reader = new ByteReader(der); reader.rest.length > 0; ) {
    const [, length] = reader.take(2);
    found.push(reader.take(length < 128 ? length : Number(reader.bigEndian(length - 128))));
  }
  return found;
}

function parseEncrypted(der: Uint8Array) {
  const [algorithm, ciphertext] = elements(elements(der)[0]);
  const [scheme, parameters] = elements(algorithm);
  const [[derivation, settings], [cipher, iv]] = elements(parameters).map(elements);
  const [salt, count, ...rest] = elements(settings);
  const [mac] = elements(rest[rest.length - 1]);
  return {
    ciphertext,
    salt,
    iv,
    iterations: parseInt(toHex(count), 16),
    method: [scheme, derivation, mac, cipher].map(toHex).join(" "),
  };
}

function parsePlain(der: Uint8Array) {
  const [, identifier, content] = elements(elements(der)[0]);
  const [family, curve = family] = elements(identifier);
  const algorithm = CURVES[toHex(curve)];
  const [key] = elements(content);
  return { algorithm, secret: algorithm === "ED25519" ? key : elements(key)[1] };
}

async function stretch(passphrase: string, salt: Uint8Array, iterations: number): Promise<Uint8Array> {
  // WebCrypto is much faster, but Node.js 18 and insecure pages lack it.
  const subtle = globalThis.crypto?.subtle;
  if (!subtle) return pbkdf2Async(sha256, passphrase, salt, { c: iterations, dkLen: 32 });
  const key = await subtle.importKey("raw", new Uint8Array(utf8(passphrase)), "PBKDF2", false, ["deriveBits"]);
  return new Uint8Array(
    await subtle.deriveBits({ name: "PBKDF2", hash: "SHA-256", salt: new Uint8Array(salt), iterations }, key, 256),
  );
}

async function decrypt(der: Uint8Array, passphrase: string) {
  const file = attempt(() => parseEncrypted(der));
  check(
    file?.method === ENCRYPTION,
    "KEY_INVALID",
    "the key file is damaged or uses another cipher; convert it with `openssl pkcs8 -topk8 -v2 aes-256-cbc`",
  );
  check(
    file.iterations >= 1 && file.iterations <= ITERATIONS_MAX,
    "KEY_INVALID",
    "PBKDF2 iterations must lie between 1 and 2,000,000",
  );
  const key = await stretch(passphrase, file.salt, file.iterations);
  const plain = attempt(() => parsePlain(cbc(key, file.iv.slice()).decrypt(file.ciphertext.slice())));
  const hint = /^\ufeff|\r$/.test(passphrase) ? "; a Windows line end or a byte order mark counts as part of it" : "";
  check(plain, "BAD_PASSPHRASE", `the passphrase does not open this key${hint}`);
  return plain;
}

/** Opens a PEM file with an Ed25519, P-256 or SM2 key; KEY_INVALID, BAD_PASSPHRASE. */
export async function openKeyFile(pem: string, passphrase = ""): Promise<Signer> {
  check(
    !/^(pkcs11|program):/i.test(pem),
    "KEY_INVALID",
    "the file names a key in a device, which this client does not open; pass your own Signer",
  );
  const block = pem.length <= FILE_BYTES_MAX && /-----BEGIN (ENCRYPTED |)PRIVATE KEY-----([^-]+)-----END /.exec(pem);
  check(block, "KEY_INVALID", NOT_A_KEY);
  const der = withCode("KEY_INVALID", NOT_A_KEY, () => base64Decode(block[2]));
  const key = block[1] ? await decrypt(der, passphrase) : attempt(() => parsePlain(der));
  check(key?.algorithm, "KEY_INVALID", "the file holds no Ed25519, P-256 or SM2 key");
  return importKey(key.algorithm, key.secret);
}

/** A DER element of fewer than 256 bytes. */
function element(tag: string, ...parts: Bytes[]): Uint8Array {
  const content = join(...parts);
  return join(tag, content.length < 128 ? "" : "81", Uint8Array.of(content.length), content);
}

/** Makes a key and its encrypted file, which `openKeyFile` and the command line read; BAD_PASSPHRASE. */
export async function createKeyFile(
  passphrase: string,
  algorithm: keyof typeof PREFIXES = "ED25519",
): Promise<{ signer: Signer; pem: string }> {
  check(passphrase, "BAD_PASSPHRASE", "a key file needs a passphrase");
  check(algorithm in PREFIXES, "KEY_INVALID", "the algorithm must be ED25519 or SM2");
  const [secret, salt, iv] = [32, 16, 16].map((size) => randomBytes(size));
  const ciphertext = cbc(await stretch(passphrase, salt, NEW_ITERATIONS), iv).encrypt(
    join(PREFIXES[algorithm], secret),
  );
  const [scheme, derivation, mac, cipher] = ENCRYPTION.split(" ").map((id) => element(OBJECT, id));
  const count = element(INTEGER, NEW_ITERATIONS.toString(16).padStart(6, "0"));
  const settings = element(SEQUENCE, element(OCTETS, salt), count, element(SEQUENCE, mac, element(NULL)));
  const parameters = element(
    SEQUENCE,
    element(SEQUENCE, derivation, settings),
    element(SEQUENCE, cipher, element(OCTETS, iv)),
  );
  const der = element(SEQUENCE, element(SEQUENCE, scheme, parameters), element(OCTETS, ciphertext));
  const lines = base64Encode(der).replace(/.{1,64}/g, "$&\n");
  return {
    signer: importKey(algorithm, secret),
    pem: `-----BEGIN ENCRYPTED PRIVATE KEY-----\n${lines}-----END ENCRYPTED PRIVATE KEY-----\n`,
  };
}
