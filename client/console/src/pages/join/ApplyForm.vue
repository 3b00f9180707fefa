<!-- A new company, or one that has lost its keys, says who it is and makes its key. -->
<script setup lang="ts">
import { computed, nextTick, reactive, ref, toRefs, watchEffect } from 'vue';
import {
  askSignIn,
  FileDrop,
  genesis,
  link,
  NoticeBar,
  portal,
  regionChoices,
  StoryLine,
  t,
  useAttempt,
  word,
} from '../../frame';
import { officesWith } from '../../frame/offices';
import { readKeyFile } from '../../frame/signing/keys';
import type { Purpose } from '../../shared/accounts/application';
import LabelledInput from '../../shared/accounts/LabelledInput.vue';
import { passphraseHint } from '../../shared/accounts/new-keys';
import { mistakesInPapers, type Papers } from '../../shared/accounts/papers';
import PortalContact from '../../shared/accounts/PortalContact.vue';
import PartyInput from '../../shared/forms/PartyInput.vue';
import { keepTyped, keptFiles } from '../../shared/forms/typed';
import { apply, mistakesIn, type Answers } from './apply';
import PapersFields from './PapersFields.vue';
import { claimSteps, joiningSteps } from './steps';

const { purpose } = defineProps<{ purpose: Purpose }>();
const KINDS = ['ENTERPRISE', 'INSTITUTION', 'ASSOCIATION', 'GOVERNMENT_BODY'];
const answers = reactive<Answers>({
  zh: '',
  en: '',
  code: '',
  registered: '',
  kind: 'ENTERPRISE',
  region: '',
  passphrase: '',
  again: '',
  pem: '',
});
const papers = ref<Papers>({ name: '', phone: '', email: '', note: '' });
// The passphrase and the key are never stored.
const { zh, en, code, registered, kind, region } = toRefs(answers);
const { name, phone, email, note } = toRefs(papers.value);
const forget = keepTyped(purpose, reactive({ zh, en, code, registered, kind, region, name, phone, email, note }));
const files = keptFiles(purpose);
const form = ref<HTMLFormElement>();
const keyName = ref('');
const wasTried = ref(false);
const mistakes = computed(() => (wasTried.value ? mistakesIn(answers, purpose) : {}));
const { busy, failure, attempt } = useAttempt();

const kinds = computed(() => KINDS.map((value) => ({ value, label: word(value) })));
const regions = computed(regionChoices);
// Most applicants are where the authority that registers them is.
watchEffect(() => {
  const [authority] = officesWith('INFORMATISATION_AUTHORITY');
  answers.region ||= genesis.value?.organisations.find(({ id }) => id === authority)?.region ?? '';
});

const useKey = (file: File) =>
  attempt(async () => {
    answers.pem = await readKeyFile(file);
    keyName.value = file.name;
  });

async function submit() {
  wasTried.value = true;
  const all = { ...mistakes.value, ...(portal.value && mistakesInPapers(papers.value)) };
  if (!Object.values(all).some(Boolean))
    return attempt(async () => {
      location.hash = await apply(answers, papers.value, purpose);
      forget();
    });
  await nextTick();
  form.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
}
</script>

<template>
  <div v-if="purpose === 'new_key'">
    <h1>{{ t('补办密钥', 'Replace lost keys') }}</h1>
    <p class="lead">
      {{
        t(
          '管理员密钥全部丢失或被盗时，请在此申请。员工丢失密钥的，请管理员重新邀请即可。',
          'Apply here if no administrator’s key is left, or one was stolen. An employee who has lost a key only needs a new invitation.',
        )
      }}
    </p>
  </div>
  <div v-else>
    <h1>{{ t('申请加入', 'Join the market') }}</h1>
    <p class="lead">
      {{ t('登记一次，即可买卖数据。', 'Register once to buy and sell data.') }}
    </p>
  </div>
  <div class="split">
    <form ref="form" class="card stack" novalidate @submit.prevent="submit">
      <h2>{{ t('机构信息', 'Your organisation') }}</h2>
      <div v-if="purpose === 'new_key'" class="ui-form">
        <div class="wide">
          <label class="ui-label" for="registered">{{ t('机构名称或信用代码', 'Name or credit code') }}</label>
          <PartyInput id="registered" v-model="answers.registered" />
          <p v-if="mistakes.registered" class="ui-mistake" role="alert">{{ mistakes.registered }}</p>
        </div>
      </div>
      <div v-else class="ui-form">
        <LabelledInput
          v-model="answers.zh"
          :label="t('中文名称', 'Chinese name')"
          :mistake="mistakes.zh"
          maxlength="120"
        />
        <LabelledInput
          v-model="answers.en"
          :label="t('英文名称', 'English name')"
          :mistake="mistakes.en"
          maxlength="120"
        />
        <LabelledInput v-model="answers.kind" :label="t('机构类型', 'Kind')" :choices="kinds" />
        <LabelledInput
          v-model="answers.region"
          :label="t('所在地区', 'Region')"
          :hint="t('境外机构请选择所在国家。', 'If you are abroad, choose your country.')"
          :choices="regions"
          :mistake="mistakes.region"
        />
        <LabelledInput
          v-model="answers.code"
          :label="t('统一社会信用代码', 'Unified social credit code')"
          :hint="t('见营业执照；没有的可不填。', 'It is on your business licence. Leave it empty if you have none.')"
          :mistake="mistakes.code"
        />
      </div>
      <PapersFields
        v-if="portal"
        v-model="papers"
        :purpose="purpose"
        :kept="files.licence"
        @file="files.licence = $event"
        :was-tried="wasTried"
      />
      <h2>{{ t('签名密钥', 'Your key') }}</h2>
      <p class="muted">
        {{
          t(
            '密钥相当于贵方的公章。它在本浏览器中生成，用口令加密后存为文件，不会上传。文件和口令均无法找回，请妥善保管。',
            'The key is your company seal. It is made in this browser, locked with your passphrase and saved as a file. It is never uploaded, and nobody can recover the file or the passphrase.',
          )
        }}
      </p>
      <div class="ui-form">
        <LabelledInput
          v-model="answers.passphrase"
          type="password"
          :autocomplete="answers.pem ? 'current-password' : 'new-password'"
          :label="t('口令', 'Passphrase')"
          :hint="answers.pem ? '' : passphraseHint()"
          :mistake="mistakes.passphrase"
        />
        <LabelledInput
          v-if="!answers.pem"
          v-model="answers.again"
          type="password"
          autocomplete="new-password"
          :label="t('再次输入口令', 'Repeat the passphrase')"
          :mistake="mistakes.again"
        />
      </div>
      <details>
        <summary>{{ t('已有密钥文件，但尚未登记', 'I have a key file, but am not registered yet') }}</summary>
        <FileDrop :label="keyName || t('密钥文件', 'Key file')" @file="useKey" />
      </details>
      <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
      <button class="button primary large" type="submit" :disabled="busy">
        <template v-if="busy">{{ t('正在生成…', 'Working…') }}</template>
        <template v-else-if="answers.pem">{{ t('用此密钥申请', 'Apply with this key') }}</template>
        <template v-else>{{ t('生成密钥并申请', 'Make my key and apply') }}</template>
      </button>
    </form>
    <aside class="stack" :aria-label="t('办理流程', 'How it works')">
      <section class="card">
        <h2>{{ t('办理流程', 'How it works') }}</h2>
        <StoryLine :beats="purpose === 'join' ? joiningSteps() : claimSteps(0)" />
      </section>
      <section v-if="purpose === 'join'" class="card page-head">
        <span>{{ t('已经登记？', 'Registered already?') }}</span>
        <button class="button" type="button" @click="askSignIn">{{ t('用密钥文件登录', 'Open your key file') }}</button>
        <a :href="link('join', '', { purpose: 'new_key' })">{{ t('补办密钥', 'Replace lost keys') }}</a>
      </section>
      <PortalContact />
    </aside>
  </div>
</template>
