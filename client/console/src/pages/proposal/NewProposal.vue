<!-- The kinds of proposal that have a form. -->
<script setup lang="ts">
import { computed, onMounted, ref } from 'vue';
import { hasRules5, NoticeBar, route, status, t, useAttempt, useLoad } from '../../frame';
import { loadParameter, POLICY_PARAMETER } from '../../frame/parameters';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import { action, opened } from '../../shared/forms/form';
import * as forms from './forms';

const hasRows = computed(() => (status.value?.rules ?? 1) > 1);
const isPolicyOn = useLoad(() => loadParameter(POLICY_PARAMETER).catch(() => 0));
const policy = () => action(t('启用政策要求', 'Switch the policy on'), forms.policyForm);
const actions = computed(() => [
  action(t('授予角色', 'Give a role'), forms.grantForm),
  action(t('撤销角色', 'Take a role away'), forms.revokeForm),
  ...(hasRows.value && isPolicyOn.data === 0 ? [policy()] : []),
  ...(isPolicyOn.data ? [action(t('停用一项要求', 'Retire a requirement'), forms.retireForm)] : []),
  ...(hasRules5() ? [action(t('设定全年节假日', 'Add a year’s holidays'), forms.holidayForm)] : []),
  ...(forms.canUpgrade() ? [action(t('升级规则', 'Upgrade the rules'), forms.upgradeForm)] : []),
]);

const parameter = ref('');
const { failure, attempt } = useAttempt();
const changeParameter = () =>
  attempt(
    async () =>
      (opened.value = { title: t('修改参数', 'Change a setting'), form: await forms.parameterForm(parameter.value) }),
  );
onMounted(
  () =>
    route.query.new === 'policy' &&
    attempt(async () => (opened.value = { title: policy().label, form: await forms.policyForm() })),
);
</script>

<template>
  <section class="card stack no-print">
    <h2>{{ t('发起提案', 'New proposal') }}</h2>
    <ActionButtons :actions="actions" class="kinds" />
    <form class="stack" @submit.prevent="changeParameter">
      <label>
        {{ t('规则参数', 'A setting of the rules') }}
        <select v-model="parameter" class="input" required>
          <option value="" disabled>{{ t('请选择', 'Choose') }}</option>
          <option v-for="{ name, title } in forms.parameterChoices()" :key="name" :value="name">{{ title }}</option>
        </select>
      </label>
      <button class="button" type="submit">{{ t('修改参数', 'Change the setting') }}</button>
    </form>
    <NoticeBar v-if="failure" kind="bad" :title="failure" />
  </section>
</template>

<style scoped>
.kinds {
  justify-content: flex-start;
}
</style>
