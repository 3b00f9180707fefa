<script setup lang="ts">
// Those who hold a right to one asset, and what they gave for it.
import type { api } from '@sanquan/client';
import { AssetName, PartyName, date, percent, t } from '../../frame';
import { barText } from '../assets/bar';
import OwnerList from '../assets/OwnerList.vue';
import ActionButtons from '../forms/ActionButtons.vue';
import SomeOf from '../lists/SomeOf.vue';
import { proofAction } from './proof-form';
import { basisText } from './words';

defineProps<{ asset: api.TracedAsset }>();
</script>

<template>
  <div class="row">
    <h3><AssetName :code="asset.code" /></h3>
    <span class="muted">{{ t('所有权人', 'owned by') }}</span>
    <OwnerList :owners="asset.owners" />
  </div>
  <SomeOf v-if="asset.holders.length" v-slot="{ shown }" :items="asset.holders">
    <div class="scroll" tabindex="0">
      <table class="table">
        <thead>
          <tr>
            <th>{{ t('持有方', 'Holder') }}</th>
            <th>{{ t('取得方式', 'How') }}</th>
            <th>{{ t('最新一期', 'Newest edition') }}</th>
            <th>{{ t('有效期至', 'Until') }}</th>
            <th class="no-print">{{ t('使用权证明', 'Proof of a right') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="one in shown" :key="one.grant">
            <td><PartyName :id="one.holder" /></td>
            <td>
              <span class="badge" :class="{ warn: ['free', 'refunded'].includes(one.basis) }">{{
                one.entrusted ? t('授权运营', 'Entrusted') : basisText(one.basis)
              }}</span>
              {{
                one.owners_basis_points
                  ? t(`应分成 ${percent(one.owners_basis_points)}`, `owes ${percent(one.owners_basis_points)}`)
                  : ''
              }}
            </td>
            <td v-if="one.fetched_editions?.length">
              {{ t(`已取得第 ${one.fetched_editions.join('、')} 版`, `Fetched: ${one.fetched_editions.join(', ')}`) }}
            </td>
            <td v-else>{{ one.newest_edition ?? '–' }}</td>
            <td>
              <div v-if="one.blocked_by" class="muted">{{ barText(one.blocked_by) }}</div>
              <template v-else>{{ date(one.until_ms) }}</template>
            </td>
            <td class="no-print"><ActionButtons :actions="[proofAction(asset.code, one.holder)]" /></td>
          </tr>
        </tbody>
      </table>
    </div>
  </SomeOf>
  <p v-if="asset.holders_hidden" class="muted">
    {{ t('其他持有方的情况对贵方不可见。', 'Whether others hold it is hidden from you.') }}
  </p>
  <p v-else-if="asset.holders_left_off" class="muted">{{ t('更早的授权未列出。', 'Older rights are left out.') }}</p>
  <p v-else-if="!asset.holders.length" class="muted">
    {{ t('除所有权人外，无人持有其权利。', 'Only its owners hold a right to it.') }}
  </p>
  <p v-if="asset.open">
    {{ t('该资产为开放数据，他人无需许可即可获取。', 'It is open data, so others can fetch it without a licence.') }}
  </p>
  <div v-if="asset.deletions" data-test="deletions">
    <p>
      {{
        t(
          '有个人撤回了同意，以下持有方须删除副本：',
          'Consent was withdrawn, so these holders must delete their copies:',
        )
      }}
    </p>
    <SomeOf v-slot="{ shown }" :items="asset.deletions">
      <p v-for="one in shown" :key="one.holder" class="desk-facts">
        <PartyName :id="one.holder" />
        <span v-if="one.confirmed_ms" class="badge good"
          >{{ t('已确认', 'Confirmed') }} {{ date(one.confirmed_ms) }}</span
        >
        <span v-else class="badge warn"
          >{{ t('尚未确认，截止', 'Not yet confirmed, due') }} {{ date(one.due_ms) }}</span
        >
      </p>
    </SomeOf>
  </div>
  <ActionButtons :actions="[proofAction(asset.code)]" />
</template>

<style scoped>
.row {
  margin: 16px 0 4px;
}
h3 {
  margin: 0;
}
table {
  min-width: 680px;
  table-layout: fixed;
}
.scroll + .desk-actions {
  margin-top: 12px;
}
</style>
