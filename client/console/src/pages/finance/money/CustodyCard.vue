<!-- Where to pay in, as the bank published it on the ledger, with the member's own reference. -->
<script setup lang="ts">
import { computed } from 'vue';
import { money, parseMoney, PartyName, route, t } from '../../../frame';
import type { CustodyAccount } from '../../../shared/accounts/custody';
import TextFacts from '../../../shared/accounts/TextFacts.vue';

const { account } = defineProps<{ account: CustodyAccount }>();
/** A product's page sends a buyer here with the yuan that it lacks. */
const lacking = computed(() => (account.currency === 'CNY' ? parseMoney(route.query.amount ?? '') : undefined));
</script>

<template>
  <section class="card stack">
    <h2>{{ t('如何入金', 'How to deposit') }}</h2>
    <TextFacts
      :facts="[
        [t('收款户名', 'Account name'), account.account_name],
        [t('收款账号', 'Account number'), account.account_number],
        [t('开户银行', 'Account at'), account.branch],
        [t('币种', 'Currency'), account.currency === 'CNY' ? '' : account.currency],
        [t('尚需汇入', 'You still need'), lacking && money(lacking)],
      ]"
    />
    <div>
      <p class="eyebrow">{{ t('贵方专用的汇款附言', 'Your payment reference') }}</p>
      <span class="code check-code" data-test="reference">{{ account.reference }}</span>
    </div>
    <p class="muted">
      {{
        t(
          '请从贵方同名账户汇款，并填写此附言。银行导入流水后即记入余额，无须另行告知。账户信息发布方：',
          'Transfer from an account in your own name, and quote this reference. The bank credits you from its next statement, so you need not tell it. Published by ',
        )
      }}<PartyName :id="account.bank" />{{ t('。', '.') }}
    </p>
  </section>
</template>
