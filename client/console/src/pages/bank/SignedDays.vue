<!-- The results that banks have signed, newest first, with the days that they left out. -->
<script setup lang="ts">
import { dateTime, money, PartyName, t } from '../../frame';
import type { Row } from '../../shared/accounts/custody';
import SomeOf from '../../shared/lists/SomeOf.vue';

type Day = Row<'currency' | 'bank' | 'day' | 'result', 'days' | 'balance' | 'owed' | 'shortfall' | 'signed'>;

defineProps<{ days: Day[] }>();

function resultOf({ result, days, shortfall, currency }: Day): string {
  if (result === 'covered') return t('足额', 'Covered');
  if (result === 'shortfall') return t(`缺口 ${money(shortfall, currency)}`, `Short by ${money(shortfall, currency)}`);
  return Number(days) > 1 ? t(`连续 ${days} 日未对账`, `Not signed for ${days} days`) : t('未对账', 'Not signed');
}
</script>

<template>
  <SomeOf v-if="days.length" v-slot="{ shown }" :items="days" :step="31">
    <div class="scroll" tabindex="0">
      <table class="table">
        <thead>
          <tr>
            <th>{{ t('日期', 'Day') }}</th>
            <th>{{ t('结果', 'Result') }}</th>
            <th>{{ t('结算银行', 'Bank') }}</th>
            <th class="num">{{ t('账户余额', 'Account’s balance') }}</th>
            <th class="num">{{ t('应付合计', 'Owed in all') }}</th>
            <th class="num">{{ t('签署时间', 'Signed') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="one in shown" :key="one.bank + one.day">
            <th scope="row">{{ one.day }}</th>
            <td>
              <span class="badge" :class="one.result === 'covered' ? 'good' : 'bad'">{{ resultOf(one) }}</span>
            </td>
            <td><PartyName :id="one.bank" /></td>
            <td class="num">{{ money(one.balance, one.currency) }}</td>
            <td class="num">{{ money(one.owed, one.currency) }}</td>
            <td class="num">{{ dateTime(one.signed) }}</td>
          </tr>
        </tbody>
      </table>
    </div>
  </SomeOf>
  <p v-else class="muted">{{ t('尚未签署对账结果。', 'No day is signed yet.') }}</p>
</template>
