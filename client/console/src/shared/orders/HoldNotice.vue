<!-- Says that an objection keeps an order's price in escrow, until when, and who gets it then. -->
<script setup lang="ts">
import { AssetName, dateTime, NoticeBar, t } from '../../frame';
import type { PaymentTerms } from '../records/records';

defineProps<{ hold: PaymentTerms['hold'] }>();

function outcome({ until_ms, then }: NonNullable<PaymentTerms['hold']>): string {
  if (then === 'DECISION_AWAITED')
    return t('款项托管至异议获得裁定。', 'The money waits until the objection is decided.');
  if (!until_ms)
    return t('买方现可取消订单并收回款项。', 'The buyer can now cancel the order and take the money back.');
  const until = dateTime(until_ms);
  return then === 'SELLER_PAID'
    ? t(
        `异议在 ${until} 前未获裁定的，向卖方付款。`,
        `If nobody decides on the objection by ${until}, the seller is paid.`,
      )
    : t(
        `${until} 后买方可收回款项，申诉成立的除外。`,
        `After ${until} the buyer can take the money back, unless an appeal succeeds.`,
      );
}
</script>

<template>
  <NoticeBar
    v-if="hold"
    kind="warn"
    :title="t('价款暂缓支付，订单暂不能结算。', 'The price is held in escrow, so the order cannot be settled.')"
  >
    <div>{{ t('所涉资产：', 'The asset in question: ') }}<AssetName :code="hold.asset" /></div>
    {{ outcome(hold) }}
  </NoticeBar>
</template>
