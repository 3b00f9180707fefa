// The owners' consent to a sample. It names the sample's digest, and the sample itself never reaches the ledger.
import type { api, wire } from '@sanquan/client';
import { getAll, t } from '../../frame';
import { fingerprint } from '../../frame/fingerprint';
import { SAMPLE_BYTES_MAX } from '../downloads/sample-bytes';
import {
  explanationOf,
  findingsOf,
  findingText,
  inspect,
  type Explanations,
  type Inspection,
} from '../inspection/result';
import { readTable } from './sample';

const FORM = 'sample-consent';

export interface Sample {
  bytes: Blob;
  digest: string;
  rows: string[][];
  result: Inspection;
}

export const mayHaveSample = (data: { access?: string; level?: string; source_class?: string }) =>
  data.access === 'PUBLIC' && data.level === 'GENERAL' && data.source_class !== 'PERSONAL_DATA';

/** `content` is the fingerprint of the whole file. */
export async function openSample(bytes: Blob, content?: string): Promise<Sample> {
  if (bytes.size > SAMPLE_BYTES_MAX) throw new Error(t('样例不得超过 64 千字节。', 'A sample has at most 64 KB.'));
  const found = fingerprint(new Uint8Array(await bytes.arrayBuffer()));
  if (found === content) {
    throw new Error(t('这是完整文件，任何人都将免费获得。', 'This is the whole file. Anybody would get it for free.'));
  }
  const rows = await readTable(bytes).catch((cause) => {
    throw new Error(t('样例须为带表头的表格。', 'A sample must be a table with a row of headings.'), { cause });
  });
  return { bytes, digest: found, rows, result: await inspect(bytes) };
}

/** Why the sample cannot be shown beside the `whole` file, whose explanations hold for it too. */
export function sampleMistake({ result }: Sample, whole?: Inspection, explanations: Explanations = {}): string | false {
  const explained = whole?.columns.filter((column) => explanationOf(column, explanations)).map(({ name }) => name);
  const found = findingsOf(result)
    .filter(({ name }) => !explained?.includes(name))
    .map(findingText);
  const advice = t('样例对所有人公开，请另选一份。', 'Anybody can read a sample, so choose another.');
  return found.length > 0 && [...found, advice].join(t('', ' '));
}

export const consentTo = (asset: string, sample: Sample): wire.Operation => ({
  make_statement: { form: FORM, subject: `asset/${asset}`, evidence: sample.digest },
});

/** Those in force, the newest first. */
export async function loadConsents(asset: string): Promise<api.StatementRecord[]> {
  const query = { subject: `asset/${asset}`, form: FORM, status: 'IN_FORCE', limit: undefined };
  const found = await getAll('/v1/statements', (page: api.StatementPage) => page.statements, query);
  return found.map(({ statement }) => statement).sort((a, b) => Number(b.made_ms) - Number(a.made_ms));
}
