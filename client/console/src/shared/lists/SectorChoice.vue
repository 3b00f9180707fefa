<script setup lang="ts">
// Chooses one of the ledger's sectors, or '' for all.
import type { api, RecordsOf } from '@sanquan/client';
import { getAll, t, text, useLoad } from '../../frame';

defineProps<{ sector: string }>();
defineEmits<{ choose: [sector: string] }>();
const sectors = useLoad(async () => {
  const records = await getAll('/v1/records', (page: RecordsOf<Required<api.SectorRecord>>) => page.records, {
    key: 'sector/',
  });
  return records.map(({ key, record }) => ({ code: key.slice('sector/'.length), name: record.name }));
});
</script>

<template>
  <select
    class="input"
    :value="sector"
    :aria-label="t('行业', 'Sector')"
    @change="$emit('choose', ($event.target as HTMLSelectElement).value)"
  >
    <option value="">{{ t('全部行业', 'All sectors') }}</option>
    <option v-for="{ code, name } in sectors.data" :key="code" :value="code">{{ text(name) }}</option>
  </select>
</template>

<style scoped>
select {
  width: 11em;
}
</style>
