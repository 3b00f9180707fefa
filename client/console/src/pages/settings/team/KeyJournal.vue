<!-- What the organisation's keys have signed, newest first. Removed keys keep their labels. -->
<script setup lang="ts">
import { AssetName, dateTime, findRow, link, money, rowTitle, t, word, type Person } from '../../../frame';
import { isSupervisor } from '../../../frame/roles';
import PagedList from '../../../shared/lists/PagedList.vue';
import { usePages } from '../../../shared/lists/paging';
import { myId, type Tables } from '../../../shared/records/records';
import { keyName } from './team';

interface Row extends Record<'id' | 'time' | 'transaction' | 'operation' | 'code', string> {
  detail?: string;
  asset?: string;
  amount?: string;
  currency?: string;
  sender?: string;
  keys?: string[];
  key_label?: string;
}

const { people } = defineProps<{ people: Person[] }>();
const signerOf = ({ keys }: Row) => people.find(({ key_id }) => keys?.includes(key_id));
// A supervisor also sees the keys of other organisations.
const isOwn = (row: Row) => row.keys?.length && (!isSupervisor.value || row.sender === myId() || signerOf(row));

function titleOf({ operation, detail = '' }: Row): string {
  const [name, [form]] = [operation.split('.').pop(), detail.split(' ')];
  return name === 'make_statement' && findRow('form', form) ? rowTitle('form', form) : word(name);
}

const rows = usePages(
  '/v1/journal',
  () => ({ party: myId(), keys: true, order: 'desc' }),
  (answer: Tables<Row>) => answer.tables[0].rows.filter(isOwn),
  15,
);
</script>

<template>
  <section class="card" data-test="key-journal">
    <h2>{{ t('操作记录', 'Which key did what') }}</h2>
    <PagedList :of="rows" :empty="t('尚无操作。', 'Nothing has been signed yet.')">
      <div v-for="row in rows.items" :key="row.id" class="account-line">
        <div>
          <div class="row">
            <strong translate="no">{{ keyName(signerOf(row) ?? { label: row.key_label }) }}</strong>
            <a :href="link('record', `transaction/${row.transaction}`)">{{ titleOf(row) }}</a>
            <span v-if="row.code !== 'OK'" class="badge bad">{{ t('被拒绝', 'Refused') }}</span>
          </div>
          <p class="muted">{{ dateTime(row.time) }} <AssetName v-if="row.asset" :code="row.asset" /></p>
        </div>
        <span v-if="row.amount" class="num">{{ money(row.amount, row.currency) }}</span>
      </div>
    </PagedList>
  </section>
</template>
