// Everything here runs in Node.js and in browsers. Profiles and TLS pinning are in "@sanquan/client/node".
export { fromHex, toHex } from "./bytes.js";
export { Client, type ClientOptions, type EventOptions, type Identity } from "./client.js";
export { decode, decodeRecord, encode } from "./codec.js";
export { type Chain, digest, type HashName } from "./crypto/digest.js";
export { openKeyFile } from "./crypto/key_file.js";
export { isAdmissible, type KeyAlgorithm, keyId, type PublicKey, verifySignature } from "./crypto/signature.js";
export { authorization, generateKey, importKey, keyRegistration, type Signer, walletKey } from "./crypto/signer.js";
export { codeName, SanquanError } from "./error.js";
export type * as decoded from "./generated/decoded.js";
export type * as wire from "./generated/wire.js";
export type * from "./http/answers.js";
export type { Fetch, Query } from "./http/nodes.js";
export type { SubmitOptions } from "./http/submit.js";
export { type VerifiedTrust, verifyTrust } from "./proof/trust.js";
export { claimedGenesis, type Trusted, type VerifiedVoucher, verifyFile, verifyVoucher } from "./proof/voucher.js";
export { type BuildOptions, type Operation, Transaction } from "./transaction.js";
