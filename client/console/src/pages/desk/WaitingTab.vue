<!-- What waits for the signed-in organisation, with its deadline and the buttons that deal with it. -->
<script setup lang="ts">
import { AssetName, count, dateTime, get, language, link, LoadState, money, relative, t, useLoad } from '../../frame';
import { loadUnfinished } from '../register/steps';
import ActionButtons from './forms/ActionButtons.vue';
import ItemList from './ItemList.vue';
import { taskActions, taskLink, taskSentence, type Task } from './tasks';

const waiting = useLoad(async () => {
  const { tables } = await get<{ tables: [{ rows: Task[] }, { rows: { items: string }[] }] }>('/v1/waiting', {
    lang: language.value,
    top: '200',
  });
  const [{ rows: tasks }, { rows: kinds }] = tables;
  const unfinished = await loadUnfinished();
  return { tasks, unfinished, more: kinds.reduce((sum, kind) => sum + Number(kind.items), 0) - tasks.length };
});
</script>

<template>
  <LoadState :of="waiting">
    <ItemList
      v-if="waiting.data?.tasks.length || !waiting.data?.unfinished.length"
      v-slot="{ item: task }"
      :items="waiting.data?.tasks ?? []"
      :empty="t('暂无待办事项。', 'Nothing is waiting for you.')"
    >
      <div>
        <h2 v-if="task.asset"><AssetName :code="task.asset" /></h2>
        <p v-if="task.about">
          <strong>{{ task.about_zh ?? task.about }}</strong>
        </p>
        <p>{{ taskSentence(task) }}</p>
        <p v-if="task.deadline" class="desk-facts">
          <span v-if="Number(task.deadline) < Date.now()" class="badge bad">{{ t('已逾期', 'Overdue') }}</span>
          <span v-else class="badge warn">{{ relative(task.deadline) }}</span>
          <span>{{ t('截止', 'Due') }} {{ dateTime(task.deadline) }}</span>
        </p>
      </div>
      <strong v-if="task.amount" class="desk-price">{{ money(task.amount, task.currency) }}</strong>
      <ActionButtons :actions="taskActions(task)">
        <a v-if="taskLink(task)" :href="taskLink(task)">{{
          task.kind === 'negotiate' ? t('前往答复', 'Answer') : t('详情', 'Details')
        }}</a>
        <code v-else-if="task.kind === 'key-ends'">{{ task.command }}</code>
      </ActionButtons>
    </ItemList>
    <p v-if="waiting.data?.more" class="muted">
      {{
        t(
          `另有 ${count(waiting.data.more)} 项，办完以上事项后显示。`,
          `Another ${count(waiting.data.more)} appear as you finish these.`,
        )
      }}
    </p>
    <p v-for="code in waiting.data?.unfinished" :key="code">
      <AssetName :code="code" /> ·
      <a :href="link('register', code)">{{ t('出售前尚有步骤待办理', 'Steps are left before it can be sold') }}</a>
    </p>
  </LoadState>
</template>
