<!-- What an applicant wrote, and what became of it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { dateTime, t, visible } from '../../frame';
import { isUndecided, type DataApplication } from './applications';

const { application } = defineProps<{ application: DataApplication; hidesStatus?: boolean }>();
const status = computed(
  () =>
    ({
      OPEN: { title: t('等待答复', 'Waits for an answer'), tone: '' },
      OVERDUE: { title: t('逾期未答复', 'The answer is overdue'), tone: 'bad' },
      APPROVED: { title: t('已批准', 'Approved'), tone: 'good' },
      REFUSED: { title: t('已驳回', 'Refused'), tone: 'bad' },
      WITHDRAWN: { title: t('申请已撤回', 'Withdrawn by the applicant'), tone: '' },
      ENDED: { title: t('已停止提供', 'Access has ended'), tone: 'warn' },
    })[application.status],
);
</script>

<template>
  <p v-if="!hidesStatus" class="ui-facts">
    <span class="badge" :class="status.tone">{{ status.title }}</span>
    <span v-if="isUndecided(application)">{{ t('答复期限', 'Answer due by') }} {{ dateTime(application.due_ms) }}</span>
    <span v-else-if="application.answered_ms"
      >{{ t('答复于', 'Answered') }} {{ dateTime(application.answered_ms) }}</span
    >
  </p>
  <p>
    {{ t('用途：', 'Purpose: ') }}<bdi translate="no">{{ visible(application.purpose) }}</bdi>
  </p>
  <p>
    {{ t('申请理由：', 'Reason: ') }}<bdi translate="no">{{ visible(application.reason) }}</bdi>
  </p>
  <p v-if="application.answer_reason">
    {{ t('提供方的答复：', 'The provider’s answer: ')
    }}<strong translate="no">{{ visible(application.answer_reason) }}</strong>
  </p>
</template>
