<!-- One proposal: the change in words, who asks for it and why, the votes, and what happens next. -->
<script setup lang="ts">
import { computed } from 'vue';
import { FieldList, link, LoadState, me, PartyName, StoryLine, t, useLoad } from '../../frame';
import { parameterValue } from '../../frame/parameters';
import MarkedText from '../../frame/signing/MarkedText.vue';
import { closed } from '../../frame/signing/sentences/marks';
import { rowNotes } from '../../frame/signing/sentences/rows';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import {
  awaits,
  isOpen,
  loadGroup,
  loadProposal,
  loadSetting,
  newReading,
  standingOf,
} from '../../shared/governance/proposals';
import { vote } from '../../shared/governance/votes';
import { storyOf } from './story';

const { id } = defineProps<{ id: string }>();
const load = useLoad(
  async () => {
    const [record, group] = await Promise.all([loadProposal(id), loadGroup()]);
    const setting = isOpen(record) ? record.proposal.set_rule_parameter : undefined;
    const change = setting &&
      !setting.withdraw && [await loadSetting(setting.name), parameterValue(setting.name, setting.value)];
    const notes = await rowNotes(record.proposal.set_rule_row?.row, newReading());
    return { record, group, change, notes, beats: await storyOf(record, group) };
  },
  { live: true },
);
const record = computed(() => load.data?.record);

const ballots = computed(() => {
  if (!load.data) return [];
  const { approvals, rejections } = load.data.record;
  return [...new Set([...approvals, ...rejections, ...load.data.group.members])].map((member) => {
    if (approvals.includes(member)) return { member, label: t('赞成', 'For'), tone: 'good' };
    if (rejections.includes(member)) return { member, label: t('反对', 'Against'), tone: 'bad' };
    return { member, label: t('未投票', 'Has not voted'), tone: '' };
  });
});
const mayVote = computed(
  () => record.value && load.data?.group.members.includes(me.value?.id ?? '') && awaits(record.value, me.value?.id),
);
</script>

<template>
  <div>
    <a class="eyebrow" :href="link('proposal')">{{ t('全部提案', 'All proposals') }}</a>
    <h1><MarkedText :words="record?.title ?? t('提案', 'Proposal')" /></h1>
    <p v-if="record">
      <span class="badge" :class="standingOf(record).tone">{{ standingOf(record).label }}</span>
    </p>
  </div>
  <LoadState :of="load">
    <div v-if="load.data && record" class="split">
      <div class="stack">
        <div v-if="load.data.change" class="stats">
          <div v-for="(value, index) in load.data.change" :key="index" class="stat">
            <span>{{ index ? t('通过后', 'If enacted') : t('现行', 'Now') }}</span>
            <strong>{{ value }}</strong>
          </div>
        </div>
        <section v-if="load.data.notes.length" class="card">
          <h2>{{ t('提案内容', 'What it says') }}</h2>
          <p v-for="note in load.data.notes" :key="note"><MarkedText :words="closed(note)" /></p>
        </section>
        <section class="card stack">
          <h2>{{ t('进展', 'Where it stands') }}</h2>
          <StoryLine :beats="load.data.beats" />
          <details>
            <summary class="muted">{{ t('提案原文', 'The exact text') }}</summary>
            <FieldList :fields="{ id, ...record.proposal }" />
          </details>
        </section>
      </div>
      <div>
        <section class="card stack">
          <h2>{{ t('表决', 'Votes') }}</h2>
          <div v-for="{ member, label, tone } in ballots" :key="member" class="ballot">
            <PartyName :id="member" /> <span class="badge" :class="tone">{{ label }}</span>
          </div>
          <ActionButtons v-if="mayVote" :actions="vote(id)" />
        </section>
      </div>
    </div>
  </LoadState>
</template>

<style scoped>
.ballot {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  gap: 12px;
}
</style>
