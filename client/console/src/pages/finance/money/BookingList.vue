<!-- The deposits and payouts that a bank has booked, newest first. -->
<script setup lang="ts">
import { dateTime, money, PartyName, t, visible } from '../../../frame';
import PagedList from '../../../shared/lists/PagedList.vue';
import { usePages } from '../../../shared/lists/paging';
import type { Tables } from '../../../shared/records/records';

type Booking = Record<'id' | 'kind' | 'time' | 'subject' | 'currency' | 'amount' | 'reference', string>;

const bookings = usePages(
  '/v1/journal',
  () => ({ kind: 'issue,redemption', order: 'desc' }),
  (answer: Tables<Booking>) => answer.tables[0].rows,
  20,
);
</script>

<template>
  <section class="card">
    <h2>{{ t('近期记录', 'Recent bookings') }}</h2>
    <PagedList :of="bookings" :empty="t('尚无入金或出金。', 'No money has come in or gone out yet.')">
      <div v-for="booking in bookings.items" :key="booking.id" class="account-line">
        <div>
          <div class="row">
            <PartyName :id="booking.subject" />
            <span v-if="booking.kind === 'issue'" class="badge good">{{ t('已入账', 'Credited') }}</span>
            <span v-else class="badge">{{ t('已出金', 'Paid out') }}</span>
          </div>
          <p class="muted">
            {{ dateTime(booking.time) }} · <span translate="no">{{ visible(booking.reference ?? '') }}</span>
          </p>
        </div>
        <strong class="ui-price">{{ money(booking.amount, booking.currency) }}</strong>
      </div>
    </PagedList>
  </section>
</template>
