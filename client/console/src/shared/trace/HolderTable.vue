<script setup lang="ts">
// Each party that has one asset's data, with its files and its present right.
import type { api } from '@sanquan/client';
import { AssetName, PartyName, date, percent, t } from '../../frame';
import { barText } from '../assets/bar';
import OwnerList from '../assets/OwnerList.vue';
import ActionButtons from '../forms/ActionButtons.vue';
import SomeOf from '../lists/SomeOf.vue';
import { rightWords } from '../vouchers/right';
import { proofAction } from './proof-form';

const { asset } = defineProps<{ asset: api.TracedAsset }>();
const [SHORT_DIGITS, FILES_SHOWN, UNDECIDED] = [12, 3, 2 ** 64];

function owedText({ party }: api.TracedParty): string {
  const points = asset.holders.find((one) => one.holder === party && one.owners_basis_points)?.owners_basis_points;
  return points ? t(`应分成 ${percent(points)}`, `owes ${percent(points)}`) : '';
}

const filesOf = (one: api.TracedParty) =>
  (['delivered', 'available'] as const).flatMap((kind) =>
    [...one[kind]].reverse().map(({ fingerprint, edition }) => {
      const short = fingerprint.slice(0, SHORT_DIGITS);
      return {
        fingerprint,
        text: rightWords(`files_${kind}`, edition ? rightWords('files_edition', short, edition) : short),
      };
    }),
  );

function rightText({ code, basis, until_ms = '0' }: api.TracedParty): string {
  if (code === 'OK' && basis === 'OPEN') return rightWords('now_OPEN');
  if (code === 'EDITION_NOT_INCLUDED' && asset.content) return rightWords('now_other_file');
  const day = Number(until_ms) >= UNDECIDED ? rightWords('undecided') : date(until_ms);
  return rightWords(`now_${code}`, day) || barText(code);
}
</script>

<template>
  <div class="row">
    <h3><AssetName :code="asset.code" /></h3>
    <span class="muted">{{ t('所有权人', 'owned by') }}</span>
    <OwnerList :owners="asset.owners" />
  </div>
  <p v-if="asset.content && asset.parties?.length" class="muted" translate="no">
    {{ rightWords('files_exact', asset.content.slice(0, SHORT_DIGITS)) }}
  </p>
  <SomeOf v-if="asset.parties?.length" v-slot="{ shown }" :items="asset.parties">
    <div class="scroll" tabindex="0">
      <table class="table stacked">
        <thead>
          <tr>
            <th>{{ t('机构', 'Party') }}</th>
            <th>{{ t('取得方式', 'How') }}</th>
            <th>{{ t('文件', 'Files') }}</th>
            <th>{{ t('当前权利', 'Present right') }}</th>
            <th class="no-print">{{ t('使用权证明', 'Proof of a right') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="one in shown" :key="one.party">
            <td><PartyName :id="one.party" /></td>
            <td>
              <span
                v-for="how in one.how"
                :key="how"
                class="badge"
                :class="{ warn: ['free', 'refunded'].includes(how) }"
                >{{ rightWords(`how_${how}`) || how }}</span
              >
              {{ owedText(one) }}
            </td>
            <td v-if="filesOf(one).length" translate="no">
              <div v-for="file in filesOf(one).slice(0, FILES_SHOWN)" :key="file.fingerprint" :title="file.fingerprint">
                {{ file.text }}
              </div>
              <details v-if="filesOf(one).length > FILES_SHOWN">
                <summary>{{ t('更多文件', 'More files') }}</summary>
                <div v-for="file in filesOf(one).slice(FILES_SHOWN)" :key="file.fingerprint" :title="file.fingerprint">
                  {{ file.text }}
                </div>
                <div v-if="one.files_left_off">{{ t('另有更早的文件', 'and older files') }}</div>
              </details>
            </td>
            <td v-else :data-label="t('文件', 'Files')" class="muted">{{ rightWords('files_none') }}</td>
            <td :data-label="t('当前权利', 'Present right')">{{ rightText(one) }}</td>
            <td class="no-print"><ActionButtons :actions="[proofAction(asset, one.party)]" /></td>
          </tr>
        </tbody>
      </table>
    </div>
  </SomeOf>
  <p v-if="asset.parties?.some((one) => one.available.length)" class="muted">{{ rightWords('files_note') }}</p>
  <p v-if="asset.holders_hidden" class="muted">
    {{ t('其他持有方的情况对贵方不可见。', 'Whether others hold it is hidden from you.') }}
  </p>
  <p v-else-if="asset.parties_left_off || !asset.parties" class="muted">
    {{ t('所列机构可能不全。', 'Some parties may be missing.') }}
  </p>
  <p v-else-if="!asset.parties.length" class="muted">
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
      <p v-for="one in shown" :key="one.holder" class="ui-facts">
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
  <ActionButtons :actions="[proofAction(asset)]" />
</template>

<style scoped>
.row {
  margin: 16px 0 4px;
}
h3 {
  margin: 0;
}
.badge + .badge {
  margin-left: 4px;
}
.scroll + .ui-actions {
  margin-top: 12px;
}
</style>
