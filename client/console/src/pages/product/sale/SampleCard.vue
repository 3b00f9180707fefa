<!-- Where a seller chooses a sample, and each owner gives or withdraws its consent. -->
<script setup lang="ts">
import { computed, shallowRef } from 'vue';
import { FileDrop, LoadState, NoticeBar, PartyName, t, transact, useAttempt, useLoad } from '../../../frame';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import { action, primary, withReason } from '../../../shared/forms/form';
import type { Inspection } from '../../../shared/inspection/result';
import { loadInspections } from '../../../shared/inspection/signed';
import { myId } from '../../../shared/records/records';
import { consentTo, loadConsents, openSample, sampleMistake, type Sample } from '../../../shared/samples/consent';
import MisfitNotice from '../../../shared/samples/MisfitNotice.vue';
import SampleTable from '../../../shared/samples/SampleTable.vue';
import { findKeeper, isOwnConsole } from '../../../shared/selling/delivery';
import { localKeeper } from '../../../shared/selling/local';
import type { Way } from '../../../shared/selling/way';

const { way, suggested } = defineProps<{ way: Way; suggested?: Sample }>();
const { code } = way;
const consents = useLoad(() => loadConsents(code), { live: true });
const chosen = shallowRef(suggested);
const whole = shallowRef<Inspection>();
const { failure, attempt } = useAttempt();

const given = computed(() => consents.data?.filter(({ signer }) => way.owners.includes(signer)) ?? []);
const mine = computed(() => given.value.find(({ signer }) => signer === myId()));
const proposed = computed(() => given.value.at(0)?.terms.evidence);
const hasAgreed = (owner: string) =>
  given.value.some(({ signer, terms }) => signer === owner && terms.evidence === proposed.value);
const differs = computed(() =>
  given.value.some(({ signer, terms }) => signer !== myId() && terms.evidence !== chosen.value?.digest),
);

/** This computer takes a sample even before its service is published. */
async function store(sample: Sample) {
  if (way.seller !== myId()) return;
  await ((await findKeeper(code)) ?? (isOwnConsole.value ? localKeeper : undefined))?.takeSample(code, sample);
}

async function choose(file: File) {
  chosen.value = undefined;
  const sample = await openSample(file, way.asset.content);
  const signed = (await loadInspections(code))?.seller;
  const mistake = sampleMistake(sample, signed?.result, signed?.explanations);
  if (mistake) throw new Error(mistake);
  await store(sample);
  whole.value = signed?.omitted_columns ? undefined : signed?.result;
  chosen.value = sample;
}

/** The seller may have chosen its host after its sample. */
async function agree(sample: Sample) {
  await store(sample);
  await transact([consentTo(code, sample)]);
}

const actions = computed(() => {
  const [sample, statement] = [chosen.value, mine.value?.id];
  const mayAgree = sample && way.owners.includes(myId()) && mine.value?.terms.evidence !== sample.digest;
  const withdraw = () => withReason((reason) => ({ end_statement: { statement, reason } }));
  return [
    ...(mayAgree ? [primary(t('同意展示', 'Agree to show it'), () => agree(sample))] : []),
    ...(statement ? [action(t('撤回同意', 'Withdraw the consent'), withdraw)] : []),
  ];
});
</script>

<template>
  <section class="card stack" data-test="consent">
    <h2>{{ t('样例', 'Sample') }}</h2>
    <LoadState :of="consents">
      <p class="muted">
        {{
          t(
            '全体所有权人均同意同一份样例的，任何人都可在商品页查看。',
            'Anybody can read a sample on the product’s page while all owners agree to the same file.',
          )
        }}
      </p>
      <div v-for="owner in proposed ? way.owners : []" :key="owner" class="page-head">
        <PartyName :id="owner" />
        <span v-if="hasAgreed(owner)" class="badge good">{{ t('已同意', 'Agreed') }}</span>
        <span v-else class="badge warn">{{ t('尚未同意', 'Not yet') }}</span>
      </div>
      <MisfitNotice :sample="chosen?.result" :whole="whole" />
      <SampleTable v-if="chosen" :rows="chosen.rows" />
      <NoticeBar v-if="chosen && differs" kind="warn">
        {{ t('其他所有权人同意的是另一份样例。', 'Another owner agreed to a different file.') }}
      </NoticeBar>
      <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
      <ActionButtons :actions="actions" />
      <FileDrop
        :label="mine ? t('更换样例', 'Choose another sample') : t('选择样例文件', 'Choose the sample')"
        @file="attempt(() => choose($event))"
      />
    </LoadState>
  </section>
</template>
