// An owner provides data that is already registered, changes its terms, or withdraws it.
import type { api, wire } from '@sanquan/client';
import { t } from '../../../frame';
import { action, reasonField, withReason, type Field, type Form } from '../../../shared/forms/form';
import { ChosenFile } from '../../../shared/inspection/chosen-file';
import { publicFileName } from '../../../shared/inspection/hidden-names';
import { entrustingFields, loadEntrustingTerms } from '../../../shared/provision/entrusting-terms';
import { explained } from '../../../shared/provision/moves';
import { provisionFields, provisionOperation, termsIn, type ProvisionTerms } from '../../../shared/provision/provision';
import { sectorOf } from '../../../shared/records/franchises';
import { contentOperation } from '../../../shared/registration/registration';
import { isRawPersonal, saltContent, saltText } from '../../../shared/forms/salt';

const changeNote = (entrusts: boolean) =>
  entrusts
    ? t(
        '新条件在再次签署授权后生效，已有产品仍按原条件分成。',
        'The new terms hold once you sign to entrust it again. Existing products keep the former terms.',
      )
    : t(
        '变更提供方式或新增共享对象，须经主管部门重新批准。',
        'Another way or a further office needs the authority’s approval again.',
      );

/** An entry from a catalogue gets its file here. */
export function provisionForm(
  { code, asset, dataset: { dataset } }: api.Asset,
  before?: ProvisionTerms,
  entrusts = Boolean(before?.entrusting),
): Form {
  let entrusting: ProvisionTerms['entrusting'];
  const inspected = new ChosenFile({
    isDeclared: () => asset.source_class === 'PERSONAL_DATA',
    isPersonal: () => asset.source_class === 'PERSONAL_DATA',
    advice: () =>
      t(
        '请从文件中删除这些内容，或在下方说明其为何不属于个人信息。',
        'Remove them from the file, or explain below why they are not personal.',
      ),
  });
  const content: Field = {
    name: 'content',
    kind: 'file',
    label: t('数据文件', 'Data file'),
    chosen: ({ name }, answers) => (answers.file = publicFileName(name, asset.source_class)),
    warn: () => isRawPersonal(asset) && saltText(),
  };
  const name: Field = {
    name: 'file',
    wide: true,
    label: t('下载时的文件名', 'Name of the download'),
    initial: before?.file ?? dataset.identifier.split('/').pop(),
  };
  return {
    note: before && changeNote(entrusts),
    fields: [
      ...(asset.content ? [] : [inspected.attach(content)]),
      ...(entrusts ? entrustingFields(before?.entrusting) : provisionFields(before, dataset.access === 'PUBLIC')),
      name,
    ],
    signers: () => asset.owners.map(({ organisation }) => organisation),
    async prepare(answers, onProgress) {
      if (entrusts) entrusting = await loadEntrustingTerms(answers, sectorOf(code));
      await inspected.requireExplained(answers);
      await saltContent(asset, answers, inspected.file, onProgress);
    },
    operations(answers) {
      const terms: ProvisionTerms = entrusting
        ? { ...before, way: 'entrusted', file: answers.file, entrusting, offices: [] }
        : termsIn(answers, answers.file);
      if (terms.way === 'shared') terms.offices?.unshift(...(before?.offices ?? []));
      return [
        ...(asset.content
          ? []
          : [contentOperation(code, asset, answers.content), ...inspected.operations(code, answers)]),
        provisionOperation(code, terms),
      ];
    },
  };
}

export const withdrawDataset = (statement: string) =>
  action(t('停止提供', 'Withdraw the dataset'), () =>
    withReason(
      (reason) => ({ end_statement: { statement, reason } }),
      t(
        '所有下载立即停止，已下载的副本无法收回。再次提供须重新经主管部门批准。',
        'All downloads stop at once, but copies cannot be called back. Providing it again needs a new approval.',
      ),
    ),
  );

export const withdrawAccess = ({ withdrawal = [] }: api.DataHolder) =>
  action(t('收回权限', 'Withdraw access'), () => ({
    fields: [reasonField()],
    operations: ({ reason }) => (withdrawal as wire.Operation[]).map((one) => explained(one, reason)),
  }));
