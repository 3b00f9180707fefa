// A reviewing office asks a seller for its file, and the seller answers. Both are statements about the asset.
import type { api } from '@sanquan/client';
import { hasRules4, t } from '../../frame';
import { action, just, primary, reasonField, withReason } from '../forms/form';
import { loadList, myId } from '../records/records';
import { valuesOf, type Statement } from '../records/statements';

export const REQUEST_FORM = 'file-request';
export const CONSENT_FORM = 'file-consent';

export const reasonOf = ({ statement }: Statement) =>
  statement.terms.values.find(({ name }) => name === 'reason')?.value;

/** Those that the reader may see, the newest first. */
export async function loadFileStatements(asset: string, form: string): Promise<Statement[]> {
  if (!hasRules4() || !myId()) return [];
  const found = await loadList('/v1/statements', (page: api.StatementPage) => page.statements, {
    subject: `asset/${asset}`,
    form,
  });
  return found.sort((a, b) => Number(b.statement.made_ms) - Number(a.statement.made_ms));
}

/** `grounds` are the fields that entitle an exchange, or the authority of a source's sector. */
export const askForFile = (asset: string, seller: string, grounds: { listing?: string; source_sector?: string }) =>
  primary(t('调阅数据文件', 'Ask for the file'), () => ({
    fields: [{ ...reasonField(), optional: true }],
    operations({ reason }) {
      const values = valuesOf({ reason, ...grounds });
      return [{ make_statement: { form: REQUEST_FORM, subject: `asset/${asset}`, addressees: [seller], values } }];
    },
  }));

export const answerRequest = (answers: string) => [
  primary(t('同意调阅', 'Allow the download'), () => just({ make_statement: { form: CONSENT_FORM, answers } })),
  action(t('拒绝', 'Decline'), () =>
    withReason((reason) => ({
      make_statement: { form: CONSENT_FORM, answers, negative: true, values: valuesOf({ reason }) },
    })),
  ),
];
