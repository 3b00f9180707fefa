// The pages' names, and which of them each reader is offered. A page that is not offered still opens by its address.
import { computed } from 'vue';
import { t } from '../language';
import { handlesAlerts, isSupervisor } from '../roles';
import { me } from '../state';

const OVERSEERS = [
  'auditor',
  'cyber-security-authority',
  'informatisation-authority',
  'leading-group',
  'office',
  'secrecy-authority',
  'sector-authority',
];
const TRADERS = ['asset-owner', 'data-user', 'exchange-member', 'platform-company'];
const holds = (...roles: string[]) => me.value?.roles.some((role) => roles.includes(role.split('/')[0])) ?? false;
const admits = () => holds('informatisation-authority', 'exchange');

export const titles = computed<Record<string, string | undefined>>(() => ({
  shop: t('数据商城', 'Shop'),
  desk: t('我的工作台', 'My desk'),
  sell: t('出售数据', 'Sell data'),
  register: t('登记数据', 'Register data'),
  money: t('资金', 'Money'),
  join: admits() ? t('入会申请', 'Applications') : t('申请加入', 'Join'),
  alert: t('预警', 'Alerts'),
  report: t('月报', 'Monthly report'),
  proposal: t('提案', 'Proposals'),
  asset: t('资产目录', 'Catalogue'),
  market: t('市场行情', 'Market'),
  policy: t('政策', 'Policy'),
  verify: t('验证凭证', 'Verify'),
  network: t('网络', 'Network'),
  product: t('数据产品', 'Product'),
  order: t('订单', 'Order'),
  dispute: t('争议', 'Dispute'),
  record: t('账本记录', 'Record'),
  search: t('搜索', 'Search'),
}));

export const PUBLIC_PAGES = ['asset', 'market', 'policy', 'verify', 'network'];

export const ownPages = computed(() => {
  if (!me.value) return ['shop', 'sell', 'join'];
  const trades = holds(...TRADERS) || !holds(...OVERSEERS, 'exchange', 'settlement-bank');
  const offered = {
    shop: true,
    desk: true,
    sell: trades,
    register: trades || holds('sector-authority', 'informatisation-authority', 'office'),
    money: trades || holds('exchange', 'settlement-bank'),
    join: admits() || (trades && !holds('exchange-member')),
    alert: handlesAlerts.value,
    report: isSupervisor.value,
    proposal: holds('leading-group', 'office', 'auditor'),
  };
  return Object.entries(offered).flatMap(([page, isOffered]) => (isOffered ? [page] : []));
});
