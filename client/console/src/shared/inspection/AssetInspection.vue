<!-- The inspection of one file of an asset. Its seller or an office can count again, and sign the result. -->
<script setup lang="ts">
import type { api } from '@sanquan/client';
import { LoadState, may, t, useLoad } from '../../frame';
import { fileFingerprint } from '../../frame/fingerprint';
import ActionButtons from '../forms/ActionButtons.vue';
import { action, type Field, type Form } from '../forms/form';
import { saltOf } from '../forms/salt';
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
const loaded = useLoad(() => loadInspections(code, file), { live: true });

function inspectionForm({ file: registered = '', seller, latest }: api.FileInspections): Form {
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
    isOffice,
    remarks: contradictions,
  });
  const salt: Field = {
    name: 'salt',
    wide: true,
    label: t('盐值', 'Salt'),
    initial: saltOf(registered),
    hint: t(
      '文件本身与登记的指纹不符。如登记时加过盐，请粘贴所有权人的 .salt 文件中的内容；否则请重新选择文件。',
      'The file alone does not have the registered fingerprint. If it was salted, paste the text of the owner’s .salt file. Otherwise choose another file.',
    ),
    check: (answer) =>
      !/^[\da-f]{64}$/i.test(answer) && t('盐值为 64 位十六进制数。', 'A salt has 64 hexadecimal digits.'),
    asked: ({ content }) => Boolean(content) && content !== registered,
  };
  return {
    fields: [chosen.attach({ name: 'content', kind: 'file', label: t('数据文件', 'Data file') }), salt],
    async prepare(answers, onProgress) {
      if (answers.salt && chosen.file)
        answers.content = await fileFingerprint(chosen.file, answers.salt.toLowerCase(), onProgress);
      if (answers.content !== registered)
        throw new Error(
          t(
            '该文件加上此盐值后，与登记的指纹不符。',
            'This file and this salt do not give the registered fingerprint.',
          ),
        );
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
