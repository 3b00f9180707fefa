// An application travels through a portal, or as a link or a file, because nobody can write on the ledger before being registered.
import { aliasFor, digest, readApplication, toHex, type Application, type Signer } from '@sanquan/client';
import { shallowRef, watch } from 'vue';
import { download, link, me, t } from '../../frame';
import { fingerprint } from '../../frame/fingerprint';
import { connect } from '../../frame/signing/keys';

const CREDIT_ALPHABET = '0123456789ABCDEFGHJKLMNPQRTUWXY';
const encoder = new TextEncoder();

export type Purpose = 'join' | 'new_key';

/** An application whose signatures were checked. */
export type Checked = ReturnType<typeof readApplication>;

/** The applicant's key, until the registration lets it sign in. It lives in this tab's memory alone. */
export const newKey = shallowRef<{ id: string; signer: Signer; pem: string }>();
watch(me, () => (newKey.value = undefined));

/** Checks the last character of a unified social credit code (GB 32100-2015). */
export function isCreditCode(code: string): boolean {
  if (!new RegExp(`^[${CREDIT_ALPHABET}]{2}\\d{6}[${CREDIT_ALPHABET}]{10}$`).test(code)) return false;
  const weight = (place: number) => (place === 17 ? 1 : 3 ** place);
  return [...code].reduce((sum, one, place) => sum + CREDIT_ALPHABET.indexOf(one) * weight(place), 0) % 31 === 0;
}

/** The id that `sanquan join` gives an applicant without a credit code. */
export function idForName(name: string): string {
  const alias = aliasFor(name);
  const hashed = `n${toHex(digest('sha256', encoder.encode(alias))).slice(0, 16)}`;
  return `X-${/^[a-z\d-]{1,62}$/.test(alias) ? alias : hashed}`.toUpperCase();
}

const fileText = (application: Application) => `${JSON.stringify(application, undefined, 2)}\n`;
export const fingerprintOf = (application: Application) => fingerprint(fileText(application));
export const saveApplication = (application: Application) =>
  download(`${application.organisation.id}.application.json`, fileText(application), 'application/json');

/** The part of an address after "#" reaches no server. */
export function applicationLink(application: Application, purpose: Purpose = 'join'): string {
  const packed = btoa(String.fromCharCode(...encoder.encode(JSON.stringify(application))));
  const safe = packed.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return link('join', application.organisation.id, { purpose: purpose === 'join' ? '' : purpose, application: safe });
}

async function check(read: () => string): Promise<Checked> {
  const { chain } = await connect();
  try {
    return readApplication(chain, read());
  } catch (cause) {
    throw new Error(
      t(
        '这不是本网络的有效申请：内容不完整、签名后被改动，或是为其他网络生成的。请申请方重新发送。',
        'This is not a valid application. It is incomplete, was changed after signing, or was made for another network. Ask the applicant to send it again.',
      ),
      { cause },
    );
  }
}

export const openLink = (packed: string) =>
  check(() => {
    const bytes = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
    return new TextDecoder().decode(Uint8Array.from(bytes, (one) => one.charCodeAt(0)));
  });

export async function openFile(file: File): Promise<Checked> {
  const written = await file.slice(0, 1 << 17).text();
  return check(() => written);
}
