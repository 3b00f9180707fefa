<!-- A proof of a right, whose proven records stand apart from its signer's word. -->
<script setup lang="ts">
import type { VerifiedVoucher } from '@sanquan/client';
import { computed } from 'vue';
import NoticeBar from '../../frame/components/NoticeBar.vue';
import { t, visible } from '../../frame/language';
import { readRight, rightWords, type RightClaim } from '../../shared/vouchers/right';
import ProofBasis from './ProofBasis.vue';

const { name, claim, vouchers } = defineProps<{ name: string; claim: RightClaim; vouchers: VerifiedVoucher[] }>();
const PARTS = ['proven', 'unproven'] as const;
const facts = computed(() => vouchers.map(({ fact }) => fact));
const reading = computed(() => readRight(claim, facts.value));
const certified = (voucher: VerifiedVoucher) => Number(voucher.assumptions.certified_height);
// Its assumptions cover those of the others.
const latest = computed(() =>
  vouchers.reduce(
    (one, other) => (certified(other) > certified(one) ? other : one),
    claim.signer?.basis ?? vouchers[0],
  ),
);
</script>

<template>
  <article class="card stack">
    <NoticeBar
      :kind="claim.signer && reading.isSupported ? 'good' : 'warn'"
      :title="
        claim.signer ? t('验证通过', 'Verified') : t('未签署，仅记录验证通过', 'Unsigned, only its records verified')
      "
    >
      <p translate="no">
        <strong>{{ rightWords(claim.signer ? 'signed' : 'unsigned', reading.issuer) }}</strong>
      </p>
      <p class="sentence" translate="no">{{ reading.sentence }}</p>
      <p>{{ reading.standing }}</p>
      <p class="muted">
        {{ t('文件：', 'File: ') }}<bdi translate="no">{{ visible(name) }}</bdi>
      </p>
    </NoticeBar>
    <NoticeBar v-if="latest.profile === 'demo'" kind="warn">{{
      t(
        '此文件来自演示链：期限以秒计，而非工作日。',
        'This comes from a demo chain, whose periods are seconds instead of working days.',
      )
    }}</NoticeBar>
    <section v-for="part in PARTS" :key="part" :class="part">
      <h2>{{ reading.titles[part] }}</h2>
      <ul>
        <li v-for="(line, index) in reading[part]" :key="index" translate="no">{{ line }}</li>
      </ul>
    </section>
    <p>{{ rightWords('limit') }}</p>
    <ProofBasis :voucher="latest" />
  </article>
</template>

<style scoped>
article {
  overflow-wrap: anywhere;
}
.sentence {
  font-size: clamp(17px, 2.2vw, 23px);
  font-weight: 600;
  line-height: 1.5;
}
</style>
