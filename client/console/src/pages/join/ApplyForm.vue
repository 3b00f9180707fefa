<!-- A new company says who it is and makes its key. -->
<script setup lang="ts">
import { computed, nextTick, reactive, ref, watchEffect } from 'vue';
import { askSignIn, FileDrop, genesis, NoticeBar, regionName, StoryLine, t, useAttempt, word } from '../../frame';
import { officesWith } from '../../frame/offices';
import { readKeyFile } from '../../frame/signing/keys';
import { apply, mistakesIn, PASSPHRASE_LENGTH_MIN, type Answers } from './apply';
import LabelledInput from './LabelledInput.vue';
import { joiningSteps } from './steps';

const KINDS = ['ENTERPRISE', 'INSTITUTION', 'ASSOCIATION', 'GOVERNMENT_BODY'];
const answers = reactive<Answers>({
  zh: '',
  en: '',
  code: '',
  kind: 'ENTERPRISE',
  region: '',
  passphrase: '',
  again: '',
  pem: '',
});
const form = ref<HTMLFormElement>();
const keyName = ref('');
const wasTried = ref(false);
const mistakes = computed(() => (wasTried.value ? mistakesIn(answers) : {}));
const { busy, failure, attempt } = useAttempt();

const kinds = computed(() => KINDS.map((value) => ({ value, label: word(value) })));
const regions = computed(() =>
  (genesis.value?.regions ?? []).map(({ code }) => ({ value: code, label: regionName(code) })),
);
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
  if (!Object.values(mistakes.value).some(Boolean)) return attempt(async () => (location.hash = await apply(answers)));
  await nextTick();
  form.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
}
</script>

<template>
  <div>
    <h1>{{ t('申请加入', 'Join the market') }}</h1>
    <p class="lead">
      {{ t('登记一次，即可买卖数据。', 'Register once to buy and sell data.') }}
    </p>
  </div>
  <div class="split">
    <form ref="form" class="card stack" novalidate @submit.prevent="submit">
      <h2>{{ t('机构信息', 'Your organisation') }}</h2>
      <div class="desk-form">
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
      <h2>{{ t('签名密钥', 'Your key') }}</h2>
      <p class="muted">
        {{
          t(
            '密钥相当于贵方的公章。它在本浏览器中生成，用口令加密后存为文件，不会上传。文件和口令均无法找回，请妥善保管。',
            'The key is your company seal. It is made in this browser, locked with your passphrase and saved as a file. It is never uploaded, and nobody can recover the file or the passphrase.',
          )
        }}
      </p>
      <div class="desk-form">
        <LabelledInput
          v-model="answers.passphrase"
          type="password"
          :autocomplete="answers.pem ? 'current-password' : 'new-password'"
          :label="t('口令', 'Passphrase')"
          :hint="
            answers.pem
              ? ''
              : t(`至少 ${PASSPHRASE_LENGTH_MIN} 个字符。`, `At least ${PASSPHRASE_LENGTH_MIN} characters.`)
          "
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
        <StoryLine :beats="joiningSteps()" />
      </section>
      <section class="card page-head">
        <span>{{ t('已经登记？', 'Registered already?') }}</span>
        <button class="button" type="button" @click="askSignIn">{{ t('用密钥文件登录', 'Open your key file') }}</button>
      </section>
    </aside>
  </div>
</template>
