<!-- The way to all that is too rare for the reader's menu. -->
<script setup lang="ts">
import { computed } from 'vue';
import { link, me, t } from '../../frame';
import { entries, holdsOffice, titles } from '../../frame/header/menu';
import { openDialogue } from '../../frame/signing/transact';

const pages = computed(() =>
  Object.entries({
    ...(!holdsOffice() && { join: t('贵方登记和入会的进度。', 'How far your registration and membership are.') }),
    shop: t('正在出售的数据。', 'The data that is on sale.'),
    purchases: t('贵方取得的数据和许可。', 'The data and licences that you have obtained.'),
    products: t('贵方登记或出售的数据。', 'The data that you have registered or sell.'),
    finance: t('贵方的余额、对账单和发票。', 'Your balance, statement and invoices.'),
    verify: t('核对一份凭证是否真实。', 'Check that a voucher is genuine.'),
    asset: t('已登记的全部数据，包括未出售的。', 'All registered data, whether or not it is on sale.'),
    trace: t('一份数据从哪里来，到了谁手里。', 'Where data came from, and who has obtained it.'),
    market: t('成交量和价格走势。', 'Turnover and prices over time.'),
    tender: t('特许经营权的招标公告、投标和结果。', 'Tenders for franchises, your bids and the results.'),
    policy: t('本网络的要求，以及作出声明的表单。', 'What this network requires, and the forms for statements.'),
    network: t('保存账本的服务器是否正常。', 'Whether the servers that keep the ledger are well.'),
  }).filter(([page]) => !entries.value.some((entry) => entry.pages.includes(page))),
);
</script>

<template>
  <ul class="cards">
    <li v-for="[page, about] in pages" :key="page" class="card">
      <a :href="link(page)">{{ page === 'join' ? t('会员资格', 'Membership') : titles[page] }}</a>
      <p class="muted">{{ about }}</p>
    </li>
    <li v-if="me" class="card">
      <button type="button" @click="openDialogue()">{{ t('签署文件', 'Sign a file') }}</button>
      <p class="muted">
        {{ t('核对并签署别人交来的签名文件。', 'Check and sign a file that somebody has handed you.') }}
      </p>
    </li>
  </ul>
</template>

<style scoped>
li {
  position: relative;
}
li:hover {
  border-color: var(--brand);
}
a,
button {
  padding: 0;
  border: 0;
  background: none;
  color: var(--brand);
  font: inherit;
  font-weight: 600;
  text-decoration: none;
  cursor: pointer;
}
:is(a, button)::after {
  content: '';
  position: absolute;
  inset: 0;
}
</style>
