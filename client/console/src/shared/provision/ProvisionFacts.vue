<!-- The rows of a list of facts that say to whom a dataset is provided, and on which terms. -->
<script setup lang="ts">
import { date, duration, money, PartyName, percent, t, visible } from '../../frame';
import { wayName, type ProvisionTerms } from './provision';

defineProps<{ of: Omit<ProvisionTerms, 'file'> }>();
</script>

<template>
  <dt>{{ t('提供方式', 'Way of provision') }}</dt>
  <dd>{{ wayName(of.way) }}</dd>
  <template v-if="of.conditions?.length">
    <dt>{{ t('开放条件', 'Conditions') }}</dt>
    <dd translate="no">
      <div v-for="(line, index) in of.conditions" :key="index">{{ visible(line) }}</div>
    </dd>
  </template>
  <template v-if="of.offices?.length">
    <dt>{{ t('共享对象', 'Shared with') }}</dt>
    <dd>
      <div v-for="office in of.offices" :key="office"><PartyName :id="office" /></div>
    </dd>
  </template>
  <template v-if="of.entrusting">
    <dt>{{ t('平台公司', 'Operated by') }}</dt>
    <dd><PartyName :id="of.entrusting.platform" /></dd>
    <dt>{{ t('提供方分成', 'Owner’s share') }}</dt>
    <dd>{{ percent(of.entrusting.basis_points) }}</dd>
    <dt>{{ t('产品最低售价', 'Lowest price of a product') }}</dt>
    <dd>{{ of.entrusting.price_min ? money(of.entrusting.price_min) : t('不限', 'Any') }}</dd>
    <dt>{{ of.entrusting.until_ms ? t('期限至', 'Until') : t('授权期限', 'Term') }}</dt>
    <dd>{{ of.entrusting.until_ms ? date(of.entrusting.until_ms) : duration(of.entrusting.term_ms) }}</dd>
  </template>
  <dt v-if="of.terms || !of.entrusting">{{ t('使用条款', 'Terms of use') }}</dt>
  <dd v-if="of.terms" translate="no">{{ visible(of.terms) }}</dd>
  <dd v-else-if="!of.entrusting">{{ t('提供方未注明', 'The provider has stated none') }}</dd>
</template>
