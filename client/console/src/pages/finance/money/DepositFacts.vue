<!-- Where to transfer a deposit, and the reference by which the bank knows whose it is. -->
<script setup lang="ts">
import { me, portal, t } from '../../../frame';
import { officeNames } from '../../../frame/offices';
import TextFacts from '../../../shared/accounts/TextFacts.vue';
</script>

<template>
  <div class="stack">
    <TextFacts
      :facts="[
        [t('开户银行', 'Account at'), portal?.deposit.bank],
        [t('收款户名', 'Account name'), portal?.deposit.account_name],
        [t('收款账号', 'Account number'), portal?.deposit.account_number],
        [t('汇款附言', 'Payment reference'), me?.id],
        [t('说明', 'Note'), portal?.deposit.note],
      ]"
    />
    <p v-if="!portal?.deposit.account_number" class="muted">
      {{
        t(
          `收款账号请向${officeNames('SETTLEMENT_BANK')}索取。`,
          `Ask ${officeNames('SETTLEMENT_BANK')} for the account number.`,
        )
      }}
    </p>
  </div>
</template>
