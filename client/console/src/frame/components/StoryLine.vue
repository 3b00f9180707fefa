<!-- What happened, what comes next and when. The slot adds buttons or details to a beat. -->
<script setup lang="ts" generic="T extends Beat">
import { dateTime, relative } from '../format';
import { t, visible } from '../language';
import { me } from '../state';
import type { Beat } from '../story';
import PartyName from './PartyName.vue';

defineProps<{ beats: T[] }>();
const SIGNS = { done: '✓', failed: '✕', now: '●', later: '' };
const stateName = (state: keyof typeof SIGNS) =>
  ({
    done: t('已完成', 'Done'),
    failed: t('未通过', 'Failed'),
    now: t('当前步骤', 'Now'),
    later: t('后续步骤', 'Later'),
  })[state];

function when({ ms, state }: Beat): string {
  if (state !== 'now' && state !== 'later') return dateTime(ms);
  return t(`截止 ${dateTime(ms)}（${relative(ms ?? 0)}）`, `Due ${dateTime(ms)} (${relative(ms ?? 0)})`);
}
</script>

<template>
  <ol class="story">
    <li
      v-for="(beat, index) in beats"
      :key="index"
      :class="beat.state ?? 'done'"
      :aria-current="beat.state === 'now' ? 'step' : undefined"
    >
      <span class="mark" role="img" :aria-label="stateName(beat.state ?? 'done')">{{
        SIGNS[beat.state ?? 'done']
      }}</span>
      <div class="row">
        <strong>{{ beat.title }}</strong>
        <PartyName :id="beat.party" />
        <span v-if="beat.state === 'now' && me && beat.party === me.id" class="badge warn">{{
          t('请贵方办理', 'Your turn')
        }}</span>
        <span v-if="Number(beat.ms)" class="when">{{ when(beat) }}</span>
      </div>
      <p v-if="beat.detail">{{ beat.detail }}</p>
      <blockquote v-if="beat.quote" translate="no">{{ visible(beat.quote) }}</blockquote>
      <slot :beat="beat" :index="index" />
    </li>
  </ol>
</template>

<style scoped>
.story {
  margin: 16px 0 0 11px;
  padding: 0;
  list-style: none;
}
li {
  position: relative;
  padding: 0 0 20px 24px;
  border-left: 2px solid var(--line);
  overflow-wrap: anywhere;
}
li:last-child {
  padding-bottom: 0;
  border-color: transparent;
}
.row {
  gap: 0 12px;
}
.mark {
  position: absolute;
  top: 0;
  left: -13px;
  width: 24px;
  height: 24px;
  border: 2px solid var(--mark, var(--line));
  border-radius: 50%;
  background: var(--mark, #fff);
  color: #fff;
  font: 700 12px/20px sans-serif;
  text-align: center;
}
.done {
  --mark: var(--good);
}
.failed {
  --mark: var(--bad);
}
.now {
  --mark: var(--brand);
}
.later strong {
  color: var(--muted);
  font-weight: 500;
}
.when {
  margin-left: auto;
  color: var(--muted);
  font-size: 13px;
  font-variant-numeric: tabular-nums;
}
</style>
