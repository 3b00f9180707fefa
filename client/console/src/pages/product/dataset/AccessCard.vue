<!-- The reader's application for data that is not open, and its download once the provider agrees. -->
<script setup lang="ts">
import { computed } from 'vue';
import { link, me, t } from '../../../frame';
import DownloadButton from '../../../shared/downloads/DownloadButton.vue';
import NoForwarder from '../../../shared/downloads/NoForwarder.vue';
import { reachesSellers } from '../../../shared/downloads/seller';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import ApplicationFacts from '../../../shared/provision/ApplicationFacts.vue';
import { applicationActions, applyFor, applyForLonger, isUndecided } from '../../../shared/provision/applications';
import type { Provision } from '../../../shared/provision/provision';
import { sourceOf } from './sources';

const { provision } = defineProps<{ provision: Provision }>();
const actions = computed(() => {
  const { application, held, obtainable, provider } = provision;
  if (application && isUndecided(application)) return applicationActions(application);
  if (!obtainable || provider === me.value?.id) return [];
  return [held ? applyForLonger(provision) : applyFor(provision)];
});
</script>

<template>
  <section class="card stack" data-test="access">
    <h2>{{ provision.held ? t('贵方已获准使用', 'You have access') : t('免费，须经申请', 'Free, on application') }}</h2>
    <div v-if="provision.application"><ApplicationFacts :application="provision.application" /></div>
    <p v-else-if="!provision.held">
      {{
        t(
          '请说明用途和理由。提供方须在期限内答复，驳回时须说明理由。',
          'Say what you need it for. The provider must answer by a deadline, and give a reason if it refuses.',
        )
      }}
    </p>
    <template v-if="provision.held && provision.obtainable">
      <DownloadButton
        v-if="reachesSellers"
        :id="`${provision.asset}/${provision.edition}`"
        :source="sourceOf(provision)"
      />
      <NoForwarder v-else />
    </template>
    <ActionButtons :actions="actions"
      ><a v-if="!me" :href="link('join')">{{ t('了解如何加入', 'How to take part') }}</a></ActionButtons
    >
  </section>
</template>
