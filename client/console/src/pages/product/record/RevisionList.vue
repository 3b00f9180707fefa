<script setup lang="ts">
// Who revised a dataset's entry, when and why, and what it said before.
import type { api } from '@sanquan/client';
import { FieldList, PartyName, dateTime, t, word } from '../../../frame';
import PagedList from '../../../shared/lists/PagedList.vue';
import { usePages } from '../../../shared/lists/paging';

const props = defineProps<{ path: string }>();
const revisions = usePages(
  props.path,
  () => ({}),
  (answer: api.RevisionPage) => answer.revisions,
  10,
);

// A dataset's `description` is the digest of its published record, and the usual word for `issued` speaks of money.
const nameOf = (field: string) =>
  ({ description: 'digest', issued: t('发布日期', 'issued') })[field] ?? field.replace('details.', '');
const renamed = (earlier: object) =>
  Object.fromEntries(Object.entries(earlier).map(([field, value]) => [nameOf(field), value]));
</script>

<template>
  <section class="card stack" data-test="revisions">
    <h2>{{ t('修订记录', 'Revisions') }}</h2>
    <PagedList :of="revisions" :empty="t('尚无修订。', 'There are no revisions.')">
      <article v-for="{ revision, time_ms, revised_by, reason, fields, earlier } in revisions.items" :key="revision">
        <div class="row">
          <strong>{{ t(`第 ${revision} 次修订`, `Revision ${revision}`) }}</strong>
          <span class="muted">{{ dateTime(time_ms) }}</span>
          <PartyName v-if="revised_by" :id="revised_by" />
          <span v-for="field in fields" :key="field" class="badge">{{ word(nameOf(field)) }}</span>
        </div>
        <FieldList
          v-if="earlier"
          :fields="{ reason, earlier: Object.keys(earlier).length ? renamed(earlier) : undefined }"
        />
      </article>
    </PagedList>
  </section>
</template>
