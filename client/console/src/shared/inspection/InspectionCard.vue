<!-- What a file holds according to the ledger, and who says so. An office's count outweighs the seller's. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed } from 'vue';
import { count, date, NoticeBar, PartyName, sizeText, t, visible } from '../../frame';
import ColumnTable from './ColumnTable.vue';
import { provenDifferences } from './differences';
import { namesText, unreadText } from './result';

const { inspections } = defineProps<{ inspections: api.FileInspections; isProvided?: boolean }>();
const counted = computed(() => inspections.office ?? inspections.seller);
const contradictions = computed(() => {
  const { seller, office } = inspections;
  return seller && office && !office.omitted_columns ? provenDifferences(seller, office.result) : [];
});
const figures = ({ result, made_ms }: api.SignedInspection) => [
  [t('行数', 'Rows'), count(result.rows)],
  [t('大小', 'Size'), sizeText(result.bytes)],
  [t('检查日期', 'Inspected on'), date(made_ms)],
  [t('重复行', 'Repeated rows'), (result.repeated_rows_estimated ? '≈ ' : '') + count(result.repeated_rows)],
];
</script>

<template>
  <section class="card stack" data-test="inspection">
    <h2>{{ t('文件内容', 'Inside the file') }}</h2>
    <template v-if="counted">
      <dl class="figures">
        <div v-for="[label, value] in figures(counted)" :key="label">
          <dt class="eyebrow">{{ label }}</dt>
          <dd>{{ value }}</dd>
        </div>
      </dl>
      <NoticeBar
        v-if="inspections.office?.contradicts"
        kind="warn"
        :title="t('主管部门的统计与卖方不符', 'An office contradicts the seller’s counts')"
      >
        <p v-for="sentence in contradictions" :key="sentence" translate="no">{{ sentence }}</p>
      </NoticeBar>
      <ColumnTable :result="counted.result" :explanations="inspections.seller?.explanations" />
      <p v-if="counted.result.layout?.hides_columns" class="muted">
        {{ t('列名未记入账本，各列按顺序编号。', 'The columns’ names are not on the ledger, so they are numbered.') }}
      </p>
      <p v-if="counted.omitted_columns" class="muted">
        {{
          t(
            `另有 ${count(counted.omitted_columns)} 列未列出。`,
            `Columns not listed: ${count(counted.omitted_columns)}.`,
          )
        }}
      </p>
      <NoticeBar v-if="counted.result.skipped_files" kind="warn">
        <p>{{ unreadText(counted.result) }}</p>
      </NoticeBar>
      <p v-if="inspections.before">
        {{
          t(
            `脱敏前有 ${count(inspections.before.result.identifiers)} 个个人标识，脱敏后有 ${count(counted.result.identifiers)} 个。`,
            `Identifiers before desensitising: ${count(inspections.before.result.identifiers)}. After it: ${count(counted.result.identifiers)}.`,
          )
        }}
      </p>
      <div class="muted">
        <p>
          {{
            inspections.office
              ? t('由主管部门统计并签署：', 'An office counted and signed this: ')
              : isProvided
                ? t('由提供方自行统计并签署：', 'The provider counted and signed this: ')
                : t('由卖方自行统计并签署：', 'The seller counted and signed this: ')
          }}<PartyName :id="counted.signer" />
        </p>
        <p v-if="!counted.result.identifiers && !counted.result.skipped_files">
          {{
            t(
              '未发现身份证号、手机号、银行卡号或电子邮箱，但这不等于数据已匿名化。',
              'No ID numbers, mobile numbers, bank cards or e-mail addresses were found. That does not make the data anonymous.',
            )
          }}
        </p>
      </div>
    </template>
    <p v-else class="muted">
      {{ t('未检查：尚无人签署该文件的检查结果。', 'Not inspected: nobody has signed what this file holds.') }}
    </p>
    <NoticeBar
      v-if="inspections.promise"
      :title="
        t(
          `自 ${date(inspections.promise.made_ms)}起承诺各版均含以下各列`,
          `Promised for every edition since ${date(inspections.promise.made_ms)}`,
        )
      "
    >
      <p translate="no">{{ namesText(inspections.promise.columns) }}</p>
      <p v-if="inspections.promise.note" translate="no">{{ visible(inspections.promise.note) }}</p>
    </NoticeBar>
    <slot />
  </section>
</template>

<style scoped>
.figures {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 40px;
  margin-bottom: 0;
}
dd {
  margin: 0;
  font-size: 20px;
  font-weight: 700;
}
</style>
