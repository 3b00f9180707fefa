// The texts of a case's reasons. They stay in this browser and in files, and reach no server.
// docs/reference/cases.md has the format.
import { toHex } from '@sanquan/client';
import { shallowReactive } from 'vue';
import { download, me, t } from '../../frame';
import { isSalted, SALTED_MARK } from '../../frame/case-reason';
import { fingerprint } from '../../frame/fingerprint';

export interface Reason {
  salt: string;
  text: string;
}
interface Tables {
  tables: { name: string; rows: unknown[] }[];
}

const SALT_BYTES = 32;
const FILE_BYTES_MAX = 2 << 20;
const ofThisVisit = shallowReactive(new Map<string, Reason>());

const place = (digest: string) => `sanquan.reason.${me.value?.id}.${digest}`;
const reasonOf = (row: unknown) => (row as { reason?: string }).reason ?? '';
const digestsOf = ({ tables }: Tables) => tables.flatMap(({ rows }) => rows.map(reasonOf)).filter(isSalted);

/** With a salt of another length, the first words could be moved out of the text. */
const digestOf = ({ salt, text }: Reason) =>
  typeof text === 'string' && /^[0-9a-f]{64}$/.test(salt) ? SALTED_MARK + fingerprint(salt + text) : '';

export const makeReason = (text: string): Reason => ({
  salt: toHex(crypto.getRandomValues(new Uint8Array(SALT_BYTES))),
  text,
});

/** Returns the value to sign. */
export function keepReason(reason: Reason): string {
  const digest = digestOf(reason);
  ofThisVisit.set(place(digest), reason);
  try {
    localStorage.setItem(place(digest), JSON.stringify(reason));
  } catch {
    // Without storage, the saved file is the only lasting copy.
  }
  return digest;
}

function findReason(digest: string): Reason | undefined {
  try {
    const kept = ofThisVisit.get(place(digest)) ?? JSON.parse(localStorage.getItem(place(digest)) ?? '{}');
    return isSalted(digest) && digestOf(kept) === digest ? kept : undefined;
  } catch {
    return undefined;
  }
}

export const knownReasons = (answer: Tables) => digestsOf(answer).flatMap((digest) => findReason(digest) ?? []);
export const lacksReasons = (answer: Tables) => !digestsOf(answer).every(findReason);

/** The case with each known text in place of its digest. */
export function withReasons<Answer extends Tables>(answer: Answer): Answer {
  function reveal(row: unknown) {
    const kept = isSalted(reasonOf(row)) && findReason(reasonOf(row));
    return kept ? { ...(row as object), reason: kept.text, reason_salt: kept.salt, reason_digest: reasonOf(row) } : row;
  }
  return { ...answer, tables: answer.tables.map((table) => ({ ...table, rows: table.rows.map(reveal) })) };
}

export const saveReasons = (reasons: Reason[], id = 'opening') =>
  download(`case-${id}.reasons.json`, JSON.stringify({ reasons }), 'application/json');

export async function takeReasons(file: File, answer: Tables): Promise<void> {
  const signed = digestsOf(answer);
  const reasons = await file
    .slice(0, FILE_BYTES_MAX)
    .text()
    .then((content) => (JSON.parse(content).reasons as Reason[]).filter((one) => signed.includes(digestOf(one))))
    .catch(() => []);
  if (!reasons.length)
    throw new Error(
      t(
        '该文件中没有本案已签署的理由，请向发送方重新索取。',
        'This file holds no reason that was signed in this case. Ask its sender for it again.',
      ),
    );
  reasons.forEach(keepReason);
}
