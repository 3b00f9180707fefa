<script setup lang="ts">
// The grants and payments behind the chosen box of the provenance picture.
import { AssetName, PartyName, callCount, dateTime, link, money, t } from '../../frame';
import OwnerList from '../assets/OwnerList.vue';
import { kindName } from '../records/tables';
import type { Box } from './picture';

defineProps<{ box: Box }>();
</script>

<template>
  <section :aria-label="t('所选方框', 'Chosen box')">
    <h3><AssetName :code="box.entry.code" /></h3>
    <p v-if="box.entry.asset">{{ t('所有权人：', 'Owned by ') }}<OwnerList :owners="box.entry.asset.owners" /></p>
    <ul v-if="box.role !== 'buyer' && box.entry.derivation">
      <li v-for="input in box.entry.derivation.inputs" :key="input.asset">
        {{ t('来源：', 'Made from ') }}<AssetName :code="input.asset" /> ·
        <a :href="link('record', `grant/${input.grant}`)">{{ t('查看授权', 'See the grant') }}</a>
      </li>
    </ul>
    <div v-if="box.trades.length" class="scroll">
      <table class="table">
        <thead>
          <tr>
            <th>{{ t('时间', 'Time') }}</th>
            <th>{{ t('类型', 'Kind') }}</th>
            <th>{{ t('买方', 'Buyer') }}</th>
            <th class="num">{{ t('金额', 'Amount') }}</th>
            <th>{{ t('收款方', 'Paid to') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="trade in [...box.trades, ...box.refunds]" :key="trade.id">
            <td>
              <a :href="link('market', '', { day: 'all', asset: box.entry.code, row: trade.id })">{{
                dateTime(trade.time_ms)
              }}</a>
            </td>
            <td>{{ trade.calls ? callCount(trade.calls) : kindName(trade.kind) }}</td>
            <td>
              <PartyName v-if="trade.buyer" :id="trade.buyer" /><template v-else>{{
                t('未公开', 'Undisclosed')
              }}</template>
            </td>
            <td class="num">{{ trade.price ? money(trade.price) : '–' }}</td>
            <td>
              <div v-for="part in trade.paid" :key="part.organisation">
                <PartyName :id="part.organisation" /> {{ money(part.money) }}
              </div>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
</template>

<style scoped>
section {
  margin-top: 16px;
}
</style>
