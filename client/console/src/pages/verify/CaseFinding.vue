<!-- A case file that has verified: who signed it, its account, and what proves each row. -->
<script setup lang="ts">
import { computed } from 'vue';
import NoticeBar from '../../frame/components/NoticeBar.vue';
import { dateTime } from '../../frame/format';
import { t, text, visible } from '../../frame/language';
import type { VerifiedCase } from '../../shared/vouchers/case-file';
import {
  caseAccount,
  caseLimits,
  citedHeadings,
  citedLines,
  dealHeadings,
  dealLines,
} from '../../shared/vouchers/case-words';
import ProofBasis from './ProofBasis.vue';

const { name, found } = defineProps<{ name: string; found: VerifiedCase }>();
const headline = computed(() => {
  const [who, id, when] = [text(found.signer), found.seal.signer, dateTime(found.seal.made_ms)];
  return t(
    `${who}（${id}）于 ${when} 签署本案卷，此后内容未被改动。`,
    `${who} (${id}) signed this case file at ${when}, and nothing in it has changed.`,
  );
});
const tables = computed(() =>
  [
    { headings: dealHeadings(), lines: dealLines(found.answer) },
    { headings: citedHeadings(), lines: citedLines(found) },
  ].filter(({ lines }) => lines.length),
);
</script>

<template>
  <article class="card stack">
    <NoticeBar kind="good" :title="t('验证通过', 'Verified')">
      <p translate="no">
        <strong>{{ headline }}</strong>
      </p>
      <p class="muted">
        {{ t('文件：', 'File: ') }}<bdi translate="no">{{ visible(name) }}</bdi>
      </p>
    </NoticeBar>
    <NoticeBar v-if="found.basis.profile === 'demo'" kind="warn">{{
      t(
        '此文件来自演示链：期限以秒计，而非工作日。',
        'This comes from a demo chain, whose periods are seconds instead of working days.',
      )
    }}</NoticeBar>
    <p v-for="(line, index) in caseAccount(found.answer)" :key="index" translate="no">{{ line }}</p>
    <div v-for="{ headings, lines } in tables" :key="headings[0]" class="rows" tabindex="0">
      <table>
        <thead>
          <tr>
            <th v-for="heading in headings" :key="heading">{{ heading }}</th>
          </tr>
        </thead>
        <tbody translate="no">
          <tr v-for="(line, row) in lines" :key="row">
            <td v-for="(cell, index) in line" :key="index">{{ cell }}</td>
          </tr>
        </tbody>
      </table>
    </div>
    <p class="muted">{{ caseLimits() }}</p>
    <ProofBasis :voucher="found.basis">{{
      t('案卷不反映此后的变化。', 'A case file says nothing about later changes.')
    }}</ProofBasis>
  </article>
</template>

<style scoped>
.rows {
  overflow-x: auto;
}
table {
  width: 100%;
  border-collapse: collapse;
}
th,
td {
  padding: 6px 12px 6px 0;
  border-top: 1px solid var(--line);
  text-align: left;
}
</style>
