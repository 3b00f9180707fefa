<!-- Takes in the files in which members name their accounts. One bad file does not stop the others. -->
<script setup lang="ts">
import { ref } from 'vue';
import { errorText, FileDrop, NoticeBar, t, useAttempt, visible } from '../../frame';
import { runJob } from './jobs';
import JobState from './JobState.vue';

const { currency } = defineProps<{ currency: string }>();
const { busy, failure, attempt } = useAttempt();
const results = ref<{ name: string; refusal?: string }[]>([]);

async function take(files: File[]) {
  results.value = [];
  for (const file of files) {
    const result = await runJob<{ holder: string; account: string }>('account', currency, {}, file).then(
      ({ holder, account }) => ({ name: `${holder} · ${account}` }),
      (error) => ({ name: file.name, refusal: errorText(error) }),
    );
    results.value.push(result);
  }
}
</script>

<template>
  <section class="card stack">
    <h2>{{ t('会员的收款账户', 'Members’ accounts') }}</h2>
    <FileDrop multiple :label="t('账户文件', 'Account files')" @files="attempt(() => take($event))" />
    <JobState :busy="busy" :failure="failure" />
    <NoticeBar v-for="({ name, refusal }, index) in results" :key="index" :kind="refusal ? 'bad' : 'good'">
      <div translate="no">{{ visible(name) }}</div>
      {{ refusal ?? t('与账本相符，已保存。', 'It matches the ledger, and is kept.') }}
    </NoticeBar>
  </section>
</template>
