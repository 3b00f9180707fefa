<!-- The requirements, each with its exact rule and links to the forms that it reads. -->
<script setup lang="ts">
import { computed } from 'vue';
import {
  findRow,
  link,
  loadRules,
  LoadState,
  NoticeBar,
  rowTitle,
  sectorName,
  t,
  text,
  useLoad,
  visible,
} from '../../frame';

const rules = useLoad(async () => (await loadRules('requirement')).filter(({ status }) => status !== 'retired'));
// A network with the policy set still has a few optional requirements switched off.
const countOf = (wanted: string) => rules.data?.filter(({ status }) => status === wanted).length ?? 0;
const isPolicyOff = computed(() => countOf('off') > countOf('in-force'));
const formsIn = (needs = '') =>
  [...new Set(needs.split(' where ')[0].split(/[^a-z0-9-]+/))].filter((name) => findRow('form', name));
</script>

<template>
  <LoadState :of="rules">
    <NoticeBar v-if="isPolicyOff" kind="info">
      {{ t('本网络尚未启用政策的默认要求。', 'The policy’s requirements are switched off here.') }}
      <a :href="link('proposal', '', { new: 'policy' })">{{
        t('领导小组可提案启用。', 'The leading group can propose them.')
      }}</a>
    </NoticeBar>
    <section class="card scroll">
      <table class="table">
        <thead>
          <tr>
            <th>{{ t('要求', 'Requirement') }}</th>
            <th>{{ t('表单', 'Forms') }}</th>
            <th>{{ t('状态', 'State') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="({ row, status }, index) in rules.data" :key="index">
            <td>
              <details>
                <summary>
                  {{ text(row.title) || row.key }}
                  <span v-if="row.sector" class="badge">{{ sectorName(row.sector) }}</span>
                </summary>
                <p class="mono muted">
                  {{
                    visible(
                      [row.requirement?.gate, row.requirement?.when, row.requirement?.needs]
                        .filter(Boolean)
                        .join(' → '),
                    )
                  }}
                </p>
              </details>
            </td>
            <td>
              <div v-for="name in formsIn(row.requirement?.needs)" :key="name">
                <a :href="link('policy', name)">{{ rowTitle('form', name) }}</a>
              </div>
            </td>
            <td>
              <span v-if="status === 'in-force'" class="badge good">{{ t('已生效', 'In force') }}</span>
              <span v-else class="badge">{{
                status === 'off' ? t('未启用', 'Off') : t('待生效', 'Starts later')
              }}</span>
            </td>
          </tr>
        </tbody>
      </table>
    </section>
  </LoadState>
</template>
