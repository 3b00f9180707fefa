<!-- Any record of the state, a transaction or a block, with its voucher. -->
<script setup lang="ts">
import { subjects } from 'virtual:vocabulary';
import {
  downloadProof,
  FieldList,
  get,
  link,
  LoadState,
  NoticeBar,
  OperationList,
  partyName,
  route,
  sectorName,
  t,
  useAttempt,
  useLoad,
  word,
} from '../../frame';
import ResultList from '../../frame/components/ResultList.vue';
import type { Receipt } from '../../frame/signing/transact';
import { loadListing } from '../desk/records';
import StatementList from '../policy/StatementList.vue';
import RecordStanding from './RecordStanding.vue';

const key = route.id;
const [table, ...rest] = key.split('/');
const id = rest.join('/');
const escaped = encodeURIComponent(id);

const record = useLoad<{ fields?: object; receipt?: Receipt; operations?: object[] }>(async () => {
  if (table === 'transaction') {
    type Outcome = { height?: string; receipt?: Receipt; transaction?: { sender?: string; operations?: object[] } };
    const { height, receipt, transaction } = await get<Outcome>(`/v1/transactions/${escaped}`);
    return {
      fields: { height: height ?? t('尚未入账', 'Not in a block yet'), sender: transaction?.sender },
      receipt,
      operations: transaction?.operations,
    };
  }
  if (table === 'block') return { fields: (await get<{ header: object }>(`/v1/headers/${escaped}`)).header };
  if (table === 'listing') {
    // A buyer may not read the record itself, whose status also says nothing of a stop.
    const { seller, effective_status, terms, sector, created_ms } = await loadListing(escaped);
    return { fields: { seller, status: effective_status, terms, sector, created_ms } };
  }
  if (table === 'organisation') {
    const { organisation, roles } = await get<{ organisation: object; roles: { role: string }[] }>(
      `/v1/organisations/${escaped}`,
    );
    return {
      fields: {
        ...organisation,
        roles: roles.map(({ role }) =>
          role
            .split('/')
            .filter(Boolean)
            .map((part) => sectorName(word(part)))
            .join(' · '),
        ),
      },
    };
  }
  const found = (await get<{ records: { key: string; record: object }[] }>('/v1/records', { key })).records.find(
    (one) => one.key === key,
  );
  if (!found) throw new Error(t('账本中没有这条记录。', 'The ledger has no such record.'));
  return { fields: found.record };
});

const { busy, failure, attempt } = useAttempt();
function prove() {
  const name = `${key.replaceAll('/', '-')}.sanquan`;
  if (table === 'transaction') return downloadProof(name, `/v1/proofs/receipt/${escaped}`);
  return table === 'block'
    ? downloadProof(name, '/v1/proofs/checkpoint', { at: id })
    : downloadProof(name, '/v1/proofs/state', { key });
}
</script>

<template>
  <div class="page-head">
    <div>
      <h1>{{ table === 'organisation' ? partyName(id) : table === 'block' ? t('区块', 'Block') : word(table) }}</h1>
      <span class="mono muted">{{ id }}</span>
    </div>
    <div v-if="record.data" class="row no-print">
      <template v-if="table === 'organisation'">
        <a :href="link('asset', '', { owner: id })">{{ t('名下资产', 'Its assets') }}</a>
        <a :href="link('market', '', { party: id, day: 'all' })">{{ t('相关交易', 'Its trades') }}</a>
      </template>
      <button class="button" :disabled="busy" @click="attempt(prove)">
        {{ t('下载凭证', 'Download the voucher') }}
      </button>
    </div>
  </div>
  <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
  <LoadState :of="record">
    <RecordStanding :id="id" :table="table" />
    <section v-if="record.data" class="card stack">
      <FieldList :fields="record.data.fields" />
      <OperationList v-if="record.data.operations" :operations="record.data.operations" />
      <ResultList v-if="record.data.receipt" :receipt="record.data.receipt" />
    </section>
    <StatementList v-if="subjects.has(table)" :subject="key" />
  </LoadState>
</template>
