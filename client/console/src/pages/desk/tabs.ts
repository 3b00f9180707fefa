// The desk's tabs, and the roles that have a use for each.
import { computed } from 'vue';
import { hasRules4, me, t } from '../../frame';
import OrderList from '../../shared/orders/OrderList.vue';
import DataTab from './DataTab.vue';
import HoldingsTab from './HoldingsTab.vue';
import LicencesTab from './LicencesTab.vue';
import OffersTab from './OffersTab.vue';
import StatementTab from './StatementTab.vue';
import WaitingTab from './WaitingTab.vue';

export type Seat = 'bank' | 'exchange' | 'authority' | 'trader';

function seatOf(role: string): Seat {
  if (role === 'settlement-bank') return 'bank';
  if (role === 'exchange') return 'exchange';
  return /^([\w-]+-authority|leading-group|office|auditor)\b/.test(role) ? 'authority' : 'trader';
}

/** An organisation can have several. One without a role can still own and sell data. */
export const seats = computed((): Seat[] => (me.value?.roles.length ? me.value.roles.map(seatOf) : ['trader']));

export const tabs = computed(() => [
  { id: 'waiting', title: t('待办', 'Waiting'), view: WaitingTab, seats: ['bank', 'exchange', 'authority', 'trader'] },
  { id: 'orders', title: t('订单', 'Orders'), view: OrderList, seats: ['exchange', 'trader'] },
  { id: 'holdings', title: t('已购数据', 'Holdings'), view: HoldingsTab, seats: hasRules4() ? ['trader'] : [] },
  { id: 'offers', title: t('挂牌与磋商', 'Offers'), view: OffersTab, seats: ['exchange', 'trader'] },
  { id: 'data', title: t('我的数据', 'My data'), view: DataTab, seats: ['trader'] },
  { id: 'licences', title: t('授权', 'Licences'), view: LicencesTab, seats: ['trader'] },
  { id: 'statement', title: t('对账单', 'Statement'), view: StatementTab, seats: ['exchange', 'trader'] },
]);
