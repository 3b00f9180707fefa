<!-- What an organisation sets up once. Invitations and the links in mails lead here too, and need no key. -->
<script setup lang="ts">
import { computed } from 'vue';
import { hasRules4, link, me, PageTabs, portal, route, SignInPrompt, t } from '../../frame';
import { entries } from '../../frame/header/menu';
import { isOffice } from '../../frame/offices';
import '../../shared/accounts/accounts.css';
import ActionDialog from '../../shared/forms/ActionDialog.vue';
import MandateList from './MandateList.vue';
import MoreTab from './MoreTab.vue';
import NoticesTab from './notices/NoticesTab.vue';
import TariffCard from './TariffCard.vue';
import TeamTab from './team/TeamTab.vue';

const [asked, detail = ''] = route.id.split('/');
const tabs = computed(() => {
  const trades = !isOffice('EXCHANGE') && entries.value.some(({ pages }) => pages.includes('purchases'));
  return [
    { id: 'team', title: t('团队', 'Team'), isOffered: hasRules4() },
    { id: 'notices', title: t('邮件提醒', 'E-mail notices'), isOffered: portal.value?.email },
    { id: 'mandates', title: t('交易委托', 'Mandates'), isOffered: trades },
    ...(isOffice('EXCHANGE') && hasRules4() ? [{ id: 'tariff', title: t('收费标准', 'Tariff'), isOffered: true }] : []),
    { id: 'more', title: t('更多', 'More'), isOffered: true },
  ]
    .filter(({ id, isOffered }) => isOffered || id === asked)
    .map((one) => ({ ...one, href: link('settings', one.id) }));
});
const tab = computed(() => tabs.value.find(({ id }) => id === asked) ?? tabs.value[0]);
</script>

<template>
  <div>
    <h1>{{ me ? t('设置', 'Settings') : tab.title }}</h1>
    <PageTabs v-if="me" :label="t('设置栏目', 'Sections of Settings')" :tabs="tabs" :current="tab.id" />
    <TeamTab v-if="tab.id === 'team'" :inviter="detail" />
    <NoticesTab v-else-if="tab.id === 'notices'" :action="detail" />
    <MoreTab v-else-if="tab.id === 'more'" />
    <template v-else-if="me">
      <TariffCard v-if="tab.id === 'tariff'" />
      <MandateList v-else />
      <ActionDialog />
    </template>
    <SignInPrompt v-else />
  </div>
</template>
