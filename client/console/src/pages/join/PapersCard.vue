<!-- An applicant's papers on an office's desk, until the office closes or declines the application. -->
<script setup lang="ts">
import { ref } from 'vue';
import { date, get, LoadState, NoticeBar, t, useAttempt, useLoad, visible } from '../../frame';
import LabelledInput from '../../shared/accounts/LabelledInput.vue';
import { APPLICATIONS, closeApplication, saveLicence, type Filed } from '../../shared/accounts/papers';
import { unlessMissing } from '../../shared/accounts/standing';
import TextFacts from '../../shared/accounts/TextFacts.vue';

const { keyId, isGranted } = defineProps<{ keyId: string; isGranted: boolean }>();
const filed = useLoad(() => get<Filed>(`${APPLICATIONS}/${keyId}`).catch(unlessMissing));
const reason = ref('');
const { busy, failure, attempt } = useAttempt();
const save = () => attempt(() => saveLicence(filed.data!));
const close = () => attempt(() => closeApplication(filed.data!, isGranted ? '' : reason.value).then(filed.reload));
</script>

<template>
  <LoadState :of="filed">
    <section v-if="filed.data?.status === 'waiting'" class="card stack">
      <h2>{{ t('申请材料', 'Papers') }}</h2>
      <NoticeBar v-if="filed.data.restored" kind="warn">{{
        t(
          '本申请从备份恢复。如此前已办结或驳回，请再次处理，以删除材料。',
          'This application came back from a backup. If it was closed or declined, do that again to erase its papers.',
        )
      }}</NoticeBar>
      <TextFacts
        :facts="[
          [t('联系人', 'Contact person'), filed.data.contact?.name],
          [t('电话', 'Telephone'), filed.data.contact?.phone],
          [t('邮箱', 'Email'), filed.data.contact?.email],
          [t('情况说明', 'Note'), filed.data.note],
          [t('保留至', 'Kept until'), date(filed.data.expires_ms)],
        ]"
      />
      <div class="row">
        <button class="button" :disabled="busy" @click="save">
          {{ t('下载营业执照', 'Save the business licence') }}
        </button>
        <button v-if="isGranted" class="button primary" :disabled="busy" @click="close">
          {{ t('办结并删除材料', 'Close and erase the papers') }}
        </button>
      </div>
      <details v-if="!isGranted">
        <summary>{{ t('驳回申请', 'Decline the application') }}</summary>
        <form class="stack" @submit.prevent="close">
          <LabelledInput
            v-model.trim="reason"
            :label="t('告知申请方的理由', 'Reason for the applicant')"
            maxlength="160"
          />
          <button class="button" :disabled="busy || !reason">
            {{ t('驳回并删除材料', 'Decline and erase the papers') }}
          </button>
        </form>
      </details>
      <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
    </section>
    <NoticeBar v-else-if="filed.data?.reason" kind="warn" :title="t('申请已驳回', 'This application was declined')">
      <span translate="no">{{ visible(filed.data.reason) }}</span>
    </NoticeBar>
    <NoticeBar v-else>{{
      t('申请已办结，材料已删除。', 'This application is closed, and its papers are erased.')
    }}</NoticeBar>
  </LoadState>
</template>
