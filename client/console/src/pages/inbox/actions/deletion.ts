// A holder confirms that it has deleted its copies. The general form would also ask for how long that holds.
import { t } from '../../../frame';
import { evidenceField, primary } from '../../../shared/forms/form';
import { descriptionOf, loadForm, loadQuestions } from '../../../shared/statements/statement';

export const DELETION_FORM = 'copy-deletion';

export const confirmDeletion = (of: string) =>
  primary(t('确认已删除', 'Confirm the deletion'), async () => {
    const row = await loadForm(DELETION_FORM);
    const evidence = evidenceField(t('可附上删除记录。', 'You can add a record of the deletion.'));
    return {
      ...(await loadQuestions(row, { of })),
      note: descriptionOf(row.form),
      fields: [{ ...evidence, optional: true }],
    };
  });
