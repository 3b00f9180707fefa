<!-- The accounts that members have sent. Those from the portal are taken in when this card opens. -->
<script setup lang="ts">
import { FileDrop, NoticeBar, t, useLoad, visible } from '../../frame';
import { loadKeeper } from '../../shared/papers/papers';
import type { AccountIntake } from './accounts';
import JobState from './JobState.vue';

const { intake } = defineProps<{ intake: AccountIntake }>();
const keeper = useLoad(loadKeeper);
void intake.collect();
</script>

<template>
  <section class="card stack">
    <h2>{{ t('会员的收款账户', 'Members’ accounts') }}</h2>
    <template v-if="keeper.data?.place === 'portal'">
      <p>
        {{
          t('会员在门户登记的账户会自动收取。', 'Accounts that members register at the portal are taken in for you.')
        }}
      </p>
      <button class="button" :disabled="intake.busy" @click="intake.collect(true)">
        {{ t('全部重新收取', 'Fetch all again') }}
      </button>
    </template>
    <p v-else-if="keeper.data">
      {{
        t(
          '如需自动收取会员在门户登记的账户，请用门户的存管页面所示的命令启动控制台。',
          'To receive the accounts that members register at a portal, start this console with the command on the portal’s Custody page.',
        )
      }}
    </p>
    <JobState :busy="intake.busy" :failure="intake.failure" />
    <NoticeBar v-for="[name, refusal] in intake.results" :key="name" :kind="refusal ? 'bad' : 'good'">
      <div translate="no">{{ visible(name) }}</div>
      {{ refusal || t('与账本相符，已保存。', 'It matches the ledger, and is kept.') }}
    </NoticeBar>
    <FileDrop
      multiple
      :label="t('另行收到的账户文件', 'Account files that came another way')"
      @files="intake.takeFiles"
    />
  </section>
</template>
