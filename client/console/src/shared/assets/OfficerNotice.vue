<script setup lang="ts">
// Names the responsible officer that has yet to sign, and leads that organisation to the form.
import { NoticeBar, PartyName, link, me, t } from '../../frame';

defineProps<{ code: string; officer?: string }>();
</script>

<template>
  <NoticeBar v-if="officer" kind="warn" :title="t('安全责任方尚未签署。', 'The responsible officer has yet to sign.')">
    <PartyName :id="officer" />{{
      t('确认承担安全责任后，该资产才能挂牌。', ' must accept the post before the asset can be listed.')
    }}
    <div v-if="me?.id === officer" class="no-print">
      <a :href="link('policy', 'officer-acceptance', { of: `asset/${code}` })">{{
        t('确认承担', 'Accept the post')
      }}</a>
    </div>
  </NoticeBar>
</template>
