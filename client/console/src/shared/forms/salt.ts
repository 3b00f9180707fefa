// The salts of personal data. Without one, anybody could test guesses about people against the public fingerprint.
import { fromHex, toHex } from '@sanquan/client';
import { download, t } from '../../frame';
import { fileFingerprint, fingerprint } from '../../frame/fingerprint';
import type { Answers } from './form';

const SALT_BYTES = 32;
const ofThisVisit = new Map<string, string>();
const makeSalt = () => toHex(crypto.getRandomValues(new Uint8Array(SALT_BYTES)));

export function keepSalt(content: string, salt: string): void {
  ofThisVisit.set(content, salt);
  try {
    localStorage.setItem(`sanquan.salt.${content}`, salt);
  } catch {
    // The saved file has it too.
  }
}

/** Empty if the fingerprint has no salt, or this browser does not know it. */
export function saltOf(content: string): string {
  try {
    return ofThisVisit.get(content) ?? localStorage.getItem(`sanquan.salt.${content}`) ?? '';
  } catch {
    return '';
  }
}

export const saltHeader = (content: string): Record<string, string> =>
  saltOf(content) ? { 'X-Sanquan-Salt': saltOf(content) } : {};

type Kind = { source_class?: string; desensitised?: boolean };
export const isRawPersonal = (asset: Kind) => asset.source_class === 'PERSONAL_DATA' && !asset.desensitised;

export const saltText = () =>
  t(
    '个人数据的指纹会加盐，盐值将保存为 .salt 文件。请与数据文件一并保管，核对文件时需要用到。',
    'The fingerprint of personal data gets a salt, which is saved as a .salt file. Keep it with the data, because the file cannot be checked without it.',
  );

/** Salts the answer `content` if the data needs it. Call it before anything is sent, even a dry run. */
export async function saltContent(
  asset: Kind,
  answers: Answers,
  file: File | undefined,
  onProgress: (part: number) => void,
): Promise<void> {
  if (!file || !isRawPersonal(asset)) return;
  // A second attempt with the same file must fit the salt that was saved at the first.
  const attempt = `for-${answers.content}`;
  const salt = saltOf(attempt) || makeSalt();
  answers.content = await fileFingerprint(file, salt, onProgress);
  // ORDER: the salt is saved before the signature, because without it no file matches the ledger.
  if (!ofThisVisit.has(attempt)) download(`${file.name}.salt`, `${salt}\n`);
  for (const name of [attempt, answers.content]) keepSalt(name, salt);
}

/** In this browser the same name gets the same digest again, so that a renewal replaces the statement. */
export function personDigest(name: string): string {
  const person = `person-${fingerprint(name)}`;
  const salt = saltOf(person) || makeSalt();
  const digest = fingerprint(new Uint8Array([...fromHex(salt), ...new TextEncoder().encode(name)]));
  if (!saltOf(person)) download(`${digest}.salt`, `${salt}\n`);
  keepSalt(person, salt);
  return digest;
}

/** The fingerprint under which this browser has registered or received the file, or else `plain`. It asks no node. */
export async function knownFingerprint(file: Blob, plain: string): Promise<string> {
  const own = saltOf(`for-${plain}`);
  if (own) return fileFingerprint(file, own);
  const names = [...ofThisVisit.keys()];
  try {
    names.push(...Object.keys(localStorage).map((key) => key.replace('sanquan.salt.', '')));
  } catch {
    // Those of this visit remain.
  }
  for (const salt of new Set(names.filter((name) => /^[0-9a-f]{64}$/.test(name)).map(saltOf))) {
    const salted = await fileFingerprint(file, salt);
    if (saltOf(salted)) return salted;
  }
  return plain;
}
