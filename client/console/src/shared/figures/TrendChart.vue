<!-- Value or volume as bars, or prices as a line with each step's range. Coordinates are percentages, so text keeps its
size on a phone and on paper. MarketFigures has the same figures as a table. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { count, date, money, t } from '../../frame';
import { scaleFor, startText, stepText, tickText } from './chart';
import { magnitude, type Step } from './figures';

const { steps, measure, title } = defineProps<{
  steps: Step[];
  measure: 'value' | 'trades' | 'median';
  title: string;
}>();
const currency = computed(() => steps[0].currency ?? '');
const sizeOf = (figure?: string) =>
  measure === 'trades' ? Number(figure) : magnitude(figure, currency.value) * (Number(figure) < 0 ? -1 : 1);
const sizes = computed(() => [0, ...steps.map((step) => sizeOf(step[measure]))]);
const figureOf = (step: Step) => (measure === 'trades' ? count(step.trades) : money(step[measure], currency.value));
const traded = computed(() => steps.filter((step) => Number(step.trades)));
const scale = computed(() =>
  measure === 'median'
    ? scaleFor(
        Math.max(...traded.value.map((step) => sizeOf(step.highest))),
        Math.min(...traded.value.map((step) => sizeOf(step.lowest))),
      )
    : scaleFor(Math.max(...sizes.value), Math.min(...sizes.value), measure === 'trades' ? 1 : 0),
);
const slot = computed(() => 100 / steps.length);
const barWidth = computed(() => Math.min(slot.value * 0.7, 7));
const x = (step: Step, offset = 0) => `${(steps.indexOf(step) + 0.5) * slot.value + offset}%`;
const height = (figure?: string) => 100 * scale.value.place(sizeOf(figure));
const y = (figure?: string) => `${100 - height(figure)}%`;
const barHeight = (step: Step) => Math.max(Math.abs(height(step[measure]) - height('0')), 1);
// Income is negative in a period with more refunds than sales.
const barTop = (step: Step) => height('0') + (Number(step[measure]) < 0 ? 0 : barHeight(step));
const labelled = computed(() => {
  // The chart of value is the wide one, and hours have the longest labels.
  const room = (measure === 'value' ? 4 : 3) - (steps[0].unit === 'hour' ? 1 : 0);
  const stride = Math.ceil(steps.length / room);
  return steps.filter((_, index) => index % stride === Math.floor((stride - 1) / 2) && index < steps.length * 0.93);
});
const pointed = ref<Step>();
const caption = computed(() => {
  if (pointed.value) return `${startText(pointed.value)} · ${figureOf(pointed.value)}`;
  const notes = [
    measure === 'value' && ['second', 'minute'].includes(steps[0].unit) && date(steps[0].start),
    stepText(steps[0]),
    measure === 'median' && t('中位价及高低区间', 'median and range'),
    scale.value.isLogarithmic && t('对数刻度', 'logarithmic scale'),
  ];
  return notes.filter(Boolean).join(t('，', ', '));
});
const summary = computed(() => {
  const peak = traded.value.reduce((a, b) => (sizeOf(b[measure]) > sizeOf(a[measure]) ? b : a));
  return t(
    `${title}走势图，${startText(peak)} 最高，为 ${figureOf(peak)}。`,
    `${title} over time. The highest is ${figureOf(peak)}, at ${startText(peak)}.`,
  );
});
</script>

<template>
  <figure class="card">
    <figcaption>
      <div class="page-head">
        <h2>{{ title }}</h2>
        <slot />
      </div>
      <small class="muted">{{ caption }}</small>
    </figcaption>
    <svg role="img" :aria-label="summary" @pointerleave="pointed = undefined">
      <g v-for="tick in scale.ticks" :key="tick">
        <line
          class="rule"
          x2="100%"
          :y1="`${100 - 100 * scale.place(tick)}%`"
          :y2="`${100 - 100 * scale.place(tick)}%`"
        />
        <text x="-8" dy="4" text-anchor="end" :y="`${100 - 100 * scale.place(tick)}%`">
          {{
            (tick < 0 ? '−' : '') + (measure !== 'trades' && currency === 'CNY' ? '¥' : '') + tickText(Math.abs(tick))
          }}
        </text>
      </g>
      <text v-for="step in labelled" :key="step.start" :x="x(step)" y="100%" dy="20" text-anchor="middle">
        {{ startText(step, true) }}
      </text>
      <g v-for="(step, index) in traded" :key="step.start">
        <template v-if="measure === 'median'">
          <line class="range" :x1="x(step)" :x2="x(step)" :y1="y(step.lowest)" :y2="y(step.highest)" />
          <line
            v-if="traded[index + 1]"
            class="course"
            :x1="x(step)"
            :y1="y(step.median)"
            :x2="x(traded[index + 1])"
            :y2="y(traded[index + 1].median)"
          />
          <circle r="3.5" :cx="x(step)" :cy="y(step.median)" />
        </template>
        <rect
          v-else
          rx="2"
          :x="x(step, -barWidth / 2)"
          :y="`${100 - barTop(step)}%`"
          :width="`${barWidth}%`"
          :height="`${barHeight(step)}%`"
        />
      </g>
      <rect
        v-for="step in steps"
        :key="step.start"
        class="column-of-step"
        :x="x(step, -slot / 2)"
        :width="`${slot}%`"
        height="100%"
        @pointerenter="pointed = step"
      />
    </svg>
  </figure>
</template>

<style scoped>
figure {
  margin: 0;
  break-inside: avoid;
}
h2 {
  margin: 0;
}
svg {
  display: block;
  width: calc(100% - 56px);
  height: 150px;
  margin: 14px 4px 26px 52px;
  overflow: visible;
  fill: var(--brand);
}
text {
  fill: var(--muted);
  font-size: 11px;
}
.rule {
  stroke: var(--line);
}
.range {
  stroke: var(--brand);
  stroke-opacity: 0.3;
  stroke-width: 5;
  stroke-linecap: round;
}
.course {
  stroke: var(--brand);
  stroke-width: 2;
}
.column-of-step {
  fill-opacity: 0;
}
.column-of-step:hover {
  fill-opacity: 0.07;
}
@media print {
  svg {
    height: 96px;
  }
}
</style>
