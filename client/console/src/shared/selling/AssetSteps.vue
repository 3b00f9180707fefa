<!-- How far one asset has come towards a sale, and whose turn it is. -->
<script setup lang="ts">
import { computed } from 'vue';
import {
  AssetName,
  dateTime,
  duration,
  explain,
  FormLinks,
  link,
  money,
  NoticeBar,
  PartyName,
  StoryLine,
  t,
  text,
  type Beat,
} from '../../frame';
import CopyNotice from '../assets/CopyNotice.vue';
import OfficerNotice from '../assets/OfficerNotice.vue';
import StopList from '../assets/StopList.vue';
import ActionButtons from '../forms/ActionButtons.vue';
import { action } from '../forms/form';
import { myId } from '../records/records';
import { shownSteps } from './moves';
import { keepPlan } from './plan';
import { isMyTurn, listActions, stepActions, type Progress } from './steps';
import type { Step } from './way';

const STATES = { done: 'done', ready: 'now', waiting: 'later', later: 'later', blocked: 'failed' } as const;

const { progress } = defineProps<{ progress: Progress }>();
const way = computed(() => ({ ...progress.way, steps: shownSteps(progress.way, progress.plan) }));

const signerOf = (step: Step) => (isMyTurn(step) ? myId() : step.by.length === 1 ? step.by[0] : undefined);

function beatOf(step: Step): Beat {
  const beat = { title: text(step.title), state: STATES[step.state] };
  if (step.state === 'done' || step.state === 'later') return beat;
  const from = dateTime(step.not_before_ms);
  const wait = step.state === 'waiting' ? t(`自 ${from} 起可以办理。`, ` This can happen from ${from}.`) : '';
  return { ...beat, party: signerOf(step), detail: text(step.sentence) + wait };
}

// Some steps can be taken out of turn, and the line still reads from the past to the future.
const rankOf = ({ state }: Step) => ({ done: 0, ready: 1, waiting: 1, later: 2, blocked: 2 })[state];
const beats = computed(() =>
  way.value.steps
    // The node ticks off any published address. Only the card Delivery knows whether buyers can reach it.
    .filter(({ step, state }) => step !== 'serve' || state !== 'done')
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map((step) => ({ ...beatOf(step), step, actions: stepActions(progress, step) })),
);
const furtherListing = computed(() =>
  listActions(progress).map(({ open }) => action(t('新增挂牌', 'Add another listing'), open)),
);
const obstacle = computed(() => way.value.steps.find((step) => step.state === 'blocked')?.refusal?.code);
const due = computed(() => way.value.steps.filter(({ state }) => state === 'ready' || state === 'waiting'));
const mine = computed(() => due.value.find(isMyTurn));
/** One step for each organisation, or kind of office, that has to act. */
const awaited = computed(() => [...new Map(due.value.map((step) => [signerOf(step) ?? step.who.en, step])).values()]);
</script>

<template>
  <section class="card">
    <h2><AssetName :code="way.code" /></h2>
    <p v-if="progress.plan" class="muted">
      {{
        t(
          `拟定条件：${money(progress.plan.price)}，使用 ${duration(progress.plan.termMs)}。轮到贵方时，本页会提请签署。`,
          `Your terms: ${money(progress.plan.price)} for ${duration(progress.plan.termMs)}. This page asks for your signature when your turn comes.`,
        )
      }}
      <button class="button" @click="keepPlan(way.code)">{{ t('放弃这些条件', 'Drop these terms') }}</button>
    </p>
    <NoticeBar v-if="obstacle" kind="bad" :title="t('该资产目前不能挂牌', 'This asset cannot be listed now')">
      {{ explain(obstacle) }}
      <StopList :stops="progress.entry.stops" />
    </NoticeBar>
    <NoticeBar v-else-if="way.on_sale" kind="good" :title="t('挂牌已生效', 'The listing is open')">
      <ActionButtons :actions="furtherListing">
        <a :href="link('product', way.listing)">{{ t('查看挂牌', 'See the listing') }}</a>
      </ActionButtons>
    </NoticeBar>
    <NoticeBar v-else-if="mine" kind="warn" :title="t('轮到贵方：', 'Your turn: ') + text(mine.title)" />
    <NoticeBar v-else-if="awaited.length" :title="t('正在等待以下各方办理', 'Waiting for')">
      <div v-for="step in awaited" :key="step.step">
        <PartyName v-if="signerOf(step)" :id="signerOf(step)" />
        <template v-else>{{ text(step.who) }}</template>
      </div>
    </NoticeBar>
    <CopyNotice :code="way.code" :copy="progress.entry.copy" />
    <OfficerNotice :code="way.code" :officer="progress.entry.officer_must_sign" />
    <StoryLine v-slot="{ beat: { step, actions, detail } }" :beats="beats">
      <ActionButtons v-if="actions.length" :actions="actions" />
      <FormLinks v-else-if="detail && step.step === 'statement'" :would-pass="step.refusal?.would_pass ?? []" />
      <details v-else-if="isMyTurn(step) && step.step !== 'serve'">
        <summary>{{ t('供管理员参考', 'For your administrator') }}</summary>
        <code>{{ step.command }}</code>
      </details>
    </StoryLine>
  </section>
</template>

<style scoped>
.notice {
  margin-top: 12px;
}
</style>
