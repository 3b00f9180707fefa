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
