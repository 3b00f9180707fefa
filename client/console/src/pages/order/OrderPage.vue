<!-- One purchase. Its first tab has the buyer's file and the story so far, with the reader's next step. -->
<script setup lang="ts">
import { computed, watch } from 'vue';
import {
  assetTitle,
  dateTime,
  hasPassed,
  hasRules4,
  link,
  LoadState,
  me,
  NoticeBar,
  PageTabs,
  PartyName,
  route,
  SignInPrompt,
  StoryLine,
  t,
  useAttempt,
  useLoad,
} from '../../frame';
import { holdsDeposit, sellsOwnership, wasDisputed } from '../../frame/refunds';
import HowToCall from '../../shared/calls/HowToCall.vue';
import UsageCard from '../../shared/calls/UsageCard.vue';
import DisputeSummary from '../../shared/disputes/DisputeSummary.vue';
import { arrivals } from '../../shared/downloads/arrival';
import FileCard from '../../shared/downloads/FileCard.vue';
import EditionList from '../../shared/editions/EditionList.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import type { Action } from '../../shared/forms/form';
import { acceptanceOf, anotherFileText, complain, orderActions } from '../../shared/orders/actions';
import HoldNotice from '../../shared/orders/HoldNotice.vue';
import MoneyCard from '../../shared/orders/MoneyCard.vue';
import { recall } from '../../shared/orders/notes';
import OrderBadge from '../../shared/orders/OrderBadge.vue';
import OrderList from '../../shared/orders/OrderList.vue';
import { loadTimes, story } from '../../shared/orders/story';
import {
  deliveredAnother,
  deliveryDeadline,
  loadContact,
  loadOrderView,
  type OrderView,
} from '../../shared/orders/view';
import { isClosed, loadListing, type Order } from '../../shared/records/records';
import { saveTradeVoucher } from '../../shared/vouchers/trade-voucher';
import AccountCard from './AccountCard.vue';
import LicenceCard from './LicenceCard.vue';
import OrderFacts from './OrderFacts.vue';
import SealedCard from './SealedCard.vue';

const { id } = route;
const found = useLoad(async () => (id && me.value ? loadOrderView(id) : undefined), { live: true });
const view = computed(() => found.data);
const orderStatus = computed(() => view.value?.order.status);
// It changes only with the status, so that the journal is not read again at every block.
const stage = computed<Order | undefined>((old) => (old?.status === orderStatus.value ? old : view.value?.order));
const extras = useLoad(async () => {
  const order = stage.value;
  if (!order) return undefined;
  const [times, contact] = await Promise.all([loadTimes(order), loadContact(order)]);
  return { times, contact, listing: view.value?.calls && (await loadListing(order.listing)) };
});

const isBuyer = computed(() => view.value?.order.buyer === me.value?.id);
const isParty = computed(() => isBuyer.value || view.value?.order.seller === me.value?.id);
const hasData = computed(() => {
  const isLate = view.value?.order.status === 'FUNDED' && hasPassed(deliveryDeadline(view.value));
  return (
    isBuyer.value && orderStatus.value !== 'REFUNDED' && view.value?.deposit?.status !== 'DEPOSIT_RETURNED' && !isLate
  );
});
const hasEnded = computed(() => view.value && isClosed(view.value.order) && !holdsDeposit(view.value));
const beats = computed(() => (view.value ? story(view.value, extras.data?.times) : []));
// A panel has a present step for each silent member, and the buttons stand only once.
const present = computed(() => beats.value.findLast(({ state }) => state === 'now'));
const needsCopy = computed(
  () => view.value?.sealed && ['FUNDED', 'DELIVERED', 'COMPLAINED'].includes(orderStatus.value ?? ''),
);
const mayBeCorrected = computed(
  () => hasRules4() && orderStatus.value === 'SETTLED' && view.value && !sellsOwnership(view.value),
);

const tabs = computed(() => {
  const { order, account, holding } = view.value ?? {};
  return [
    { id: '', title: t('概览', 'Overview') },
    ...(order?.price || account?.until_ms ? [{ id: 'account', title: t('账目', 'Account') }] : []),
    ...(holding?.renews || holding?.renewed_by ? [{ id: 'renewals', title: t('续订记录', 'Renewals') }] : []),
    { id: 'details', title: t('订单信息', 'Details') },
  ].map((one) => ({ ...one, href: link('order', id, { tab: one.id }) }));
});
const tab = computed(() => tabs.value.find((one) => one.id === route.query.tab)?.id ?? '');

const { failure, attempt } = useAttempt();
let wantsVoucher = false;
watch(orderStatus, (now) => now === 'SETTLED' && wantsVoucher && attempt(() => saveTradeVoucher(id)));

/** The buyer accepts and pays in one signature, but not while its file is on the way or has turned out wrong. */
function verdicts(shown: OrderView): Action[] {
  const arrival = arrivals.get(id);
  const paying = acceptanceOf(shown);
  const open = () => ((wantsVoucher = !shown.onlyExtends), paying.open());
  const mayAccept = arrival?.state !== 'running' && !arrival?.wrong;
  if (mayAccept && (arrival?.differences?.length || recall('differs', id)))
    return [
      { ...complain(id, view.value?.order.delivered), primary: true },
      { label: t('仍然验收', 'Accept anyway'), open },
    ];
  return [...(mayAccept ? [{ ...paying, open }] : []), complain(id, arrival?.wrong?.fingerprint)];
}
const actions = computed(() => (view.value ? orderActions(view.value, verdicts(view.value)) : []));
</script>

<template>
  <div v-if="!view">
    <h1>{{ t('订单', 'Order') }}</h1>
    <SignInPrompt v-if="!me" />
    <LoadState v-else :of="found" />
  </div>
  <div v-else>
    <div>
      <p class="eyebrow">
        <a v-if="isBuyer" :href="link('purchases')">{{ t('采购', 'Purchases') }}</a>
        <a v-else :href="link('purchases', 'orders')">{{ t('订单', 'Orders') }}</a>
      </p>
      <div class="row">
        <h1 translate="no">{{ assetTitle(view.order.asset) }}</h1>
        <OrderBadge :view="view" />
        <span v-if="sellsOwnership(view)" class="badge">{{ t('所有权', 'Ownership') }}</span>
        <span v-if="view.sealed" class="badge">{{ t('密封交付', 'Sealed') }}</span>
      </div>
      <p class="ui-facts">
        <span v-if="!isBuyer">{{ t('买方', 'Buyer') }} <PartyName :id="view.order.buyer" /></span>
        <span v-if="view.order.seller !== me?.id">{{ t('卖方', 'Seller') }} <PartyName :id="view.order.seller" /></span>
        <span>{{ t('下单于', 'Ordered') }} {{ dateTime(view.order.placed_ms) }}</span>
      </p>
    </div>
    <LoadState :of="found" />
    <NoticeBar v-if="deliveredAnother(view)" kind="warn">{{ anotherFileText() }}</NoticeBar>
    <DisputeSummary v-if="wasDisputed(view)" :order="id" live />
    <HoldNotice :hold="view.hold" />
    <PageTabs :label="t('订单栏目', 'Sections of the order')" :tabs="tabs" :current="tab" />
    <div class="split">
      <AccountCard v-if="tab === 'account'" :view="view" />
      <OrderFacts v-else-if="tab === 'details'" :view="view" :contact="extras.data?.contact" />
      <div v-else-if="tab === 'renewals'">
        <OrderList side="buyer" :party="view.order.buyer" :asset="view.order.asset" />
      </div>
      <div v-else class="stack">
        <UsageCard v-if="view.calls && isParty && orderStatus === 'SETTLED'" :asset="view.order.asset" :order="id" />
        <LoadState v-if="hasData" :of="extras">
          <section v-if="extras.data?.listing" class="card stack">
            <h2>{{ t('如何调用', 'How to call') }}</h2>
            <HowToCall :listing="extras.data.listing" />
          </section>
          <SealedCard v-else-if="needsCopy" :view="view" />
          <EditionList
            v-else-if="extras.data && view.plan?.subscription && orderStatus === 'SETTLED'"
            :asset="view.order.asset"
            :owners="[]"
          />
          <div v-else-if="extras.data" class="stack">
            <!-- The card below gives the ordered file, so a correction must be seen first. -->
            <EditionList v-if="mayBeCorrected" :asset="view.order.asset" :owners="[]" />
            <FileCard
              :id="id"
              :has-service="Boolean(extras.data.contact.service)"
              :is-optional="view.onlyExtends && orderStatus === 'DELIVERED'"
              :may-complain="orderStatus === 'DELIVERED'"
            />
          </div>
        </LoadState>
        <section class="card stack">
          <h2>
            {{ hasEnded ? t('订单经过', 'What happened') : t('订单进展', 'What happened, and what comes next') }}
          </h2>
          <StoryLine v-slot="{ beat }" :beats="beats">
            <ActionButtons v-if="beat === present" class="step" :actions="actions" />
          </StoryLine>
          <ActionButtons v-if="!present" :actions="actions" />
          <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
        </section>
      </div>
      <div class="stack">
        <MoneyCard :view="view" />
        <LicenceCard :view="view" />
      </div>
    </div>
  </div>
  <ActionDialog />
</template>

<style scoped>
.step {
  margin-top: 10px;
}
</style>
