<!-- The way in. A visitor applies, an applicant follows its progress, and an office decides. -->
<script setup lang="ts">
import { computed } from 'vue';
import { me, route, t } from '../../frame';
import { isOffice } from '../../frame/offices';
import OfficeWork from '../../shared/accounts/OfficeWork.vue';
import WaitingRequests from '../../shared/accounts/WaitingRequests.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import '../../shared/forms/desk.css';
import ApplicantView from './ApplicantView.vue';
import ApplyForm from './ApplyForm.vue';

const decides = computed(() => isOffice('INFORMATISATION_AUTHORITY') || isOffice('EXCHANGE'));
const applicant = computed(() => route.id || (decides.value ? '' : me.value?.id));
</script>

<template>
  <div>
    <ApplicantView v-if="applicant" :id="applicant" :packed="route.query.application" />
    <template v-else-if="decides">
      <h1>{{ t('登记与入会', 'Registration and membership') }}</h1>
      <OfficeWork />
      <WaitingRequests v-if="isOffice('EXCHANGE')" />
    </template>
    <ApplyForm v-else />
    <ActionDialog />
  </div>
</template>
