<!-- Takes a statement, shows how each line was read, and books the new ones. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed, ref, shallowRef, watch } from 'vue';
import { count, FileDrop, language, link, money, NoticeBar, t, useAttempt, visible } from '../../frame';
import { dayText } from '../../frame/custody';
import { ElButton } from '../../frame/widgets';
import SomeOf from '../../shared/lists/SomeOf.vue';
import { runJob, signPlan, type Plan } from './jobs';
import JobState from './JobState.vue';
import ReadingOptions from './ReadingOptions.vue';
import ReadLines, { type ReadLine } from './ReadLines.vue';

type Report = Plan & {
  lines: ReadLine[];
  summary: string[];
  notes: string[];
  skipped_rows: string[][];
  amendments: (ReadLine & { amendment: string })[];
};

const { head } = defineProps<{ head: Required<api.CustodyRecord> }>();
const { currency } = head.terms;
const { busy, failure, attempt } = useAttempt();
const options = ref<Record<string, string>>({});
const file = shallowRef<File>();
const report = shallowRef<Report>();
const isBooked = ref(false);
/** The options behind what is shown, which the form may have left since. */
let applied = {};

const mapping = computed(() => report.value?.summary.find((sentence) => sentence.includes('--columns')));
const sentences = computed(
  () => new Set(report.value?.summary.concat(report.value.notes).filter((one) => one !== mapping.value)),
);

const plan = (dry_run: boolean) => runJob<Report>('import', currency, { ...applied, dry_run }, file.value);

const read = (chosen = file.value) =>
  attempt(async () => {
    // An amendment takes one file for the truth, and must not carry over to the next.
    if (chosen !== file.value) delete options.value.amend;
    [file.value, report.value, isBooked.value] = [chosen, undefined, false];
    const columns = options.value.columns?.split(/[,，]/).map((pair) => pair.trim());
    applied = { ...options.value, columns: columns?.filter(Boolean) };
    if (chosen) report.value = await plan(true);
  });

async function book() {
  report.value = await plan(false);
  isBooked.value = await signPlan(report.value);
  if (!isBooked.value) report.value = await plan(true);
}
watch(language, () => read());
</script>

<template>
  <section class="card stack">
    <p>
      {{
        Number(head.lines)
          ? t(
              `流水已记至 ${dayText(head.day)}，余额 ${money(head.balance, currency)}。重复的流水不会再次入账。`,
              `Lines are booked up to ${dayText(head.day)}, with a balance of ${money(head.balance, currency)}. No line is booked twice.`,
            )
          : t(
              `首份流水应从余额 ${money(head.balance, currency)} 开始。`,
              `The first statement starts from ${money(head.balance, currency)}.`,
            )
      }}
    </p>
    <FileDrop :label="t('银行流水文件', 'Statement file')" @file="read" />
    <JobState :busy="busy" :failure="failure" />
    <ReadingOptions v-if="file" v-model="options" @apply="read()"
      ><p v-if="mapping" class="code">{{ visible(mapping) }}</p></ReadingOptions
    >
  </section>
  <section v-if="report && file" class="card stack">
    <div class="page-head">
      <h2 translate="no">{{ visible(file.name) }}</h2>
      <!-- A statement without new lines still restores a lost folder's details, and shows that a quiet day has passed. -->
      <ElButton v-if="!isBooked" type="primary" :disabled="busy" @click="attempt(book)">{{
        report.operations.length ? t('记账', 'Book the new lines') : t('确认导入', 'Take note of it')
      }}</ElButton>
    </div>
    <NoticeBar v-if="isBooked" kind="good">
      {{ t('这份流水已全部记账。', 'All of this statement is booked.') }}
      <a v-if="Number(head.waiting_in) || Number(head.waiting_out)" :href="link('bank', 'waiting', { currency })">{{
        t('查看待处理流水', 'See the lines that wait')
      }}</a>
      <a v-else :href="link('bank', 'payouts', { currency })">{{ t('办理出金', 'Go on to the payouts') }}</a>
    </NoticeBar>
    <NoticeBar v-else-if="!report.operations.length">{{
      t('这份文件中没有新的流水。', 'This statement has no new line.')
    }}</NoticeBar>
    <div class="muted" translate="no">
      <p v-for="sentence in sentences" :key="sentence">{{ visible(sentence) }}</p>
    </div>
    <NoticeBar v-if="report.amendments.length" kind="warn" :title="t('调账流水', 'Amending lines')">
      <SomeOf v-slot="{ shown }" :items="report.amendments">
        <p v-for="one in shown" :key="one.number">{{ money(one.amount, currency) }} · {{ one.amendment }}</p>
      </SomeOf>
    </NoticeBar>
    <ReadLines v-if="report.lines.length" :lines="report.lines" :currency="currency" />
    <details v-if="report.skipped_rows.length">
      <summary>{{ t('不予记账的行：', 'Rows that are not booked: ') }}{{ count(report.skipped_rows.length) }}</summary>
      <SomeOf v-slot="{ shown }" :items="report.skipped_rows">
        <p v-for="(cells, index) in shown" :key="index" translate="no">
          {{ visible(cells.filter(Boolean).join(' · ')) }}
        </p>
      </SomeOf>
    </details>
  </section>
</template>
