<!-- What a buyer of calls does next. Calls are made by its programs, never by this page. -->
<script setup lang="ts">
import { computed } from 'vue';
import { callCount, money, t } from '../../frame';
import CommandHint from '../../frame/components/CommandHint.vue';
import { myId, type Listing } from '../records/records';

const SAMPLE_CALLS = 1000n;
const { listing } = defineProps<{ listing: Listing }>();
const limit = computed(() => {
  const [{ price: entry }, { price, per_calls } = { price: undefined, per_calls: 0 }] = [listing.terms, listing.calls];
  const calls = price ? (SAMPLE_CALLS * BigInt(price.amount) + BigInt(per_calls - 1)) / BigInt(per_calls) : 0n;
  const currency = (price ?? entry)?.currency;
  return currency ? { currency, amount: String(calls + BigInt(entry?.amount || 0)) } : undefined;
});
const words = computed(() => [
  ...['call', listing.id, listing.calls?.routes[0].name ?? '', '--as', myId()],
  ...(limit.value ? ['--limit', `${money(limit.value).replace(/^\D*\s|[^\d.]/g, '')}:${limit.value.currency}`] : []),
]);
</script>

<template>
  <div class="stack">
    <p>
      {{
        t(
          '调用由贵方的程序发起。首次调用会自动取得许可，支出不会超过贵方设定的限额。',
          'Your own program makes the calls. Its first call takes the licence, and it never spends more than the limit that you set.',
        )
      }}
    </p>
    <CommandHint :words="words">
      <p v-if="limit && listing.calls?.price" class="muted">
        {{
          t(
            `此限额 ${money(limit)} 可支付 ${callCount(SAMPLE_CALLS)}。`,
            `This limit of ${money(limit)} pays for ${callCount(SAMPLE_CALLS)}.`,
          )
        }}
      </p>
    </CommandHint>
  </div>
</template>
