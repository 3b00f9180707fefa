<!-- One task, with its deadline and the buttons that deal with it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { dateTime, hasPassed, link, money, PartyName, relative, t, useLoad, visible } from '../../frame';
import { publisherName } from '../../frame/names';
import { applicationLink } from '../../shared/accounts/application';
import { loadApplications } from '../../shared/accounts/open-applications';
import DisputeSummary from '../../shared/disputes/DisputeSummary.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ListingChecks from '../../shared/listings/ListingChecks.vue';
import DraftTitle from '../../shared/notices/DraftTitle.vue';
import ApplicationFacts from '../../shared/provision/ApplicationFacts.vue';
import ProvisionFacts from '../../shared/provision/ProvisionFacts.vue';
import { loadStatement } from '../../shared/records/statements';
import RequestWords from '../../shared/reviews/RequestWords.vue';
import GroupTask from './GroupTask.vue';
import {
  isDispute,
  isFileRequest,
  kindName,
  loadBackground,
  taskActions,
  taskDetail,
  taskHeading,
  taskLink,
  taskSentence,
  type Task,
} from './tasks';

const { task } = defineProps<{ task: Task }>();
const heading = computed(() => taskHeading(task));
const question = useLoad(async () => (task.subject.startsWith('ST-') ? await loadStatement(task.subject) : undefined));
// Where an exchange admitted an applicant first, the authority's task brings the papers with it.
const filed = useLoad(async () =>
  (task.kind === 'confirm' ? await loadApplications() : []).find(
    ({ purpose, application }) => purpose === 'join' && application.organisation.id === task.subject,
  ),
);
const background = useLoad(() => loadBackground(task));
const linkLabel = computed(() => {
  if (task.kind === 'step') return t('继续办理', 'Take the next step');
  return task.kind === 'negotiate' ? t('前往答复', 'Answer') : t('详情', 'Details');
});
</script>

<template>
  <div class="about">
    <GroupTask v-if="task.kind === 'vote' || task.kind === 'ratify'" :kind="task.kind" :subject="task.subject" />
    <template v-else>
      <h2 v-if="task.kind === 'sign'">
        <DraftTitle :id="task.subject">{{ kindName(task) }}</DraftTitle>
      </h2>
      <h2 v-else :translate="heading.isName ? 'no' : undefined">{{ heading.words }}</h2>
      <RequestWords v-if="isFileRequest(task) && question.data" :request="question.data" />
      <p v-else>{{ taskSentence(task, background.data) }}</p>
    </template>
    <p v-if="task.kind === 'referral'" translate="no">{{ visible(task.about ?? '') }}</p>
    <ApplicationFacts v-if="background.data?.application" :application="background.data.application" hides-status />
    <dl v-if="background.data?.way?.provision" class="facts"><ProvisionFacts :of="background.data.way.provision" /></dl>
    <p class="ui-facts">
      <span class="badge">{{ kindName(task) }}</span>
      <span v-if="taskDetail(task)">{{ taskDetail(task) }}</span>
      <PartyName v-if="question.data" :id="question.data.statement.signer" />
      <span v-else-if="task.publisher && task.subject === task.asset" translate="no">{{
        publisherName(task.publisher, task.subject)
      }}</span>
      <template v-if="task.deadline">
        <span v-if="hasPassed(task.deadline)" class="badge bad">{{ t('已逾期', 'Overdue') }}</span>
        <span :title="relative(task.deadline)">{{ t('截止', 'Due') }} {{ dateTime(task.deadline) }}</span>
      </template>
    </p>
    <DisputeSummary v-if="isDispute(task) || task.kind === 'settle' || task.kind === 'refund'" :order="task.subject" />
    <ListingChecks v-if="task.kind === 'approve'" :listing="task.subject" is-in-list />
    <details v-if="task.kind === 'key-ends'">
      <summary>{{ t('供密钥保管人使用', 'For whoever keeps your keys') }}</summary>
      <span class="code">{{ task.command }}</span>
    </details>
  </div>
  <div class="doing">
    <strong v-if="task.amount" class="ui-price">{{ money(task.amount, task.currency) }}</strong>
    <ActionButtons v-if="background.data || background.error" :actions="taskActions(task, background.data)">
      <a v-if="taskLink(task) && !isDispute(task)" :href="taskLink(task, background.data)">{{ linkLabel }}</a>
      <a v-if="task.kind === 'approve'" :href="link('product', task.asset, { tab: 'record' })">{{
        t('查看数据', 'See the data')
      }}</a>
      <a
        v-if="background.data?.endedListing"
        :href="link('product', background.data.endedListing, { earlier: 1, tab: 'customers' })"
        >{{ t('查看原因', 'See why') }}</a
      >
      <a v-if="filed.data" :href="applicationLink(filed.data.application)">{{
        t('查看申请材料', 'See the application')
      }}</a>
    </ActionButtons>
  </div>
</template>

<style scoped>
.doing {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 16px;
}
</style>
