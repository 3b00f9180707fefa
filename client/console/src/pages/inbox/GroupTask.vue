<!-- The headline of a task of the leading group: what is to be decided, who asks and why. -->
<script setup lang="ts">
import { link, LoadState, recordLink, t, useLoad } from '../../frame';
import MarkedText from '../../frame/signing/MarkedText.vue';
import { closed, quoted } from '../../frame/signing/sentences/marks';
import { groundsNotes, stopText } from '../../frame/signing/sentences/stops';
import { loadProposal, newReading } from '../../shared/governance/proposals';

const { kind, subject } = defineProps<{ kind: string; subject: string }>();
const task = useLoad(async () => {
  const read = newReading();
  if (kind === 'vote') {
    const { title, proposer, proposal } = await loadProposal(subject, read);
    const who = await read.name(proposer);
    const note =
      t(`${who}提请表决，理由：`, `${who} asks for a vote, and gave this reason: `) + quoted(proposal.reason);
    return { title, notes: [note], address: link('proposal', subject) };
  }
  return {
    title: t('追认', 'Ratify ') + (await stopText(subject, read)),
    notes: [
      ...(await groundsNotes(subject, read)),
      t('逾期未追认的，该措施自动解除', 'Without a ratification, it ends at the deadline'),
    ],
    address: recordLink(subject.replace(/^suspension/, 'asset')),
  };
});
</script>

<template>
  <LoadState :of="task">
    <template v-if="task.data">
      <h2>
        <a :href="task.data.address"><MarkedText :words="task.data.title" /></a>
      </h2>
      <p v-for="note in task.data.notes" :key="note"><MarkedText :words="closed(note)" /></p>
    </template>
  </LoadState>
</template>
