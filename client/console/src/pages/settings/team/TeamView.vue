<!-- The team as its own people see it. Only an administrator changes it. -->
<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import {
  link,
  LoadState,
  may,
  NoticeBar,
  partyName,
  PowerNotice,
  route,
  status,
  t,
  useAttempt,
  useLoad,
} from '../../../frame';
import { signInKept } from '../../../frame/signing/kept-keys';
import { keptKeys } from '../../../frame/signing/key-store';
import { loadTeam } from '../../../frame/signing/keys';
import LabelledInput from '../../../shared/accounts/LabelledInput.vue';
import LinkShare from '../../../shared/accounts/LinkShare.vue';
import NoticeKeyCard from '../../../shared/notices/NoticeKeyCard.vue';
import { myId } from '../../../shared/records/records';
import EndedCard from './EndedCard.vue';
import KeyJournal from './KeyJournal.vue';
import KeyLossNotice from './KeyLossNotice.vue';
import PersonItem from './PersonItem.vue';
import { admitting, changing, everydayKey, type Editing } from './team';
import TermsDialog from './TermsDialog.vue';

const team = useLoad(() => loadTeam(myId()), { live: true });
const kept = useLoad(() => keptKeys(status.value?.chain_id));
const everyday = computed(() => kept.data?.find(({ id }) => team.data?.some(({ key_id }) => key_id === id)));
const editing = shallowRef<Editing>();
const reply = ref('');
const { failure, attempt } = useAttempt();

const admit = (pasted: string) =>
  attempt(async () => {
    editing.value = admitting(pasted);
    reply.value = '';
  });
watch(
  () => route.query.reply,
  (given) => given && may('administer') && admit(location.hash),
  { immediate: true },
);
</script>

<template>
  <p class="lead">
    {{
      t(
        '每人一把密钥，权限和限额由账本把关。姓名不得记入账本，请只写岗位，人员名单由贵方自行保管。',
        'Each person has a key, and the ledger enforces its limits. Names must not reach the ledger, so label keys by role, and keep your own list of who holds which.',
      )
    }}
  </p>
  <NoticeBar
    v-if="may('administer')"
    kind="warn"
    :title="t('您正在使用管理员密钥', 'You are using an administrator’s key')"
  >
    <div class="page-head">
      <span>{{
        t('它能动用全部资金，请仅在必要时使用。', 'It can move all your money, so use it only when you must.')
      }}</span>
      <button v-if="everyday" class="button primary" @click="attempt(() => signInKept(everyday!))">
        {{ t('换用日常密钥', 'Switch to my everyday key') }}
      </button>
      <button v-else class="button primary" @click="editing = everydayKey()">
        {{ t('生成日常密钥', 'Make an everyday key') }}
      </button>
    </div>
  </NoticeBar>
  <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
  <KeyLossNotice v-if="everyday">
    {{
      t(
        '如需改用密钥文件，请退出登录后打开本页的邀请链接。',
        'To get a key file instead, sign out and open the invitation link from this page.',
      )
    }}
  </KeyLossNotice>
  <div class="split">
    <div class="stack">
      <section class="card">
        <h2>{{ t('人员与密钥', 'People and keys') }}</h2>
        <LoadState :of="team">
          <PersonItem
            v-for="person in team.data"
            :key="person.key_id"
            :person="person"
            @change="editing = changing(person)"
          />
        </LoadState>
      </section>
      <EndedCard />
      <KeyJournal v-if="team.data" :people="team.data" />
    </div>
    <div class="stack">
      <section class="card stack">
        <h2>{{ t('邀请同事', 'Invite a colleague') }}</h2>
        <p>
          {{
            t(
              '同事打开邀请链接，在自己的浏览器中生成密钥，再发回一条回复链接。管理员添加之前，该密钥没有任何权限。',
              'Your colleague opens this link, makes a key in their own browser, and sends back a reply. The key can do nothing until an administrator adds it.',
            )
          }}
        </p>
        <LinkShare
          :to="link('settings', `team/${myId()}`)"
          :subject="t(`${partyName(myId())}邀请您加入团队`, `Join the team of ${partyName(myId())}`)"
        />
        <form v-if="may('administer')" class="stack" @submit.prevent="admit(reply)">
          <LabelledInput v-model="reply" :label="t('粘贴回复链接', 'Paste the reply')" autocomplete="off" />
          <button class="button" :disabled="!reply">{{ t('添加同事', 'Add the colleague') }}</button>
        </form>
        <PowerNotice power="administer" />
      </section>
      <NoticeKeyCard />
    </div>
  </div>
  <TermsDialog v-if="editing" :key="editing.unchecked" :editing="editing" @close="editing = undefined" />
</template>
