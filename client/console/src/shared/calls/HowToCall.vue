<!-- What a buyer of calls does next. Calls are made by its programs, never by this page. -->
<script setup lang="ts">
import { computed } from 'vue';
import { callCount, money, t } from '../../frame';
import CommandHint from '../../frame/components/CommandHint.vue';
import { myId, type Listing } from '../records/records';
import { limitOf, limitWords, SAMPLE_CALLS } from './limit';

const { listing } = defineProps<{ listing: Listing }>();
const limit = computed(() => limitOf(listing));
const words = computed(() => [
  'call',
  listing.id,
  listing.calls?.routes[0].name ?? '',
  '--as',
  myId(),
  ...limitWords(listing),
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
      <p class="muted">
        {{ t('去掉接口名即可查看各接口的参数。', 'Without the route’s name, it shows each route’s parameters.') }}
      </p>
    </CommandHint>
  </div>
</template>
