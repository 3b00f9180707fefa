<!-- One edition: what it is, what became of it, and the reader's download and buttons. -->
<script setup lang="ts">
import { computed } from 'vue';
import { dateTime, editionText, explain, PartyName, sizeText, t, visible } from '../../frame';
import DownloadButton from '../downloads/DownloadButton.vue';
import { editionId } from '../downloads/entitlement';
import ActionButtons from '../forms/ActionButtons.vue';
import { editionActions } from './actions';
import type { Edition, Series } from './series';

const { edition, of } = defineProps<{ edition: Edition; of: Series }>();
const isWithdrawn = computed(() => Number(edition.withdrawn_ms) > 0);
const badges = computed(() => {
  const { status, replaces, replaced_by: later, late, stop } = edition;
  const isAppealed = Number(stop?.appealed_ms) > 0 && !stop?.upheld_by;
  const all: [unknown, string, string][] = [
    [status === 'EDITION_WAITING' && !later, t('待审查', 'Waits for an office'), 'warn'],
    [status === 'EDITION_STOPPED', t('已叫停', 'Stopped'), 'bad'],
    [isAppealed, t('申诉中', 'Under appeal'), 'warn'],
    [stop?.upheld_by, t('申诉被驳回', 'Appeal refused'), 'bad'],
    [isWithdrawn.value, t('已撤回', 'Withdrawn'), 'warn'],
    [replaces, t(`更正${editionText(replaces)}`, `Corrects ${editionText(replaces)}`), ''],
    [later, t(`已由${editionText(later)}更正`, `Corrected by ${editionText(later)}`), 'warn'],
    [late, t('迟发', 'Late'), 'warn'],
  ];
  return all.filter(([applies]) => applies).map(([, label, tone]) => ({ label, tone }));
});
/** Why a licensee gets no download, unless a badge says so. */
const obstacle = computed(() => {
  if (!of.isLicensed || edition.status !== 'EDITION_PUBLISHED') return '';
  if (edition.state !== 'OK') return explain(edition.state);
  if (edition.order) return '';
  return edition.included === 'EDITION_NOT_INCLUDED'
    ? t('贵方的许可不含该版。', 'Your licence does not include it.')
    : explain(edition.included ?? '');
});
</script>

<template>
  <li :data-test="`edition-${edition.number}`">
    <div class="about">
      <div class="row">
        <strong>{{ t(`第 ${edition.number} 版`, `Edition ${edition.number}`) }}</strong>
        <bdi v-if="edition.date" translate="no">{{ visible(edition.date.replace('T', ' ')) }}</bdi>
        <span v-for="{ label, tone } in badges" :key="label" class="badge" :class="tone">{{ label }}</span>
      </div>
      <p class="ui-facts">
        <bdi v-if="edition.name" translate="no">{{ visible(edition.name) }}</bdi>
        <span v-if="Number(edition.size)">{{ sizeText(Number(edition.size)) }}</span>
        <span v-if="Number(edition.published_ms)"
          >{{ t('发布于', 'Published') }} {{ dateTime(edition.published_ms) }}</span
        >
      </p>
      <p v-if="edition.repeats">
        {{ t(`与第 ${edition.repeats} 版内容相同。`, `It has the same bytes as edition ${edition.repeats}.`) }}
      </p>
      <p v-if="edition.note" translate="no">{{ visible(edition.note) }}</p>
      <p v-if="isWithdrawn">
        {{ t('撤回理由：', 'Why it was withdrawn: ') }}<bdi translate="no">{{ visible(edition.withdrawal) }}</bdi>
      </p>
      <p v-if="edition.stop?.reason">
        <PartyName :id="edition.stop.by" />{{ t('：', ': ')
        }}<bdi translate="no">{{ visible(edition.stop.reason) }}</bdi>
      </p>
      <p v-if="edition.stop?.appeal">
        {{ t('申诉理由：', 'The owner’s appeal: ') }}<bdi translate="no">{{ visible(edition.stop.appeal) }}</bdi>
      </p>
      <p v-if="obstacle" class="muted">{{ obstacle }}</p>
    </div>
    <DownloadButton v-if="edition.order && edition.state === 'OK'" :id="editionId(edition.order, edition.number)" />
    <slot v-else />
    <ActionButtons :actions="editionActions(of, edition)" />
  </li>
</template>

<style scoped>
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 12px;
  padding: 12px 0;
  border-top: 1px solid var(--line);
}
.about {
  flex: 1 1 18em;
  min-width: 0;
  overflow-wrap: anywhere;
}
p {
  margin: 2px 0 0;
  font-size: 14px;
}
</style>
