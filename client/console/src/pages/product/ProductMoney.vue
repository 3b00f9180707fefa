<!-- What buyers have paid under all of a product's listings, and who has it now. -->
<script setup lang="ts">
import { computed } from 'vue';
import { PartyName, t } from '../../frame';
import { figureText, isPartial, paidRows } from '../../shared/figures/sums';
import type { Sheet } from '../../shared/records/tables';

const { sums, code } = defineProps<{ sums: Sheet; code: string }>();
const hasProducts = computed(() => paidRows(sums, 'assets').some(({ asset }) => asset !== code));
const totals = computed(() => paidRows(sums, 'totals'));
const labels = computed(() => ({
  paid: t('买方已付', 'Buyers paid'),
  returned: t('已退回买方', 'Returned to buyers'),
  held: t('托管中', 'In escrow'),
  net: t('各方实得', 'Kept by all payees'),
}));
const roleText = (role = '') => ({ fee: t('服务费', 'fee'), tax: t('税款', 'tax') })[role];
</script>

<template>
  <section v-if="totals.length" class="card stack" data-test="turnover">
    <h2>{{ t('资金去向', 'Where the money is') }}</h2>
    <p v-if="hasProducts" class="muted">
      {{
        t(
          '衍生产品按全部价款计入，含其他来源数据的分成。',
          'Products made from this data count with their whole price, including the shares for their other sources.',
        )
      }}
    </p>
    <div class="stats">
      <div v-for="(label, figure) in labels" :key="figure" class="stat">
        <span>{{ label }}</span> <strong :data-sum="figure">{{ figureText(totals, figure) }}</strong>
      </div>
    </div>
    <table class="table">
      <thead>
        <tr>
          <th>{{ t('收款方', 'Who is paid') }}</th>
          <th class="num">{{ t('实得', 'Received') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, index) in paidRows(sums, 'payees')" :key="index">
          <td v-if="row.payee">
            <PartyName :id="row.payee" /> <span class="muted">{{ roleText(row.role) }}</span>
          </td>
          <td v-else>{{ t('其他各方', 'Others') }}</td>
          <td class="num">{{ figureText([row], 'received') }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="isPartial(sums)" class="muted">
      {{ t('以上仅含贵方可见的交易。', 'These sums cover only the deals that you may see.') }}
    </p>
  </section>
</template>

<style scoped>
.stats {
  grid-template-columns: repeat(auto-fit, minmax(140px, 1fr));
}
</style>
