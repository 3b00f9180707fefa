// The owners' consent to a sample. It names the sample's digest, and the sample itself never reaches the ledger.
import type { api, wire } from '@sanquan/client';
import { getAll, t } from '../../frame';
import { fingerprint } from '../../frame/fingerprint';
import { readTable, SAMPLE_BYTES_MAX } from './sample';

const FORM = 'sample-consent';

export interface Sample {
  bytes: Blob;
  digest: string;
  rows: string[][];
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
  return { bytes, digest: found, rows };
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
