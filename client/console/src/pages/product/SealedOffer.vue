<!-- What sealed delivery gives a buyer, what it costs the buyer, and how to ask for it. -->
<script setup lang="ts">
import { me, t } from '../../frame';
import CommandHint from '../../frame/components/CommandHint.vue';
import type { Listing } from '../../shared/records/records';

defineProps<{ listing: Listing }>();
</script>

<template>
  <section class="card stack">
    <h2>{{ t('可密封交付', 'Sealed delivery is offered') }}</h2>
    <p>
      {{
        t(
          '买方先取得加密文件，卖方再在账本上公布密钥。文件与登记内容不符的，账本核验后立即退款，无需评审组。',
          'You get the file encrypted, and the seller then releases the key on the ledger. If it is not the registered file, the ledger checks that and refunds you at once, without a panel.',
        )
      }}
    </p>
    <p>
      {{
        t(
          '相应地，投诉（包括质量投诉）逾期无人裁定的，向卖方付款。密封订单须通过贵方电脑上的程序下单；本页的“购买”按普通方式交付。',
          'In return, the seller is paid if nobody decides a complaint, even one about quality. A program on your computer places a sealed order. Buying on this page gives an ordinary delivery.',
        )
      }}
    </p>
    <CommandHint
      v-if="me && me.id !== listing.seller"
      :words="['buy', listing.id, '--sealed', '-o', 'FILE', '--as', me.id]"
    />
  </section>
</template>
