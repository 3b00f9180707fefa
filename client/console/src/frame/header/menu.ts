// The pages' names, and which of them each reader is offered. A page that is not offered still opens by its address.
import { computed } from 'vue';
import { t } from '../language';
import { portal } from '../portal';
import { may, type Power } from '../powers';
import { handlesAlerts, isSupervisor } from '../roles';
import { hasRules4, me } from '../state';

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
export const holdsOffice = () => holds(...OVERSEERS, 'exchange', 'settlement-bank');
const admits = () => holds('informatisation-authority', 'exchange');

export const titles = computed<Record<string, string | undefined>>(() => ({
  shop: t('数据商城', 'Shop'),
  desk: t('我的工作台', 'My desk'),
  sell: t('出售数据', 'Sell data'),
  register: t('登记数据', 'Register data'),
  money: t('资金', 'Money'),
  books: t('账务', 'Books'),
  bank: t('资金存管', 'Custody'),
  join: admits() ? t('入会申请', 'Applications') : t('申请加入', 'Join'),
  hosting: t('托管文件', 'Hosted files'),
  team: t('团队', 'Team'),
  notices: t('邮件提醒', 'E-mail notices'),
  alert: t('预警', 'Alerts'),
  report: t('月报', 'Monthly report'),
  proposal: t('提案', 'Proposals'),
  asset: t('资产目录', 'Catalogue'),
  trace: t('数据追溯', 'Trace'),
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

export const PUBLIC_PAGES = ['asset', 'trace', 'market', 'policy', 'verify', 'network'];

/** The power without which a page is of no use to the reader, if the reader's key lacks it. */
export const lackedPower = (page: string): Power | undefined =>
  (page === 'sell' || (page === 'register' && !may('decide'))) && !may('sell') ? 'sell' : undefined;

export const ownPages = computed(() => {
  if (!me.value) return ['shop', 'sell', 'join'];
  const trades = holds(...TRADERS) || !holdsOffice();
  const offered = {
    shop: true,
    desk: true,
    sell: trades,
    register: trades || holds('sector-authority', 'informatisation-authority', 'office'),
    hosting: trades && Boolean(portal.value?.host) && (may('sell') || may('publish')),
    money: trades || holds('exchange', 'settlement-bank'),
    books: trades || holds('exchange'),
    bank: hasRules4() && holds('settlement-bank', 'informatisation-authority', 'auditor'),
    join: admits() ? may('decide') : trades && !holds('exchange-member'),
    alert: handlesAlerts.value,
    report: isSupervisor.value,
    proposal: holds('leading-group', 'office', 'auditor'),
    team: hasRules4(),
  };
  return Object.entries(offered).flatMap(([page, isOffered]) => (isOffered && !lackedPower(page) ? [page] : []));
});
