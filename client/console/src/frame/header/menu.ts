// The names of the pages, and the reader's menu.
import { computed, ref } from 'vue';
import { t } from '../language';
import { isOffice } from '../offices';
import { link, route } from '../route';
import { hasRules4, me } from '../state';
import { entriesFor, isOfficeRole } from './entries';

export const holdsOffice = () => me.value?.roles.some(isOfficeRole) ?? false;

export const titles = computed<Record<string, string | undefined>>(() => ({
  shop: t('商城', 'Shop'),
  inbox: t('待办', 'Inbox'),
  purchases: isOffice('EXCHANGE') ? t('订单', 'Orders') : t('采购', 'Purchases'),
  products: isOffice('EXCHANGE') ? t('挂牌', 'Listings') : t('产品', 'Products'),
  finance: t('财务', 'Finance'),
  settings: t('设置', 'Settings'),
  trade: t('交易', 'Trade'),
  oversight: t('监管', 'Oversight'),
  data: t('数据', 'Data'),
  governance: t('治理', 'Governance'),
  bank: t('资金存管', 'Custody'),
  join: t('申请加入', 'Join'),
  alert: t('预警', 'Alerts'),
  report: t('月报', 'Monthly report'),
  proposal: t('提案', 'Proposals'),
  tender: t('招标', 'Tenders'),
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

/** An exchange comes for the orders and listings of its members, not for its own. */
const EXCHANGE_TABS: Record<string, string | undefined> = { purchases: 'orders', products: 'offers' };
export const menuLink = (page: string) => link(page, isOffice('EXCHANGE') ? EXCHANGE_TABS[page] : '');

export const entries = computed(() => entriesFor(me.value?.roles, hasRules4() ? [] : ['bank']));

/** Buyers, sellers and offices share the pages of products and orders, so these stay under the entry that led there. */
const SHARED_PAGES = ['product', 'order', 'dispute', 'record'];
const entryOf = (page: string) => entries.value.find(({ pages }) => pages.includes(page));
/** Set by the product's page, because an address does not tell whose product it is. */
export const showsOwnProduct = ref(false);
export const markedPage = computed<string>((before = '') => {
  if (!SHARED_PAGES.includes(route.page)) return route.page;
  if (route.page === 'product' && (showsOwnProduct.value || ['sale', 'customers'].includes(route.query.tab)))
    return 'products';
  if (before !== 'shop' && entryOf(before)) return before;
  return route.page === 'order' ? 'purchases' : 'shop';
});
export const markedEntry = computed(() => entryOf(markedPage.value));
