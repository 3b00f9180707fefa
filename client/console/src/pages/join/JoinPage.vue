<!-- The way in. A visitor applies, an applicant follows its progress, and an office decides. -->
<script setup lang="ts">
import { computed, watchEffect } from 'vue';
import { link, me, route } from '../../frame';
import { isOffice } from '../../frame/offices';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import ApplicantView from './ApplicantView.vue';
import ApplyForm from './ApplyForm.vue';
import ClaimView from './ClaimView.vue';

const decides = computed(() => isOffice('INFORMATISATION_AUTHORITY') || isOffice('EXCHANGE'));
const applicant = computed(() => route.id || (decides.value ? '' : me.value?.id));
watchEffect(() => {
  if (route.page === 'join' && decides.value && !route.id && !route.query.purpose) location.replace(link('inbox'));
});
</script>

<template>
  <div>
    <template v-if="route.query.purpose === 'new_key'">
      <ClaimView v-if="route.query.application" :packed="route.query.application" />
      <ApplyForm v-else purpose="new_key" />
    </template>
    <ApplicantView v-else-if="applicant" :id="applicant" :packed="route.query.application" />
    <ApplyForm v-else-if="!decides" purpose="join" />
    <ActionDialog />
  </div>
</template>
