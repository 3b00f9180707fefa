<!-- What sealed delivery gives a buyer, what it costs the buyer, and how to ask for it. -->
<script setup lang="ts">
import { hasRules4, me, t } from '../../frame';
import CommandHint from '../../frame/components/CommandHint.vue';
import type { Listing } from '../../shared/records/records';

defineProps<{ listing: Listing; required?: boolean }>();
</script>

<template>
  <section class="card stack">
    <h2>
      {{ required ? t('仅限密封交付', 'Sealed delivery is required') : t('可密封交付', 'Sealed delivery is offered') }}
    </h2>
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
          '相应地，投诉（包括质量投诉）逾期无人裁定的，向卖方付款。',
          'In return, the seller is paid if nobody decides a complaint, even one about quality.',
        )
      }}
      {{
        hasRules4()
          ? t('买方可提请监管方处理，以免此结果。', 'You prevent that by taking the complaint to a supervisor.')
          : ''
      }}
    </p>
    <p v-if="!required">
      {{
        t(
          '密封订单须通过贵方电脑上的程序下单；本页的“购买”按普通方式交付。',
          'A program on your computer places a sealed order. Buying on this page gives an ordinary delivery.',
        )
      }}
    </p>
    <CommandHint
      v-if="!required && me && me.id !== listing.seller"
      :words="['buy', listing.id, '--sealed', '-o', 'FILE', '--as', me.id]"
    />
  </section>
</template>
