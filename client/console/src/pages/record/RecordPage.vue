<!-- Any record of the state, a transaction or a block, with its voucher. A record that has a real page leads there. -->
<script setup lang="ts">
import { subjects } from 'virtual:vocabulary';
import { ref } from 'vue';
import {
  downloadProof,
  hasRules5,
  link,
  LoadState,
  me,
  NoticeBar,
  partyName,
  portal,
  recordLink,
  route,
  sectorName,
  t,
  useAttempt,
  useLoad,
  word,
} from '../../frame';
import { isOffice } from '../../frame/offices';
import PortalContact from '../../shared/accounts/PortalContact.vue';
import RecordStops from '../../shared/assets/RecordStops.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import StatementList from '../../shared/statements/StatementList.vue';
import { loadContent } from './content';
import RecordContent from './RecordContent.vue';
import { rename } from './rename';

const key = route.id;
const [table, ...rest] = key.split('/');
const id = rest.join('/');
const leaves = !route.query.raw && recordLink(key) !== link('record', key);
if (leaves) location.replace(recordLink(key));

const record = useLoad(async () => (leaves ? undefined : loadContent(table, id)));
const unfolded = ref(false);
const { busy, failure, attempt } = useAttempt();

function title(): string {
  if (table === 'sector') return sectorName(id);
  return table === 'block' ? t(`区块 ${id}`, `Block ${id}`) : word(table);
}

function prove() {
  const name = `${key.replaceAll('/', '-')}.sanquan`;
  if (table === 'transaction') return downloadProof(name, `/v1/proofs/receipt/${encodeURIComponent(id)}`);
  return table === 'block'
    ? downloadProof(name, '/v1/proofs/checkpoint', { at: id })
    : downloadProof(name, '/v1/proofs/state', { key });
}
</script>

<template>
  <div class="page-head">
    <div>
      <p class="eyebrow">{{ table === 'organisation' ? word(table) : t('账本记录', 'On the ledger') }}</p>
      <h1 v-if="table === 'organisation'" translate="no">{{ partyName(id) }}</h1>
      <h1 v-else>{{ title() }}</h1>
    </div>
    <div v-if="record.data" class="row no-print">
      <template v-if="table === 'organisation'">
        <a v-if="id === me?.id" :href="link('settings', 'team')">{{ t('人员与密钥', 'People and keys') }}</a>
        <a :href="link('asset', '', { owner: id })">{{ t('名下资产', 'Its assets') }}</a>
        <a :href="link('market', '', { party: id, day: 'all' })">{{ t('相关交易', 'Its trades') }}</a>
        <ActionButtons v-if="hasRules5() && isOffice('INFORMATISATION_AUTHORITY')" :actions="[rename(id)]" />
      </template>
      <button class="button" :disabled="busy" @click="attempt(prove)">
        {{ t('下载凭证', 'Download the voucher') }}
      </button>
    </div>
  </div>
  <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
  <RecordStops v-if="['organisation', 'grant', 'agreement', 'role'].includes(table)" :subject="key" />
  <ActionDialog v-if="!record.data || !subjects.has(table)" />
  <LoadState :of="record">
    <section v-if="record.data" class="card stack">
      <RecordContent :content="record.data" />
      <details @toggle="unfolded = true">
        <summary class="muted">{{ t('编号与指纹', 'Ids and fingerprints') }}</summary>
        <div v-if="unfolded" class="stack">
          <p class="code">{{ id }}</p>
          <RecordContent :content="record.data" />
        </div>
      </details>
    </section>
    <PortalContact v-if="key === `organisation/${portal?.operator}`" />
    <StatementList v-if="subjects.has(table)" :subject="key" />
  </LoadState>
</template>
