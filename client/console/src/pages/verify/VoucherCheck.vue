<!-- The verifier that the console and verify.html share. It asks no server. -->
<script setup lang="ts">
import { computed, provide, ref, shallowRef } from 'vue';
import FileDrop from '../../frame/components/FileDrop.vue';
import NoticeBar from '../../frame/components/NoticeBar.vue';
import { PROVEN_NAMES } from '../../frame/fields';
import { errorText, t } from '../../frame/language';
import { useLoad } from '../../frame/load';
import { check, provenName, provenRecords, readBounded, warmUp } from '../../shared/vouchers/check';
import DigestScanner from './DigestScanner.vue';
import FindingCard from './FindingCard.vue';

const props = defineProps<{ digest?: string; origin: string }>();
const typed = ref<string>();
const written = computed({ get: () => typed.value ?? props.digest ?? '', set: (value) => (typed.value = value) });
const anchor = computed(() => /^(\d+:)?[0-9a-f]{64}$/.exec(written.value.replace(/[\s-]/g, '').toLowerCase())?.[0]);
const needsCheckpoint = computed(() => anchor.value?.includes(':'));
const checkpoint = shallowRef<File>();
const files = shallowRef<File[]>([]);

const findings = useLoad(async () => {
  const [chosen, digest, block] = [files.value, anchor.value, needsCheckpoint.value && checkpoint.value];
  if (!digest || (needsCheckpoint.value && !block)) return [];
  const trusted = block ? { anchor: digest, checkpoint: await readBounded(block) } : digest;
  const found = [];
  for (const file of chosen) found.push(await check(file, trusted));
  return found.sort((a, b) => Number(!a.error) - Number(!b.error)); // A refusal must not hide below the fold.
});
const records = computed(() => provenRecords(findings.data ?? []));
provide(PROVEN_NAMES, (key) => provenName(records.value, key));
const print = () => window.print();
setTimeout(warmUp, 100);
</script>

<template>
  <div class="page-head">
    <h1>{{ t('验证凭证', 'Verify a voucher') }}</h1>
    <button v-if="findings.data?.length" class="button no-print" @click="print">{{ t('打印', 'Print') }}</button>
  </div>
  <FileDrop
    multiple
    :label="t('把凭证拖到此处，或点击选择', 'Drop a voucher here, or click to choose')"
    @files="files = $event"
  >
    {{
      t(
        '支持凭证、凭证封面（.html）、检查点和信任文件。文件不会离开本设备。',
        'Cover sheets (.html), checkpoints and trust files work too. Nothing leaves this device.',
      )
    }}
  </FileDrop>
  <div v-if="files.length" class="stack" aria-live="polite">
    <p v-if="findings.loading">{{ t('正在验证…', 'Checking…') }}</p>
    <NoticeBar v-else-if="!findings.data?.length" kind="warn" :title="t('尚未验证', 'Not checked yet')">
      {{
        findings.error
          ? errorText(findings.error)
          : t('请先在下方指明您信任的账本。', 'First say below which ledger you trust.')
      }}
    </NoticeBar>
    <FindingCard v-for="(finding, index) in findings.data" v-else :key="index" :finding="finding" :records="records" />
  </div>
  <div class="grid no-print">
    <section class="card stack">
      <h2>{{ t('您信任哪个账本？', 'Which ledger do you trust?') }}</h2>
      <p class="muted">
        {{
          t(
            '创世摘要是账本的指纹。请以主管部门公布的为准，不要采用随凭证送来的摘要。',
            'The genesis digest is the fingerprint of a ledger. Use the one that the authority has published, never one that came with the voucher.',
          )
        }}
      </p>
      <div>
        <label for="anchor"
          >{{ t('创世摘要', 'Genesis digest') }}
          <span v-if="anchor && anchor === digest" class="badge">{{ origin }}</span></label
        >
        <textarea
          id="anchor"
          v-model="written"
          class="input mono"
          rows="2"
          spellcheck="false"
          aria-describedby="anchor-form"
          :aria-invalid="!!written && !anchor"
        />
        <small id="anchor-form" class="muted">
          <b v-if="written && !anchor">{{ t('格式不对。', 'This is not a digest. ') }}</b>
          {{
            t(
              '共 64 位，由 0–9 和 a–f 组成。也可填写检查点的“账本序号:摘要”。',
              'It has 64 characters, 0–9 and a–f. A checkpoint’s “height:digest” works too.',
            )
          }}
        </small>
      </div>
      <DigestScanner @read="written = $event" />
      <FileDrop
        v-if="needsCheckpoint"
        :label="checkpoint?.name ?? t('该检查点的文件', 'The file of that checkpoint')"
        @file="checkpoint = $event"
      />
    </section>
    <section class="card stack">
      <h2>{{ t('这个页面从何而来？', 'Where did you get this page?') }}</h2>
      <p class="muted">
        {{
          t(
            '随凭证一同送来的验证页面本身也可能是伪造的。请从您信任的来源获取，如主管部门的网站或账本的节点，或者核对已公布的校验和。',
            'A verifier that arrives together with a voucher could itself be forged. Get it from somebody you trust, such as an authority’s site or a node of the ledger, or compare it with a published checksum.',
          )
        }}
      </p>
      <slot />
    </section>
  </div>
</template>
