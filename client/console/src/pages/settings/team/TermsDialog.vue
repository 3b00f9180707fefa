<!-- Asks for a key's label, powers and daily sums. -->
<script setup lang="ts">
import { computed, reactive, ref } from 'vue';
import { genesis, NoticeBar, parseMoney, t, useAttempt, type Power } from '../../../frame';
import { powerCode, powerName, POWERS } from '../../../frame/powers';
import { capital } from '../../../frame/signing/sentences/marks';
import { ElDialog } from '../../../frame/widgets';
import LabelledInput from '../../../shared/accounts/LabelledInput.vue';
import { checkCodeMistake } from '../../../shared/accounts/new-keys';
import { priceField, sumAnswer } from '../../../shared/forms/form';
import { keepTyped } from '../../../shared/forms/typed';
import type { Editing } from './team';

const LABEL_BYTES_MAX = 64;
const { editing } = defineProps<{ editing: Editing }>();
const emit = defineEmits<{ close: [] }>();
const answers = reactive({
  code: '',
  label: editing.label ?? '',
  powers: [...new Set<Power>(['read', ...editing.powers])],
});
const sums = reactive<Record<string, string>>({
  CNY: '',
  ...Object.fromEntries((editing.daily ?? []).map((sum) => [sum.currency, sumAnswer(sum)])),
});
const about = [editing.title, editing.label, editing.unchecked].join();
const kept = [keepTyped(`key ${about}`, answers), keepTyped(`sums ${about}`, sums)];
const wasTried = ref(false);
const { busy, failure, attempt } = useAttempt();

const has = (...powers: Power[]) => powers.some((power) => answers.powers.includes(power));
const offered = POWERS.filter((power) => power !== 'administer' || editing.mayAdminister);
const currencies = computed(() => (has('spend', 'sell', 'payout') && !has('administer') ? Object.keys(sums) : []));
const further = computed(() => (genesis.value?.currencies ?? []).filter(({ code }) => !(code in sums)));
const meanings = computed<Record<Power, string>>(() => ({
  read: t('本机构的订单、余额和记录', 'All orders, balances and records of your organisation'),
  spend: t('下单、下载、验收和投诉', 'Order, download, accept and complain'),
  sell: t('登记数据、挂牌、定价和退款', 'Register data, list it, set prices and refund'),
  publish: t('发布和撤回版次', 'Add and withdraw editions'),
  payout: t('申请并确认出金', 'Ask the bank for money, and confirm it'),
  decide: t('办理主管部门、交易中心或银行的事项', 'The work of an authority, an exchange or a bank'),
  administer: t('全部权限，不设限额，并可增减人员', 'Everything, without a limit, including this team'),
}));

function labelMistake(label: string) {
  if (!label || /\p{C}/u.test(label)) return t('请输入岗位，如“采购 1”。', 'Type a role, such as “Purchasing 1”.');
  return new TextEncoder().encode(label).length > LABEL_BYTES_MAX && t('岗位名称过长。', 'This label is too long.');
}

function sumMistake(currency: string) {
  const isNeeded = has('spend', 'payout') && !Object.values(sums).some(Boolean);
  return (isNeeded || sums[currency] !== '') && priceField(currency).check?.(sums[currency]);
}

const mistakes = computed<Record<string, string | false | undefined>>(() => {
  if (!wasTried.value) return {};
  return {
    code: editing.unchecked && checkCodeMistake(answers.code, editing.unchecked),
    label: labelMistake(answers.label),
    ...Object.fromEntries(currencies.value.map((currency) => [currency, sumMistake(currency)])),
  };
});

async function submit() {
  wasTried.value = true;
  if (Object.values(mistakes.value).some(Boolean)) return;
  const daily = currencies.value
    .flatMap((currency) => parseMoney(sums[currency], currency) ?? [])
    .filter(({ amount }) => amount !== '0');
  if (!(await editing.save({ label: answers.label, powers: answers.powers.map(powerCode), daily }))) return;
  for (const forget of kept) forget();
  emit('close');
}
</script>

<template>
  <ElDialog
    model-value
    append-to-body
    :title="editing.title"
    width="680px"
    top="6vh"
    :close-on-click-modal="false"
    @close="emit('close')"
  >
    <form class="ui-form" @submit.prevent="attempt(submit)">
      <p v-if="editing.note" class="wide">{{ editing.note }}</p>
      <LabelledInput
        v-model.trim="answers.label"
        :label="t('岗位', 'Label')"
        :hint="
          t(
            '如“采购 1”。请勿填写姓名：账本内容无法删除。',
            'A role such as “Purchasing 1”. Never a name: nothing can be erased from the ledger.',
          )
        "
        :mistake="mistakes.label"
      />
      <LabelledInput
        v-if="editing.unchecked"
        v-model="answers.code"
        autocomplete="off"
        :label="t('核对码', 'Check code')"
        :hint="
          t(
            '显示在同事的屏幕上，请当面或电话索取。',
            'It is on your colleague’s screen. Ask in person or by telephone.',
          )
        "
        :mistake="mistakes.code"
      />
      <fieldset class="wide">
        <legend class="ui-label">{{ t('权限', 'Powers') }}</legend>
        <label v-for="power in offered" :key="power" class="row power">
          <input v-model="answers.powers" type="checkbox" :value="power" :disabled="power === 'read'" />
          {{ capital(powerName(power)) }} <span class="muted">{{ meanings[power] }}</span>
        </label>
      </fieldset>
      <LabelledInput
        v-for="currency in currencies"
        :key="currency"
        v-model.trim="sums[currency]"
        inputmode="decimal"
        :label="priceField(currency, t('每日限额', 'Daily sum')).label"
        :hint="
          t(
            '采购、退款和出金均计入，北京时间零点重新计算。',
            'Purchases, refunds and payouts all count. It starts again at midnight in Beijing.',
          )
        "
        :mistake="mistakes[currency]"
      />
      <details v-if="currencies.length && further.length" class="wide">
        <summary>{{ t('允许使用其他币种', 'Allow another currency') }}</summary>
        <div class="chips">
          <button v-for="{ code } in further" :key="code" type="button" @click="sums[code] = ''">{{ code }}</button>
        </div>
      </details>
      <div class="wide stack">
        <NoticeBar v-if="failure" kind="bad">{{ failure }}</NoticeBar>
        <button class="button primary" type="submit" :disabled="busy">{{ t('下一步', 'Continue') }}</button>
      </div>
    </form>
  </ElDialog>
</template>

<style scoped>
.power {
  row-gap: 0;
  padding-block: 4px;
}
</style>
