<!-- How to reach the people who run this portal. -->
<script setup lang="ts">
import { portal, t } from '../../frame';
import TextFacts from './TextFacts.vue';
</script>

<template>
  <section v-if="portal && Object.values(portal.contact).some(Boolean)" class="card">
    <h2>{{ t('联系我们', 'Contact us') }}</h2>
    <TextFacts
      :facts="[
        [t('联系人', 'Contact'), portal.contact.name],
        [t('电话', 'Telephone'), portal.contact.phone],
        [t('邮箱', 'Email'), portal.contact.email],
        [t('地址', 'Address'), portal.contact.address],
        [t('办公时间', 'Hours'), portal.contact.hours],
      ]"
    />
  </section>
</template>
