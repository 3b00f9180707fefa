// Turns a key file into a session.
import {
  authorization,
  type Chain,
  Client,
  openKeyFile,
  type SanquanError,
  walletKey,
  type Signer,
} from '@sanquan/client';
import { watch } from 'vue';
import { language, t } from '../language';
import { get } from '../ledger';
import { officeNames } from '../offices';
import { credentials, type Credentials } from '../session';
import { me, revision } from '../state';

const KEY_FILE_BYTES_MAX = 65_536;

export interface Registration {
  organisation: { threshold?: number };
  roles: { role: string }[];
  keys: { key_id: string }[];
}

export const connect = () => Client.connect({ nodes: [location.origin], language: language.value });
export const registration = (id: string) => get<Registration>(`/v1/organisations/${encodeURIComponent(id)}`);

export async function readKeyFile(file: File): Promise<string> {
  const pem = file.size > KEY_FILE_BYTES_MAX ? '' : await file.text();
  if (pem.includes('PRIVATE KEY-----')) return pem;
  if (/^(pkcs11|program):/i.test(pem))
    throw new Error(
      t(
        '该密钥保存在设备中，浏览器无法使用。请在“密钥在别处保管”下填写机构编号，再用 sanquan sign 签名。',
        'This key is in a device, which a browser cannot reach. Name your organisation under "My key is kept elsewhere", and sign with sanquan sign.',
      ),
    );
  throw new Error(
    t(
      '这不是密钥文件。请选择申请加入时保存的文件。',
      'This is not a key file. Choose the file that you saved when you applied.',
    ),
  );
}

function enter(id: string, { roles }: Registration, key?: Credentials) {
  credentials.value = key;
  me.value = { id, roles: roles.map(({ role }) => role) };
}

/** Roles change during a session, as when the exchange admits a new company. */
export async function refreshRoles(): Promise<void> {
  const reader = me.value;
  const entry = reader && (await registration(reader.id).catch(() => undefined));
  if (!entry || reader !== me.value || String(entry.roles.map(({ role }) => role)) === String(reader.roles)) return;
  enter(reader.id, entry, credentials.value);
}
watch(revision, refreshRoles);

/** A node gives one code for an unknown key and for a wrong clock. Its detail tells them apart. */
function lookUpFailure(error: SanquanError, unknown: Error): Error {
  const nodeMs = /clock, which says (\d+)/.exec(error.problem?.detail ?? '')?.[1];
  if (!nodeMs)
    return ['AUTHENTICATION_FAILED', 'AUTHENTICATION_REQUIRED', 'NOT_FOUND'].includes(error.code) ? unknown : error;
  const seconds = Math.round(Math.abs(Number(nodeMs) - Date.now()) / 1000);
  return new Error(
    t(
      `本机时钟与节点相差 ${seconds} 秒。请校准本机时钟后重新登录。`,
      `This computer's clock differs from the node's by ${seconds} seconds. Set the clock, and sign in again.`,
    ),
  );
}

export const openKey = (pem: string, passphrase: string): Promise<Signer> =>
  openKeyFile(pem, passphrase).catch((cause) => {
    throw new Error(
      t(
        '无法打开密钥文件：口令不对，或文件已损坏。',
        'The key file does not open. The passphrase is wrong, or the file is damaged.',
      ),
      { cause },
    );
  });

export function checkSuite({ suite }: Chain, key: Signer): void {
  if (suite !== 'sm' || key.publicKey.algorithm === 'SM2') return;
  throw new Error(
    t(
      '本网络只接受 SM2 密钥，不能使用其他密钥或钱包文件。请选择为本网络生成的密钥文件。',
      'This network takes only SM2 keys, so other keys and wallets do not work. Choose a key file that was made for it.',
    ),
  );
}

/** `named` is needed for a wallet, which holds the keys of many organisations, and when there is no key at all. */
export async function signIn(pem: string, passphrase: string, named: string): Promise<void> {
  return pem ? signInWith(await openKey(pem, passphrase), named) : enter(named, await registration(named));
}

export async function signInWith(opened: Signer, named: string): Promise<void> {
  const authority = officeNames('INFORMATISATION_AUTHORITY');
  const unknown = new Error(
    t(
      `该密钥尚未登记，或已被吊销。请联系${authority}。`,
      `This key is not registered yet, or was revoked. Ask ${authority}.`,
    ),
  );
  const client = await connect();
  checkSuite(client.chain, opened);
  const id =
    named || (await client.organisationOf(opened).catch((error) => Promise.reject(lookUpFailure(error, unknown))));
  const entry = await registration(id);
  const isListed = (key: Signer) => entry.keys.some(({ key_id }) => key_id === key.id);
  const signer = isListed(opened) || opened.publicKey.algorithm !== 'ED25519' ? opened : await walletKey(opened, id);
  if (!isListed(signer)) throw unknown;
  enter(id, entry, {
    signer,
    authorise: (method, target, body) =>
      authorization(client.chain, signer, method, target, new TextEncoder().encode(body)),
  });
}
