<!-- Commitments with their terms. An administrator ticks those to keep. -->
<script setup lang="ts">
import { computed } from 'vue';
import { AssetName, link, money, PartyName, recordLink, t, visible } from '../../../frame';
import type { Commitment } from './commitments';

const { commitments } = defineProps<{ commitments: Commitment[]; complete: boolean; mayKeep: boolean }>();
const kept = defineModel<string[]>({ required: true });
const listings = computed(() => commitments.filter(({ kind }) => kind === 'listing').map((one) => one.commitment));
const kinds = computed<Record<string, string | undefined>>(() => ({
  listing: t('挂牌', 'Listing'),
  negotiation: t('议定价格', 'Agreed price'),
  meter: t('计量账户', 'Meter for calls'),
  draft: t('待签文件上的签名', 'Signature on a draft'),
  mandate: t('交易委托', 'Trading mandate'),
  agreement: t('协议要约', 'Proposed agreement'),
  'bank-account': t('收款账户（保留前请向银行核实）', 'Payout account (check it with the bank first)'),
}));

function tickListings() {
  kept.value = [...new Set([...kept.value, ...listings.value])];
}
</script>

<template>
  <div>
    <button v-if="mayKeep && listings.length > 1" class="button" type="button" @click="tickListings">
      {{ t('勾选全部挂牌', 'Tick all listings') }}
    </button>
    <div v-for="one in commitments" :key="one.commitment" class="account-line" data-test="commitment">
      <label class="row">
        <input v-if="mayKeep" v-model="kept" type="checkbox" :value="one.commitment" />
        <strong>{{ kinds[one.kind] ?? one.kind }}</strong>
        <AssetName v-if="one.asset" :code="one.asset" />
        <PartyName v-if="one.party" :id="one.party" />
        <span v-if="one.price">{{ money(one.price) }}</span>
        <span class="muted" translate="no">{{ visible(one.labels.join(', ')) }}</span>
      </label>
      <a :href="one.kind === 'bank-account' ? link('finance') : recordLink(one.commitment)">{{
        t('详情', 'Details')
      }}</a>
    </div>
    <p v-if="!complete" class="muted">
      {{
        t(
          '还有更多事项，保留以上事项后将在团队页面列出。',
          'There are more. The team’s page lists them once you have kept these.',
        )
      }}
    </p>
  </div>
</template>
