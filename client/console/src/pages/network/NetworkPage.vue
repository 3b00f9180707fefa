<!-- Who runs the ledger, who agrees, how many more may fail, and what to do. -->
<script setup lang="ts">
import { computed, reactive, watch } from 'vue';
import { count, dateTime, genesis, link, LoadState, NoticeBar, PartyName, status, t, useLoad } from '../../frame';
import { quorumOf } from '../../frame/agreement';
import { nodes } from '../../frame/pulse';
import DigestCode from './DigestCode.vue';
import { conditionOf, describe, kept, loadEvidence, loadRegister } from './health';
import { troublesOf } from './troubles';

const register = useLoad(loadRegister, { live: true });
const evidence = reactive(new Map<string, number | undefined>());
// Nodes ration their metrics, so a refusal keeps the last count.
const countEvidence = () =>
  nodes.value.forEach(async ({ name }) => evidence.set(name, (await loadEvidence(name)) ?? evidence.get(name)));
watch([() => register.data, () => nodes.value.length], countEvidence);

const rows = computed(() =>
  (register.data?.members ?? []).map((member) => {
    const report = nodes.value.find(({ name }) => name === member.name);
    const condition = conditionOf(report);
    const { halted, divergence, abstaining } = report?.status ?? {};
    const own = { ...describe(condition), details: [halted || divergence || abstaining || ''] };
    const troubles = [...(own.advice ? [own] : []), ...troublesOf(report?.status)];
    return { ...member, ...(troubles[0] ?? own), troubles, condition, status: report?.status };
  }),
);
const validators = computed(() => rows.value.filter((row) => row.validator_now));
const quorum = computed(() => quorumOf(validators.value.length));
const voting = computed(() => validators.value.filter(({ condition }) => condition === 'agrees').length);
const margin = computed(() =>
  validators.value.some(({ condition }) => condition === 'unseen') ? undefined : voting.value - quorum.value,
);
const troubled = computed(() => rows.value.flatMap(({ name, troubles }) => troubles.map((one) => ({ ...one, name }))));
const witnesses = computed(() =>
  [...evidence]
    .filter(([, proofs]) => proofs)
    .map(([name]) => name)
    .join(', '),
);
const stalled = computed(
  () =>
    nodes.value.some((node) => node.status) &&
    nodes.value.every(
      (node) => Date.now() - Number(node.status?.time_ms ?? 0) > 60_000 + 3 * Number(genesis.value?.heartbeat_ms),
    ),
);
</script>

<template>
  <h1>{{ t('网络', 'Network') }}</h1>
  <LoadState :of="register">
    <NoticeBar v-if="stalled" kind="bad" :title="t('账本未按时出块', 'Blocks are overdue')">
      {{
        t(
          '请先核对本机时钟，再请运维人员检查节点。',
          'Check this device’s clock, then ask an operator to examine the nodes.',
        )
      }}
    </NoticeBar>
    <NoticeBar v-if="margin === undefined" :title="t('此处只能看到部分节点', 'Only some nodes can be seen from here')">
      {{
        t(
          '如需比对所有节点，请向运维人员索取连接全部节点的控制台地址。',
          'To compare them all, ask an operator for a console that is connected to every node.',
        )
      }}
    </NoticeBar>
    <NoticeBar
      v-else-if="margin < 0"
      kind="bad"
      :title="t('正常应答的验证节点不足法定人数', 'Too few validators answer for a quorum')"
    >
      {{
        t(
          '没有法定人数，账本无法确认新的提交。已确认的记录不受影响。',
          'Without a quorum, the ledger confirms nothing new. What is final stays final.',
        )
      }}
    </NoticeBar>
    <NoticeBar
      v-else-if="margin === 0"
      kind="warn"
      :title="t('再有一个验证节点故障，账本就会停止', 'The ledger stops if one more validator fails')"
    />
    <NoticeBar
      v-else-if="!troubled.length && !witnesses && !stalled"
      kind="good"
      :title="t('网络运行正常，无需处理', 'The network is healthy, and there is nothing to do')"
    />
    <NoticeBar
      v-if="witnesses"
      kind="bad"
      :title="t('有验证节点签署了相互矛盾的消息', 'A validator signed conflicting messages')"
    >
      {{
        t(
          `请保全 ${witnesses} 日志中的作恶证据，并交给领导小组。`,
          `Preserve the evidence in the logs of ${witnesses}, and give them to the leading group.`,
        )
      }}
    </NoticeBar>
    <NoticeBar
      v-for="row in troubled"
      :key="row.name + row.label"
      :kind="row.tone"
      :title="`${row.name} · ${row.label}`"
    >
      {{ row.advice }}
      <details>
        <summary>{{ t('供运维人员参考', 'For its operator') }}</summary>
        <p class="code">{{ row.forOperators }}</p>
        <p v-for="detail in row.details" :key="detail" class="code">{{ detail }}</p>
      </details>
    </NoticeBar>
    <div class="stats">
      <div class="stat">
        <span>{{ t('验证节点', 'Validators') }}</span
        ><strong>{{ validators.length }}</strong>
      </div>
      <div class="stat">
        <span>{{ t('法定人数', 'Quorum') }}</span
        ><strong>{{ quorum }}</strong>
      </div>
      <div class="stat">
        <span>{{ t('还可容忍的故障数', 'More that may fail') }}</span
        ><strong data-test="margin">{{ margin === undefined ? t('未知', 'Unknown') : Math.max(margin, 0) }}</strong>
      </div>
      <div class="stat">
        <span>{{ t('规则版本', 'Rules version') }}</span
        ><strong>{{ status?.rules ?? 1 }}</strong>
      </div>
    </div>
    <section class="card">
      <h2>{{ t('节点', 'Nodes') }}</h2>
      <div class="scroll" tabindex="0">
        <table class="table nodes">
          <thead>
            <tr>
              <th>{{ t('名称', 'Name') }}</th>
              <th>{{ t('状态', 'State') }}</th>
              <th>{{ t('运营机构', 'Run by') }}</th>
              <th>{{ t('角色', 'Role') }}</th>
              <th>{{ t('保存的区块', 'Blocks kept') }}</th>
              <th class="num">{{ t('账本序号', 'Height') }}</th>
              <th class="num">{{ t('已连节点', 'Peers') }}</th>
              <th class="num">{{ t('所见作恶证据', 'Evidence seen') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in rows" :key="row.name">
              <td :title="row.status?.build" translate="no">{{ row.name }}</td>
              <td>
                <span class="badge" :class="row.tone" :title="row.status?.state_root">{{ row.label }}</span>
              </td>
              <td><PartyName :id="row.node.organisation" /></td>
              <td>{{ row.validator_now ? t('验证节点', 'Validator') : t('审计节点', 'Audit node') }}</td>
              <td>{{ kept(row.status?.history) }}</td>
              <td class="num">{{ count(row.status?.height ?? '–') }}</td>
              <td class="num">{{ row.status?.peers_connected ?? '–' }}</td>
              <td class="num">{{ evidence.get(row.name) ?? '–' }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </section>
    <div class="grid">
      <section class="card stack">
        <h2>{{ t('历届验证节点（纪元）', 'Epochs') }}</h2>
        <div v-for="epoch in register.data?.epochs" :key="epoch.number">
          <b>{{
            t(
              `纪元 ${epoch.number}，自账本序号 ${count(epoch.first_height)} 起`,
              `Epoch ${epoch.number}, from height ${count(epoch.first_height)}`,
            )
          }}</b>
          ·
          <a v-if="epoch.decided_by" :href="link('search', epoch.decided_by)">{{
            t('查看决定', 'see the decision')
          }}</a>
          <span v-else>{{ t('创世时确定', 'set at genesis') }}</span>
          <p class="muted" translate="no">{{ epoch.validators.map(({ name }) => name).join(', ') }}</p>
        </div>
      </section>
      <section v-if="status" class="card">
        <h2>
          {{ t('创世摘要', 'Genesis digest') }} · <bdi translate="no">{{ genesis?.network }}</bdi>
        </h2>
        <p class="code">{{ status.chain_id }}</p>
        <p class="muted">
          {{
            t(
              `本网络创建于 ${dateTime(genesis?.time_ms)}。任何人凭此摘要即可验证其凭证。`,
              `The network began at ${dateTime(genesis?.time_ms)}. This digest is all that anyone needs to verify its vouchers.`,
            )
          }}
        </p>
        <DigestCode :digest="status.chain_id" />
      </section>
    </div>
  </LoadState>
</template>

<style scoped>
.nodes {
  white-space: nowrap;
}
</style>
