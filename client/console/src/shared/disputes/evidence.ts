// The files of a complaint, an answer or an opinion. They leave after the signature:
// a full portal then costs nobody a deadline, and the other side never reads what was not signed.
import { h, shallowReactive, shallowRef, watch } from 'vue';
import { errorText, go, me, sizeText, t, visible } from '../../frame';
import { evidenceField, type Field, type Form } from '../forms/form';
import { loadKeeper, sendPaper, type Keeper } from '../papers/papers';
import { readersText } from '../papers/readers';

/** The note of a paper that its sender gives as the disputed data. */
export const DISPUTED = 'disputed';

export const uploads = shallowReactive(new Map<string, { isRunning: boolean; failures: string[] }>());
watch(
  () => me.value?.id,
  () => uploads.clear(),
);

/** One file that fails does not stop the others. `uploads` has the result under the order's id. */
export async function sendFiles(order: string, files: [note: string, file: File][]): Promise<void> {
  const failures: string[] = [];
  uploads.set(order, { isRunning: true, failures: [] });
  for (const [note, file] of files)
    await sendPaper(`order/${order}`, file, note).catch((error) =>
      failures.push(`${visible(file.name)} · ${errorText(error)}`),
    );
  uploads.set(order, { isRunning: false, failures });
}

/** Adds the question for evidence to a form, and `withData` the one for the disputed file. */
export function withEvidence(order: string, form: Form, { withData = false } = {}): Form {
  const files = new Map<string, File>();
  const keeper = shallowRef<Keeper>();
  // A keeper that is silent now is tried again with the files, so that their sender learns of a failure.
  const travels = loadKeeper().then(
    (found) => Boolean((keeper.value = found)),
    () => true,
  );

  function warn(note: string) {
    if (!keeper.value || (files.get(note)?.size ?? 0) <= keeper.value.bytes_max) return false;
    const most = sizeText(keeper.value.bytes_max);
    return t(
      `文件超过 ${most}，无法送达。请改选有问题的部分。`,
      `A file above ${most} cannot be sent. Choose an extract that shows the fault.`,
    );
  }
  const attaching = (note: string, field: Field): Field => ({
    ...field,
    optional: true,
    chosen: (file) => files.set(note, file),
    removed: () => files.delete(note),
    warn: () => warn(note),
  });
  const evidence = attaching('', {
    ...evidenceField(),
    hint: t(
      '例如截图或比对结果。账本只记录其指纹。',
      'A screenshot or a comparison, for example. The ledger keeps only its fingerprint.',
    ),
    view: () => h('p', { class: 'ui-hint' }, readersText(`order/${order}`, keeper.value)),
  });
  const data = attaching(DISPUTED, {
    name: DISPUTED,
    kind: 'file',
    label: t('有争议的数据文件', 'The disputed file'),
    hint: t(
      '附上贵方收到的文件，裁定方即可亲自查看。',
      'Add the file that you received, so that whoever decides can look at it.',
    ),
    asked: () => withData && keeper.value !== undefined,
  });
  return {
    ...form,
    fields: [...(form.fields ?? []), evidence, data],
    async signed() {
      if (!files.size || !(await travels)) return;
      void sendFiles(order, [...files]);
      go('dispute', order);
    },
  };
}
