<script setup lang="ts">
// Draws the provenance. The browser scrolls and scales the finished picture, so no script runs while it moves.
import type { api } from '@sanquan/client';
import { computed, nextTick, onMounted, ref } from 'vue';
import { me, money, partyName, t, text, word } from '../../frame';
import { ElButton } from '../../frame/widgets';
import { toneOf } from '../assets/tone';
import BoxDetails from './BoxDetails.vue';
import { BOX, type Box, makePicture, pathOf } from './picture';

const props = defineProps<{ provenance: api.Provenance }>();
const picture = computed(() => makePicture(props.provenance));
const viewport = ref<HTMLElement>();
const scale = ref(1);
const chosenId = ref('');
const chosen = computed(() => picture.value.boxes.find((box) => box.id === chosenId.value));
const chosenPath = computed(() =>
  picture.value.arrows
    .filter(({ inner, outer }) => inner === chosen.value || outer === chosen.value)
    .map(pathOf)
    .join(' '),
);
const isPartial = computed(
  () =>
    props.provenance.descendants_left_off === true ||
    picture.value.boxes.some(({ entry }) =>
      [entry.sources_left_off, entry.trades_left_off, entry.refunds_left_off].includes(true),
    ),
);
const px = (length: number): string => `${String(length)}px`;

function nameOf(box: Box): string {
  if (box.role === 'buyer') return box.buyer ? partyName(box.buyer) : t('未公开的买方', 'Undisclosed buyer');
  return box.entry.title ? text(box.entry.title) : t('未公开的资产', 'Undisclosed asset');
}

/** Several payments are only counted: the picture may lack some, and sums come from the node's deals. */
function paymentsText(rows: api.Trade[]): string {
  if (rows.length > 1) return t(`${rows.length} 笔`, `${rows.length} payments`);
  return rows.at(0)?.price ? money(rows[0].price) : '';
}

function captionOf({ role, entry, trades, refunds }: Box): string {
  const [number, refunded] = [String(trades.length), paymentsText(refunds)];
  if (role === 'buyer' && refunded) return t(`买方 · 已退款 ${refunded}`, `Buyer · ${refunded} refunded`);
  if (role === 'buyer') return t(`买方 · ${number} 笔`, `Buyer · ${number} ${number === '1' ? 'trade' : 'trades'}`);
  const roles = { subject: t('本资产', 'This asset'), source: t('来源', 'Source'), product: t('产品', 'Product') };
  return entry.effective_status ? `${roles[role]} · ${word(entry.effective_status)}` : roles[role];
}

const drawn = computed(() =>
  picture.value.boxes.map((box) => ({
    box,
    name: nameOf(box),
    caption: captionOf(box),
    label: box.role === 'buyer' ? paymentsText(box.trades) || t('付款', 'payment') : t('授权', 'grant'),
    classes: [box.role, { stopped: box.role !== 'buyer' && toneOf(box.entry.effective_status) === 'bad' }],
    place: { left: px(box.x), top: px(box.y), width: px(BOX.width), height: px(BOX.height) },
  })),
);

async function centre(x: number, y: number, wanted: number): Promise<void> {
  scale.value = Math.min(1.5, Math.max(0.2, wanted));
  await nextTick();
  const view = viewport.value;
  view?.scrollTo(x * scale.value - view.clientWidth / 2, y * scale.value - view.clientHeight / 2);
}

async function zoom(factor: number): Promise<void> {
  const view = viewport.value;
  if (!view) return;
  const [x, y] = [view.scrollLeft + view.clientWidth / 2, view.scrollTop + view.clientHeight / 2];
  await centre(x / scale.value, y / scale.value, scale.value * factor);
}

// Fits the width, as far as the text stays legible.
async function reset(): Promise<void> {
  const subject = picture.value.boxes[0];
  const fit = (viewport.value?.clientWidth ?? 0) / picture.value.width;
  if (subject) await centre(subject.x + BOX.width / 2, subject.y + BOX.height / 2, Math.min(1, Math.max(0.8, fit)));
}

function drag(event: PointerEvent): void {
  if (event.pointerType === 'mouse' && event.buttons === 1)
    viewport.value?.scrollBy(-event.movementX, -event.movementY);
}

// The boxes are one stop for the Tab key; otherwise hundreds of them would stand before the rest of the page.
function step(event: KeyboardEvent, towards: 'nextElementSibling' | 'previousElementSibling'): void {
  const next = (event.target as HTMLElement)[towards];
  if (next instanceof HTMLButtonElement) next.focus();
}

onMounted(reset);
</script>

<template>
  <div class="row legend">
    <span class="muted">
      {{
        t(
          '实线为授权，虚线为付款（未扣除退款）。点击方框或用方向键查看详情。',
          'Solid arrows are grants, and dashed ones are payments before any refunds. Click a box or use the arrow keys for details.',
        )
      }}
    </span>
    <span class="no-print">
      <ElButton :aria-label="t('缩小', 'Zoom out')" @click="zoom(0.8)">−</ElButton>
      <ElButton :aria-label="t('放大', 'Zoom in')" @click="zoom(1.25)">+</ElButton>
      <ElButton @click="reset">{{ t('复位', 'Reset') }}</ElButton>
    </span>
  </div>
  <div ref="viewport" class="viewport" role="group" :aria-label="t('溯源图', 'Provenance picture')" @pointermove="drag">
    <div class="extent" :style="{ width: px(picture.width * scale), height: px(picture.height * scale) }">
      <div
        class="drawing"
        :style="{ transform: `scale(${scale})` }"
        @keydown.down.right.prevent="step($event, 'nextElementSibling')"
        @keydown.up.left.prevent="step($event, 'previousElementSibling')"
      >
        <svg :width="picture.width" :height="picture.height" aria-hidden="true">
          <marker
            id="head"
            viewBox="0 0 10 10"
            refX="10"
            refY="5"
            markerWidth="6"
            markerHeight="6"
            orient="auto-start-reverse"
          >
            <polygon points="0,0 10,5 0,10" />
          </marker>
          <path class="chosen" :d="chosenPath" />
          <g v-memo="[picture]">
            <path
              v-for="(arrow, index) in picture.arrows"
              :key="index"
              :class="arrow.outer.role"
              :d="pathOf(arrow)"
              v-bind="{ [arrow.outer.role === 'product' ? 'marker-end' : 'marker-start']: 'url(#head)' }"
            />
          </g>
        </svg>
        <button
          v-for="{ box, name, caption, label, classes, place } in drawn"
          :key="box.id"
          type="button"
          class="box"
          :class="classes"
          :style="place"
          :title="`${name}\n${box.buyer ?? box.id}`"
          :tabindex="box === (chosen ?? picture.boxes[0]) ? 0 : -1"
          :aria-pressed="box === chosen"
          @focus="chosenId = box.id"
          @click="chosenId = box.id"
        >
          <small>{{ caption }}</small>
          <strong translate="no">{{ name }}</strong>
          <span v-if="box.role !== 'subject'" class="label">{{ label }}</span>
        </button>
      </div>
    </div>
  </div>
  <p v-if="isPartial" class="muted">
    {{
      t(
        '图中省略了部分资产或较早的交易，金额仅含所示交易。打开外侧的资产可继续追溯。',
        'The picture leaves out some assets or older trades, and its sums cover only the trades shown. Open an outer asset to continue.',
      )
    }}
  </p>
  <p v-if="!me" class="muted">
    {{ t('登录后可查看您有权知悉的买方和付款。', 'Sign in to see the buyers and payments that concern you.') }}
  </p>
  <BoxDetails v-if="chosen" :box="chosen" />
</template>

<style scoped>
.legend {
  justify-content: space-between;
  margin-bottom: 12px;
}
.viewport {
  max-height: min(65vh, 540px);
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: 8px;
  background: var(--wash);
  cursor: grab;
  user-select: none;
  will-change: scroll-position;
}
.extent {
  margin: auto;
  overflow: clip;
}
.drawing {
  position: relative;
  transform-origin: 0 0;
}
path {
  fill: none;
  stroke: var(--muted);
  stroke-width: 1.4;
}
path.buyer {
  stroke-dasharray: 5 4;
}
path.chosen {
  stroke: var(--brand);
  stroke-width: 7;
  stroke-opacity: 0.25;
}
polygon {
  fill: var(--muted);
}
.box {
  position: absolute;
  padding: 0 12px;
  border: 1px solid var(--muted);
  border-radius: 8px;
  background: #fff;
  color: var(--ink);
  font: inherit;
  font-size: 14px;
  line-height: 1.4;
  text-align: left;
  cursor: pointer;
}
.box > * {
  display: block;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.box small {
  font-size: 12px;
}
.box.buyer {
  padding: 0 20px;
  border-radius: 29px;
}
.box.stopped {
  border: 2px solid var(--bad);
  color: var(--bad);
}
.box.subject {
  border: 0;
  background: var(--brand);
  color: #fff;
}
.box.subject.stopped {
  background: var(--bad);
}
.box[aria-pressed='true'] {
  outline: 2px solid var(--brand);
  outline-offset: 2px;
}
.label {
  position: absolute;
  top: 8px;
  right: calc(100% + 14px);
  max-width: 125px;
  background: var(--wash);
  color: var(--muted);
  font-size: 12px;
}
.source .label {
  right: auto;
  left: calc(100% + 14px);
}
.buyer .label {
  top: 20px;
  right: calc(100% + 6px);
  color: var(--ink);
  font-weight: 600;
}
</style>
