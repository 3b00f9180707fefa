<!-- How far one asset has come towards a listing, and whose turn it is. -->
<script setup lang="ts">
import { computed } from 'vue';
import { AssetName, explain, link, LoadState, NoticeBar, t, useLoad, word } from '../../frame';
import CopyNotice from '../asset/CopyNotice.vue';
import OfficerNotice from '../asset/OfficerNotice.vue';
import StopList from '../asset/StopList.vue';
import ActionButtons from '../desk/forms/ActionButtons.vue';
import { listActions, loadProgress, stepsOf } from './steps';

const { code } = defineProps<{ code: string }>();
const progress = useLoad(() => loadProgress(code), { live: true });
const steps = computed(() => (progress.data ? stepsOf(progress.data) : []));
const next = computed(() => steps.value.find((step) => !step.isDone));
const obstacle = computed(() => {
  const entry = progress.data?.entry;
  if (entry?.asset.level === 'CORE') return explain('LEVEL_CORE');
  if (!entry || /^ASSET_(PUBLIC_NOTICE|CERTIFIED|CHANGED|TRANSFERRED)$/.test(entry.effective_status)) return '';
  return entry.blocked_by ? explain(entry.blocked_by) : word(entry.effective_status);
});
</script>

<template>
  <LoadState :of="progress">
    <section v-if="progress.data" class="card">
      <h2><AssetName :code="code" /></h2>
      <p class="mono muted">{{ code }}</p>
      <NoticeBar v-if="obstacle" kind="bad" :title="t('该资产目前不能挂牌', 'This asset cannot be listed now')">
        {{ obstacle }}
        <StopList :stops="progress.data.entry.stops" />
      </NoticeBar>
      <NoticeBar v-else-if="!next" kind="good" :title="t('全部步骤已完成', 'Every step is done')">
        <ActionButtons :actions="listActions(progress.data)">
          <a :href="link('desk', 'buy', { asset: code })">{{ t('查看挂牌', 'See the listing') }}</a>
        </ActionButtons>
      </NoticeBar>
      <CopyNotice :code="code" :copy="progress.data.entry.copy" />
      <OfficerNotice :code="code" :officer="progress.data.entry.officer_must_sign" />
      <ol>
        <li
          v-for="(step, index) in steps"
          :key="index"
          :class="{ done: step.isDone }"
          :aria-current="step === next ? 'step' : undefined"
        >
          <span v-if="step.isDone" class="mark" role="img" :aria-label="t('已完成', 'Done')">✓</span>
          <span v-else class="mark" aria-hidden="true">{{ index + 1 }}</span>
          <div class="row">
            <strong>{{ step.title }}</strong>
            <span class="muted">{{ step.actor }}</span>
            <span v-if="step === next" class="badge warn">{{
              step.actions.length ? t('请贵方办理', 'Your turn') : t('等待办理', 'Waiting')
            }}</span>
          </div>
          <template v-if="step === next">
            <p>{{ step.advice }}</p>
            <ActionButtons :actions="step.actions" />
          </template>
        </li>
      </ol>
    </section>
  </LoadState>
</template>

<style scoped>
.notice + .notice {
  margin-top: 12px;
}
ol {
  margin: 20px 0 0 14px;
  padding: 0;
  list-style: none;
}
li {
  position: relative;
  padding: 2px 0 22px 28px;
  border-left: 2px solid var(--line);
}
li.done {
  border-color: var(--good);
}
li:last-child {
  padding-bottom: 0;
  border-color: transparent;
}
li p {
  margin: 6px 0 10px;
}
.mark {
  position: absolute;
  top: 0;
  left: -15px;
  display: grid;
  place-content: center;
  width: 28px;
  height: 28px;
  border: 2px solid var(--line);
  border-radius: 50%;
  background: #fff;
}
.done .mark {
  border-color: var(--good);
  color: var(--good);
}
[aria-current] .mark {
  border-color: var(--brand);
  background: var(--brand);
  color: #fff;
}
</style>
