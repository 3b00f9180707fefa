<!-- After the ledger was restored, tells it again of the payouts that this computer has handed out. -->
<script setup lang="ts">
import { shallowRef } from 'vue';
import { count, money, NoticeBar, PartyName, t, useAttempt, visible } from '../../frame';
import { ElButton } from '../../frame/widgets';
import type { Row } from '../../shared/accounts/custody';
import { runJob, signPlan, type Plan } from './jobs';
import JobState from './JobState.vue';

type Resumption = Plan & Record<'filed' | 'unmatched', Row<'payout' | 'amount' | 'account', 'member'>[]>;

const { currency } = defineProps<{ currency: string }>();
const { busy, failure, attempt } = useAttempt();
const done = shallowRef<Resumption>();

const resume = (...settled: string[]) =>
  attempt(async () => {
    const plan = await runJob<Resumption>('resume', currency, { settled });
    done.value = (await signPlan(plan)) ? plan : undefined;
  });
</script>

<template>
  <details class="stack">
    <summary>{{ t('账本从备份恢复后', 'If the ledger was restored') }}</summary>
    <div>
      <ElButton :disabled="busy" @click="resume()">{{ t('补记已发出的出金', 'Record what was sent') }}</ElButton>
    </div>
    <JobState :busy="busy" :failure="failure" />
    <NoticeBar v-if="done" kind="good">{{
      t(
        `已补记 ${count(done.filed.length)} 笔。请从最后记账日起重新导入流水。`,
        `Recorded again: ${count(done.filed.length)}. Now import the statements from the last booked day on.`,
      )
    }}</NoticeBar>
    <NoticeBar v-if="done?.unmatched.length" kind="warn">
      {{
        t(
          '以下出金已发出，但账本上没有可补记的申请。请按原金额重新申请后再补记。',
          'These were sent, but no request can be filed. Have each sum requested again, and repeat this step.',
        )
      }}
      <p v-for="one in done.unmatched" :key="one.payout" class="row">
        <PartyName v-if="one.member" :id="one.member" /> {{ visible(one.account) }} · {{ money(one.amount, currency) }}
        <ElButton :disabled="busy" @click="resume(one.payout)">{{
          t('已另行了结', 'It was settled otherwise')
        }}</ElButton>
      </p>
    </NoticeBar>
  </details>
</template>
