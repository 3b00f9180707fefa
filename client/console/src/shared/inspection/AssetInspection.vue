<!-- The inspection of one file of an asset. Its seller or an office can count again, and sign the result. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { LoadState, may, t, useLoad } from '../../frame';
import ActionButtons from '../forms/ActionButtons.vue';
import { action, type Form } from '../forms/form';
import { ChosenFile } from './chosen-file';
import { needsCommandLine, provenDifferences } from './differences';
import InspectionCard from './InspectionCard.vue';
import { notInspectedText, type Inspection } from './result';
import { loadInspections } from './signed';
import { withNamesOf } from './hidden-names';

const { code, asset, file, isOffice } = defineProps<{
  isProvided?: boolean;
  code: string;
  asset: Pick<api.Asset['asset'], 'source_class' | 'desensitised'>;
  /** By default, the one that a buyer would get now. */
  file?: string;
  isOffice?: boolean;
}>();
const loaded = useLoad(() => loadInspections(code, file));

function inspectionForm({ file: registered, seller, latest }: api.FileInspections): Form {
  const contradictions = (result?: Inspection) =>
    isOffice && seller && result ? provenDifferences(seller, result) : [];
  const chosen = new ChosenFile({
    isPersonal: () => asset.source_class === 'PERSONAL_DATA',
    isDeclared: () => isOffice || (asset.source_class === 'PERSONAL_DATA' && !asset.desensitised),
    advice: () =>
      t(
        '请在下方说明其为何不属于个人信息，否则请更正该文件。',
        'Explain below why they are not personal, or correct the file.',
      ),
    carried: (result) => (isOffice && withNamesOf(result, seller ?? latest)?.explanations) || {},
    published: (seller ?? latest)?.result.columns,
    remarks: contradictions,
  });
  const check = (digest: string) =>
    digest !== registered &&
    t(
      '该文件与登记的指纹不符。加盐登记的文件请用命令行检查。',
      'This file does not have the registered fingerprint. Inspect a salted file on the command line.',
    );
  return {
    fields: [chosen.attach({ name: 'content', kind: 'file', label: t('数据文件', 'Data file'), check })],
    async prepare(answers) {
      await chosen.requireExplained(answers);
      if (chosen.result?.inspected === false) throw new Error(notInspectedText(chosen.result));
      if (seller && needsCommandLine(seller))
        throw new Error(
          t(
            '卖方指定了该文件的读取方式，请用命令行检查。',
            'The seller has stated how this file is read. Inspect it on the command line.',
          ),
        );
    },
    operations: (answers) =>
      chosen.operations(
        code,
        answers,
        isOffice ? { contradicts: contradictions(chosen.result).length > 0 } : undefined,
      ),
  };
}

const actionsFor = (found: api.FileInspections) => [
  action(t('检查文件', 'Inspect the file'), () => inspectionForm(found)),
];
</script>

<template>
  <InspectionCard v-if="loaded.data?.file" :inspections="loaded.data" :is-provided="isProvided">
    <ActionButtons
      v-if="loaded.data.may_sign && (isOffice || may('sell') || may('publish'))"
      :actions="actionsFor(loaded.data)"
    />
  </InspectionCard>
  <LoadState v-else-if="loaded.error" :of="loaded" />
</template>
