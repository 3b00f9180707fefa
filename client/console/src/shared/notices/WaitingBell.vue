<!-- The header's count of what waits for the reader. A click lists the most urgent tasks. -->
<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef, watch } from 'vue';
import { count, errorText, link, portal, revision, route, status, t } from '../../frame';
import { loadErrands, type Errand } from './errands';
import { counted, loadWaiting, type Waiting } from './waiting';
import WaitingList from './WaitingList.vue';

// The question is costly for a node, so it follows the page's own questions, and not every block.
const AFTER_PAGE_MS = 1500;
const REFRESH_MS = 60_000;

const root = ref<HTMLElement>();
const button = ref<HTMLElement>();
const open = ref(false);
const waiting = shallowRef<Waiting>();
const errands = shallowRef<Errand[]>([]);
const total = computed(() => (waiting.value?.total ?? 0) + errands.value.length);
const failure = ref('');
let timer: ReturnType<typeof setTimeout> | undefined;
let readHeight: string | undefined;

function refreshIn(delayMs: number, isRoutine = false) {
  clearTimeout(timer);
  const own = setTimeout(() => void refresh(), delayMs);
  timer = own;
  async function refresh() {
    const height = status.value?.height;
    if (!isRoutine || !document.hidden) {
      // The node's tasks change only with a block, but papers arrive without one.
      const unchanged = isRoutine && height === readHeight ? waiting.value : undefined;
      const [answer, atPortal] = await Promise.all([unchanged ?? loadWaiting().catch(errorText), loadErrands()]);
      if (timer !== own) return;
      if (typeof answer === 'string') [failure.value, readHeight] = [answer, undefined];
      else [waiting.value, failure.value, readHeight] = [answer, atPortal.failure, height];
      errands.value = atPortal.errands;
      counted.value = total.value;
    }
    refreshIn(REFRESH_MS, true);
  }
}

watch(revision, () => refreshIn(AFTER_PAGE_MS), { immediate: true });
watch(open, (isOpen) => isOpen && refreshIn(0));
watch(route, () => {
  open.value = false;
  if (route.page === 'inbox') refreshIn(AFTER_PAGE_MS);
});

const listening = new AbortController();
const { signal } = listening;
const closeOutside = ({ target }: Event) => (open.value &&= Boolean(root.value?.contains(target as Node)));
document.addEventListener('pointerdown', closeOutside, { signal });
document.addEventListener('focusin', closeOutside, { signal });
document.addEventListener('visibilitychange', () => document.hidden || refreshIn(AFTER_PAGE_MS), { signal });
onUnmounted(() => {
  listening.abort();
  clearTimeout(timer);
  timer = undefined;
});

function dismiss() {
  open.value = false;
  button.value?.focus();
}

const label = computed(() => {
  if (!waiting.value) return t('待办提醒', 'Your tasks');
  const [all, urgent] = [count(total.value), count(waiting.value.urgent)];
  return waiting.value.urgent
    ? t(`待办提醒：${all} 项，其中 ${urgent} 项紧急`, `Your tasks: ${all}, ${urgent} urgent`)
    : t(`待办提醒：${all} 项`, `Your tasks: ${all}`);
});
</script>

<template>
  <div ref="root" class="bell" data-test="bell" @keydown.esc="dismiss">
    <button ref="button" class="quiet" :aria-label="label" :title="label" :aria-expanded="open" @click="open = !open">
      <svg width="20" height="20" aria-hidden="true">
        <path d="M2.5 15h15l-2-3V7.5a5.5 5.5 0 0 0-11 0V12zM8 18h4" />
      </svg>
      <span v-if="total" class="bell-count" :class="{ urgent: waiting?.urgent }">{{ count(total) }}</span>
    </button>
    <div v-if="open" class="card panel">
      <p v-if="failure" role="alert">{{ failure }}</p>
      <WaitingList v-if="waiting" :tasks="waiting.tasks" :errands="errands" @click="open = false" />
      <p v-else-if="!failure" class="muted" role="status">{{ t('正在读取…', 'Loading…') }}</p>
      <div class="page-head links" @click="open = false">
        <a :href="link('inbox')">{{ t('查看全部待办', 'See all tasks') }}</a>
        <a v-if="portal?.email" :href="link('settings', 'notices')">{{ t('邮件提醒', 'E-mail notices') }}</a>
      </div>
    </div>
  </div>
</template>

<style scoped>
button {
  display: flex;
  align-items: center;
  gap: 3px;
}
path {
  fill: none;
  stroke: currentcolor;
  stroke-width: 1.7;
  stroke-linejoin: round;
}
.bell-count {
  padding: 1px 6px;
  border-radius: 10px;
  background: #f2c063;
  color: var(--ink);
  font-size: 12px;
  font-weight: 700;
}
.urgent {
  background: var(--bad);
  color: #fff;
}
.panel {
  position: absolute;
  right: 10px;
  z-index: 20;
  width: min(400px, 100vw - 20px);
  max-height: 80vh;
  margin-top: 6px;
  padding: 6px 16px 12px;
  overflow-y: auto;
  box-shadow: 0 8px 24px #12294a40;
  color: var(--ink);
  font-size: 14px;
}
.panel :deep(:focus-visible) {
  outline-color: var(--brand);
}
.links {
  padding-top: 10px;
  color: var(--brand);
}
@media (min-width: 1000px) {
  .bell {
    position: relative;
  }
}
</style>
