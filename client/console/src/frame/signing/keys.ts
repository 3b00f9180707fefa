// Turns a key into a session, and ends the session when the ledger ends the key.
import {
  type api,
  authorization,
  type Chain,
  Client,
  openKeyFile,
  type SanquanError,
  walletKey,
  type Signer,
} from '@sanquan/client';
import { watch } from 'vue';
import { language, t, visible } from '../language';
import { get, request } from '../ledger';
import { officeNames } from '../offices';
import { portal } from '../portal';
import { myKey, type Person } from '../powers';
import { ask } from '../pulse';
import { credentials, rebuffs, removedFrom, signOut, type Credentials } from '../session';
import { me, revision, status } from '../state';
import { forgetKey } from './key-store';

const KEY_FILE_BYTES_MAX = 65_536;

export type Registration = api.Organisation;

export const connect = () => Client.connect({ nodes: [location.origin], language: language.value });
export const registration = (id: string) => get<Registration>(`/v1/organisations/${encodeURIComponent(id)}`);

export const credentialsOf = (chain: Chain, signer: Signer): Credentials => ({
  signer,
  authorise: (method, target, body) =>
    authorization(chain, signer, method, target, typeof body === 'string' ? new TextEncoder().encode(body) : body),
});

export const loadTeam = async (id: string, as?: Credentials): Promise<Person[]> =>
  ((await (await request('GET', `/v1/organisations/${encodeURIComponent(id)}/team`, undefined, as)).json()) as api.Team)
    .people;

const loadPerson = async (id: string, key: Credentials) =>
  (await loadTeam(id, key)).find(({ key_id }) => key_id === key.signer.id);

/** Asks without a signature, because a node turns down every request of a key that is not in force. */
export async function keyState(keyId: string): Promise<'unknown' | 'live' | 'ended'> {
  const answer = await ask(`/v1/keys/${keyId}`);
  const found: api.KeyAnswer | false | undefined = answer?.ok && (await answer.json().catch(() => undefined));
  if (!found) return 'unknown';
  return found.live ? 'live' : 'ended';
}

export async function shutOut(organisation: string, keyId: string): Promise<void> {
  signOut();
  removedFrom.value = organisation;
  await forgetKey(keyId);
}

watch(rebuffs, async () => {
  const [reader, key] = [me.value, credentials.value];
  if (reader && key && (await keyState(key.signer.id)) === 'ended' && key === credentials.value)
    await shutOut(reader.id, key.signer.id);
});

// Any block may change an employee's powers. If it removed the key, this read is rebuffed.
watch([revision, () => status.value?.height], async () => {
  const [reader, key] = [me.value, credentials.value];
  const person = reader && key && myKey.value && (await loadPerson(reader.id, key).catch(() => undefined));
  if (person && key === credentials.value && JSON.stringify(person) !== JSON.stringify(myKey.value))
    myKey.value = person;
});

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

function enter(id: string, { roles }: Registration, key?: Credentials, person?: Person) {
  credentials.value = key;
  myKey.value = person;
  removedFrom.value = '';
  me.value = { id, roles: roles.map(({ role }) => role) };
}

/** Roles change during a session, as when the exchange admits a new company. */
export async function refreshRoles(): Promise<void> {
  const reader = me.value;
  const entry = reader && (await registration(reader.id).catch(() => undefined));
  if (!entry || reader !== me.value || String(entry.roles.map(({ role }) => role)) === String(reader.roles)) return;
  enter(reader.id, entry, credentials.value, myKey.value);
}
watch(revision, refreshRoles);

/** Says why a key is not in the register. A portal tells an applicant's key how its application stands. */
async function unlisted(key: Credentials): Promise<Error> {
  const authority = officeNames('INFORMATISATION_AUTHORITY');
  if ((await keyState(key.signer.id)) === 'ended')
    return new Error(
      t(
        '该密钥已被吊销，或不在有效期内。请联系本机构管理员。',
        'This key was revoked, or is not in force. Ask an administrator of your organisation.',
      ),
    );
  const filed =
    portal.value &&
    (await request('GET', `/portal/applications/${key.signer.id}`, undefined, key).then(
      (answer) => answer.json(),
      () => undefined,
    ));
  if (filed?.reason)
    return new Error(
      t(`贵方的申请已被驳回：${visible(filed.reason)}`, `Your application was declined: ${visible(filed.reason)}`),
    );
  return new Error(
    filed?.status === 'waiting'
      ? t(`贵方的申请正在等待${authority}办理。`, `Your application is still waiting for ${authority}.`)
      : t(
          `该密钥尚未登记，或已被吊销。请联系本机构管理员或${authority}。`,
          `This key is not registered yet, or was revoked. Ask your administrator, or ${authority}.`,
        ),
  );
}

/** A node gives one code for an unknown key and for a wrong clock. Its detail tells them apart. */
async function lookUpFailure(error: SanquanError, key: Credentials): Promise<Error> {
  const nodeMs = /clock, which says (\d+)/.exec(error.problem?.detail ?? '')?.[1];
  if (!nodeMs)
    return ['AUTHENTICATION_FAILED', 'AUTHENTICATION_REQUIRED', 'NOT_FOUND'].includes(error.code)
      ? unlisted(key)
      : error;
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
  const client = await connect();
  checkSuite(client.chain, opened);
  const given = credentialsOf(client.chain, opened);
  const lookUp = () =>
    client.organisationOf(opened).catch(async (error) => Promise.reject(await lookUpFailure(error, given)));
  const id = named || (await lookUp());
  const entry = await registration(id);
  if (entry.team_keys?.some(({ key_id }) => key_id === opened.id)) {
    // The look-up can tell a wrong clock from an ended key.
    const person = await loadPerson(id, given).catch((error) => lookUp().then(() => Promise.reject(error)));
    return enter(id, entry, given, person);
  }
  const isListed = (key: Signer) => entry.keys.some(({ key_id }) => key_id === key.id);
  const signer = isListed(opened) || opened.publicKey.algorithm !== 'ED25519' ? opened : await walletKey(opened, id);
  if (!isListed(signer)) throw await unlisted(given);
  enter(id, entry, credentialsOf(client.chain, signer));
}
