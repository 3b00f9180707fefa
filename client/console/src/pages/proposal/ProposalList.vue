<!-- The proposals that the reader may see: the open ones first, and then the newest. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { count, dateTime, link, LoadState, me, PartyName, t, useLoad } from '../../frame';
import { isOffice } from '../../frame/offices';
import MarkedText from '../../frame/signing/MarkedText.vue';
import {
  awaits,
  isOpen,
  loadGroup,
  newReading,
  standingOf,
  votesFor,
  withWords,
  type ProposalRecord,
} from '../../shared/governance/proposals';
import { loadRecords } from '../../shared/records/records';
import NewProposal from './NewProposal.vue';

const SCREEN_ROWS = 20;
const limit = ref(SCREEN_ROWS);
const mayPropose = computed(() => isOffice('LEADING_GROUP') || isOffice('OFFICE'));
const list = useLoad(async () => {
  const [read, shown] = [newReading(), limit.value];
  const [all, group] = await Promise.all([loadRecords<ProposalRecord>('proposal/'), loadGroup()]);
  all.sort(
    ({ record: a }, { record: b }) =>
      Number(isOpen(b)) - Number(isOpen(a)) || Number(b.submitted_ms) - Number(a.submitted_ms),
  );
  const rows = await Promise.all(
    all.slice(0, shown).map(({ key, record }) => withWords(key.split('/')[1], record, read)),
  );
  return { rows, group, more: all.length - rows.length };
});
</script>

<template>
  <div>
    <h1>{{ t('提案', 'Proposals') }}</h1>
    <p v-if="list.data" class="lead">
      {{
        t(
          `领导小组通过表决修改规则、任免角色。${list.data.group.members.length} 名成员中有 ${list.data.group.quorum} 名赞成即为通过。`,
          `The leading group changes rules and roles by vote. ${list.data.group.quorum} of its ${list.data.group.members.length} members must be in favour.`,
        )
      }}
    </p>
  </div>
  <div :class="{ split: mayPropose }">
    <div class="stack">
      <LoadState :of="list">
        <template v-if="list.data">
          <article v-for="row in list.data.rows" :key="row.id" class="card">
            <div class="row">
              <span class="badge" :class="standingOf(row).tone">{{ standingOf(row).label }}</span>
              <span v-if="isOffice('LEADING_GROUP') && awaits(row, me?.id)" class="badge">{{
                t('待贵方表决', 'Your vote is due')
              }}</span>
            </div>
            <h2>
              <a :href="link('proposal', row.id)"><MarkedText :words="row.title" /></a>
            </h2>
            <div class="row muted">
              <PartyName :id="row.proposer" />
              <span v-if="isOpen(row)">{{
                t(
                  `赞成 ${votesFor(row, list.data.group)} 票，需 ${list.data.group.quorum} 票 · 截止 ${dateTime(row.proposal.voting_ends_ms)}`,
                  `${votesFor(row, list.data.group)} in favour, ${list.data.group.quorum} needed · ends ${dateTime(row.proposal.voting_ends_ms)}`,
                )
              }}</span>
              <span v-else>{{ dateTime(row.submitted_ms) }}</span>
            </div>
          </article>
          <p v-if="!list.data.rows.length" class="card empty">
            {{ t('暂无贵方可查看的提案。', 'There is no proposal that you may see.') }}
          </p>
          <button v-if="list.data.more" class="button" @click="limit += SCREEN_ROWS">
            {{ t(`显示更多（另有 ${count(list.data.more)} 项）`, `Show more (${count(list.data.more)} left)`) }}
          </button>
        </template>
      </LoadState>
    </div>
    <div v-if="mayPropose"><NewProposal /></div>
  </div>
</template>

<style scoped>
h2 {
  margin: 8px 0 4px;
}
h2 a {
  text-decoration: none;
}
</style>
