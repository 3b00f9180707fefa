<!-- What the reader of a verified voucher still takes on trust. -->
<script setup lang="ts">
import type { VerifiedVoucher } from '@sanquan/client';
import { computed } from 'vue';
import { clock, dateTime } from '../../frame/format';
import { t } from '../../frame/language';

const { voucher } = defineProps<{ voucher: VerifiedVoucher }>();
const basis = computed(() => voucher.assumptions);
const time = (ms: string) =>
  dateTime(ms) + (clock.value === 'beijing' ? t('（北京时间）', ' Beijing time') : t('（本机时间）', ' local time'));
</script>

<template>
  <section>
    <h2>{{ t('依据与前提', 'What this rests on') }}</h2>
    <ul>
      <li>
        {{
          t(
            `您信任网络“${voucher.network}”的以下锚点，其时间为 ${time(basis.anchor_time_ms)}。`,
            `You trust this anchor of the network “${voucher.network}”, dated ${time(basis.anchor_time_ms)}.`,
          )
        }}
        <div class="code muted">{{ basis.anchor.replace('genesis ', '') }}</div>
      </li>
      <li>
        {{
          t(
            `${basis.validators} 个验证节点中有 ${basis.signers.length} 个签署了区块 ${basis.certified_height}，其时间为 ${time(basis.certified_time_ms)}。`,
            `${basis.signers.length} of ${basis.validators} validators signed block ${basis.certified_height}, dated ${time(basis.certified_time_ms)}.`,
          )
        }}
        <div class="code muted">{{ basis.signers.join(', ') }}</div>
      </li>
      <li>
        {{
          t(
            `假定历届验证节点中，密钥被盗者均未达法定人数。其间换届 ${basis.set_changes} 次。`,
            `You assume that fewer than a quorum of the keys of each validator set were stolen. Changes of the set in between: ${basis.set_changes}.`,
          )
        }}
      </li>
      <li v-if="basis.restarts">
        {{
          t(
            `领导小组重启账本 ${basis.restarts} 次，假定每次均有过半数成员诚实。`,
            `You assume that more than half of the leading group was honest at each restart of the ledger. Restarts: ${basis.restarts}.`,
          )
        }}
      </li>
      <li v-for="audit in voucher.fact.audits" :key="audit.tls_pin">
        {{
          t(
            '持有以下密钥者作了联署。请与审计节点登记的密钥核对。',
            'The holder of this key co-signed. Compare it with the registered key of the audit node.',
          )
        }}
        <div class="code muted">{{ audit.tls_pin }}</div>
      </li>
    </ul>
    <p class="muted">
      <slot>{{
        t(
          '凭证不反映此后的变化。名称和标题只在凭证附有其证明时才会显示。',
          'A voucher says nothing about later changes. Names and titles appear only if the file proves them too.',
        )
      }}</slot>
    </p>
  </section>
</template>

<style scoped>
ul,
p {
  font-size: 14px;
}
ul {
  padding-left: 20px;
}
li + li {
  margin-top: 10px;
}
</style>
