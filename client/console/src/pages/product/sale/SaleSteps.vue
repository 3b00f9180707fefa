<!-- Whether a product is in review or on sale, or what its seller must do. The ledger's steps are folded below. -->
<script setup lang="ts">
import { computed } from 'vue';
import {
  dateTime,
  duration,
  explain,
  FormLinks,
  hasRules6,
  link,
  may,
  money,
  NoticeBar,
  PartyName,
  percent,
  PowerNotice,
  StoryLine,
  t,
  text,
  visible,
} from '../../../frame';
import { withoutJargon } from '../../../frame/prose';
import CopyNotice from '../../../shared/assets/CopyNotice.vue';
import OfficerNotice from '../../../shared/assets/OfficerNotice.vue';
import StopList from '../../../shared/assets/StopList.vue';
import ActionButtons from '../../../shared/forms/ActionButtons.vue';
import { action } from '../../../shared/forms/form';
import { endEntrusting } from '../../../shared/provision/entrusting';
import ProvisionFacts from '../../../shared/provision/ProvisionFacts.vue';
import { myId } from '../../../shared/records/records';
import { editDescription } from '../../../shared/registration/revision';
import {
  endedListingText,
  isMyTurn,
  isPartOfListing,
  isPartOfProvision,
  isPlain,
  saleState,
  stepTitle,
  type Step,
} from '../../../shared/selling/way';
import { provisionForm, withdrawDataset } from '../provision/actions';
import { cancellingMoves, listingMoves, urgingMoves } from './moves';
import { listActions, processingMoves, stepActions, type Progress } from './steps';

const STATES = { done: 'done', ready: 'now', waiting: 'later', later: 'later', blocked: 'failed' } as const;

const { progress } = defineProps<{ progress: Progress }>();
const way = computed(() => progress.way);
const plan = computed(() => progress.plan);
const state = computed(() => saleState(way.value));
const undeliverable = computed(() => way.value.steps.find((one) => one.step === 'serve' && one.state === 'blocked'));
const provisionMoves = computed(() => {
  const { code, provision, owners, listing } = way.value;
  if (!hasRules6() || !owners.includes(myId())) return [];
  const entrusting = provision?.entrusting && {
    ...provision.entrusting,
    platform: provision.entrusting.successor ?? provision.entrusting.platform,
  };
  const open = () => provisionForm(progress.entry, provision && { ...provision, entrusting });
  if (provision)
    return [
      action(t('修改条件', 'Change the terms'), open),
      editDescription(code),
      entrusting ? endEntrusting([code]) : withdrawDataset(provision.statement),
    ];
  if (listing || plan.value) return [];
  return [
    action(t('开放或共享', 'Provide it without a price'), open),
    action(t('授权运营', 'Entrust it to a platform'), () => provisionForm(progress.entry, undefined, true)),
  ];
});
const moves = computed(() => [...listingMoves(progress), ...urgingMoves(progress), ...provisionMoves.value]);
const refusalReason = ({ refusal }: Step) =>
  refusal?.code === 'PROVISION_REFUSED' && visible(refusal.facts?.find(({ name }) => name === 'reason')?.value ?? '');
/** The long form, with a split and an end of the seller's own choice. */
const ownListing = computed(() => {
  if (way.value.on_sale)
    return listActions(progress).map(({ open }) => action(t('新增挂牌', 'Add another listing'), open));
  const offer = way.value.steps.find(({ step }) => step === 'offer');
  if (!offer || (!isPlain(way.value) && state.value.steps.includes(offer))) return [];
  return stepActions(progress, offer).map(({ label, open }) => action(label, open));
});
/** Beside Put it on sale, the long form would look like a second thing to do. */
const foldsOwnListing = computed(() => moves.value.some(({ primary }) => primary));
/** Whoever has just withdrawn a dataset has no task to sell it. */
const foldedSteps = computed(() =>
  state.value.name === 'withdrawn' ? state.value.steps.filter((step) => step.state !== 'blocked') : [],
);
const shownSteps = computed(() => state.value.steps.filter((step) => !foldedSteps.value.includes(step)));
const folded = computed(() => [
  ...foldedSteps.value.flatMap((step) => stepActions(progress, step)),
  ...(foldsOwnListing.value ? ownListing.value : []),
  ...processingMoves(progress),
  ...cancellingMoves(progress),
]);

function sentenceOf(step: Step): string {
  if (step.state === 'blocked' && step.step !== 'entrust-again') return explain(step.refusal?.code ?? '');
  if (isPartOfListing(way.value, step) && way.value.last_listing) return endedListingText();
  if (isPartOfListing(way.value, step))
    return t(
      '审核已通过。签署后由交易中心核准，即可开始销售。',
      'The review is over. Sign, and the sale begins once the exchange approves.',
    );
  if (step.step === 'grant' && isPlain(way.value))
    return t(
      '请签署由贵方经营该产品，以便脱敏机构确认。',
      'Sign that you operate this product, so that the provider can confirm it.',
    );
  if (way.value.provision?.entrusting && isPartOfProvision(way.value, step))
    return t(
      '签署后，平台公司即可取得各版原始文件并开发产品。',
      'Once you sign, the platform can fetch every edition and make products from it.',
    );
  if (isPartOfProvision(way.value, step) && isMyTurn(step))
    return t(
      '请签署确认按原样提供该文件，经主管部门批准后即可获取。',
      'Sign that the file is provided as it is. It can be obtained once the authority approves.',
    );
  const from = dateTime(step.not_before_ms);
  const wait = step.state === 'waiting' ? t(`自 ${from} 起可以办理。`, ` This can happen from ${from}.`) : '';
  return withoutJargon(text(step.sentence)) + wait;
}

// Some steps can be taken out of turn, and the line still reads from the past to the future.
const rankOf = ({ state }: Step) => ({ done: 0, ready: 1, waiting: 1, later: 2, blocked: 2 })[state];
const beats = computed(() =>
  way.value.steps
    .filter(({ step }) => step !== 'serve')
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map((step) => ({ title: stepTitle(step), state: STATES[step.state] })),
);
</script>

<template>
  <section class="card stack" data-test="sale" :data-state="state.name">
    <h2>
      {{
        way.provision || state.name === 'withdrawn'
          ? t('提供状态', 'State of the provision')
          : t('销售状态', 'State of the sale')
      }}
    </h2>
    <NoticeBar :kind="state.tone" :title="state.title">
      <a v-if="state.name === 'on-sale'" :href="link('product', way.listing)">{{
        t('查看商品页、调整价格或更新文件', 'See the offer, change its price or update its file')
      }}</a>
      <a v-if="state.name === 'provided'" :href="link('product', way.code, { tab: 'dataset' })">{{
        t('查看数据页面', 'See the dataset’s page')
      }}</a>
      <a v-if="state.name === 'entrusted'" :href="link('product', way.code, { tab: 'customers' })">{{
        t('查看衍生产品与收益', 'See its products and your income')
      }}</a>
      <p v-if="way.desensitising?.status === 'refused'">
        {{ t('脱敏机构已拒绝：', 'The provider has declined: ')
        }}<q translate="no">{{ visible(way.desensitising.reason ?? '') }}</q>
      </p>
      <div v-for="(step, index) in shownSteps" :key="index">
        <p>
          {{ sentenceOf(step) }}
          <q v-if="refusalReason(step)" translate="no">{{ refusalReason(step) }}</q>
          <PartyName v-if="state.name === 'review' && step.by.length === 1" :id="step.by[0]" />
        </p>
        <FormLinks v-if="step.step === 'statement'" :would-pass="step.refusal?.would_pass ?? []" />
        <template v-else-if="!isPartOfListing(way, step)">
          <ActionButtons v-if="stepActions(progress, step).length" :actions="stepActions(progress, step)" />
          <details v-else-if="isMyTurn(step)">
            <summary>{{ t('供管理员参考', 'For your administrator') }}</summary>
            <code>{{ step.command }}</code>
          </details>
        </template>
      </div>
      <p v-if="state.name === 'to-do' && way.provision?.entrusting?.status === 'pending'">
        <a :href="link('products', 'entrusted')">{{
          t('有多份数据的，可一次签署', 'Sign for all your datasets at once')
        }}</a>
      </p>
      <StopList v-if="state.tone === 'bad'" :stops="progress.entry.stops" />
    </NoticeBar>
    <NoticeBar v-if="undeliverable" kind="warn" :title="t('该文件目前不能交付', 'This file cannot be delivered now')">
      {{ sentenceOf(undeliverable) }}
    </NoticeBar>
    <CopyNotice :code="way.code" :copy="progress.entry.copy" />
    <OfficerNotice :code="way.code" :officer="progress.entry.officer_must_sign" />
    <p v-if="!way.listing && way.last_listing">
      <a :href="link('product', way.last_listing.id, { earlier: 1, tab: 'customers' })">{{
        t('查看上一次挂牌为何结束', 'See why the last listing ended')
      }}</a>
    </p>
    <dl v-if="way.provision" class="facts"><ProvisionFacts :of="way.provision" /></dl>
    <template v-else-if="plan">
      <dl class="facts" data-test="terms">
        <dt>{{ t('价格', 'Price') }}</dt>
        <dd>{{ money(plan.price) }}</dd>
        <dt>{{ t('买方使用期', 'Licence term') }}</dt>
        <dd>{{ duration(plan.termMs) }}</dd>
        <template v-for="(share, owner) in way.dues" :key="owner">
          <dt><PartyName :id="String(owner)" /></dt>
          <dd>{{ t(`分成 ${percent(share)}`, `gets ${percent(share)}`) }}</dd>
        </template>
        <template v-if="plan.vat">
          <dt>{{ plan.vat.included === false ? t('增值税（另收）', 'VAT, on top') : t('增值税', 'VAT') }}</dt>
          <dd>{{ plan.vat.exempt ? t('免税', 'Exempt') : percent(plan.vat.rate) }}</dd>
        </template>
      </dl>
      <p class="muted">
        {{
          plan.isLocal
            ? t(
                '这些条件目前只保存在本浏览器中，同事须重新填写。',
                'Only this browser has these terms now. A colleague would enter them again.',
              )
            : t(
                '这些条件已为本单位保存，有销售权限的同事均可接着办理。',
                'These terms are saved for your company, so any colleague who sells can go on.',
              )
        }}
      </p>
    </template>
    <ActionButtons v-if="may('sell')" :actions="foldsOwnListing ? moves : [...moves, ...ownListing]" />
    <PowerNotice v-else-if="moves.length" power="sell" />
    <details v-if="may('sell') && folded.length">
      <summary>{{ t('更多选项', 'More options') }}</summary>
      <ActionButtons :actions="folded" />
    </details>
    <details>
      <summary>{{ t('账本记录的各环节', 'The steps that the ledger records') }}</summary>
      <StoryLine :beats="beats" />
    </details>
  </section>
</template>

<style scoped>
.facts {
  margin-top: 16px;
}
</style>
