<!-- Cases, one line each. -->
<script setup lang="ts">
import { AssetName, dateTime, link, money, PartyName, t } from '../../frame';
import { type Case, caseSentence, ruleName, statusName, statusTone } from './cases';

defineProps<{ cases: Case[] }>();
const PARTIES_SHOWN = 3;
const partiesOf = ({ party, parties }: Case) => (party ? [party] : parties);
</script>

<template>
  <ul>
    <li v-for="one in cases" :key="one.id">
      <div>
        <a class="rule" :href="link('alert', one.id)">{{ ruleName(one.rule) }}</a>
        <span class="badge" :class="statusTone(one.status)">{{ statusName(one.status) }}</span>
        <p>{{ caseSentence(one) }}</p>
        <p class="named">
          <template v-if="one.asset && !one.asset.includes(' ')"><AssetName :code="one.asset" /> · </template>
          <template v-for="(party, index) in partiesOf(one).slice(0, PARTIES_SHOWN)" :key="party"
            >{{ index ? t('、', ', ') : '' }}<PartyName :id="party"
          /></template>
          <template v-if="partiesOf(one).length > PARTIES_SHOWN">{{ t('等', ' and others') }}</template>
        </p>
      </div>
      <div class="num">
        <strong v-if="one.currency && one.amount">{{ money(one.amount, one.currency) }}</strong>
        <small class="muted">{{ dateTime(one.time) }}</small>
      </div>
    </li>
  </ul>
</template>

<style scoped>
ul {
  margin: 8px 0 0;
  padding: 0;
  list-style: none;
}
li {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 16px;
  padding: 12px 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
  break-inside: avoid;
}
li:last-child {
  padding-bottom: 0;
}
li > :first-child {
  flex: 1 1 260px;
}
p {
  margin: 2px 0 0;
}
.rule {
  margin-right: 10px;
  font-weight: 600;
}
.named {
  font-size: 0.9em;
}
.named :deep(a) {
  color: var(--muted);
}
.num > * {
  display: block;
}
@media screen and (max-width: 700px) {
  .num {
    display: flex;
    flex: 1 0 100%;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
  }
}
</style>
