<!-- One paper: what became of it, who has opened it, and its content. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { dateTime, may, me, NoticeBar, PartyName, sizeText, t, useAttempt, useLoad, visible } from '../../frame';
import { loadKeeper, readPaper, savePaper, withdrawPaper, type Paper } from './papers';

const SIDE_PIXELS_MAX = 4096;

const { paper } = defineProps<{ paper: Paper }>();
const { busy, failure, attempt } = useAttempt();
const keeper = useLoad(loadKeeper);
const canvas = ref<HTMLCanvasElement>();
const isShown = ref(false);
const isAsked = ref(false);
const isAccount = computed(() => paper.topic.startsWith('account/'));
const isOwn = computed(() => paper.sender === me.value?.id);
const mayOpen = computed(() => !isAccount.value || !isOwn.value || may('administer') || may('payout'));
// Without its account file, a member could never be paid.
const mayWithdraw = computed(() => isOwn.value && !isAccount.value && (may('spend') || may('sell') || may('decide')));

const state = computed(() => {
  if (paper.status === 'taken') return ['good', t('银行已收妥', 'The bank has it')];
  if (paper.status === 'refused') return ['bad', t('银行未接受', 'The bank refused it')];
  if (paper.status === 'withdrawn') return ['', t('已撤回', 'Withdrawn')];
  if (keeper.data?.place === 'computer') return ['', t('已存于本机', 'Kept on this computer')];
  return isAccount.value
    ? ['warn', t('已送达，待银行收取', 'Arrived, waits for the bank')]
    : ['good', t('已送达', 'Arrived')];
});

/** The page's policy allows no picture from memory, so it is drawn. */
async function show() {
  const picture = await createImageBitmap(await readPaper(paper)).catch(() => {
    throw new Error(t('无法显示该图片，请保存后查看。', 'This picture cannot be shown here. Save it instead.'));
  });
  const scale = Math.min(1, SIDE_PIXELS_MAX / Math.max(picture.width, picture.height));
  const [width, height] = [picture.width, picture.height].map((side) => Math.ceil(side * scale));
  if (canvas.value) Object.assign(canvas.value, { width, height });
  canvas.value?.getContext('2d')?.drawImage(picture, 0, 0, width, height);
  picture.close();
  isShown.value = true;
}

const withdraw = () => withdrawPaper(paper).finally(() => (isAsked.value = false));
</script>

<template>
  <div class="paper" data-test="paper">
    <p>
      <strong v-if="isAccount">{{ t('账户信息', 'Account details') }}</strong>
      <strong v-else translate="no">{{ visible(paper.file) }}</strong>
      <span class="badge" :class="state[0]">{{ state[1] }}</span>
    </p>
    <p class="muted">
      <PartyName v-if="!isAccount" :id="paper.sender" /><span>{{ dateTime(paper.received_ms) }}</span>
      <span v-if="!isAccount">{{ sizeText(paper.bytes) }}</span>
    </p>
    <slot />
    <p v-if="paper.reason" translate="no">{{ visible(paper.reason) }}</p>
    <template v-if="isOwn && !isAccount">
      <p v-if="paper.opened.length" class="muted">
        {{ t('已查看：', 'Opened by') }}
        <PartyName v-for="{ organisation } in paper.opened" :id="organisation" :key="organisation" />
      </p>
      <p v-else-if="paper.kept" class="muted">{{ t('尚无人查看。', 'Nobody has opened it yet.') }}</p>
    </template>
    <template v-if="paper.kept && mayOpen">
      <canvas v-show="isShown" ref="canvas" role="img" translate="no" :aria-label="visible(paper.file)" />
      <p class="no-print">
        <button
          v-if="paper.type.startsWith('image/') && !isShown"
          class="button"
          :disabled="busy"
          @click="attempt(show)"
        >
          {{ t('查看', 'Open') }}
        </button>
        <button class="button" :disabled="busy" @click="attempt(() => savePaper(paper))">
          {{ t('保存', 'Save') }}
        </button>
        <button v-if="mayWithdraw && !isAsked" class="button" @click="isAsked = true">
          {{ t('撤回材料', 'Withdraw the file') }}
        </button>
      </p>
      <p v-if="isAsked" role="status">
        {{ t('撤回后，任何人都无法再查看。', 'Nobody will be able to open it any more.') }}
        <button class="button" :disabled="busy" @click="attempt(withdraw)">{{ t('确认撤回', 'Withdraw it') }}</button>
        <button class="button" @click="isAsked = false">{{ t('保留', 'Keep it') }}</button>
      </p>
    </template>
    <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
  </div>
</template>

<style scoped>
.paper {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  padding: 12px;
  border: 1px solid var(--line);
  border-radius: 8px;
  overflow-wrap: anywhere;
}
p {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 10px;
  margin: 0;
}
canvas {
  max-width: 100%;
  outline: 1px solid var(--edge);
}
</style>
