<script setup lang="ts">
// Whose data is this, where did it go, and what did it earn? The address names an asset or a fingerprint.
import type { api } from '@sanquan/client';
import { computed, ref, shallowRef } from 'vue';
import { AssetName, LoadState, NoticeBar, editionText, get, go, link, me, route, t, useLoad, word } from '../../frame';
import { fileFingerprint } from '../../frame/fingerprint';
import OwnerList from '../../shared/assets/OwnerList.vue';
import FileDigest from '../../shared/forms/FileDigest.vue';
import { knownFingerprint } from '../../shared/forms/salt';
import TraceView from '../../shared/trace/TraceView.vue';
import { standingText } from '../../shared/trace/words';

const subject = route.id;
const typed = ref(subject);
const isFingerprint = /^[0-9a-f]{64}$/i.test(subject);

const salt = ref('');
const isSaltWrong = computed(() => !/^([0-9a-f]{64})?$/i.test(salt.value));
const chosen = shallowRef<File>();

async function traceFile(plain: string) {
  const file = chosen.value;
  if (!file || !plain || isSaltWrong.value) return;
  go('trace', await (salt.value ? fileFingerprint(file, salt.value.toLowerCase()) : knownFingerprint(file, plain)));
}

// Anybody can register another's bytes, so the owners of such an asset must not be shown alone.
async function fingerprintUnlessOriginal(): Promise<string | undefined> {
  if (!subject) return undefined;
  const { asset, copy } = await get<api.Asset>(`/v1/assets/${encodeURIComponent(subject)}`);
  // Only members are told that a certified asset is a copy.
  return me.value && asset.certificate && !copy ? undefined : asset.content;
}

const content = useLoad(async () => {
  const fingerprint = isFingerprint ? subject.toLowerCase() : await fingerprintUnlessOriginal();
  const found = fingerprint ? await get<api.ContentMatches>(`/v1/contents/${fingerprint}`) : undefined;
  return found?.matches.some((one) => one.asset === subject && one.standing === 'original') ? undefined : found;
});
const code = computed(() =>
  isFingerprint ? content.data?.matches.find((one) => one.standing === 'original')?.asset : subject,
);
</script>

<template>
  <div class="page-head">
    <h1>{{ t('数据追溯', 'Trace') }}</h1>
  </div>
  <div class="stack">
    <section class="card no-print">
      <FileDigest
        model-value=""
        :hint="t('文件不会上传，只查询其指纹。', 'The file is not uploaded. Only its fingerprint is looked up.')"
        @file="chosen = $event"
        @update:model-value="traceFile"
      />
      <details>
        <summary>
          {{ t('在其他计算机上登记的个人数据', 'Personal data that was registered on another computer') }}
        </summary>
        <div class="row">
          <label for="salt">{{ t('先粘贴其盐值，再选择文件', 'Paste its salt first, then choose the file') }}</label>
          <input id="salt" v-model.trim="salt" class="button code" :aria-invalid="isSaltWrong" />
        </div>
        <p v-if="isSaltWrong" role="alert">
          {{ t('盐值共 64 位，由 0–9 和 a–f 组成。', 'A salt has 64 characters, 0–9 and a–f.') }}
        </p>
      </details>
      <form class="row" @submit.prevent="go('trace', typed.trim())">
        <label for="traced">{{ t('或输入资产编码、指纹', 'Or an asset’s code or a fingerprint') }}</label>
        <input id="traced" v-model="typed" class="button code" required />
        <button class="button primary" type="submit">{{ t('追溯', 'Trace') }}</button>
      </form>
    </section>
    <section v-if="isFingerprint || content.data || content.error" class="card" data-test="matches">
      <h2>{{ t('文件归属', 'Whose file it is') }}</h2>
      <LoadState :of="content">
        <div v-for="one in content.data?.matches" :key="one.asset" class="row">
          <span class="badge" :class="{ good: one.standing === 'original', bad: one.standing === 'copy' }">{{
            standingText(one.standing)
          }}</span>
          <AssetName :code="one.asset" />
          <span v-if="one.edition && one.standing === 'original'"
            >{{ editionText(one.edition) }} {{ one.date }} · {{ word(one.edition_status) }}</span
          >
          <OwnerList :owners="one.owners" />
          <a v-if="one.asset !== code" :href="link('trace', one.asset)">{{ t('追溯该资产', 'Trace this one') }}</a>
        </div>
        <NoticeBar v-if="content.data?.left_off">{{
          t('该数据可能还有其他登记。', 'More registrations of these bytes may exist.')
        }}</NoticeBar>
        <p v-else-if="content.data?.matches.length === 0">
          {{
            t(
              '贵方可见的资产中没有该文件。文件须逐字节相同才能匹配。',
              'No asset that you may see has this file. A file matches only if every byte is the same.',
            )
          }}
        </p>
      </LoadState>
    </section>
    <TraceView v-if="code" :key="code" :code="code" :content="isFingerprint ? subject.toLowerCase() : undefined" />
  </div>
</template>

<style scoped>
.row {
  margin-top: 10px;
}
input {
  flex: 1;
  min-width: 0;
  cursor: text;
}
</style>
