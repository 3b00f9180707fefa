<!-- The bids that the reader may see, lowest first. Their documents travel outside the ledger, and are checked here. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { reactive } from 'vue';
import { dateTime, FileDrop, money, NoticeBar, PartyName, t, useAttempt } from '../../frame';
import { fileFingerprint } from '../../frame/fingerprint';

const { tender } = defineProps<{ tender: api.Tender }>();
const { busy, failure, attempt } = useAttempt();
/** Files' names by their fingerprints. */
const checked = reactive(new Map<string, string>());
const isOfBid = (digest: string) => tender.bids?.some(({ proposal }) => proposal === digest);

async function check(files: File[]) {
  for (const file of files) checked.set(await fileFingerprint(file), file.name);
}
</script>

<template>
  <div class="stack">
    <div class="scroll" tabindex="0">
      <table class="table">
        <thead>
          <tr>
            <th>{{ t('投标方', 'Bidder') }}</th>
            <th>{{ t('报价', 'Price') }}</th>
            <th>{{ t('投标时间', 'Submitted') }}</th>
            <th v-if="checked.size">{{ t('相符的文件', 'Matching file') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="one in tender.bids" :key="one.bidder">
            <td>
              <PartyName :id="one.bidder" />
              <span v-if="one.bidder === tender.winner" class="badge good">{{ t('中标', 'Won') }}</span>
            </td>
            <td>{{ one.revealed ? money(one.price) : t('未公开', 'Not revealed') }}</td>
            <td>{{ dateTime(one.submitted_ms) }}</td>
            <td v-if="checked.size" translate="no">{{ checked.get(one.proposal) ?? '–' }}</td>
          </tr>
        </tbody>
      </table>
    </div>
    <FileDrop
      v-if="!tender.own_bid && tender.bids?.[0]?.revealed"
      multiple
      :label="t('核对收到的投标文件', 'Check the documents that you received')"
      @files="attempt(() => check($event))"
    />
    <progress v-if="busy" :aria-label="t('正在计算指纹', 'Computing the fingerprint')" />
    <p v-if="failure" class="ui-mistake" role="alert">{{ failure }}</p>
    <template v-for="[digest, name] in checked" :key="digest">
      <NoticeBar v-if="!isOfBid(digest)" kind="warn">
        {{ t('该文件与已公开的投标均不符：', 'This file belongs to no revealed bid: ')
        }}<span translate="no">{{ name }}</span>
      </NoticeBar>
    </template>
  </div>
</template>
