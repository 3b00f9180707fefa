<!-- The way in. A visitor applies, an applicant follows its progress, and an office decides. -->
<script setup lang="ts">
import { computed } from 'vue';
import { me, route, t } from '../../frame';
import { isOffice } from '../../frame/offices';
import ApplicationList from '../../shared/accounts/ApplicationList.vue';
import OfficeWork from '../../shared/accounts/OfficeWork.vue';
import WaitingRequests from '../../shared/accounts/WaitingRequests.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import '../../shared/forms/desk.css';
import ApplicantView from './ApplicantView.vue';
import ApplyForm from './ApplyForm.vue';
import ClaimView from './ClaimView.vue';

const decides = computed(() => isOffice('INFORMATISATION_AUTHORITY') || isOffice('EXCHANGE'));
const applicant = computed(() => route.id || (decides.value ? '' : me.value?.id));
</script>

<template>
  <div>
    <template v-if="route.query.purpose === 'new_key'">
      <ClaimView v-if="route.query.application" :packed="route.query.application" />
      <ApplyForm v-else purpose="new_key" />
    </template>
    <ApplicantView v-else-if="applicant" :id="applicant" :packed="route.query.application" />
    <template v-else-if="decides">
      <h1>{{ t('登记与入会', 'Registration and membership') }}</h1>
      <ApplicationList />
      <OfficeWork />
      <WaitingRequests v-if="isOffice('EXCHANGE')" />
    </template>
    <ApplyForm v-else purpose="join" />
    <ActionDialog />
  </div>
</template>
