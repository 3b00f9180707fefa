<!-- How far one asset has come towards a sale, and whose turn it is. -->
<script setup lang="ts">
import { computed } from 'vue';
import { AssetName, dateTime, explain, FormLinks, link, LoadState, NoticeBar, t, text, useLoad } from '../../frame';
import CopyNotice from '../asset/CopyNotice.vue';
import OfficerNotice from '../asset/OfficerNotice.vue';
import StopList from '../asset/StopList.vue';
import ActionButtons from '../desk/forms/ActionButtons.vue';
import { isMyTurn, listActions, loadProgress, stepActions } from './steps';

const { code } = defineProps<{ code: string }>();
const progress = useLoad(() => loadProgress(code), { live: true });
const steps = computed(() => {
  const { data } = progress;
  return data?.way.steps.map((step) => ({ ...step, actions: stepActions(data, step) })) ?? [];
});
const next = computed(() => steps.value.find((step) => step.state !== 'done'));
const obstacle = computed(() => steps.value.find((step) => step.state === 'blocked')?.refusal?.code);
</script>

<template>
  <LoadState :of="progress">
    <section v-if="progress.data" class="card">
      <h2><AssetName :code="code" /></h2>
      <p class="mono muted">{{ code }}</p>
      <NoticeBar v-if="obstacle" kind="bad" :title="t('该资产目前不能挂牌', 'This asset cannot be listed now')">
        {{ explain(obstacle) }}
        <StopList :stops="progress.data.entry.stops" />
      </NoticeBar>
      <NoticeBar v-else-if="progress.data.way.on_sale" kind="good" :title="t('挂牌已生效', 'The listing is open')">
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
          :class="{ done: step.state === 'done' }"
          :aria-current="step === next ? 'step' : undefined"
        >
          <span v-if="step.state === 'done'" class="mark" role="img" :aria-label="t('已完成', 'Done')">✓</span>
          <span v-else class="mark" aria-hidden="true">{{ index + 1 }}</span>
          <div class="row">
            <strong>{{ text(step.title) }}</strong>
            <span class="muted">{{ text(step.who) }}</span>
            <span v-if="isMyTurn(step)" class="badge warn">{{ t('请贵方办理', 'Your turn') }}</span>
            <span v-else-if="step.state === 'ready'" class="badge">{{ t('等待办理', 'Waiting') }}</span>
            <span v-else-if="step.state === 'waiting'" class="badge">{{
              t(`自 ${dateTime(step.not_before_ms)} 起`, `From ${dateTime(step.not_before_ms)}`)
            }}</span>
          </div>
          <template v-if="step.actions.length || (step.state !== 'done' && step.state !== 'later')">
            <p>{{ text(step.sentence) }}</p>
            <ActionButtons v-if="step.actions.length" :actions="step.actions" />
            <FormLinks v-else-if="step.step === 'statement'" :would-pass="step.refusal?.would_pass ?? []" />
            <code v-else-if="isMyTurn(step)">{{ step.command }}</code>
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
