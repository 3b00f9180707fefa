<!-- An applicant's papers for the offices, until the application is granted or declined. -->
<script setup lang="ts">
import { reactive, ref } from 'vue';
import { date, get, LoadState, NoticeBar, revision, t, useAttempt, useLoad, visible } from '../../frame';
import LabelledInput from '../../shared/accounts/LabelledInput.vue';
import { catchUp } from '../../shared/accounts/open-applications';
import { APPLICATIONS, closeApplication, saveLicence, type Filed } from '../../shared/accounts/papers';
import { unlessMissing } from '../../shared/accounts/standing';
import TextFacts from '../../shared/accounts/TextFacts.vue';
import { keepTyped } from '../../shared/forms/typed';

const { keyId } = defineProps<{ keyId: string }>();
const filed = useLoad(async () => (await get<Filed>(`${APPLICATIONS}/${keyId}`).then(catchUp, unlessMissing)) ?? null, {
  live: true,
});
const reason = ref('');
const forget = keepTyped(`decline ${keyId}`, reactive({ reason }));
const { busy, failure, attempt } = useAttempt();
const save = () => attempt(() => saveLicence(filed.data!));
const decline = () =>
  attempt(() =>
    closeApplication(filed.data!, reason.value)
      .then(forget)
      .then(() => revision.value++),
  );
</script>

<template>
  <LoadState :of="filed">
    <section v-if="filed.data?.status === 'waiting'" class="card stack">
      <h2>{{ t('申请材料', 'Papers') }}</h2>
      <NoticeBar v-if="filed.data.restored" kind="warn">{{
        t(
          '本申请从备份恢复。如此前已驳回，请再次驳回，以删除材料。',
          'This application came back from a backup. If it was declined, do that again to erase its papers.',
        )
      }}</NoticeBar>
      <NoticeBar
        v-if="filed.data.known_contact"
        :title="t('请通过该机构加入时留下的联系方式核实', 'Ask the contact that it gave when it joined')"
      >
        <span translate="no">{{ visible(Object.values(filed.data.known_contact).filter(Boolean).join(' · ')) }}</span>
      </NoticeBar>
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
        <span class="muted">{{
          t(
            '办结后材料自动删除，如需存档请先下载。',
            'Save it first if you need it. The portal erases it once all is granted.',
          )
        }}</span>
      </div>
      <details>
        <summary>{{ t('驳回申请', 'Decline the application') }}</summary>
        <form class="stack" @submit.prevent="decline">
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
    <NoticeBar v-else-if="filed.data">{{
      t('申请已办结，材料已删除。', 'This application is closed, and its papers are erased.')
    }}</NoticeBar>
  </LoadState>
</template>
