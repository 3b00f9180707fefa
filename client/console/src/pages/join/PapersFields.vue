<!-- The part of an application that goes to the portal alone. -->
<script setup lang="ts">
import { computed } from 'vue';
import { FileDrop, portal, t, useAttempt } from '../../frame';
import type { Purpose } from '../../shared/accounts/application';
import LabelledInput from '../../shared/accounts/LabelledInput.vue';
import { mistakesInPapers, readLicence, type Papers } from '../../shared/accounts/papers';

const { wasTried, kept } = defineProps<{ wasTried: boolean; purpose: Purpose; kept?: File }>();
const emit = defineEmits<{ file: [File] }>();
const papers = defineModel<Papers>({ required: true });
const mistakes = computed(() => (wasTried ? mistakesInPapers(papers.value) : undefined));
const { failure, attempt } = useAttempt();
const choose = (file: File) =>
  attempt(async () => {
    papers.value.licence = await readLicence(file);
    emit('file', file);
  });
if (kept) void choose(kept);
</script>

<template>
  <h2>{{ t('联系方式与营业执照', 'Contact and business licence') }}</h2>
  <p class="muted">
    {{
      t(
        `这些材料仅主管部门和本门户的运营方可见，不记入账本，最迟 ${portal?.application_days} 天后从门户删除。`,
        `Only the authority and the operator of this portal see these. They stay off the ledger, and the portal erases them within ${portal?.application_days} days.`,
      )
    }}
    <template v-if="purpose === 'join'">{{
      t(
        '申请获准的，联系人、电话和邮箱将长期保留，供日后补办密钥时核实。',
        'If you are accepted, it keeps the contact for good, so that the authority can check a later request for new keys.',
      )
    }}</template>
  </p>
  <div class="ui-form">
    <LabelledInput
      v-model.trim="papers.name"
      :label="t('联系人', 'Contact person')"
      :mistake="mistakes?.name"
      maxlength="60"
    />
    <LabelledInput
      v-model.trim="papers.phone"
      type="tel"
      :label="t('电话', 'Telephone')"
      :mistake="mistakes?.phone"
      maxlength="40"
    />
    <LabelledInput
      v-model.trim="papers.email"
      type="email"
      :label="t('邮箱', 'Email')"
      :mistake="mistakes?.email"
      maxlength="120"
    />
    <LabelledInput v-model="papers.note" :label="t('情况说明（选填）', 'Note (optional)')" maxlength="300" />
  </div>
  <FileDrop :label="t('营业执照', 'Business licence')" @file="choose">
    <span v-if="papers.licence" translate="no">{{ papers.licence.name }}</span>
    <template v-else>{{ t('扫描件或照片：PDF、PNG 或 JPEG', 'A scan or a photo: PDF, PNG or JPEG') }}</template>
  </FileDrop>
  <p v-if="failure || mistakes?.licence" class="ui-mistake" role="alert">{{ failure || mistakes?.licence }}</p>
</template>
