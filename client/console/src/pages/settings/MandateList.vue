<!-- The mandates that the reader has given to exchanges. -->
<script setup lang="ts">
import { AssetName, date, link, LoadState, may, money, PartyName, t, useLoad } from '../../frame';
import { loadParameter } from '../../frame/parameters';
import { loadMandates, mandateToBuy, mandateToSell, revokeMandate, type Mandate } from '../../shared/accounts/mandates';
import ActionButtons from '../../shared/forms/ActionButtons.vue';

const mandates = useLoad(loadMandates);
// Rules version 1 lacks the parameter.
const mustNameAssets = useLoad(() => loadParameter('mandate.limits_required').catch(() => 0));

function title({ terms }: Mandate): string {
  if (terms.may_buy && terms.may_sell) return t('委托买卖', 'To buy and sell');
  return terms.may_buy ? t('委托买入', 'To buy') : t('委托卖出', 'To sell');
}

function limits({ terms, budget }: Mandate): string {
  const [lowest, highest, until] = [money(terms.price_min), money(terms.price_max), date(terms.valid_until_ms)];
  return [
    terms.price_min
      ? t(`每笔 ${lowest} 至 ${highest}`, `${lowest} to ${highest} a sale`)
      : t(`每笔至多 ${highest}`, `Up to ${highest} a sale`),
    budget &&
      t(
        `总额 ${money(budget.total)}，尚余 ${money(budget.left)}`,
        `${money(budget.left)} left of ${money(budget.total)}`,
      ),
    t(`有效期至 ${until}`, `until ${until}`),
  ]
    .filter(Boolean)
    .join(' · ');
}
</script>

<template>
  <section class="card stack">
    <h2>{{ t('交易委托', 'Mandates') }}</h2>
    <p class="muted">
      {{
        t(
          '委托交易中心在限额内代为买卖数据资产的所有权。针对单项资产的委托，请在该资产的页面办理。',
          "An exchange can buy or sell the ownership of assets for you, within your limits. To give a mandate for one asset, open that asset's page.",
        )
      }}
    </p>
    <LoadState :of="mandates">
      <div v-for="mandate in mandates.data" :key="mandate.id" class="account-line">
        <div>
          <strong>{{ title(mandate) }}</strong> · <PartyName :id="mandate.terms.broker" />
          <p class="row">
            <AssetName v-for="code in mandate.terms.assets" :key="code" :code="code" />
            <span v-if="!mandate.terms.assets.length">{{ t('不限资产', 'Any asset') }}</span>
          </p>
          <p class="muted">{{ limits(mandate) }}</p>
        </div>
        <ActionButtons v-if="may('administer')" :actions="[revokeMandate(mandate.id)]" />
      </div>
    </LoadState>
    <ActionButtons
      v-if="may('administer')"
      :actions="mustNameAssets.data ? [mandateToSell()] : [mandateToBuy(), mandateToSell()]"
    >
      <a :href="link('asset')">{{ t('查找资产', 'Find an asset') }}</a>
    </ActionButtons>
    <p v-else class="muted">{{ t('委托须由管理员办理。', 'Only an administrator gives mandates.') }}</p>
  </section>
</template>
