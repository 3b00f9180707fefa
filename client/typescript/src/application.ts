// The file with which an organisation applies to join, as `sanquan join` writes it and `sanquan approve` reads it.
import { toHex, utf8 } from "./bytes.js";
import { decode, encode } from "./codec.js";
import { type Chain, domainMessage } from "./crypto/digest.js";
import { checkKey, keyId, verifySignature } from "./crypto/signature.js";
import { keyRegistration, possessionMessage, type Signer } from "./crypto/signer.js";
import { attempt, check } from "./error.js";
import type * as wire from "./generated/wire.js";

const FORMAT = "sanquan-application/1";
const TEXT_LENGTH_MAX = 64 << 10;

export type Applicant = Required<Pick<wire.RegisterOrganisation, "id" | "name" | "kind" | "region">>;

/** The file is the JSON of this. It holds no secret. */
export interface Application {
  format: string;
  chain_id: string;
  /** What the applicant calls itself on the command line. */
  alias: string;
  organisation: Applicant & wire.RegisterOrganisation;
  signature: string;
}

const signedPart = (chain: Chain, { alias, organisation }: Pick<Application, "alias" | "organisation">) =>
  domainMessage("application", chain, utf8(`${alias}\0`), encode("RegisterOrganisation", organisation));

/** A name as one word: "Lake Weather" is "lake-weather". */
export function aliasFor(name: string): string {
  return name
    .replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    .replace(/[^a-z\d\P{ASCII}]+/gu, "-")
    .replace(/^-|-$/g, "");
}

/** The signer becomes the organisation's only key. */
export async function signApplication(chain: Chain, applicant: Applicant, signer: Signer): Promise<Application> {
  const alias = aliasFor(applicant.name.en || applicant.name.zh || "");
  const organisation = { ...applicant, keys: [await keyRegistration(chain, applicant.id, signer)], threshold: 1 };
  const signature = toHex(await signer.sign(signedPart(chain, { alias, organisation })));
  return { format: FORMAT, chain_id: chain.id, alias, organisation, signature };
}

/** The id of the key that signed the application, or nothing if a signature is wrong. */
function provenKey(chain: Chain, file: Application): string | undefined {
  const { id, keys, threshold, source } = decode(
    "RegisterOrganisation",
    encode("RegisterOrganisation", file.organisation),
  );
  const [{ key: written, possession, valid_from_ms, valid_until_ms }] = keys;
  const key = checkKey(written);
  // SECURITY: the office sees one key and no term, so nothing else may be registered.
  const isPlain = keys.length === 1 && threshold === 1 && !source && valid_from_ms === "0" && valid_until_ms === "0";
  const isSigned =
    verifySignature(key, possessionMessage(chain, id, key), possession) &&
    verifySignature(key, signedPart(chain, file), file.signature);
  return isPlain && isSigned ? keyId(key) : undefined;
}

/** Checks that the holder of the key signed all of it, for this network; BAD_APPLICATION. */
export function readApplication(chain: Chain, text: string): { application: Application; keyId: string } {
  const file = text.length <= TEXT_LENGTH_MAX ? attempt(() => JSON.parse(text) as Application) : undefined;
  check(file?.format === FORMAT, "BAD_APPLICATION", "this is not an application file");
  check(file.chain_id === chain.id, "BAD_APPLICATION", "the application was made for another network");
  const proven = attempt(() => provenKey(chain, file));
  check(proven, "BAD_APPLICATION", "the application was changed after the applicant signed it");
  return { application: file, keyId: proven };
}
