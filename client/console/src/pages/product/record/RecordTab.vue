<script setup lang="ts">
// What the register says of a product, and the files that an office judges.
import type { api } from '@sanquan/client';
import { computed, defineAsyncComponent, watch } from 'vue';
import {
  FieldList,
  LoadState,
  NoticeBar,
  date,
  get,
  hasRules4,
  link,
  me,
  revision,
  sectorName,
  t,
  text,
  useLoad,
  visible,
  word,
} from '../../../frame';
import { hasRules5 } from '../../../frame/state';
import CopyNotice from '../../../shared/assets/CopyNotice.vue';
import { fieldsOf } from '../../../shared/assets/field-keywords';
import FreezeButton from '../../../shared/assets/FreezeButton.vue';
import OfficerNotice from '../../../shared/assets/OfficerNotice.vue';
import OwnerList from '../../../shared/assets/OwnerList.vue';
import RecordStops from '../../../shared/assets/RecordStops.vue';
import { toneOf } from '../../../shared/assets/tone';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import AssetInspection from '../../../shared/inspection/AssetInspection.vue';
import StatedRoutes from './StatedRoutes.vue';
import OfferLink from '../../../shared/listings/OfferLink.vue';
import { useOffers } from '../../../shared/listings/offers';
import { editDescription } from '../../../shared/registration/revision';
import FileRequests from '../../../shared/reviews/FileRequests.vue';
import VoucherButton from '../../../shared/vouchers/VoucherButton.vue';
import AssetAlerts from './AssetAlerts.vue';
import OwnersFile from './OwnersFile.vue';
import StopNotice from './StopNotice.vue';

// The page need not wait for the cryptography of the editions' downloads.
const EditionList = defineAsyncComponent(() => import('../../../shared/editions/EditionList.vue'));
const ReviewCard = defineAsyncComponent(() => import('./ReviewCard.vue'));
const props = defineProps<{ code: string }>();
const path = `/v1/assets/${encodeURIComponent(props.code)}`;
const loaded = useLoad(() => get<api.Asset>(path), { live: true });
const shown = computed(() => loaded.data);
const offersOf = useOffers(() => [props.code]);
const licence = computed(() => shown.value?.details?.license_name || shown.value?.dataset.dataset?.license);
const fields = computed(() => fieldsOf(shown.value?.dataset.dataset?.keywords));
const isMine = computed(() => shown.value?.asset.owners.some((one) => one.organisation === me.value?.id));

/** The red bar has the asset's own stops, and an owner makes the first appeal about an edition in that edition's row. */
function isShownNowhereElse({ stop, appeal, decision }: api.Stop): boolean {
  if (stop.startsWith(`edition/${props.code}/`)) return !isMine.value || !!appeal || !!decision;
  return !stop.startsWith('statement/') && !shown.value?.stops?.some((one) => one.stop === stop);
}

// Only the state is read at every block. When it changes, the other parts must not contradict it.
watch(
  () => shown.value?.effective_status,
  (_, before) => before && revision.value++,
);
</script>

<template>
  <LoadState :of="loaded">
    <div v-if="shown" class="stack">
      <StopNotice :shown="shown" />
      <RecordStops v-if="hasRules5()" :subject="`asset/${code}`" :only="isShownNowhereElse" />
      <AssetAlerts :code="code" />
      <CopyNotice :code="code" :copy="shown.copy" />
      <OfficerNotice :code="code" :officer="shown.officer_must_sign" />
      <FileRequests v-if="isMine" :asset="code" />
      <NoticeBar v-if="shown.gone" kind="warn">{{
        t(
          '来源目录已不再收录该数据集，其权利与历史记录仍然保留。',
          'This dataset is gone from its catalogue. Its rights and history remain.',
        )
      }}</NoticeBar>
      <section class="card">
        <p v-if="text(shown.details?.description)" class="description" translate="no" tabindex="0">
          {{ text(shown.details?.description) }}
        </p>
        <dl class="summary">
          <div>
            <dt>{{ t('当前状态', 'State now') }}</dt>
            <dd>
              <span class="badge" :class="toneOf(shown.effective_status)">{{ word(shown.effective_status) }}</span>
            </dd>
          </div>
          <div>
            <dt>{{ t('所有权人', 'Owners') }}</dt>
            <dd><OwnerList :owners="shown.asset.owners" /></dd>
          </div>
          <div>
            <dt>{{ t('资产编码', 'Asset code') }}</dt>
            <dd class="code">{{ code }}</dd>
          </div>
          <div>
            <dt>{{ t('行业', 'Sector') }}</dt>
            <dd>{{ sectorName(shown.sector) }}</dd>
          </div>
          <div>
            <dt>{{ t('分级', 'Level') }}</dt>
            <dd>{{ word(shown.asset.level) }}</dd>
          </div>
          <div>
            <dt>{{ t('阶段', 'Stage') }}</dt>
            <dd>{{ word(shown.asset.stage) }}</dd>
          </div>
          <div v-if="licence">
            <dt>{{ t('许可协议', 'Licence') }}</dt>
            <dd translate="no">{{ licence }}</dd>
          </div>
          <div v-if="shown.channel">
            <dt>{{ t('流通渠道', 'Channel') }}</dt>
            <dd>{{ word(shown.channel) }}</dd>
          </div>
          <div v-if="Number(shown.asset.certificate_until_ms)">
            <dt>{{ t('证书有效期至', 'Certified until') }}</dt>
            <dd>{{ date(shown.asset.certificate_until_ms) }}</dd>
          </div>
          <div v-if="fields.length" data-test="fields">
            <dt>{{ t('字段', 'Fields') }}</dt>
            <dd translate="no">{{ fields.map((field) => visible(field)).join(t('、', ', ')) }}</dd>
          </div>
        </dl>
        <p class="row no-print">
          <OfferLink :offers="offersOf(code)">{{ t('购买许可：', 'Buy a licence:') }}</OfferLink>
          <a :href="link('market', '', { day: 'all', asset: code })">{{ t('全部交易', 'All trades') }}</a>
          <a :href="link('product', code, { tab: 'customers' })">{{ t('持有方与收益', 'Holders and income') }}</a>
        </p>
        <ActionButtons :actions="isMine && toneOf(shown.effective_status) !== 'bad' ? [editDescription(code)] : []">
          <VoucherButton :record="`asset/${code}`">{{ t('下载权属凭证', 'Ownership voucher') }}</VoucherButton>
          <FreezeButton :shown="shown" />
        </ActionButtons>
        <details>
          <summary>{{ t('完整登记信息', 'Full registration') }}</summary>
          <FieldList :fields="{ ...shown.dataset.dataset, ...shown.asset }" />
          <FieldList :fields="shown.details" />
        </details>
      </section>
      <StatedRoutes v-if="shown.api_routes" :routes="shown.api_routes" />
      <AssetInspection v-if="me" :code="code" :asset="shown.asset" :is-office="!isMine && !!shown.review" />
      <ReviewCard v-if="shown.review" :shown="shown" />
      <EditionList v-if="hasRules4()" :asset="code" :owners="shown.asset.owners" />
      <OwnersFile v-if="isMine" :code="code" />
    </div>
  </LoadState>
</template>

<style scoped>
.summary {
  display: flex;
  flex-wrap: wrap;
  gap: 12px 36px;
  margin: 0 0 12px;
}
.description {
  max-height: 12em;
  margin: 0 0 16px;
  overflow-y: auto;
  white-space: pre-line;
}
details {
  margin-top: 10px;
}
dt {
  color: var(--muted);
  font-size: 13px;
}
dd {
  margin: 0;
  overflow-wrap: anywhere;
}
</style>
