<script setup lang="ts">
// The stops on an asset or a listing: what each is, who made it and why, when it ends, and how its appeals stand.
// Its page needs an ActionDialog.
import type { api } from '@sanquan/client';
import { dateTime, editionText, hasPassed, PartyName, recordLink, rowTitle, t, visible, word } from '../../frame';
import ActionButtons from '../forms/ActionButtons.vue';
import { appealStop } from './appeal';

defineProps<{ stops?: api.Stop[] }>();

/** The open appeals whose grounds the reader may see, one for each party. */
const appealsOf = ({ appeal, own_appeal, appeals = [] }: api.Stop) =>
  new Map([appeal, own_appeal, ...appeals].flatMap((one) => (one?.by ? [[one.by, one.reason ?? ''] as const] : [])));

const assetLink = ({ stop }: api.Stop) => recordLink(`asset/${stop.split('/')[1]}`);
const isOfOtherAsset = ({ stop }: api.Stop) => /^(asset|suspension)\/.+\//.test(stop);

function termOf({ until_ms }: api.Stop): string {
  if (!until_ms) return t('未定期限', 'No end date');
  return t(`至 ${dateTime(until_ms)}`, `Until ${dateTime(until_ms)}`);
}

function deadlineOf(decideBy: string): string {
  const due = dateTime(decideBy);
  return hasPassed(decideBy)
    ? t(`裁定期限 ${due} 已过。`, `The decision was due by ${due} and is overdue.`)
    : t(`应于 ${due} 前裁定。`, `A decision is due by ${due}.`);
}
</script>

<template>
  <ul v-if="stops?.length" :aria-label="t('停止措施', 'Stops')">
    <li v-for="(stop, index) in stops" :key="index">
      <div class="terms">
        <b>{{ word(stop.kind) }}</b>
        <a v-if="stop.form && stop.by" :href="recordLink(stop.stop)">{{ rowTitle('form', stop.form) }}</a>
        <span v-else-if="stop.form">{{ rowTitle('form', stop.form) }}</span>
        <span v-else-if="stop.kind === 'NEGATIVE_REVIEW'">{{ word(stop.stop.split('/')[2]) }}</span>
        <a v-else-if="stop.kind === 'STOPPED_EDITION'" :href="assetLink(stop)">{{
          editionText(Number(stop.stop.split('/')[2]))
        }}</a>
        <a v-else-if="isOfOtherAsset(stop)" :href="assetLink(stop)">{{
          t('针对其来源或相同内容', 'Of a source or the same content')
        }}</a>
        <span v-else-if="stop.stop.startsWith('organisation/')"
          >{{ t('对象', 'Of') }} <PartyName :id="stop.stop.split('/')[1]"
        /></span>
        <span v-if="stop.by">{{ t('作出方', 'By') }} <PartyName :id="stop.by" /></span>
        <span>{{ termOf(stop) }}</span>
        <span v-if="stop.due_ms">{{ t('答复截止', 'Answer by') }} {{ dateTime(stop.due_ms) }}</span>
      </div>
      <div v-if="stop.reason">
        {{ t('理由：', 'Reason: ') }}<bdi translate="no">{{ visible(stop.reason) }}</bdi>
      </div>
      <div v-if="stop.appeal">
        <span class="badge warn">{{ t('申诉中', 'Under appeal') }}</span>
        {{ deadlineOf(stop.appeal.decide_by_ms!) }}
        <div v-for="[by, reason] in appealsOf(stop)" :key="by">
          <PartyName :id="by" />{{ t('的申诉理由：', ' appealed: ') }}<bdi translate="no">{{ visible(reason) }}</bdi>
        </div>
      </div>
      <div v-else-if="stop.decision">
        <PartyName :id="stop.decision.by" />{{ t('裁定维持：', ' upheld it: ')
        }}<bdi translate="no">{{ visible(stop.decision.reason ?? '') }}</bdi>
      </div>
      <ActionButtons v-if="stop.may_appeal" class="appeal" :actions="[appealStop(stop.stop)]" />
    </li>
  </ul>
</template>

<style scoped>
ul {
  display: grid;
  gap: 10px;
  margin: 10px 0 0;
  padding: 0;
  list-style: none;
  overflow-wrap: anywhere;
}
li {
  padding-left: 12px;
  border-left: 2px solid var(--bad);
}
.appeal {
  margin-top: 6px;
}
.terms {
  display: flex;
  flex-wrap: wrap;
  gap: 0 18px;
}
</style>
