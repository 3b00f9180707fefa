<!-- The tasks behind the bell, each with what it asks and by when. -->
<script setup lang="ts">
import { duties } from 'virtual:vocabulary';
import { dateTime, t, text } from '../../frame';
import DraftTitle from './DraftTitle.vue';
import { errandTitle, errandWords, type Errand } from './errands';
import { isUrgent, waitingLink, type Waiting } from './waiting';

const ERRANDS_MAX = 3;
defineProps<{ tasks: Waiting['tasks']; errands: Errand[] }>();
</script>

<template>
  <ul v-if="tasks.length || errands.length">
    <li v-for="task in tasks" :key="task.id">
      <a :href="waitingLink(task)">
        <span class="row">
          <span class="badge" :class="{ bad: isUrgent(task) }">{{
            t(task.kind_zh ?? task.kind, duties.get(task.kind)?.name ?? task.kind)
          }}</span>
          <strong v-if="task.kind === 'sign'"><DraftTitle :id="task.subject" /></strong>
          <strong v-else translate="no">{{ text({ zh: task.asset_title_zh, en: task.asset_title }) }}</strong>
        </span>
        <p>{{ text(duties.get(task.kind)?.sentence) || task.sentence }}</p>
        <small v-if="Number(task.deadline)" class="muted">{{
          t(`截止时间：${dateTime(task.deadline)}`, `Deadline: ${dateTime(task.deadline)}`)
        }}</small>
      </a>
    </li>
    <li v-for="errand in errands.slice(0, ERRANDS_MAX)" :key="errand.id">
      <a :href="errand.address">
        <span class="row">
          <span class="badge">{{ errandWords(errand.kind).name }}</span>
          <strong translate="no">{{ errandTitle(errand) }}</strong>
        </span>
        <p>{{ errandWords(errand.kind).sentence }}</p>
      </a>
    </li>
  </ul>
  <p v-else class="empty">{{ t('暂无待办事项。', 'Nothing is waiting for you.') }}</p>
</template>

<style scoped>
ul {
  margin: 0;
  padding: 0;
  list-style: none;
}
a {
  display: block;
  padding: 10px 0;
  border-bottom: 1px solid var(--line);
  overflow-wrap: anywhere;
  text-decoration: none;
}
a:hover p {
  text-decoration: underline;
}
</style>
