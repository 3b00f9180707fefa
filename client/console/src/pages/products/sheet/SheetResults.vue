<!-- What the rules say of each row, the button that signs them all, and what became of them. -->
<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef, watch } from 'vue';
import {
  count,
  download,
  explain,
  link,
  NoticeBar,
  OperationList,
  partyName,
  t,
  text,
  useAttempt,
  visible,
} from '../../../frame';
import ResultList from '../../../frame/components/ResultList.vue';
import { fieldLabel, type Table } from '../../../shared/sheets/columns';
import { advance } from './batches';
import { entriesOf, type Entry, type Plan } from './entries';
import SheetSignature from './SheetSignature.vue';

const SCREEN_ROWS = 25;
const STATES = {
  ready: { zh: '可以登记', en: 'Ready', tone: '' },
  registered: { zh: '登记成功', en: 'Registered', tone: 'good' },
  known: { zh: '编号已登记', en: 'Identifier already registered', tone: 'warn' },
  refused: { zh: '被拒绝', en: 'Refused', tone: 'bad' },
  'left-out': { zh: '已跳过', en: 'Left out', tone: 'bad' },
  unchecked: { zh: '尚未检查', en: 'Not checked', tone: '' },
};

/** `complete` gives an entry its file, where the rows are also provided. */
const { table, plan, complete } = defineProps<{
  table: Table;
  plan: Plan;
  complete?: (entry: Entry) => Promise<void>;
}>();
const emit = defineEmits<{ busy: [boolean] }>();
const { busy, failure, attempt } = useAttempt();
const entries = shallowRef<Entry[]>([]);
const [progress, limit, group, unfolded] = [ref(0), ref(SCREEN_ROWS), ref(''), ref(0)];
const within = (name: string) =>
  entries.value.filter(({ state, notes }) => (name === 'noted' ? notes.length : !name || state === name));
const groups = computed(() =>
  Object.entries({ '': { zh: '全部', en: 'All' }, ...STATES, noted: { zh: '有提示', en: 'With notes' } })
    .map(([name, label]) => ({ name, label, size: within(name).length }))
    .filter(({ size }) => size),
);
const ready = computed(() => within('ready').map(({ operation }) => operation));
const refusals = computed(() =>
  within('refused')
    .map(({ result }) => result?.code ?? '')
    .reduce((sizes, code) => sizes.set(code, (sizes.get(code) ?? 0) + 1), new Map<string, number>()),
);

// Nobody may sign rows that were checked under other choices. Forgetting them also ends a run.
const forget = () => (entries.value = []);
watch([() => table, () => complete, plan], forget);
onUnmounted(forget);
watch(busy, (is) => emit('busy', is));

const run = (goal: 'ready' | 'registered') =>
  attempt(async () => {
    if (goal === 'ready') entries.value = entriesOf(table, plan);
    [group.value, progress.value] = ['', 0];
    if (goal === 'ready' && complete)
      for (const [done, entry] of entries.value.entries()) {
        progress.value = done / (entries.value.length || 1);
        await complete(entry);
      }
    for await (const fraction of advance(entries.value, goal)) {
      if (entries.value.length === 0) return;
      [entries.value, progress.value] = [[...entries.value], fraction];
    }
  }).then(() => (entries.value = [...entries.value]));

const notesOf = ({ notes }: Entry) =>
  notes.map((note) => (note.field ? fieldLabel(note.field) + t('：', ': ') : '') + text(note));
const reasonOf = ({ state, result }: Entry) =>
  state === 'refused' && result
    ? [explain(result.code), ...(result.facts ?? []).map(({ name, value }) => `${name}=${value}`)]
    : [];

async function saveReport() {
  const { default: Papa } = await import('papaparse');
  const fields = [
    t('行号', 'Row'),
    fieldLabel('title'),
    t('结果', 'Result'),
    t('资产编码', 'Asset code'),
    t('说明', 'Notes'),
  ];
  const data = entries.value.map((entry) => [
    entry.number,
    entry.title,
    text(STATES[entry.state]),
    entry.asset,
    [...reasonOf(entry), ...notesOf(entry)].join(' '),
  ]);
  download('report.csv', `\ufeff${Papa.unparse({ fields, data }, { escapeFormulae: true })}`, 'text/csv');
}
</script>

<template>
  <section class="card stack" data-test="results">
    <h2>{{ t('3. 检查并签名', '3. Check and sign') }}</h2>
    <div class="row">
      <button class="button" :class="{ primary: !entries.length }" :disabled="busy" @click="run('ready')">
        {{ t('逐行检查', 'Check the rows') }}
      </button>
      <button v-if="entries.length" class="button" :disabled="busy" @click="saveReport">
        {{ t('下载结果', 'Download the report') }}
      </button>
      <progress v-if="busy" :value="progress" :aria-label="t('进度', 'Progress')" />
    </div>
    <SheetSignature v-if="ready.length && !busy" :operations="ready" @sign="run('registered')" />
    <NoticeBar v-if="failure" kind="bad" :title="failure">{{
      t('请重新检查后继续，已登记的行不会重复登记。', 'Check the rows again to continue. No row is registered twice.')
    }}</NoticeBar>
    <NoticeBar v-for="[code, size] in refusals" :key="code" kind="bad"
      >{{ t(`${count(size)} 行被拒绝：`, `${count(size)} refused: `) }}{{ explain(code) }}</NoticeBar
    >
    <NoticeBar v-if="within('known').length && !complete" kind="warn">
      {{
        t(
          '编号已登记的行不会改动账本。如需更新，请使用 sanquan import catalogue --update；如果是另一批数据，请更换目录名。',
          'Rows with a registered identifier change nothing. To update them, use sanquan import catalogue --update. If they are different datasets, change the catalogue name.',
        )
      }}
    </NoticeBar>
    <template v-if="entries.length">
      <div class="row" role="status">
        <label v-for="{ name, label, size } in groups" :key="name"
          ><input v-model="group" type="radio" name="group" :value="name" /> {{ text(label) }} {{ count(size) }}</label
        >
      </div>
      <div class="scroll">
        <table class="table">
          <thead>
            <tr>
              <th>{{ t('行号', 'Row') }}</th>
              <th>{{ t('数据集（点击查看签名内容）', 'Dataset (open it to see what you sign)') }}</th>
              <th>{{ t('结果', 'Result') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="entry in within(group).slice(0, limit)" :key="entry.number">
              <td>{{ entry.number }}</td>
              <td class="dataset">
                <details :open="unfolded === entry.number">
                  <summary @click.prevent="unfolded = unfolded === entry.number ? 0 : entry.number">
                    {{ visible(entry.title.slice(0, 120)) || '–' }}
                  </summary>
                  <OperationList v-if="unfolded === entry.number" :operations="[entry.operation]" />
                </details>
                <div v-if="entry.owner" class="muted">
                  {{ t('所有权人：', 'Owned by ') }}{{ partyName(entry.owner) }}
                </div>
                <div v-for="note in notesOf(entry)" :key="note" class="note">{{ note }}</div>
                <ResultList
                  v-if="entry.result && entry.state === 'refused'"
                  :receipt="{ transaction_id: '', code: 'OK', results: [entry.result] }"
                />
              </td>
              <td>
                <span class="badge" :class="STATES[entry.state].tone">{{ text(STATES[entry.state]) }}</span>
                <div v-if="entry.asset">
                  <a :href="link('product', entry.asset, { tab: 'sale' })">{{ entry.asset }}</a>
                </div>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
      <button v-if="within(group).length > limit" class="button" @click="limit += 4 * SCREEN_ROWS">
        {{ t('显示更多', 'Show more') }}
      </button>
    </template>
  </section>
  <slot :registered="entries.filter(({ asset }) => asset)" />
</template>

<style scoped>
td {
  vertical-align: top;
}
.dataset {
  width: 100%;
  overflow-wrap: anywhere;
}
.note {
  color: var(--warn);
}
</style>
