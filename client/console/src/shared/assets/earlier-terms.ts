// Before an owner signs a second grant to an operator, it sees the terms of the first, and says whether it lowers them.
import { hasPassed, hasRules5, money, percent, t } from '../../frame';
import type { Answers, Field } from '../forms/form';
import { loadGrants, type Grant } from '../records/records';

function termRows({ owners_basis_points: share, price_min: least, call_price_min: calls, per_calls: per = 1 }: Grant) {
  const rows: [string, string][] = [[t('现有授权的分成', 'Share in the running grant'), percent(share)]];
  if (least) rows.push([t('其最低售价', 'Its lowest price'), money(least)]);
  if (calls) rows.push([t(`其每 ${per} 次调用的最低价`, `Its least for ${per} calls`), money(calls)]);
  return rows;
}

export async function loadEarlierTerms(code: string) {
  const running = (hasRules5() ? await loadGrants(code) : []).filter(
    ({ grant, owners_basis_points: share }) =>
      share && !grant.parent && !Number(grant.revoked_ms) && !hasPassed(grant.valid_until_ms),
  );
  const preview = ({ holder }: Answers) => running.filter(({ grant }) => grant.holder === holder).flatMap(termRows);
  const field: Field = {
    name: 'lowers',
    label: t('如低于现有授权的条件', 'If this is less than the running grant gives'),
    choices: [
      { value: 'no', label: t('不予授权', 'Do not grant it') },
      { value: 'yes', label: t('同意每笔销售均按较低条件进行', 'Accept the lower terms for every sale') },
    ],
    initial: 'no',
    asked: (answers) => preview(answers).length > 0,
  };
  return { field, preview };
}
