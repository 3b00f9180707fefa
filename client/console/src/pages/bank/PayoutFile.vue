<!-- Makes the file for the bank's batch transfer, and copies of files that were lost. -->
<script setup lang="ts">
import { ref, shallowRef } from 'vue';
import { count, download, FileDrop, money, NoticeBar, PartyName, t, useAttempt, visible } from '../../frame';
import { setting } from '../../frame/setting';
import { ElButton } from '../../frame/widgets';
import type { Row } from '../../shared/accounts/custody';
import SomeOf from '../../shared/lists/SomeOf.vue';
import type { AccountIntake } from './accounts';
import { runJob, signPlan, withoutCommand, type Plan } from './jobs';
import JobState from './JobState.vue';
import ResumePayouts from './ResumePayouts.vue';

type PayoutPlan = Plan & Row<'file', 'more'> & { left_out: Row<'payout' | 'amount' | 'why', 'member'>[] };
type Saved = Row<'file' | 'count' | 'total' | 'content'>;

const { currency, intake } = defineProps<{ currency: string; openFiles: string[]; intake: AccountIntake }>();
const { busy, failure, attempt } = useAttempt();
const format = setting('payout-format', ['utf-8', 'gb18030', 'xlsx']);
const template = shallowRef<File>();
const plan = shallowRef<PayoutPlan>();
const saved = ref<Saved>();

const layout = () => ({ workbook: format.value === 'xlsx', encoding: format.value === 'gb18030' ? 'GB18030' : '' });

async function save(file: string, again: boolean) {
  const chosen = layout();
  const made = await runJob<Saved>('payout-file', currency, { ...chosen, file, again }, template.value);
  const name = `payouts-${currency}-${file}${again ? '-copy' : ''}.${chosen.workbook ? 'xlsx' : 'csv'}`;
  // The mark comes first. A page that closes in between then leaves a copy to ask for, and never two originals.
  await runJob('handed-out', currency, { file });
  download(
    name,
    Uint8Array.from(atob(made.content), (byte) => byte.charCodeAt(0)),
  );
  saved.value = made;
}

async function make() {
  plan.value = saved.value = undefined;
  await intake.collect();
  plan.value = await runJob<PayoutPlan>('payouts', currency, layout(), template.value);
  if (Number(plan.value.file) && (await signPlan(plan.value))) await save(plan.value.file, false);
}
</script>

<template>
  <section class="card stack">
    <h2>{{ t('批量付款文件', 'File for the batch transfer') }}</h2>
    <div class="row">
      <select v-model="format" class="ui-input" :aria-label="t('文件格式', 'Format')" translate="no">
        <option value="utf-8">CSV (UTF-8)</option>
        <option value="gb18030">CSV (GB18030)</option>
        <option value="xlsx">Excel</option>
      </select>
      <ElButton type="primary" :disabled="busy" @click="attempt(make)">{{
        t('制作付款文件', 'Make the payout file')
      }}</ElButton>
    </div>
    <JobState :busy="busy" :failure="failure" />
    <NoticeBar v-if="saved" kind="good">
      {{
        t(
          `第 ${saved.file} 号文件已保存：${count(saved.count)} 笔，合计 ${money(saved.total, currency)}。请只提交一次。`,
          `File ${saved.file} is saved. Transfers: ${count(saved.count)}, for ${money(saved.total, currency)} in all. Submit it only once.`,
        )
      }}
      <p v-if="Number(plan?.more)">
        {{ t('尚有出金未能列入，请再制作一份。', 'More payouts wait. Make another file.') }}
      </p>
    </NoticeBar>
    <NoticeBar v-else-if="plan && !Number(plan.file)">{{
      t('目前没有可以办理的出金。', 'No payout is ready.')
    }}</NoticeBar>
    <NoticeBar v-if="plan?.left_out.length" kind="warn" :title="t('未列入的出金', 'Left out')">
      <SomeOf v-slot="{ shown }" :items="plan.left_out">
        <p v-for="one in shown" :key="one.payout">
          <PartyName v-if="one.member" :id="one.member" /> {{ money(one.amount, currency) }} ·
          {{ withoutCommand(one.why) }}
        </p>
      </SomeOf>
    </NoticeBar>
    <details class="stack">
      <summary>{{ t('使用本行的模板', 'Use the bank’s own template') }}</summary>
      <FileDrop :label="t('空白模板', 'Blank template')" @file="template = $event" />
      <p v-if="template" class="row">
        <span translate="no">{{ visible(template.name) }}</span>
        <ElButton @click="template = undefined">{{ t('移除', 'Remove') }}</ElButton>
      </p>
    </details>
    <details v-if="openFiles.length">
      <summary>{{ t('文件丢失时', 'If a file was lost') }}</summary>
      <p>
        {{
          t(
            '请先核实原文件从未提交，否则会重复付款。',
            'Make sure that the original was never submitted, or its payouts are paid twice.',
          )
        }}
      </p>
      <div class="ui-actions">
        <ElButton v-for="file in openFiles" :key="file" :disabled="busy" @click="attempt(() => save(file, true))">{{
          t(`保存第 ${file} 号文件的副本`, `Save a copy of file ${file}`)
        }}</ElButton>
      </div>
    </details>
    <ResumePayouts :currency="currency" />
  </section>
</template>
