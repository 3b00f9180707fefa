<!-- The verdict on one file, its sentence, and what both rest on. -->
<script setup lang="ts">
import { computed } from 'vue';
import FieldList from '../../frame/components/FieldList.vue';
import NoticeBar from '../../frame/components/NoticeBar.vue';
import ResultList from '../../frame/components/ResultList.vue';
import { t, visible } from '../../frame/language';
import { receiptOf, tradeOf, type Fact, type Finding, type Records } from '../../shared/vouchers/check';
import { limits, sentence, tradeRows, tradeSentence } from '../../shared/vouchers/sentence';
import CaseFinding from './CaseFinding.vue';
import ProofBasis from './ProofBasis.vue';
import RightCard from './RightCard.vue';

const { finding, records } = defineProps<{ finding: Finding; records: Records }>();
const proof = computed(() => finding.proofs.at(0));
const trade = computed(() => tradeOf(proof.value));
const headline = computed(() => {
  if (trade.value) return tradeSentence(records, trade.value);
  if (proof.value && 'fact' in proof.value) return sentence(records, proof.value.fact);
  if (proof.value)
    return t(
      '此信任文件列出了自创世以来的验证节点，不证明任何交易。',
      'This trust file lists validators from genesis on. It proves no trade.',
    );
  if (finding.error?.code === 'NOT_FOUND')
    return t(
      '本页未附凭证，没有可验证的内容。余额为零的月度账单可能不附凭证，可请审计方出具。',
      'This page encloses no voucher, so there is nothing to check. A month’s page with a zero balance may have none; an auditor can make one that has.',
    );
  return finding.error?.code === 'WRONG_CHAIN'
    ? t(
        '此文件不属于您信任的账本。请核对下方的创世摘要。',
        'This file does not belong to the ledger that you trust. Check the genesis digest below.',
      )
    : t(
        '此文件不是凭证，或已损坏、被改动。请勿采信，并向对方索取原件。',
        'This file is damaged, altered or not a voucher. Do not rely on it, and ask the sender for the original.',
      );
});

/** A balance has its currency in its key, without which its amount would show as minor units. */
function fieldsOf({ key = '', value }: Fact): object {
  const [table, , currency] = key.split('/');
  if (typeof value !== 'object') return { value };
  return table === 'balance' ? { balance: { currency, ...value } } : { ...value };
}
</script>

<template>
  <RightCard v-if="finding.right" :name="finding.name" v-bind="finding.right" />
  <CaseFinding v-else-if="finding.case" :name="finding.name" :found="finding.case" />
  <article v-else class="card stack">
    <NoticeBar
      :kind="proof ? 'good' : 'bad'"
      :title="proof ? t('验证通过', 'Verified') : t('验证未通过', 'Not verified')"
    >
      <p class="sentence" translate="no">{{ headline }}</p>
      <p v-if="proof && 'fact' in proof && limits(proof)">{{ limits(proof) }}</p>
      <p v-if="finding.cover">
        {{
          t(
            '封面上的文字未经验证，请以此处为准。',
            'The text on the cover sheet is not proven. Rely on what you read here.',
          )
        }}
      </p>
      <p class="muted">
        {{ t('文件：', 'File: ') }}<bdi translate="no">{{ visible(finding.name) }}</bdi>
      </p>
      <details v-if="finding.error?.code">
        <summary>{{ t('技术原因', 'Technical reason') }}</summary>
        <p class="code">{{ finding.error.code }}</p>
      </details>
    </NoticeBar>
    <NoticeBar v-if="proof?.profile === 'demo'" kind="warn">{{
      t(
        '此文件来自演示链：期限以秒计，而非工作日。',
        'This comes from a demo chain, whose periods are seconds instead of working days.',
      )
    }}</NoticeBar>
    <div v-if="proof && 'fact' in proof" class="grid">
      <section v-if="trade" class="stack">
        <h2>{{ t('所证内容', 'What is proven') }}</h2>
        <dl class="facts">
          <template v-for="({ label, name, id }, index) in tradeRows(trade)" :key="index">
            <dt>{{ label }}</dt>
            <dd>
              <bdi translate="no">{{ name }}</bdi> <span class="code muted">{{ id }}</span>
            </dd>
          </template>
        </dl>
      </section>
      <section v-else class="stack">
        <h2>{{ t('所证内容', 'What is proven') }}</h2>
        <FieldList
          :fields="{
            record: proof.fact.key,
            transaction_id: proof.fact.receipt?.transaction_id,
            height: proof.fact.at ?? proof.fact.height,
            anchor: proof.fact.anchor,
          }"
        />
        <ResultList v-if="proof.fact.receipt" :receipt="receiptOf(proof.fact)" />
        <FieldList v-else-if="proof.fact.value" :fields="fieldsOf(proof.fact)" />
      </section>
      <ProofBasis :voucher="proof" />
    </div>
    <template v-else-if="proof">
      <FieldList v-for="(set, index) in proof.sets" :key="index" :fields="set" />
      <p>
        {{
          t(
            '前提：历届验证节点中，密钥被盗者均未达法定人数；每次重启账本时，领导小组过半数成员诚实。',
            'This holds if fewer than a quorum of each set’s keys were stolen, and most of the leading group was honest at any restart.',
          )
        }}
      </p>
    </template>
  </article>
</template>

<style scoped>
.sentence {
  font-size: clamp(17px, 2.2vw, 23px);
  font-weight: 600;
  line-height: 1.5;
  overflow-wrap: anywhere;
}
.grid {
  gap: 20px 40px;
}
dl + dl {
  margin-top: 0;
}
</style>
