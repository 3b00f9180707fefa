<script setup lang="ts">
// Answers "who could use it on 3 May?", with a voucher for each record that the answer rests on.
import type { api } from '@sanquan/client';
import { computed, ref } from 'vue';
import {
  LoadState,
  NoticeBar,
  PartyName,
  count,
  date,
  dateTime,
  explain,
  isoDay,
  link,
  percent,
  t,
  useLoad,
  word,
  zone,
} from '../../../frame';
import { ElButton } from '../../../frame/widgets';
import VoucherButton from '../../../shared/vouchers/VoucherButton.vue';
import { changeSince, endOf, loadRights } from './rights';

const props = defineProps<{ code: string }>();
const day = ref('');
const time = ref('23:59:59');
const pages = ref(2);
const answer = useLoad(async () => {
  // A year that is still being typed is not a question yet.
  const asked =
    day.value >= '2000' ? Date.parse(`${day.value}T${time.value || '23:59:59'}${zone.value}`) + 999 : Infinity;
  const isPast = asked < Date.now();
  const rights = await loadRights(props.code, isPast ? new Date(asked).toISOString() : '', pages.value);
  return { rights, askedMs: isPast ? asked : Date.now() };
});
const rights = computed(() => answer.data?.rights);

function verdictOf(held: api.Grant): { tone: string; label: string; why?: string } {
  const change = changeSince(held, Number(rights.value?.stamp.time_ms), answer.data?.askedMs ?? 0);
  if (change === 'began') return { tone: 'warn', label: t('期限已开始', 'Term has begun') };
  if (change === 'ended') return { tone: 'bad', label: t('期限已届满', 'Term has ended') };
  const stop = [held.state, rights.value?.state, held.blocked_by].find((state) => state !== 'OK');
  if (!stop) return { tone: 'good', label: t('有效', 'In force') };
  return { tone: 'bad', label: t('不可行使', 'Not usable'), why: stop === rights.value?.state ? '' : explain(stop) };
}

const grants = computed(() => rights.value?.grants.map((held) => ({ ...held, ...verdictOf(held), end: endOf(held) })));
</script>

<template>
  <section class="card" :aria-label="t('谁有权使用', 'Who may use it')">
    <div class="page-head">
      <h2>{{ t('谁有权使用', 'Who may use it') }}</h2>
      <div class="row">
        <label
          >{{ t('查询日期', 'On this day') }} <input v-model="day" type="date" class="button" :max="isoDay(Date.now())"
        /></label>
        <template v-if="day">
          <input v-model="time" type="time" class="button" step="1" :aria-label="t('时刻', 'Time of day')" />
          <ElButton class="no-print" @click="day = ''">{{ t('现在', 'Now') }}</ElButton>
        </template>
      </div>
    </div>
    <LoadState :of="answer">
      <template v-if="rights">
        <NoticeBar v-if="rights.state !== 'OK'" kind="warn" :title="explain(rights.state)" />
        <div class="scroll" tabindex="0">
          <table class="table">
            <thead>
              <tr>
                <th>{{ t('权利人', 'Holder') }}</th>
                <th>{{ t('状态', 'State') }}</th>
                <th>{{ t('权利', 'Right') }}</th>
                <th>{{ t('期限', 'Term') }}</th>
                <th class="no-print">{{ t('凭证', 'Voucher') }}</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="owner in rights.owners" :key="owner.organisation">
                <td><PartyName :id="owner.organisation" /></td>
                <td>
                  <span class="badge">{{ t('所有权人', 'Owner') }}</span>
                </td>
                <td>{{ word('OWNERSHIP') }} {{ percent(owner.basis_points) }}</td>
                <td>–</td>
                <td class="no-print">
                  <VoucherButton link :record="`asset/${code}`" :at="rights.at">{{
                    t('下载', 'Download')
                  }}</VoucherButton>
                </td>
              </tr>
              <tr v-for="{ id, grant, tone, label, why, end } in grants" :key="id">
                <td>
                  <PartyName :id="grant.holder" />
                  <div class="muted">{{ t('授权方：', 'from ') }}<PartyName :id="grant.grantor" /></div>
                </td>
                <td>
                  <span class="badge" :class="tone">{{ label }}</span>
                  <div class="muted">{{ why }}</div>
                </td>
                <td>
                  <a :href="link('record', `grant/${id}`)">{{ word(grant.right) }}</a
                  >{{ grant.exclusive ? t('（独占）', ' (exclusive)') : '' }}
                  <div class="muted">{{ grant.actions?.map((action) => word(action)).join(t('、', ', ')) }}</div>
                </td>
                <td>
                  {{ date(grant.valid_from_ms) }} – {{ date(end) }}
                  <div v-if="Number(grant.revoked_ms)" class="muted">
                    {{ t('撤销于', 'revoked on') }} {{ dateTime(Number(grant.revoked_ms)) }}
                  </div>
                </td>
                <td class="no-print">
                  <VoucherButton link :record="`grant/${id}`" :at="rights.at">{{
                    t('下载', 'Download')
                  }}</VoucherButton>
                </td>
              </tr>
            </tbody>
          </table>
        </div>
        <p v-if="rights.next_cursor">
          <ElButton :loading="answer.loading" @click="pages *= 2">{{
            t('显示更早的授权', 'Show older grants')
          }}</ElButton>
        </p>
        <p class="muted">
          {{ t('截至账本序号', 'As of height') }} {{ count(rights.at) }} · {{ dateTime(rights.stamp.time_ms) }}
          {{
            rights.proof_keys.length ? '' : t('· 仅显示与您有关的授权。', '· You see only the grants that name you.')
          }}
        </p>
        <details v-if="rights.proof_keys.length" class="no-print">
          <summary>{{ t('此结果依据的全部记录', 'All records behind this answer') }}</summary>
          <p class="muted">
            {{
              t(
                '每份凭证证明一条记录存在或不存在，但不能证明节点已列出全部记录。',
                'Each voucher proves one record or its absence. They do not prove that the node listed every record.',
              )
            }}
          </p>
          <div class="scroll">
            <div v-for="key in rights.proof_keys" :key="key">
              <VoucherButton link :record="key" :at="rights.at">{{ key }}</VoucherButton>
            </div>
          </div>
        </details>
      </template>
      <p v-else>{{ t('当时该资产尚未登记。', 'The asset was not registered yet at that time.') }}</p>
    </LoadState>
  </section>
</template>

<style scoped>
.scroll,
.notice {
  margin: 8px 0;
}
@media screen {
  table {
    min-width: 720px;
  }
}
</style>
