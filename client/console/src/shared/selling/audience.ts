// The question who sees an offer.
import { t } from '../../frame';
import type { Field } from '../forms/form';

export const audienceField = (): Field => ({
  name: 'access',
  wide: true,
  label: t('挂牌的展示范围', 'Who sees the offer'),
  choices: [
    { value: 'PUBLIC', label: t('所有人，包括未登录的访客', 'Everybody, also visitors who are not signed in') },
    { value: 'RESTRICTED_PUBLIC', label: t('仅已登记机构', 'Registered organisations only') },
  ],
  initial: 'PUBLIC',
  hint: t('访客看不到收益分配和客户。', 'Visitors never see your split or your customers.'),
});

/** The choice covers all the seller's listings of an asset. So a further listing keeps it, unless the seller changes it. */
export const furtherAudienceField = (): Field => ({
  ...audienceField(),
  label: t('贵方对该资产全部挂牌的展示范围', 'Who sees all your listings of this asset'),
  initial: '',
  optional: true,
  hint: t('不选则保持不变。', 'Without a choice, it stays as it is.'),
});
