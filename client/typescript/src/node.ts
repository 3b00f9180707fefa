// Opens the profile of the `sanquan` program (client.toml) with its pinned nodes and its keys. Node.js only.
import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { Client } from "./client.js";
import type { Chain, HashName, Suite } from "./crypto/digest.js";
import { openKeyFile } from "./crypto/key_file.js";
import { type Signer, walletKey } from "./crypto/signer.js";
import { check, withCode } from "./error.js";
import { hiddenCause, parseConfig } from "./files/config_file.js";
import { NodeClient } from "./files/node_client.js";
import type * as api from "./generated/answers.js";
import { pinnedFetch } from "./http/pinned_fetch.js";

export type { Api, CallAnswer, CallOptions } from "./calls/api.js";
export type { ApiOptions } from "./calls/licence.js";
export type { PageOptions } from "./calls/pages.js";
export type { DescribedRoute, Parameter } from "./calls/routes.js";
export { fingerprint } from "./files/disk.js";
export type { Fetched, FetchOptions } from "./files/fetching.js";
export type { FollowOptions } from "./files/following.js";
export { NodeClient } from "./files/node_client.js";
export type { PublishOptions } from "./files/publishing.js";
export type { BuyOptions, Purchase } from "./files/purchase.js";
export type { RenewOptions } from "./files/renewing.js";
export type { Rows } from "./files/repeated_nights.js";
export type { SellOptions } from "./files/selling.js";
export type { FolderUpdate, HeldEdition, SyncOptions } from "./files/syncing.js";
export { pinnedFetch, type PinnedNode } from "./http/pinned_fetch.js";

type Profile = {
  chain_id?: string;
  hash?: HashName;
  suite?: Suite;
  language?: "en" | "zh";
  keys_dir?: string;
  passphrase_file?: string;
  nodes?: { address: string; tls_pin?: string; ca_file?: string }[];
  organisations?: { alias: string; id: string }[];
};

type RegisteredKey = api.HeldKey & Partial<api.TeamKey>;

function loadText(file: string): string {
  return withCode("IO", `cannot read ${file}`, () => readFileSync(file, "utf8"));
}

function loadSecret(file: string): string {
  const text = loadText(file);
  check(
    process.platform === "win32" || (statSync(file).mode & 0o077) === 0,
    "KEY_FILE_MODE",
    `others can read ${file}; run \`chmod 600\` on it`,
  );
  return text;
}

/** The command line takes the first line as it is. An editor on Windows may have added a byte order mark or a carriage return since. */
function loadKey(file: string, passphraseFile: string): ReturnType<typeof openKeyFile> {
  const [pem, line] = [loadSecret(file), loadSecret(passphraseFile).split("\n")[0]];
  const typed = line.replace(/^\ufeff|\r$/g, "");
  return openKeyFile(pem, line).catch((error) => (typed === line ? Promise.reject(error) : openKeyFile(pem, typed)));
}

/** The keys in ID.pem, ID.2.pem and so on, and the one that a wallet derives. */
async function loadKeys(chain: Chain, folder: string, passphraseFile: string, id: string): Promise<Signer[]> {
  check(/^[\w-]+$/.test(id), "BAD_TEXT", `"${id}" is not an organisation's id or alias`);
  const open = (file: string) => loadKey(file, passphraseFile);
  const keys = [];
  for (let file = join(folder, `${id}.pem`); existsSync(file); file = join(folder, `${id}.${keys.length + 1}.pem`)) {
    keys.push(await open(file));
  }
  const wallet = join(folder, "wallet.pem");
  if (!existsSync(wallet)) return keys;
  if (chain.suite !== "sm") return [...keys, await walletKey(await open(wallet), id)];
  check(
    keys.length > 0,
    "NOT_IN_SUITE",
    `a wallet holds Ed25519 keys, and this network takes only SM2; run \`sanquan key new ${id}\``,
  );
  return keys;
}

/** A revoked key's file stays in the folder, and its signature would make every transaction inadmissible. */
async function keysInForce(client: Client, id: string, signers: Signer[]): Promise<Signer[]> {
  const { keys, team_keys = [] } = await client.get<api.Organisation>(`/v1/organisations/${id}`);
  const now = await client.ledgerTime();
  const live: RegisteredKey[] = [...keys, ...team_keys].filter(
    (key) => Number(key.valid_from_ms) <= now && now < (Number(key.valid_until_ms) || Infinity),
  );
  const held = (alone: boolean) =>
    signers.filter((signer) => live.some((key) => key.key_id === signer.id && Boolean(key.signs_alone) === alone));
  const powers = ({ id }: Signer) => live.find((key) => key.key_id === id)?.powers?.length ?? 0;
  // An employee's key must be its organisation's only signature.
  return held(false).length > 0
    ? held(false)
    : held(true)
        .sort((a, b) => powers(b) - powers(a))
        .slice(0, 1);
}

/** A client for a profile's folder or file. Given an organisation's id or alias, it signs with that organisation's keys. */
export async function openProfile(path: string, organisation?: string): Promise<NodeClient> {
  const file = statSync(path, { throwIfNoEntry: false })?.isDirectory() ? join(path, "client.toml") : path;
  const beside = (name: string) => resolve(dirname(file), name);
  const unusable = `${file} is not a client profile; \`sanquan network create\` writes one`;
  const profile: Profile = withCode("BAD_PROFILE", unusable, () => parseConfig(file, readFileSync(file)));
  check(
    profile.chain_id && Array.isArray(profile.nodes) && profile.nodes.every((node) => node.tls_pin || node.ca_file),
    "BAD_PROFILE",
    unusable,
  );
  const odd = /[^!-~\p{L}]/u.exec(profile.nodes.map((node) => node.address + (node.tls_pin ?? "")).join(""))?.[0];
  check(
    !odd,
    "BAD_PROFILE",
    `a node's address or tls_pin in ${file} has ${hiddenCause(odd) ?? "a stray character"}; type it again`,
  );
  const nodes = profile.nodes.map(({ address, tls_pin, ca_file }) => ({
    url: `https://${address}`,
    pin: tls_pin,
    ca: ca_file && loadText(beside(ca_file)),
  }));
  const { chain_id, hash = "sha256", suite } = profile;
  check(
    !suite || suite === "standard" || (suite === "sm" && hash === "sm3"),
    "BAD_PROFILE",
    'the suite must be "standard", or "sm" with the hash "sm3"',
  );
  const chain = { id: chain_id, hash, ...(suite && { suite }) };
  const client = new NodeClient({
    folder: resolve(dirname(file)),
    aliases: profile.organisations,
    chain,
    language: profile.language,
    nodes: nodes.map(({ url }) => url),
    fetch: pinnedFetch(nodes),
  });
  if (organisation === undefined) return client;

  const id = profile.organisations?.find(({ alias }) => alias === organisation)?.id ?? organisation;
  const folder = beside(profile.keys_dir ?? "keys");
  const found = await loadKeys(chain, folder, beside(profile.passphrase_file ?? "passphrase"), id);
  const signers = found.length > 1 ? await keysInForce(client, id, found) : found;
  check(
    signers.length > 0,
    "NO_SIGNING_KEY",
    `${folder} holds no valid key of ${id}; create one with \`sanquan key new ${id}\``,
  );
  const member = client.as(id, ...signers);
  if (basename(file) === "client.toml") member.profileIdentity = member.identity;
  return member;
}
