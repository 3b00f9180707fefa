// How the authority replaces an organisation's lost keys: on evidence, and never without a member of the leading group.
import type { api } from '@sanquan/client';
import { hasPassed, t } from '../../frame';
import { officesWith } from '../../frame/offices';
import type { Checked } from '../../shared/accounts/application';
import { checkCodeMistake } from '../../shared/accounts/new-keys';
import { evidenceField, primary } from '../../shared/forms/form';
import { loadList, myId } from '../../shared/records/records';

export const replaceKeys = ({ application: { organisation }, keyId }: Checked) =>
  primary(t('更换密钥', 'Replace its keys'), () => ({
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
        label: t('会签的领导小组成员', 'Member of the leading group'),
        initial: officesWith('LEADING_GROUP').find((id) => id !== myId()),
      },
      evidenceField(),
    ],
    signers: ({ member }) => [member],
    operations: ({ evidence }) => [
      { claim_organisation: { id: organisation.id, keys: organisation.keys, threshold: 1, evidence } },
    ],
  }));

/** Whether the reader's draft for this key waits for its second signature. */
export async function isDrafted({ application: { organisation } }: Checked): Promise<boolean> {
  const proof = organisation.keys?.[0].possession;
  return (await loadList('/v1/drafts', (page: api.DraftPage) => page.drafts)).some(
    ({ draft }) =>
      !hasPassed(draft.expires_ms) &&
      draft.operations.some((one) => one.claim_organisation?.keys?.[0]?.possession === proof),
  );
}
