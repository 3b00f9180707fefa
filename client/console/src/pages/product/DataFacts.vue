<!-- What the data is: its topics, its fields and what the register says of it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { date, formatName, link, may, me, t, text, visible, word } from '../../frame';
import { fieldsOf, topicsOf } from '../../shared/assets/field-keywords';
import OwnerList from '../../shared/assets/OwnerList.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { editDescription } from '../../shared/registration/revision';
import type { Product } from './product';
import { inspectionsIn } from '../../shared/inspection/signed';

const { product } = defineProps<{ product: Product }>();
const dataset = computed(() => product.asset.dataset.dataset);
const isOwner = computed(() => product.asset.asset.owners.some(({ organisation }) => organisation === me.value?.id));
/** The table of columns has usually named them already. */
const fields = computed(() => {
  const [all, { office, seller }] = [fieldsOf(dataset.value.keywords), { ...inspectionsIn(product.about) }];
  return all.every((field) => (office ?? seller)?.result.columns.some(({ name }) => name === field)) ? [] : all;
});
const topics = computed(() => topicsOf(dataset.value.keywords));
const period = computed(() =>
  dataset.value.temporal
    .split('/')
    .map((day) => (/^\d{4}-\d\d-\d\d$/.test(day) && Date.parse(day) ? date(Date.parse(`${day}T12:00`)) : visible(day)))
    .join(' – '),
);
</script>

<template>
  <section class="card stack">
    <h2>{{ t('数据说明', 'About the data') }}</h2>
    <p v-if="!text(product.about.description)" class="muted">
      {{ t('卖方未提供描述。', 'The seller has given no description.') }}
    </p>
    <div v-if="topics.length" class="chips" translate="no">
      <a v-for="topic in topics" :key="topic" :href="link('shop', '', { q: topic })">{{ visible(topic) }}</a>
    </div>
    <dl class="facts">
      <template v-if="fields.length">
        <dt>{{ t('字段', 'Fields') }}</dt>
        <dd class="row fields" translate="no">
          <bdi v-for="(field, index) in fields" :key="index" class="badge">{{ visible(field) }}</bdi>
        </dd>
      </template>
      <template v-if="period">
        <dt>{{ t('覆盖时段', 'Period covered') }}</dt>
        <dd translate="no">{{ period }}</dd>
      </template>
      <template v-if="formatName(dataset.media_type)">
        <dt>{{ t('格式', 'Format') }}</dt>
        <dd translate="no">{{ formatName(dataset.media_type) }}</dd>
      </template>
      <dt>{{ t('所有权人', 'Owners') }}</dt>
      <dd><OwnerList :owners="product.asset.asset.owners" /></dd>
      <dt>{{ t('数据分级', 'Security level') }}</dt>
      <dd>{{ word(product.asset.asset.level) }}</dd>
      <template v-if="Number(product.asset.asset.certificate_until_ms)">
        <dt>{{ t('确权证书有效期至', 'Certified until') }}</dt>
        <dd>{{ date(product.asset.asset.certificate_until_ms) }}</dd>
      </template>
    </dl>
    <ActionButtons v-if="isOwner && may('sell')" :actions="[editDescription(product.asset.code)]" />
  </section>
</template>

<style scoped>
.facts {
  margin-top: 16px;
}
.fields {
  gap: 6px;
}
.badge {
  border-radius: 4px;
  white-space: normal;
}
</style>
