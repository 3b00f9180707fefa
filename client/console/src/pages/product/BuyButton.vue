<!-- Takes a reader from a listing to its file, or to whatever it must do first. -->
<script setup lang="ts">
import type { wire } from '@sanquan/client';
import { computed, ref } from 'vue';
import {
  askSignIn,
  date,
  dateTime,
  explain,
  go,
  link,
  LoadState,
  may,
  me,
  money,
  NoticeBar,
  PowerNotice,
  t,
  transact,
  useAttempt,
  useLoad,
} from '../../frame';
import CommandHint from '../../frame/components/CommandHint.vue';
import { ElMessage } from '../../frame/widgets';
import HowToCall from '../../shared/calls/HowToCall.vue';
import NoForwarder from '../../shared/downloads/NoForwarder.vue';
import ReachState from '../../shared/downloads/ReachState.vue';
import { reachesSellers } from '../../shared/downloads/seller';
import { findOrder } from '../../shared/listings/holding';
import { myId, type Money, type Order } from '../../shared/records/records';
import { contentOnSale, loadPurchase, placeOrder } from './purchase';

const { listing, plan } = defineProps<{ listing: string; plan?: wire.Plan }>();
const found = useLoad(async () => (me.value ? loadPurchase(listing, me.value.id) : undefined));
const purchase = computed(() => found.data);
const purposes = computed(() => purchase.value?.listing.terms.purposes ?? []);
const chosen = ref<string>();
const purpose = computed({
  get: () => chosen.value ?? purposes.value[0] ?? '',
  set: (value) => (chosen.value = value),
});
const isServed = computed(() => purchase.value?.about.has_service && purchase.value.about.download === 'OK');
const downloads = computed(() => Boolean(isServed.value && reachesSellers.value));
/** A renewal that is under way comes before the order that it continues. */
const order = computed(() => purchase.value?.renewal?.order ?? purchase.value?.order);
const isBought = computed(() => Boolean(order.value || purchase.value?.isAlreadyBought));
const mayRenew = computed(() => {
  const { renewal, listing } = purchase.value ?? {};
  return renewal && !renewal.order && listing?.effective_status === 'LISTED';
});
/** Whoever has bought one file wants that file far more often than a longer licence. */
const isOrderFirst = computed(
  () => isBought.value && !(mayRenew.value && (plan?.subscription || purchase.value?.agreed)),
);
const { busy, failure, attempt } = useAttempt();
const serviceFailed = ref(false);

function openPlaced(id?: string) {
  if (!id) return;
  ElMessage.info(
    t(
      '贵方刚刚已下单，现为您打开该订单，未重复付款。',
      'Your organisation has just ordered this. Here is that order, and nothing was paid twice.',
    ),
  );
  go('order', id);
}

async function buy(withDownload: boolean) {
  serviceFailed.value = false;
  // Another tab, or an attempt whose answer was lost, may have ordered since this page was loaded.
  const now = await loadPurchase(listing, myId());
  const placed = now.renewal ? now.renewal.order : now.order;
  if (placed) return openPlaced(placed);
  const isAsShown = now.renewal?.reference === purchase.value?.renewal?.reference;
  if (!isAsShown || (now.isAlreadyBought && !now.renewal)) return found.reload();
  // The product page need not wait for the cryptography.
  const [{ probe }, { fetchFile }, { deliverWithoutFile }] = await Promise.all([
    import('../../shared/downloads/transfer'),
    import('../../shared/downloads/arrival'),
    import('../../shared/downloads/renewed-file'),
  ]);
  if (withDownload)
    await probe(now.listing.seller, now.listing.terms.asset, await contentOnSale(now)).catch((error) => {
      serviceFailed.value = true;
      throw error;
    });
  // A colleague may order while this dialogue is open. Both orders have one reference, so the ledger refuses the later.
  const onRefused = () => void findOrder(myId(), (now.renewal ?? now).reference).then(openPlaced, () => undefined);
  const id = (await transact([placeOrder(now, purpose.value, withDownload)], { onRefused }))?.results[0].subject;
  if (!id) return;
  if (withDownload && !(now.renewal && (await deliverWithoutFile(id)))) void fetchFile(id);
  go('order', id);
}

/** The page of deposits takes an amount in yuan only. */
const depositLink = (lacking: Money) =>
  link('finance', '', { amount: lacking.currency === 'CNY' ? money(lacking).replace(/[^\d.]/g, '') : '' });

function firstText(): string {
  if (plan?.trial) return t('开始试用', 'Start the trial');
  return plan?.subscription ? t('订阅', 'Subscribe') : t('购买', 'Buy');
}

function buttonText(): string {
  if (purchase.value?.renewal?.renews) return t('续订', 'Renew');
  if (!downloads.value) return t('下单（不下载）', 'Order without a download');
  return purchase.value?.ended ? t('再次购买', 'Buy again') : firstText();
}

const endedText = ({ status }: Order) =>
  status === 'REFUNDED'
    ? t('贵方上一笔订单已退款。', 'Your last order was refunded.')
    : t('贵方上一笔订单的许可已终止。', 'The licence from your last order has ended.');

function hint(): string {
  const { renews, untilMs } = purchase.value?.renewal ?? {};
  if (renews)
    return t(
      `贵方的许可至 ${date(untilMs)}。续订的期限接在其后，提前续订不损失天数。`,
      `Your licence runs until ${date(untilMs)}. A renewal adds its term to that, so you lose no days.`,
    );
  const fee = purchase.value?.about.first_fee && money(purchase.value.about.first_fee);
  if (fee)
    return t(
      `每次下载须付 ${fee}。首次下载的费用随订单托管，查看文件后再决定验收或投诉。`,
      `Each download costs ${fee}. The first fee waits in escrow while you look at the file.`,
    );
  if (downloads.value)
    return purchase.value?.listing.terms.price
      ? t(
          '签名后立即下载。款项先行托管，查看文件后再决定验收或投诉。',
          'The download starts when you sign. Your money waits in escrow while you look at the file, and then you accept or complain.',
        )
      : t('签名后立即下载。', 'The download starts when you sign.');
  return t('三天内未交付的，可收回款项。', 'If nothing is delivered within three days, you can take your money back.');
}

function withoutService(): string {
  const code = purchase.value?.about.download;
  return code && code !== 'OK'
    ? t('此数据无法下载。', 'This data cannot be downloaded. ') + explain(code)
    : t(
        '卖方未开通下载服务，将通过其他途径发送文件。',
        'The seller has no download service, and sends the file in another way.',
      );
}
</script>

<template>
  <div class="stack buy">
    <template v-if="!me">
      <button class="button primary large" data-test="buy" @click="askSignIn">{{ firstText() }}</button>
      <p class="muted">
        {{ t('购买前需登录。还不是会员？', 'You sign in first. Not a member yet?') }}
        <a :href="link('join')">{{ t('申请加入', 'Join the market') }}</a>
      </p>
    </template>
    <LoadState v-else :of="found">
      <NoticeBar
        v-if="purchase?.agreed"
        kind="good"
        :title="t('贵方的价格：', 'Your price: ') + money(purchase.agreed.price)"
        >{{
          purchase.agreed.until_ms
            ? t(
                `卖方的专属报价，${dateTime(purchase.agreed.until_ms)} 前有效。`,
                `The seller offers it to you alone, until ${dateTime(purchase.agreed.until_ms)}.`,
              )
            : t('贵方已与卖方议定此价。', 'You have agreed on it with the seller.')
        }}</NoticeBar
      >
      <template v-if="!purchase" />
      <p v-else-if="purchase.listing.seller === me.id" class="muted">
        {{ t('这是贵方自己的挂牌。', 'This is your own listing.') }}
      </p>
      <template v-else-if="order">
        <a class="button large" :class="{ primary: isOrderFirst }" :href="link('order', order)">{{
          t('查看订单', 'Open your order')
        }}</a>
        <HowToCall v-if="purchase.listing.calls" :listing="purchase.listing" />
        <p v-else-if="purchase.renewal?.order" class="muted">
          {{ t('贵方的续订尚未办结，请在订单页继续。', 'Your renewal is under way. Finish it on its order’s page.') }}
        </p>
        <template v-else-if="!isOrderFirst" />
        <p v-else-if="purchase.isAlreadyBought" class="muted">
          {{
            t(
              '贵方已通过另一挂牌或自定单号订购此数据。',
              'You already bought this data, from another listing or under your own reference.',
            )
          }}
        </p>
        <p v-else class="muted">
          {{ t('贵方已订购此数据，无需再次付款。', 'You have ordered this data, and need not pay again.') }}
        </p>
      </template>
      <p v-else-if="purchase.isAlreadyBought">
        {{ t('贵方已持有此数据的使用权。', 'You already hold a licence for this data.') }}
        <a :href="link('purchases', 'licences')">{{ t('查看授权', 'See your licences') }}</a>
      </p>
      <template v-if="!purchase || purchase.listing.seller === me.id || (isBought && !mayRenew)" />
      <p v-else-if="purchase.about.trial_used" class="muted">
        {{ t('贵方已试用过该产品，请选择其他套餐。', 'You have had your trial of this product. Choose another plan.') }}
      </p>
      <p v-else-if="purchase.listing.effective_status !== 'LISTED'" class="muted">
        {{ t('此挂牌目前无法下单。', 'This listing takes no orders now.') }}
      </p>
      <PowerNotice v-else-if="!may('spend')" power="spend" />
      <template v-else-if="!purchase.isMember">
        <a class="button primary large" :href="link('join')">{{ t('申请成为会员', 'Become a member') }}</a>
        <p class="muted">{{ t('只有交易中心的会员才能购买。', 'Only members of the exchange can buy.') }}</p>
      </template>
      <template v-else-if="purchase.shortfall">
        <a class="button primary large" :href="depositLink(purchase.shortfall)">{{ t('前往入金', 'Add money') }}</a>
        <p class="muted">
          {{ t(`贵方余额尚差 ${money(purchase.shortfall)}。`, `Your balance is ${money(purchase.shortfall)} short.`) }}
        </p>
      </template>
      <template v-else-if="mayRenew && (purchase.listing.calls || purchase.about.sealed_required)">
        <p>{{ t('续订须通过贵方电脑上的程序办理。', 'A program on your computer renews this licence.') }}</p>
        <CommandHint :words="['renew', purchase.listing.terms.asset, '--as', me.id]" />
      </template>
      <HowToCall v-else-if="purchase.listing.calls" :listing="purchase.listing" />
      <template v-else-if="purchase.about.sealed_required">
        <p>
          {{
            t(
              '卖方仅提供密封交付，须通过贵方电脑上的程序购买。',
              'The seller delivers only sealed, so a program on your computer must buy it.',
            )
          }}
        </p>
        <CommandHint :words="['buy', listing, '--sealed', '-o', 'FILE', '--as', me.id]" />
      </template>
      <template v-else>
        <NoticeBar v-if="purchase.ended">
          {{ endedText(purchase.ended) }}
          <a :href="link('order', purchase.ended.id)">{{ t('查看该订单', 'See that order') }}</a>
        </NoticeBar>
        <NoticeBar v-if="!isServed">{{ withoutService() }}</NoticeBar>
        <NoForwarder v-else-if="!downloads" />
        <ReachState
          v-if="isServed && purchase.localAddress"
          :reach="{ state: 'local', address: purchase.localAddress }"
        />
        <label v-if="purposes.length > 1">
          {{ t('用途', 'Purpose') }}
          <select v-model="purpose" class="input" translate="no">
            <option v-for="one in purposes" :key="one" :value="one">{{ one }}</option>
          </select>
        </label>
        <button
          class="button large"
          :class="{ primary: downloads && !isOrderFirst }"
          :data-test="mayRenew ? 'renew' : 'buy'"
          :disabled="busy"
          @click="attempt(() => buy(downloads))"
        >
          {{ buttonText() }}
        </button>
        <p class="muted" role="status">{{ busy ? t('正在准备订单…', 'Preparing your order…') : hint() }}</p>
        <NoticeBar v-if="failure" kind="bad" :title="failure">
          <template v-if="serviceFailed">
            <p>{{ t('未下单，也未付款。', 'Nothing was ordered or paid.') }}</p>
            <button class="button" @click="attempt(() => buy(false))">{{ t('仍然下单', 'Order anyway') }}</button>
          </template>
        </NoticeBar>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.large {
  width: 100%;
}
label {
  display: block;
}
.buy {
  font-size: 14px;
}
.buy > .large + p {
  margin-top: 8px;
}
</style>
