<!-- The rows of a list of facts that say to whom a dataset is provided, and on which terms. -->
<script setup lang="ts">
import { PartyName, t, visible } from '../../frame';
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
  <dt>{{ t('使用条款', 'Terms of use') }}</dt>
  <dd v-if="of.terms" translate="no">{{ visible(of.terms) }}</dd>
  <dd v-else>{{ t('提供方未注明', 'The provider has stated none') }}</dd>
</template>
