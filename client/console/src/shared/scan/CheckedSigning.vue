<!-- The signing dialogue, with a warning about private text. Every transaction of the console passes it. -->
<script setup lang="ts">
import { NoticeBar, t, visible } from '../../frame';
import SignDialogue from '../../frame/signing/SignDialogue.vue';
import type { SigningRequest } from '../../frame/signing/transact';
import { findPrivateTexts } from './free-text';

const TEXTS_SHOWN = 10;
defineProps<{ request: SigningRequest }>();

function warningsOf(operations: unknown) {
  const { identifying, caseReasons } = findPrivateTexts(operations);
  return [
    {
      texts: identifying,
      advice: t(
        '其中疑似含有个人的身份证号、手机号、银行卡号或电子邮箱。如确属个人信息，请取消并删去。',
        'It seems to hold a person’s ID number, mobile number, bank card or e-mail address. If so, cancel and remove that.',
      ),
    },
    {
      texts: caseReasons,
      advice: t(
        '各节点的运维方都能读到此理由。在“交易预警”页面办理，理由不会写入账本。',
        'Every node’s operator can read this reason. The page Alerts keeps it off the ledger.',
      ),
    },
  ].filter(({ texts }) => texts.length);
}
</script>

<template>
  <SignDialogue v-slot="{ operations }" :request="request">
    <NoticeBar
      v-for="{ texts, advice } in warningsOf(operations)"
      :key="advice"
      kind="warn"
      :title="t('以下文字写入账本后永远无法删除', 'Once on the ledger, this text can never be erased')"
    >
      <p>{{ advice }}</p>
      <ul translate="no">
        <li v-for="one in texts.slice(0, TEXTS_SHOWN)" :key="one">{{ visible(one) }}</li>
        <li v-if="texts.length > TEXTS_SHOWN">…</li>
      </ul>
    </NoticeBar>
  </SignDialogue>
</template>
