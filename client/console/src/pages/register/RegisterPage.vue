<!-- Register data: the form for one dataset, a spreadsheet of many or, given an asset's code, the steps that follow. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { go, link, LoadState, me, NoticeBar, route, SignInPrompt, t, useLoad } from '../../frame';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import ActionForm from '../../shared/forms/ActionForm.vue';
import '../../shared/forms/desk.css';
import type { Answers } from '../../shared/forms/form';
import { makeSuggester } from '../../shared/registration/description';
import { loadRegistrant, makeChosenFile, registrationForm } from '../../shared/registration/registration';
import { leaveHandover } from '../../shared/selling/handover';
import SaleProgress from '../../shared/selling/SaleProgress.vue';
import SheetImport from './sheet/SheetImport.vue';

const registrant = useLoad(async () => (me.value && !route.id ? loadRegistrant() : undefined));
const isSheet = computed(() => route.query.from === 'sheet');
const draft = ref('');
const chosen = makeChosenFile();
const suggest = makeSuggester(chosen);
watch([isSheet, () => registrant.data === undefined], () => chosen.forget());

function finish({ subject, isDraft }: { subject: string; isDraft: boolean }, answers: Answers) {
  if (isDraft) return void (draft.value = subject);
  leaveHandover(subject, { statements: chosen.operations(subject, answers) });
  go('register', subject);
}
</script>

<template>
  <div :class="{ register: !route.id }">
    <div class="page-head">
      <h1>{{ route.id ? t('挂牌进度', 'Steps to a listing') : t('登记数据', 'Register data') }}</h1>
      <a v-if="me" :href="link('desk', 'data')">{{ t('我的数据', 'My data') }}</a>
    </div>
    <SignInPrompt v-if="!me" />
    <SaleProgress v-else-if="route.id" :key="me.id + route.id" :code="route.id" />
    <NoticeBar v-else-if="draft" kind="info" :title="t('等待其他所有权人签署', 'The other owners still have to sign')">
      {{
        t('全部签署后，该数据将出现在“我的数据”中。', 'The dataset appears under My data once they have all signed.')
      }}
      <a :href="link('record', `draft/${draft}`)">{{ t('查看待签文件', 'See the draft') }}</a>
    </NoticeBar>
    <LoadState v-else :of="registrant">
      <div class="row">
        <button class="button" :class="{ primary: !isSheet }" :aria-pressed="!isSheet" @click="go('register')">
          {{ t('单项登记', 'One dataset') }}
        </button>
        <button
          class="button"
          :class="{ primary: isSheet }"
          :aria-pressed="isSheet"
          @click="go('register', '', { from: 'sheet' })"
        >
          {{ t('表格批量登记', 'A spreadsheet') }}
        </button>
      </div>
      <SheetImport v-if="registrant.data && isSheet" :registrant="registrant.data" />
      <section v-else-if="registrant.data" class="card">
        <ActionForm :form="registrationForm(registrant.data, chosen)" @file="suggest" @sent="finish" />
      </section>
    </LoadState>
    <ActionDialog />
  </div>
</template>

<style scoped>
.register {
  width: 100%;
  max-width: 860px;
  margin-inline: auto;
}
</style>
