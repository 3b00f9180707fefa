<!-- The statements about one subject, or on one form, that the reader may see. The newest come first. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { link, LoadState, me, t, useLoad } from '../../frame';
import ActionDialog from '../forms/ActionDialog.vue';
import ItemList from '../lists/ItemList.vue';
import { loadList } from '../records/records';
import { loadStatement } from '../records/statements';
import { loadForms } from './statement';
import StatementCard from './StatementCard.vue';

const { subject = '', form = '' } = defineProps<{ subject?: string; form?: string }>();
const loaded = useLoad(async () => {
  const [items, forms] = await Promise.all([
    loadList('/v1/statements', (page: api.StatementPage) => page.statements, { subject, form }),
    loadForms(),
  ]);
  // A statement's own page shows it too, so that it can be answered there.
  if (subject.startsWith('statement/') && !form) items.push(await loadStatement(subject.split('/')[1]));
  return { forms, items: items.sort((a, b) => Number(b.statement.made_ms) - Number(a.statement.made_ms)) };
});
</script>

<template>
  <section v-if="loaded.data?.forms.length !== 0" class="card">
    <div class="page-head">
      <h2>{{ t('声明', 'Statements') }}</h2>
      <a v-if="!form" class="no-print" :href="link('policy', '', { of: subject })">{{
        t('作出声明', 'Make a statement')
      }}</a>
    </div>
    <LoadState :of="loaded">
      <ItemList
        v-if="loaded.data"
        v-slot="{ item }"
        :items="loaded.data.items"
        :loaded="loaded.data.items.length"
        :empty="
          me
            ? t('暂无您有权查看的声明。', 'There are no statements that you may see.')
            : t('暂无公开的声明。', 'There are no public statements.')
        "
      >
        <StatementCard :item="item" :forms="loaded.data.forms" :with-subject="!subject" />
      </ItemList>
    </LoadState>
  </section>
  <ActionDialog />
</template>

<style scoped>
section :deep(.card) {
  padding: 12px 0 0;
  border-width: 1px 0 0;
  border-radius: 0;
}
</style>
