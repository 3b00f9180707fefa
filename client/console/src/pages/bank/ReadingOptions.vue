<!-- Help for an unusual statement. Each question shows the name of its option, because refusals advise by that name. -->
<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../frame';

const options = defineModel<Record<string, string>>({ required: true });
defineEmits<{ apply: [] }>();
const questions = computed<
  { name: string; label: string; example?: string; choices?: Record<string, string | undefined> }[]
>(() => [
  { name: 'columns', label: t('各列的含义', 'What the columns mean'), example: 'amount=#3, balance=#4' },
  { name: 'sheet', label: t('工作表', 'Sheet') },
  { name: 'encoding', label: t('文字编码', 'Encoding'), example: 'GB18030' },
  { name: 'opening', label: t('首行之前的余额', 'Balance before the first line') },
  { name: 'date-order', label: t('日期写法', 'Dates'), choices: { dmy: '31/12/2026', mdy: '12/31/2026' } },
  { name: 'decimal', label: t('金额写法', 'Amounts'), choices: { point: '1,234.56', comma: '1.234,56' } },
  { name: 'amend', label: t('以此文件为准调账的理由', 'Why the booked lines should be amended to fit this file') },
]);
</script>

<template>
  <details>
    <summary>{{ t('读取选项', 'Options for reading') }}</summary>
    <slot />
    <form class="ui-form" @submit.prevent="$emit('apply')">
      <label v-for="{ name, label, example, choices } in questions" :key="name">
        {{ label }} <span class="code muted">--{{ name }}</span>
        <select v-if="choices" v-model="options[name]" class="input">
          <option :value="undefined">{{ t('自动识别', 'As the file suggests') }}</option>
          <option v-for="(shown, value) in choices" :key="value" :value="value">{{ shown }}</option>
        </select>
        <input v-else v-model.trim="options[name]" class="input" :placeholder="example" />
      </label>
      <div class="wide">
        <button class="button" type="submit">{{ t('重新读取', 'Read again') }}</button>
      </div>
    </form>
  </details>
</template>
