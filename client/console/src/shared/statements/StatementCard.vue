<!-- One statement in an ItemList, with the buttons that answer or end it. -->
<script setup lang="ts">
import { computed } from 'vue';
import { date, dateTime, link, me, PartyName, rowTitle, StatementValues, SubjectName, t, visible } from '../../frame';
import { REQUEST_FORMS, requestActions } from '../accounts/requests';
import ActionButtons from '../forms/ActionButtons.vue';
import { action, withReason, type Action } from '../forms/form';
import { ANSWER_FORM, type Statement } from '../records/statements';
import { attest, type FormRow } from './statement';

const { item, forms } = defineProps<{ item: Statement; forms: FormRow[]; withSubject?: boolean }>();
const terms = computed(() => item.statement.terms);
const status = computed(() => {
  const known: Record<string, [text: string, liveTone?: string]> = {
    IN_FORCE: terms.value.negative ? [t('现行结论', 'Current'), 'bad'] : [t('有效', 'In force'), 'good'],
    OPEN: [t('待答复', 'Awaiting an answer'), 'warn'],
    OVERDUE: [t('已逾期', 'Overdue'), 'bad'],
    ANSWERED: [t('已答复', 'Answered')],
    EXPIRED: [t('已到期', 'Expired')],
    CHANGED: [t('因数据变更而失效', 'Lapsed when the data changed')],
    REPLACED: [t('已被取代', 'Replaced')],
    ENDED: [t('已终止', 'Ended')],
  };
  const [text, liveTone] = known[item.status] ?? [item.status];
  return { text, liveTone };
});

/** A request is granted together with what it asks for. */
function answersOn(form: string): Action[] {
  if (form !== ANSWER_FORM || !REQUEST_FORMS.includes(terms.value.form))
    return [{ ...attest(form, { answers: item.id }), primary: false }];
  return terms.value.addressees.includes(me.value?.id ?? '') ? requestActions(item) : [];
}

// The ledger decides who may sign. The signing dialogue asks it first, so a wrong button costs nothing.
const actions = computed(() => {
  if (!me.value) return [];
  const isLive = Boolean(status.value.liveTone);
  const isMine = item.statement.signer === me.value.id;
  const awaitsDecision = item.status === 'ANSWERED' && !item.statement.decision;
  const answers = forms
    .filter(
      ({ form }) =>
        form.answers.includes(terms.value.form) && (isLive || (awaitsDecision && form.effect === 'ANSWER_DECIDES')),
    )
    .filter(
      ({ form }) => isMine || !form.signers.length || form.signers.some((actor) => !actor.split('+').includes('asker')),
    )
    .flatMap(({ key }) => answersOn(key));
  const own = forms.find(({ key }) => key === terms.value.form)?.form;
  const mayEnd = isLive && (isMine ? !own?.irrevocable : own?.enders.length);
  return mayEnd
    ? [
        ...answers,
        action(t('终止', 'End it'), () => withReason((reason) => ({ end_statement: { statement: item.id, reason } }))),
      ]
    : answers;
});
</script>

<template>
  <div>
    <h2>
      {{ rowTitle('form', terms.form) }}
      <span v-if="terms.negative" class="badge bad">{{ t('不通过', 'Negative') }}</span>
      <span class="badge" :class="status.liveTone">{{ status.text }}</span>
    </h2>
    <p v-if="withSubject"><SubjectName :subject="terms.subject" /></p>
    <p class="ui-facts">
      <span><PartyName :id="item.statement.signer" /> · {{ date(item.statement.made_ms) }}</span>
      <span v-for="id in terms.addressees" :key="id">{{ t('致', 'To') }} <PartyName :id="id" /></span>
      <span v-if="Number(terms.valid_until_ms)"
        >{{ t('有效期至', 'Valid until') }} {{ date(terms.valid_until_ms) }}</span
      >
      <span v-if="Number(terms.due_ms)">{{ t('答复截止', 'Answer by') }} {{ dateTime(terms.due_ms) }}</span>
      <span v-if="item.statement.end_reason"
        >{{ t('终止理由：', 'Ended because: ')
        }}<bdi translate="no">{{ visible(item.statement.end_reason) }}</bdi></span
      >
    </p>
    <StatementValues :form="terms.form" :values="terms.values" />
  </div>
  <ActionButtons :actions="actions">
    <a :href="link('record', `statement/${item.id}`)">{{ t('详情与凭证', 'Details and voucher') }}</a>
  </ActionButtons>
</template>
