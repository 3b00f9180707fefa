<!-- Whether the portal may read for this organisation, which e-mail notices need. An administrator allows it here. -->
<script setup lang="ts">
import { link, LoadState, may, portal, route, t, transact } from '../../frame';
import { useNotices, type Notices } from './subscription';

const notices = useNotices();

function allow({ algorithm, key, possession }: Notices['reader']) {
  const label = t('门户邮件提醒', 'Portal notices');
  return transact([{ add_team_key: { key: { key: { algorithm, key }, possession }, label, powers: ['POWER_READ'] } }]);
}
</script>

<template>
  <section v-if="portal?.email" class="card" data-test="notice-key">
    <h2>{{ t('本机构的邮件提醒', 'E-mail for your organisation') }}</h2>
    <LoadState :of="notices">
      <template v-if="notices.data?.reader.registered">
        <p>
          {{
            t(
              '已开通。管理员在团队页移除本站的只读密钥后，所有提醒邮件即停发。',
              'It is switched on. All mail stops when an administrator removes the portal’s reading key on the Team page.',
            )
          }}
        </p>
        <a v-if="route.id !== 'notices'" :href="link('settings', 'notices')">{{
          t('设置我的邮箱', 'Set my address')
        }}</a>
      </template>
      <template v-else-if="notices.data">
        <p>
          {{
            t(
              '尚未开通。本站需要一把只读密钥才能得知贵方的待办事项。凭该密钥，本站可查看贵方能查看的全部记录，但不能签署任何操作或动用资金。',
              'It is switched off. This portal needs a key of its own to see your tasks. With it, the portal can read all that you can, but cannot sign or spend anything.',
            )
          }}
        </p>
        <button v-if="may('administer')" class="button primary" @click="allow(notices.data.reader)">
          {{ t('开通邮件提醒', 'Switch on e-mail') }}
        </button>
        <p v-else class="muted">
          {{ t('请贵方管理员在团队页开通。', 'Ask your administrator to switch it on, on the Team page.') }}
        </p>
      </template>
    </LoadState>
  </section>
</template>
