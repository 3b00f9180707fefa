// How the authority replaces an organisation's lost keys: on evidence, and never without a member of the leading group.
import { hasRules5, t } from '../../frame';
import { officesWith } from '../../frame/offices';
import type { Checked } from '../../shared/accounts/application';
import { checkCodeMistake } from '../../shared/accounts/new-keys';
import { answersTo, evidenceField, primary } from '../../shared/forms/form';
import { myId } from '../../shared/records/records';

export const replaceKeys = ({ application: { organisation }, keyId }: Checked) =>
  primary(t('更换密钥', 'Replace its keys'), () => ({
    note: hasRules5()
      ? t(
          '现有密钥的持有人会收到提醒，并可提出异议。已有异议的，须指定领导小组多数成员会签。',
          'The holders of the present keys are warned, and can object. If they have objected before, name a majority of the leading group.',
        )
      : undefined,
    fields: [
      {
        name: 'code',
        label: t('核对码', 'Check code'),
        hint: t('请向该机构的法定代表人索取。', 'Get it from the legal representative of the organisation.'),
        check: (typed) => checkCodeMistake(typed, keyId),
      },
      {
        name: 'member',
        kind: 'party',
        many: true,
        label: t('会签的领导小组成员', 'Member of the leading group'),
        initial: officesWith('LEADING_GROUP').find((id) => id !== myId()),
      },
      evidenceField(),
    ],
    signers: (answers) => answersTo(answers, 'member'),
    operations: ({ evidence }) => [
      { claim_organisation: { id: organisation.id, keys: organisation.keys, threshold: 1, evidence } },
    ],
  }));
