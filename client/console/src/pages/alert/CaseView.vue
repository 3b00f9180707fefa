<!-- One alert as a case: what was found, the trades behind it, who decided what, and what the reader can do. -->
<script setup lang="ts">
import { computed } from 'vue';
import {
  AssetName,
  count,
  dateTime,
  FileDrop,
  get,
  hasRules5,
  link,
  LoadState,
  me,
  money,
  NoticeBar,
  partyName,
  PartyName,
  sectorName,
  StoryLine,
  t,
  useAttempt,
  useLoad,
} from '../../frame';
import { reasonText } from '../../frame/case-reason';
import { opensCases } from '../../frame/roles';
import type { Beat } from '../../frame/story';
import {
  amountNames,
  CASES_PATH,
  caseSentence,
  casesOf,
  ruleName,
  statusName,
  statusTone,
} from '../../shared/alerts/cases';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import { action } from '../../shared/forms/form';
import { amountOf, type JournalRow, kindName, rowsOf, type Sheet } from '../../shared/records/tables';
import type { CaseAnswer } from '../../shared/vouchers/case-file';
import { caseTotals, type Step } from '../../shared/vouchers/case-words';
import CaseAsset from './CaseAsset.vue';
import { closeCase, handOver } from './decisions';
import { knownReasons, lacksReasons, saveReasons, takeReasons, withReasons } from './reasons';

const ASSETS_SHOWN = 5;
const { id } = defineProps<{ id: string }>();
const loaded = useLoad(() =>
  get<Sheet & CaseAnswer>(`${CASES_PATH}/${encodeURIComponent(id)}`, { lang: 'zh', deals: true }),
);
const found = computed(() => casesOf(loaded.data)[0]);
const answer = computed(() => loaded.data ?? { tables: [] });
const revealed = computed(() => withReasons(answer.value));
const { failure, attempt } = useAttempt();
const opening = computed(() => rowsOf<Step>(revealed.value, 'opening').at(0));
const trades = computed(() =>
  rowsOf<JournalRow>(loaded.data, rowsOf(loaded.data, 'journal').length ? 'journal' : 'trades'),
);
const totals = computed(() => (loaded.data ? caseTotals(loaded.data) : []));
const heading = computed(() => (opening.value ? t('引用的流水', 'Cited rows') : t('相关交易', 'Its trades')));
const save = async () => (await import('./saving')).saveCase(id);
const assets = computed(() => [...new Set(trades.value.flatMap((row) => row.asset ?? []))].slice(-ASSETS_SHOWN));
const powers = computed(() => rowsOf<Record<'close' | 'hand_over', string>>(loaded.data, 'powers')[0]);
const ownSectors = () => me.value?.roles.flatMap((role) => /^sector-authority\/(.+)/.exec(role)?.[1] ?? []) ?? [];

const actions = computed(() => {
  // The ledger knows a sector's authority only by the sector that the statement names.
  const sector = found.value.sector ?? ownSectors()[0] ?? trades.value.at(-1)?.sector ?? '';
  const reasons = knownReasons(answer.value);
  return [
    ...(powers.value.hand_over === 'yes' ? [handOver(found.value, sector, reasons)] : []),
    ...(powers.value.close === 'yes' && found.value.status !== 'closed'
      ? [closeCase(found.value, ownSectors().includes(sector) ? sector : (ownSectors()[0] ?? sector), reasons)]
      : []),
    ...(opensCases.value && hasRules5() ? [action(t('签署并保存案卷', 'Save the case file'), save)] : []),
    ...(reasons.length ? [action(t('保存理由文件', 'Save the reasons'), async () => saveReasons(reasons, id))] : []),
  ];
});

const beats = computed(() => {
  const { time, status, holders } = found.value;
  const story: (Beat & { names?: string[] })[] = [{ title: t('系统发出预警', 'The alert was raised'), ms: time }];
  if (opening.value)
    story[0] = {
      title: t('已立案，经办单位', 'Opened by'),
      ms: time,
      party: opening.value.signer,
      quote: reasonText(opening.value.reason),
    };
  for (const { time: ms, signer: party, addressees, reason } of rowsOf<Step>(revealed.value, 'steps')) {
    const title = addressees ? t('已移交，经办单位', 'Handed over by') : t('已结案，经办单位', 'Closed by');
    story.push({ title, ms, party, quote: reasonText(reason), names: addressees });
  }
  if (status === 'open')
    story.push({ state: 'now', title: t('核查后结案或移交', 'Look into it, then close it or hand it over') });
  for (const party of holders ?? [])
    story.push({ state: 'now', party, title: t('调查处理', 'Investigate and decide') });
  return story;
});
</script>

<template>
  <div>
    <p class="eyebrow">
      <a :href="link('alert')">{{ t('交易预警', 'Alerts') }}</a>
    </p>
    <div class="row title">
      <h1>{{ found ? ruleName(found.rule) : t('交易预警', 'Alert') }}</h1>
      <span v-if="found" class="badge" :class="statusTone(found.status)">{{ statusName(found.status) }}</span>
    </div>
    <p v-if="found" class="lead title">{{ caseSentence(found) }}</p>
  </div>
  <LoadState :of="loaded">
    <div v-if="found" class="split">
      <div class="stack">
        <section class="card" :aria-label="t('办理经过', 'The case so far')">
          <h2>{{ t('办理经过', 'The case so far') }}</h2>
          <StoryLine v-slot="{ beat }" :beats="beats">
            <p v-if="beat.names" class="muted">
              {{ t('接收部门：', 'To: ') }}<bdi translate="no">{{ beat.names.map(partyName).join(t('、', ', ')) }}</bdi>
            </p>
          </StoryLine>
          <div v-if="lacksReasons(answer)" class="stack reasons no-print">
            <FileDrop :label="t('理由文件', 'File of reasons')" @file="attempt(() => takeReasons($event, answer))">
              {{
                t(
                  '请向经办单位索取，然后在此打开。文件不会上传。',
                  'Ask that office for its file, and open it here. It is not uploaded.',
                )
              }}
            </FileDrop>
            <NoticeBar v-if="failure" kind="bad" :title="failure" />
          </div>
          <ActionButtons v-if="actions.length" class="decide" :actions="actions" />
        </section>
        <section v-if="!found.day" class="card">
          <h2>{{ heading }}</h2>
          <p v-for="line in totals" :key="line">{{ line }}</p>
          <p v-if="found.rows.length > trades.length" class="muted">
            {{
              t(
                `共 ${count(found.rows.length)} 笔，以下为最近 ${trades.length} 笔。`,
                `These are the newest ${trades.length} of ${count(found.rows.length)}.`,
              )
            }}
          </p>
          <ol :aria-label="heading">
            <li v-for="row in trades" :key="row.id" class="page-head">
              <div>
                <template v-if="row.seller && row.buyer"
                  ><PartyName :id="row.seller" /> → <PartyName :id="row.buyer"
                /></template>
                <PartyName v-else :id="row.sender" />
                <small class="muted"
                  >{{ kindName(row.kind) }}<template v-if="row.asset"> · <AssetName :code="row.asset" /></template
                ></small>
              </div>
              <div class="num">
                <strong>{{ amountOf(row) }}</strong>
                <small class="muted">
                  <a
                    v-if="powers.hand_over === 'yes' && row.currency"
                    :href="link('market', '', { day: 'all', asset: row.asset, row: row.id })"
                    >{{ dateTime(row.time) }}</a
                  >
                  <template v-else>{{ dateTime(row.time) }}</template>
                </small>
              </div>
            </li>
          </ol>
        </section>
      </div>
      <div class="stack">
        <section v-if="!found.day" class="card stack" :aria-label="t('涉及资产', 'Assets concerned')">
          <h2>{{ t('涉及资产', 'Assets concerned') }}</h2>
          <CaseAsset v-for="code in assets" :key="code" :code="code" />
        </section>
        <section class="card">
          <h2>{{ t('预警依据', 'What was found') }}</h2>
          <dl class="facts">
            <template v-for="(amount, index) in [found.amount, found.compared]" :key="index">
              <template v-if="found.currency && amount && amountNames(found.rule)[index]">
                <dt>{{ amountNames(found.rule)[index] }}</dt>
                <dd>{{ money(amount, found.currency) }}</dd>
              </template>
            </template>
            <template v-if="found.party">
              <dt>{{ t('涉及主体', 'Party concerned') }}</dt>
              <dd><PartyName :id="found.party" /></dd>
            </template>
            <template v-if="found.day">
              <dt>{{ t('对账日', 'Day') }}</dt>
              <dd>
                <a :href="link('bank', 'days', { currency: found.currency })">{{ found.day }}</a>
              </dd>
            </template>
            <template v-if="found.sector">
              <dt>{{ t('行业', 'Sector') }}</dt>
              <dd>{{ sectorName(found.sector) }}</dd>
            </template>
            <dt>{{ opening ? t('案件编号', 'Case id') : t('预警编号', 'Alert number') }}</dt>
            <dd class="code">{{ id }}</dd>
          </dl>
        </section>
      </div>
    </div>
  </LoadState>
  <ActionDialog />
</template>

<style scoped>
.title {
  margin-top: 2px;
}
.reasons {
  margin-top: 16px;
}
.decide {
  justify-content: flex-start;
  margin-top: 16px;
}
ol[aria-label] {
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  padding: 10px 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
li > .num {
  margin-left: auto;
}
li small {
  display: block;
}
</style>
