<!-- Grants held and given. The node lists grants by asset, so the journal says which assets to ask about. -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { AssetName, date, explain, get, link, LoadState, PartyName, percent, t, useLoad, word } from '../../frame';
import { ElButton } from '../../frame/widgets';
import { barText } from '../../shared/assets/bar';
import { addedText, revoke } from '../../shared/assets/grants';
import RecordStops from '../../shared/assets/RecordStops.vue';
import ActionButtons from '../../shared/forms/ActionButtons.vue';
import ItemList from '../../shared/lists/ItemList.vue';
import { loadGrants, myId, type Grant, type Tables } from '../../shared/records/records';

const STEP = 15;
const assetsMax = ref(STEP);

const licences = useLoad(async () => {
  const most = assetsMax.value;
  const assets = new Set<string>();
  let cursor: string | undefined;
  do {
    const page: Tables<{ asset: string }> = await get('/v1/journal', {
      party: myId(),
      kind: 'grant,settlement',
      order: 'desc',
      cursor,
    });
    for (const row of page.tables[0].rows) assets.add(row.asset);
    cursor = page.next_cursor;
  } while (cursor && assets.size <= most);
  const grants: Grant[] = [];
  for (const asset of [...assets].slice(0, most)) grants.push(...(await loadGrants(asset)));
  return { grants, hasMore: assets.size > most };
});

const isHeld = ({ grant }: Grant) => grant.holder === myId();
const mayRevoke = ({ grant, paid = Boolean(grant.order) }: Grant) =>
  (grant.grantor === myId() || grant.holder !== myId()) && !paid && grant.revoked_ms === '0';
const groups = computed(() => {
  const grants = licences.data?.grants ?? [];
  return [
    { title: t('我持有的', 'Held by me'), grants: grants.filter(isHeld) },
    { title: t('授予他人的', 'Given to others'), grants: grants.filter((grant) => !isHeld(grant)) },
  ].filter((group) => group.grants.length);
});
</script>

<template>
  <LoadState :of="licences">
    <p v-if="!groups.length" class="card ui-empty">{{ t('暂无授权。', 'There are no licences yet.') }}</p>
    <section v-for="group in groups" :key="group.title" :aria-label="group.title">
      <h2 class="ui-heading">{{ group.title }}</h2>
      <ItemList v-slot="{ item }" :items="group.grants" empty="">
        <div>
          <h2>
            <AssetName :code="item.grant.asset" />
            <span class="badge">{{ word(item.grant.right) }}</span>
            <span v-if="item.blocked_by" class="badge bad">{{ t('不可用', 'Barred') }}</span>
            <span v-else-if="item.state === 'OK'" class="badge good">{{ t('有效', 'In force') }}</span>
            <span v-else class="badge bad">{{ t('当前无效', 'Not in force') }}</span>
          </h2>
          <p class="ui-facts">
            <span>{{ t('授权方', 'From') }} <PartyName :id="item.grant.grantor" /></span>
            <span>{{ t('被授权方', 'To') }} <PartyName :id="item.grant.holder" /></span>
            <span v-if="item.waits">{{ t('停用期间不计时', 'The time stands still during the stop') }}</span>
            <span v-else
              >{{ t('期限至', 'Until') }} {{ date(item.effective_until_ms ?? item.grant.valid_until_ms) }}</span
            >
            <span v-if="Number(item.added_ms)">{{ addedText(item.added_ms) }}</span>
            <span v-if="item.owners_basis_points"
              >{{ t('所有权人分成', "Owners' share") }} {{ percent(item.owners_basis_points) }}</span
            >
          </p>
          <p v-if="item.state !== 'OK'">{{ explain(item.state) }}</p>
          <p v-else-if="item.blocked_by">{{ barText(item.blocked_by) }}</p>
          <RecordStops v-if="item.revocation" :subject="`grant/${item.id}`" />
        </div>
        <ActionButtons :actions="mayRevoke(item) ? [revoke(item)] : []">
          <a
            v-if="item.state === 'OK' && item.grant.actions.includes('LIST')"
            :href="link('product', item.grant.asset, { tab: 'sale' })"
            >{{ t('前往出售', 'Sell it') }}</a
          >
          <a :href="link('record', `grant/${item.id}`)">{{ t('详情', 'Details') }}</a>
        </ActionButtons>
      </ItemList>
    </section>
    <p v-if="licences.data?.hasMore">
      <ElButton :loading="licences.loading" @click="assetsMax += STEP">{{
        t('加载更早的授权', 'Load older licences')
      }}</ElButton>
    </p>
  </LoadState>
</template>
