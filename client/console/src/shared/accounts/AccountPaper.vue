<!-- Whether one registered account has reached the bank. An account that was registered elsewhere is sent here. -->
<script setup lang="ts">
import { computed } from 'vue';
import { FileDrop, LoadState, may, NoticeBar, revision, t, useAttempt, useLoad } from '../../frame';
import PaperItem from '../papers/PaperItem.vue';
import { loadKeeper, sendPaper } from '../papers/papers';
import { digestOfFile } from './account-file';
import { loadAccountPaper } from './account-papers';
import AccountFacts from './AccountFacts.vue';

const { bank, digest } = defineProps<{ bank: string; digest: string }>();
const keeper = useLoad(loadKeeper);
const paper = useLoad(async () => (await loadAccountPaper(bank, digest)) ?? null, { live: true });
const mayHandle = computed(() => may('administer') || may('payout'));
const { failure, attempt } = useAttempt();

async function send(file: File) {
  if ((await digestOfFile(file)) !== digest)
    throw new Error(t('这不是该账户登记时保存的文件。', 'This is not the file that was saved for this account.'));
  await sendPaper(`account/${bank}`, file);
  revision.value++; // The payouts and the bell said that it was missing.
}
</script>

<template>
  <LoadState :of="paper">
    <PaperItem v-if="paper.data" :paper="paper.data">
      <p v-if="!paper.data.kept" class="muted">
        {{
          t('账号已过保存期限，如需核对请联系银行。', 'The number is no longer kept here. Ask the bank to check it.')
        }}
      </p>
      <AccountFacts v-else-if="mayHandle" :paper="paper.data" />
    </PaperItem>
    <p v-else>
      {{
        t(
          '这里没有账户文件送达银行的记录。银行须有登记时保存的账户文件才能汇款；文件遗失的，请变更账户。',
          'Nothing here shows that the bank has the account file which you saved. It cannot pay without it. If the file is lost, change the account.',
        )
      }}
    </p>
    <FileDrop
      v-if="keeper.data && (!paper.data || paper.data.status === 'refused') && mayHandle"
      :label="t('补交账户文件', 'Send the account file')"
      @file="attempt(() => send($event))"
    />
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
  </LoadState>
</template>
