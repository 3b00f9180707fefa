<!-- Says in one sentence what a signature would mean, and then signs and sends. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { count, dateTime, FieldList, FileDrop, NoticeBar, OperationList, partyName, route, t, useAttempt } from '..';
import ResultList from '../components/ResultList.vue';
import { ElDialog, ElMessage } from '../widgets';
import DeedList from './DeedList.vue';
import MarkedText from './MarkedText.vue';
import { capital, closed, listed } from './sentences/marks';
import { Signing } from './signing';
import type { SigningRequest } from './transact';

const { request } = defineProps<{ request: SigningRequest }>();
const signing = new Signing(request);
const { transaction, meaning, sequel, progress, partial, refusal, signer, missing } = signing;
const { busy, failure, attempt } = useAttempt();
const sent = ref(false);
// Whoever closed the dialogue after sending would not learn the outcome. A mere check can be abandoned.
const mustWait = computed(() => busy.value && sent.value);
const showsFields = ref(false); // The fields of a large batch would ask the node for hundreds of names.
const refused = computed(() => refusal.value?.receipt ?? partial.value);
const hasSignature = computed(() => signer.value || transaction.value?.signatures.length);
const expiry = computed(() => dateTime(transaction.value?.content.valid_until_ms));

const verdict = computed(() => {
  if (refusal.value?.recorded) return t('账本拒绝了此操作。', 'The ledger refused this.');
  return refusal.value
    ? t('账本会拒绝此操作，因此未签名，也未提交。', 'The ledger would refuse this, so it was neither signed nor sent.')
    : t(
        '以下各项会被账本拒绝，其余各项照常生效。',
        'The ledger would refuse the following. The rest would take effect.',
      );
});
const activity = computed(() => {
  const { done, of } = progress.value;
  if (sent.value) return t('等待账本确认…', 'Waiting for the ledger…');
  return of > 1
    ? t(`正在核对：${count(done)} / ${count(of)}`, `Checking ${count(done)} of ${count(of)}…`)
    : t('正在核对…', 'Checking…');
});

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
  hasSignature.value
    ? `sanquan cosign request.tx --as ${missing.value[0]}`
    : 'sanquan sign request.json --out request.tx',
);

async function send() {
  sent.value = true;
  const receipt = await signing.send();
  if (!receipt) return;
  const left = count(receipt.results.filter(({ code }) => code !== 'OK').length);
  if (left === '0')
    ElMessage.success({ message: t('已完成，并记入账本。', 'Done. It is on the ledger.'), grouping: true });
  else ElMessage.warning(t(`账本拒绝了 ${left} 项，其余已完成。`, `The ledger refused ${left}. The rest is done.`));
  request.finish(receipt);
}

watch(refusal, () => request.onRefused?.());
// A refusal links to the form that would lift it, and must not cover that page.
watch(route, () => refusal.value && request.finish());
attempt(() => signing.build());
</script>

<template>
  <ElDialog
    model-value
    append-to-body
    :title="t('请核对签名内容', 'Check what you sign')"
    width="640px"
    top="6vh"
    :close-on-click-modal="false"
    :before-close="() => mustWait || request.finish()"
  >
    <div class="stack" data-test="signing">
      <template v-if="transaction && meaning">
        <p class="sentence" data-test="sentence">
          <MarkedText :words="sequel ? meaning.sentence + t('', ' ') + sequel.meaning.sentence : meaning.sentence" />
        </p>
        <slot v-if="!refusal" :operations="[transaction.content.operations, sequel?.operations]" />
        <template v-if="refused">
          <h3>{{ verdict }}</h3>
          <ResultList v-slot="{ index }" :receipt="refused" :kind="refusal ? 'bad' : 'warn'" refusals>
            <p v-if="meaning.deeds.length > 1 && refused.results?.length">
              <MarkedText :words="closed(capital(meaning.deeds[index].does))" />
            </p>
          </ResultList>
        </template>
        <DeedList v-if="!refusal" :deeds="meaning.below" />
        <DeedList v-if="sequel && !refusal" :deeds="sequel.meaning.below" />
        <details class="fields" @toggle="showsFields = true">
          <summary>{{ t('全部签名字段', 'All signed fields') }}</summary>
          <div v-if="showsFields" class="stack">
            <OperationList :operations="[...transaction.content.operations, ...(sequel?.operations ?? [])]" />
            <section v-if="meaning.drafted.length">
              <h3>{{ t('草案中的操作', 'The operations of the draft') }}</h3>
              <OperationList :operations="meaning.drafted" />
            </section>
            <FieldList :fields="envelope" />
          </div>
        </details>
      </template>
      <NoticeBar v-if="missing.length" :title="t('还需要其他签名', 'More signatures are needed')">
        <p>
          {{ t('尚未签名：', 'Still to sign: ')
          }}<span translate="no">{{ listed(missing.map((id) => partyName(id))) }}</span>
        </p>
        {{
          t(
            `请保存文件并交给密钥保管人，在 ${expiry} 前签好后放回此处。`,
            `Save the file, take it to whoever holds the key, and bring it back before ${expiry}.`,
          )
        }}
        <template v-if="hasSignature">{{
          t(
            '保管人可在自己的控制台依次选择“设置”“更多”“签署文件”。',
            'They can choose Settings, More and “Sign a file” in their own console.',
          )
        }}</template>
        <details>
          <summary>{{ t('用命令行签名', 'Signing on the command line') }}</summary>
          <p class="mono">{{ command }}</p>
        </details>
      </NoticeBar>
      <FileDrop
        v-if="missing.length || !(transaction || request.document)"
        :label="t('签名文件（.tx）', 'Transaction file (.tx)')"
        @file="attempt(() => signing.open($event))"
      />
      <NoticeBar v-if="failure" kind="bad" :title="failure">
        <template v-if="sent">{{
          t(
            '在此重新提交不会重复执行。如要重新填写，请先搜索签名字段中的提交编号，确认它未入账。',
            'Sending again from here is safe. Before you start over, search for the transaction id from the signed fields to see whether it arrived.',
          )
        }}</template>
      </NoticeBar>
      <div class="row actions">
        <span class="muted" role="status">{{ busy ? activity : '' }}</span>
        <button class="button" :disabled="mustWait" @click="request.finish()">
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
        <button v-else-if="failure && request.document" class="button" @click="attempt(() => signing.build())">
          {{ t('重试', 'Try again') }}
        </button>
      </div>
    </div>
  </ElDialog>
</template>

<style scoped>
.sentence {
  margin: 0;
  padding: 16px 18px;
  border-radius: 10px;
  background: var(--wash);
  font-size: clamp(16px, 4.4vw, 19px);
  font-weight: 600;
  line-height: 1.5;
  word-break: normal;
}
.fields > summary {
  color: var(--muted);
}
.actions {
  justify-content: flex-end;
}
</style>
