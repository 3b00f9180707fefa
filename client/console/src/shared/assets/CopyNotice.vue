<script setup lang="ts">
// Says that an earlier asset has the same content, and what the copy's certificate needs or rests on.
import { AssetName, NoticeBar, link, t } from '../../frame';
import type { CopyAndOfficer } from '../records/assets';

defineProps<{ code: string; copy: CopyAndOfficer['copy'] }>();

const SENTENCES: Record<string, [string, string]> = {
  COPY_NEEDS_CONSENT: [
    '须经在先资产的所有权人同意，或由主管部门作出决定，本资产才能取得证书或授予权利。',
    'It gets no certificate and gives no rights until the earlier asset’s owners consent or an authority decides.',
  ],
  COPY_TWIN: ['两者的所有权人相同，视为同一资产。', 'Both have the same owners, so they count as one asset.'],
  COPY_CONSENTED: ['在先资产的所有权人已同意该副本。', 'The earlier asset’s owners have consented to the copy.'],
  COPY_DECIDED: ['主管部门已决定准许该副本。', 'An authority has decided to allow the copy.'],
  COPY_PART: [
    '其内容是在先资产的一个批次或先前内容。',
    'Its content is a batch or former content of the earlier asset.',
  ],
  COPY_SUCCESSOR: ['在先资产已终止，无须同意。', 'The earlier asset has ended, so no consent is needed.'],
};
</script>

<template>
  <NoticeBar
    v-if="copy"
    :kind="copy.copy_title === 'COPY_NEEDS_CONSENT' ? 'warn' : 'info'"
    :title="t('该资产是副本。', 'This asset is a copy.')"
  >
    <div>
      {{ t('内容相同的在先资产：', 'The earlier asset with this content: ') }}<AssetName :code="copy.copy_of" />
    </div>
    <div v-if="SENTENCES[copy.copy_title]">{{ t(...SENTENCES[copy.copy_title]) }}</div>
    <div v-if="copy.copy_title === 'COPY_NEEDS_CONSENT'" class="row no-print">
      <a :href="link('policy', 'copy-consent', { of: `asset/${code}` })">{{
        t('所有权人同意', 'Consent as an owner')
      }}</a>
      <a :href="link('policy', 'copy-decision', { of: `asset/${code}` })">{{
        t('主管部门决定', 'Decide as an authority')
      }}</a>
    </div>
  </NoticeBar>
</template>
