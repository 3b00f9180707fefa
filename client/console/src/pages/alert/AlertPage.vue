<!-- The list of alerts, or one of them as a case. -->
<script setup lang="ts">
import { me, route, SignInPrompt, t } from '../../frame';
import { handlesAlerts } from '../../frame/roles';
import CaseList from './CaseList.vue';
import CaseView from './CaseView.vue';
</script>

<template>
  <CaseView v-if="handlesAlerts && route.id" :id="route.id" />
  <CaseList v-else-if="handlesAlerts" />
  <template v-else>
    <h1>{{ t('交易预警', 'Alerts') }}</h1>
    <p class="lead">{{ t('预警仅对审计机构和主管部门可见。', 'Only auditors and authorities see alerts.') }}</p>
    <SignInPrompt v-if="!me" />
  </template>
</template>
