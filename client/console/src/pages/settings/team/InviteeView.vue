<!-- An invited employee makes a key, sends its public half to an administrator, and is signed in once it is added. -->
<script setup lang="ts">
import { createKeyFile, keyAlgorithm, openBrowserKey } from '@sanquan/client';
import { computed, reactive, shallowRef } from 'vue';
import { download, LoadState, NoticeBar, partyName, status, t, useAttempt, useLoad } from '../../../frame';
import { makeKeptKey, signInKept, waitingKey } from '../../../frame/signing/kept-keys';
import type { KeptKey } from '../../../frame/signing/key-store';
import { keyState, registration, signInWith } from '../../../frame/signing/keys';
import LabelledInput from '../../../shared/accounts/LabelledInput.vue';
import LinkShare from '../../../shared/accounts/LinkShare.vue';
import { checkCode, passphraseHint, passphraseMistakes } from '../../../shared/accounts/new-keys';
import KeyLossNotice from './KeyLossNotice.vue';
import { keepingNote, replyLink } from './team';

const { id } = defineProps<{ id: string }>();
const made = shallowRef<{ keyId: string; reply: string; isKept?: boolean; enter(): Promise<void> }>();
const file = reactive({ passphrase: '', again: '', wasTried: false, isWanted: false });
const mistakes = computed(() => (file.wasTried ? passphraseMistakes(file) : undefined));
const { busy, failure, attempt } = useAttempt();

async function offerKept(kept: KeptKey) {
  const reply = await replyLink(id, openBrowserKey(kept.key), 'browser');
  made.value = { keyId: kept.id, reply, isKept: true, enter: () => signInKept(kept) };
}

function preferFile() {
  file.isWanted = true;
  made.value = undefined;
}

async function makeFile() {
  file.wasTried = true;
  if (mistakes.value?.passphrase || mistakes.value?.again) return;
  const { signer, pem } = await createKeyFile(file.passphrase, keyAlgorithm(status.value));
  made.value = { keyId: signer.id, reply: await replyLink(id, signer, 'file'), enter: () => signInWith(signer, id) };
  download(`${id}.${signer.id.slice(0, 8)}.pem`, pem);
}

const invitation = useLoad(async () => {
  const [entry, waiting] = await Promise.all([registration(id), waitingKey(id)]);
  if (waiting && !made.value && !file.isWanted) await offerKept(waiting);
  return entry;
});
const admission = useLoad(
  async () => {
    const key = made.value;
    if (!key || (await keyState(key.keyId)) === 'unknown') return;
    await key.enter();
    made.value = undefined;
  },
  { live: true },
);
</script>

<template>
  <LoadState :of="invitation">
    <section v-if="made" class="card stack">
      <h2>{{ t('将回复链接发给管理员', 'Send your reply to the administrator') }}</h2>
      <p>
        {{
          t(
            '链接不含秘密。管理员添加后，本页会自动为您登录。',
            'The link holds no secret. This page signs you in when you have been added.',
          )
        }}
      </p>
      <KeyLossNotice v-if="made.isKept">
        <button class="button" @click="preferFile">{{ t('改用密钥文件', 'Use a key file instead') }}</button>
      </KeyLossNotice>
      <LinkShare :to="made.reply" :subject="t('请将我加入团队', 'Please add me to the team')" />
      <p>
        {{
          t(
            '请当面或通过电话将此核对码告知管理员：',
            'Tell the administrator this check code, in person or by telephone:',
          )
        }}
      </p>
      <p class="code check-code">{{ checkCode(made.keyId) }}</p>
      <LoadState v-if="admission.error" :of="admission" />
    </section>
    <section v-else class="card stack">
      <h2>
        {{ t('加入', 'Join ') }}<span translate="no">{{ partyName(id) }}</span>
      </h2>
      <p>
        {{
          t(
            '请生成您自己的密钥，其权限由管理员决定。',
            'Make a key of your own. An administrator then decides what it may do.',
          )
        }}
      </p>
      <p class="muted">{{ keepingNote() }}</p>
      <button class="button primary large" :disabled="busy" @click="attempt(() => makeKeptKey(id).then(offerKept))">
        {{ t('在本浏览器中生成密钥', 'Make my key in this browser') }}
      </button>
      <details :open="file.isWanted">
        <summary>
          {{ t('这是共用电脑，或我将担任管理员', 'I share this computer, or will be an administrator') }}
        </summary>
        <form class="ui-form" @submit.prevent="attempt(makeFile)">
          <p class="wide muted">
            {{
              t(
                '请改用以口令加密的密钥文件，每次登录时打开。',
                'Use a key file with a passphrase instead, and open it each time you sign in.',
              )
            }}
          </p>
          <LabelledInput
            v-model="file.passphrase"
            type="password"
            autocomplete="new-password"
            :label="t('口令', 'Passphrase')"
            :hint="passphraseHint()"
            :mistake="mistakes?.passphrase"
          />
          <LabelledInput
            v-model="file.again"
            type="password"
            autocomplete="new-password"
            :label="t('再次输入口令', 'Repeat the passphrase')"
            :mistake="mistakes?.again"
          />
          <div>
            <button class="button" :disabled="busy">{{ t('生成密钥文件', 'Make a key file') }}</button>
          </div>
        </form>
      </details>
      <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
    </section>
  </LoadState>
</template>
