<!-- Finds an organisation by either of its names, or takes its id as typed. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { computed, ref } from 'vue';
import { partyName, t, text, useLoad } from '../../frame';
import { ElOption, ElSelect } from '../../frame/widgets';
import { loadList } from '../records/records';

const MATCHES_MAX = 30;
const party = defineModel<string>({ required: true });
const typed = ref('');
const isUsed = ref(false);
const parties = useLoad(async () =>
  isUsed.value ? loadList('/v1/organisations', (page: api.OrganisationPage) => page.organisations) : [],
);
const matches = computed(() =>
  (parties.data ?? [])
    .filter(({ id, organisation: { name } }) =>
      `${id} ${name.zh} ${name.en}`.toLowerCase().includes(typed.value.toLowerCase()),
    )
    .slice(0, MATCHES_MAX),
);
</script>

<template>
  <ElSelect
    v-model="party"
    filterable
    default-first-option
    :filter-method="(query: string) => (typed = query.trim())"
    :loading="parties.loading"
    :placeholder="t('机构名称或编号', 'Name or id')"
    @focus="isUsed = true"
  >
    <template #label>{{ partyName(party) }}</template>
    <ElOption
      v-for="match in matches"
      :key="match.id"
      :value="match.id"
      :label="`${text(match.organisation.name)} (${match.id})`"
    />
    <ElOption v-if="typed && !matches.length" :value="typed" />
  </ElSelect>
</template>
