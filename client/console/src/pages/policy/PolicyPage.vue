<!-- Policy: its targets, forms and requirements or, given a name, one form. -->
<script setup lang="ts">
import { link, me, route, SubjectName, t } from '../../frame';
import FormList from './FormList.vue';
import FormView from './FormView.vue';
import PolicyTargets from './PolicyTargets.vue';
import RequirementList from './RequirementList.vue';
</script>

<template>
  <FormView v-if="route.id" :key="JSON.stringify(route.query)" :name="route.id" />
  <div v-else-if="route.query.of">
    <h1>{{ t('作出声明', 'Make a statement') }}</h1>
    <p><SubjectName :subject="route.query.of" /></p>
    <FormList :of="route.query.of" />
  </div>
  <div v-else>
    <h1>{{ t('政策目标与规则', 'Policy targets and rules') }}</h1>
    <PolicyTargets v-if="me" />
    <nav class="ui-tabs no-print" :aria-label="t('规则类别', 'Kinds of rule')">
      <a :href="link('policy')" :aria-current="route.query.tab ? undefined : 'page'">{{ t('表单', 'Forms') }}</a>
      <a :href="link('policy', '', { tab: 'requirements' })" :aria-current="route.query.tab ? 'page' : undefined">{{
        t('要求', 'Requirements')
      }}</a>
    </nav>
    <RequirementList v-if="route.query.tab" />
    <FormList v-else />
  </div>
</template>
