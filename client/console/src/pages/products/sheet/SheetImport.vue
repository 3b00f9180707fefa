<!-- Registers a spreadsheet of datasets. This part opens the file. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed, ref, shallowRef } from 'vue';
import { download, FileDrop, getAll, LoadState, NoticeBar, t, useAttempt, useLoad } from '../../../frame';
import { credentials } from '../../../frame/session';
import type { Registrant } from '../../../shared/registration/registration';
import { fieldLabel, FIELDS, tableOf } from '../../../shared/sheets/columns';
import { ENCODINGS, readSheets, type Sheet } from '../../../shared/sheets/file';
import { columnsFor, PROVISION_HEADINGS } from './provided-rows';
import SheetPlan from './SheetPlan.vue';

const { provides, entrusts } = defineProps<{ registrant: Registrant; provides: boolean; entrusts: boolean }>();
const organisations = useLoad(() => getAll('/v1/organisations', (page: api.OrganisationPage) => page.organisations));
const opened = shallowRef<{ file: File; sheets: Sheet[]; encoding?: string }>();
const chosen = ref(0);
const table = computed(() => opened.value && tableOf(opened.value.sheets[chosen.value].rows));
const { busy, failure, attempt } = useAttempt();

const open = (file: File, encoding?: string) =>
  attempt(async () => {
    const read = await readSheets(file, encoding);
    if (chosen.value >= read.sheets.length) chosen.value = 0;
    opened.value = { file, ...read };
  });
const headings = () => [
  ...FIELDS.map(fieldLabel),
  ...(provides
    ? columnsFor(entrusts)
        .map((column) => PROVISION_HEADINGS[column])
        .map(([zh, en]) => t(zh, en))
    : []),
];
const saveTemplate = () => download('datasets.csv', `\ufeff${headings().join(',')}\r\n`, 'text/csv');
</script>

<template>
  <NoticeBar v-if="!credentials" :title="t('请用密钥文件登录', 'Sign in with your key file')">
    {{
      t(
        '批量登记需要在浏览器中签名。如密钥另行保管，请使用 sanquan import catalogue。',
        'A spreadsheet is signed in the browser. If your key is kept elsewhere, use sanquan import catalogue.',
      )
    }}
  </NoticeBar>
  <div v-else class="stack">
    <section class="card stack">
      <FileDrop :label="t('数据清单（Excel 或 CSV）', 'Spreadsheet (Excel or CSV)')" @file="open" />
      <NoticeBar v-if="failure" kind="bad" :title="failure" />
      <p v-if="busy" class="muted" role="status">{{ t('正在读取…', 'Reading…') }}</p>
      <div v-if="opened" class="page-head">
        <strong>{{ opened.file.name }}</strong>
        <label v-if="opened.encoding" class="row"
          >{{ t('文字编码', 'Encoding') }}
          <select
            class="button"
            :value="opened.encoding"
            @change="open(opened.file, ($event.target as HTMLSelectElement).value)"
          >
            <option v-for="name in ENCODINGS" :key="name" :value="name">{{ name.toUpperCase() }}</option>
          </select>
        </label>
        <label v-else class="row"
          >{{ t('工作表', 'Worksheet') }}
          <select v-model="chosen" class="button">
            <option v-for="({ name }, index) in opened.sheets" :key="index" :value="index">{{ name }}</option>
          </select>
        </label>
      </div>
      <div v-else class="page-head">
        <span class="muted">{{
          t(
            '每行一个数据集，可沿用现有表头。签名前不会登记任何内容。',
            'List one dataset per row, under your own headings. Nothing is registered until you sign.',
          )
        }}</span>
        <button class="button" @click="saveTemplate">{{ t('下载模板', 'Download a template') }}</button>
      </div>
    </section>
    <LoadState v-if="table" :of="organisations">
      <!-- A corrected file with the same headings keeps the reader's choices. -->
      <SheetPlan
        :key="table.headings.join()"
        :table="table"
        :provides="provides"
        :entrusts="entrusts"
        :registrant="registrant"
        :organisations="organisations.data ?? []"
      />
    </LoadState>
  </div>
</template>
