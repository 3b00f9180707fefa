<!-- Shows what a signature would cover, decoded from the bytes, and then signs and sends it. -->
<script setup lang="ts">
import { ElDialog, ElMessage } from 'element-plus';
import { computed, ref, watch } from 'vue';
import { FieldList, FileDrop, NoticeBar, OperationList, partyName, route, t, useAttempt } from '..';
import ResultList from '../components/ResultList.vue';
import { Signing } from './signing';
import type { SigningRequest } from './transact';

const { request } = defineProps<{ request: SigningRequest }>();
const signing = new Signing(request);
const { transaction, background, refusal, signer, missing } = signing;
const { busy, failure, attempt } = useAttempt();
const sent = ref(false);

const envelope = computed(() => {
  const { sender, cosigners, valid_until_ms, mode, operations = [] } = transaction.value?.content ?? {};
  return {
    sender,
    cosigners,
    valid_until_ms,
    mode: operations.length > 1 ? mode : undefined,
    transaction_id: transaction.value?.id,
  };
});
const command = computed(() =>
  signer.value || transaction.value?.signatures.length
    ? `sanquan cosign request.tx --as ${missing.value[0]}`
    : 'sanquan sign request.json --out request.tx',
);

async function send() {
  sent.value = true;
  const receipt = await signing.send();
  if (!receipt) return;
  ElMessage.success({ message: t('已完成，并记入账本。', 'Done. It is on the ledger.'), grouping: true });
  request.finish(receipt);
}

// A refusal links to the form that would lift it, and must not cover that page.
watch(route, () => refusal.value && request.finish());
attempt(() => signing.build());
</script>

<template>
  <ElDialog
    model-value
    append-to-body
    :title="t('请核对签名内容', 'Check what you sign')"
    width="720px"
    top="6vh"
    :close-on-click-modal="false"
    :before-close="() => busy || request.finish()"
  >
    <div class="stack" data-test="signing">
      <template v-if="refusal">
        <h3>
          {{
            refusal.recorded
              ? t('账本拒绝了以下操作。', 'The ledger refused the following.')
              : t(
                  '账本会拒绝此操作，因此未签名，也未提交。',
                  'The ledger would refuse this, so it was neither signed nor sent.',
                )
          }}
        </h3>
        <ResultList :receipt="refusal.receipt" refusals />
      </template>
      <template v-if="transaction">
        <OperationList :operations="transaction.content.operations ?? []" />
        <section v-if="background?.drafted.length">
          <h3>{{ t('签署该草案，即同意以下操作', 'By signing the draft, you agree to this') }}</h3>
          <OperationList :operations="background.drafted" />
        </section>
        <section v-if="background?.records.length" class="inset">
          <h3>{{ t('相关记录（据节点所述）', 'What it concerns, according to the node') }}</h3>
          <FieldList v-for="(record, index) in background.records" :key="index" :fields="record" />
        </section>
        <section class="inset"><FieldList :fields="envelope" /></section>
      </template>
      <NoticeBar
        v-if="missing.length"
        :title="t('还需以下机构签名：', 'Still to sign: ') + missing.map((id) => partyName(id)).join(t('、', ', '))"
      >
        {{
          t(
            '请保存文件并交给密钥保管人，在有效期内签好后放回此处。保管人可运行：',
            'Save the file, take it to whoever holds the key, and bring it back before it expires. They can run:',
          )
        }}
        <p class="mono">{{ command }}</p>
      </NoticeBar>
      <FileDrop
        v-if="missing.length || !(transaction || request.document)"
        :label="t('签名文件（.tx）', 'Transaction file (.tx)')"
        @file="attempt(() => signing.open($event))"
      />
      <NoticeBar v-if="failure" kind="bad" :title="failure">
        <template v-if="sent">{{
          t(
            '在此重新提交不会重复执行。如要重新填写，请先搜索上面的提交编号，确认它未入账。',
            'Sending again from here is safe. Before you start over, search for the transaction id to see whether it arrived.',
          )
        }}</template>
      </NoticeBar>
      <div class="row actions">
        <span class="muted" role="status">{{
          busy ? (sent ? t('等待账本确认…', 'Waiting for the ledger…') : t('正在核对…', 'Checking…')) : ''
        }}</span>
        <button class="button" :disabled="busy" @click="request.finish()">
          {{ refusal || sent ? t('关闭', 'Close') : t('取消', 'Cancel') }}
        </button>
        <button v-if="missing.length" class="button primary" :disabled="busy" @click="attempt(() => signing.save())">
          {{ signer ? t('签名并保存文件', 'Sign and save the file') : t('保存文件', 'Save the file') }}
        </button>
        <button
          v-else-if="transaction && !refusal"
          class="button primary"
          data-test="sign"
          :disabled="busy"
          @click="attempt(send)"
        >
          {{ signer ? t('签名并提交', 'Sign and send') : t('提交', 'Send') }}
        </button>
      </div>
    </div>
  </ElDialog>
</template>

<style scoped>
.inset {
  padding-inline: 14px;
}
.actions {
  justify-content: flex-end;
}
</style>
