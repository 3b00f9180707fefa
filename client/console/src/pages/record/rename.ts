// How the informatisation authority enters an organisation's new name.
import type { api } from '@sanquan/client';
import { get, t } from '../../frame';
import { action, evidenceField } from '../../shared/forms/form';

export const rename = (id: string) =>
  action(t('变更名称', 'Change its name'), async () => {
    const { name, threshold } = (await get<api.Organisation>(`/v1/organisations/${encodeURIComponent(id)}`))
      .organisation;
    return {
      fields: [
        { name: 'zh', label: t('中文名称', 'Chinese name'), initial: name?.zh, optional: !name?.zh },
        { name: 'en', label: t('英文名称', 'English name'), initial: name?.en, optional: Boolean(name?.zh) },
        evidenceField(t('请选择新的营业执照或变更登记通知书。', 'Choose the new business licence.')),
      ],
      signers: () => (threshold > 0 ? [id] : []),
      operations: ({ zh, en, evidence }) => [{ rename_organisation: { id, name: { zh, en }, evidence } }],
    };
  });
