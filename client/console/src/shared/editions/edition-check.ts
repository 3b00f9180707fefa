// What holds an edition back before its upload: new identifiers, or a broken promise of columns.
// The rules are those of client/trade/publish/edition_check.cc.
import type { api } from '@sanquan/client';
import { may, t } from '../../frame';
import type { Answers, Field } from '../forms/form';
import { ChosenFile } from '../inspection/chosen-file';
import { departures, fitsType, needsCommandLine, otherOrder, undatedLabel } from '../inspection/differences';
import {
  expectedColumns,
  explanationOf,
  labelOf,
  notInspectedText,
  type Column,
  type Explanations,
  type Inspection,
} from '../inspection/result';
import { loadInspections, promiseOperation } from '../inspection/signed';
import { withNamesOf } from '../inspection/hidden-names';

const counterpart = (column: Column, others: Column[] = []) =>
  others.find((one) => undatedLabel(one) === undatedLabel(column));

const isGraver = (column: Column, old: Column) =>
  (['id_number', 'bank_card'] as const).some((kind) => column.kinds?.[kind] && !old.kinds?.[kind]);

/** Data that is declared personal may keep the identifiers that it had, but nobody has approved any others. */
function hadIdentifiers(column: Column, earlier?: api.SignedInspection): boolean {
  const old = counterpart(column, earlier?.result.columns);
  return old !== undefined && old.identifiers > 0 && !isGraver(column, old);
}

/** "Shop hotlines" does not explain the ID numbers or cards that appear in that column later. */
function carriedExplanations(earlier: api.SignedInspection | undefined, { columns }: Inspection): Explanations {
  const pairs = columns.map((column) => {
    const old = counterpart(column, earlier?.result.columns);
    return [labelOf(column), old && !isGraver(column, old) && explanationOf(old, earlier?.explanations)];
  });
  return Object.fromEntries(pairs.filter(([, reason]) => reason));
}

/** A column keeps its promised type if that still fits. */
const renewedColumns = (promised: Column[], { columns }: Inspection) =>
  columns.map((column) => {
    const old = counterpart(column, promised);
    return old && fitsType(column.type, old.type) ? { ...column, type: old.type } : column;
  });

const changeField = (asked: Field['asked']): Field => ({
  name: 'change',
  wide: true,
  optional: true,
  label: t('变更表结构的原因', 'Why the columns change'),
  hint: t(
    '填写后，承诺将改为此文件的各列，订阅方会看到该原因。',
    'This changes the promise to the columns of this file. Subscribers see your reason.',
  ),
  asked,
});

const heldBackText = (mayChange: boolean) =>
  mayChange
    ? t(
        '该文件不符合表结构承诺，暂不发布。请更正文件，或填写变更表结构的原因。',
        'The file breaks the promise of columns, so it is held back. Correct it, or say why the columns change.',
      )
    : t(
        '该文件不符合表结构承诺，暂不发布。请更正文件；变更承诺须有销售权限。',
        'The file breaks the promise of columns, so it is held back. Correct it. Only somebody who may sell can change the promise.',
      );

/** `corrected` is the fingerprint of the edition that is replaced, whose columns may be kept. */
export async function loadEditionCheck({ code, asset }: api.Asset, isLive: boolean, corrected?: string) {
  const { promise, latest, seller, may_sign: maySign = false } = (await loadInspections(code, corrected)) ?? {};
  const since = (other: api.SignedInspection, result: Inspection) =>
    departures(expectedColumns((withNamesOf(result, other) ?? other).result.columns), result, !other.omitted_columns);
  function changes(result?: Inspection): string[] {
    if (!result || (corrected && seller && since(seller, result).length === 0)) return [];
    if (promise) return departures(promise.columns, result);
    return latest ? since(latest, result) : [];
  }
  const named = (signed?: api.SignedInspection) => withNamesOf(chosen.result, signed);
  const chosen: ChosenFile = new ChosenFile({
    published: [...(promise?.columns ?? []), ...(latest?.result.columns ?? [])],
    isPersonal: () => asset.source_class === 'PERSONAL_DATA',
    isDeclared: (_, column) =>
      asset.source_class === 'PERSONAL_DATA' &&
      !asset.desensitised &&
      (!latest ||
        hadIdentifiers(column, named(latest)) ||
        hadIdentifiers(column, corrected ? named(seller) : undefined)),
    advice: () =>
      t(
        '请从文件中删除这些内容，或在下方说明其为何不属于个人信息。',
        'Remove them from the file, or explain below why they are not personal.',
      ),
    carried: (result) => carriedExplanations(named(latest), result),
    describe: (column) => counterpart(column, latest?.result.columns)?.description,
    remarks: (result) =>
      changes(result).length ? changes(result) : otherOrder((promise ?? named(latest)?.result)?.columns ?? [], result),
  });
  const isBroken = () => Boolean(promise) && changes(chosen.result).length > 0;
  const mayPromise = () => isLive && maySign && may('sell') && Boolean(chosen.result?.rows);
  return {
    chosen,
    fields: [changeField(() => isBroken() && mayPromise()), chosen.promiseField('no', () => !promise && mayPromise())],
    async requirePassed(answers: Answers) {
      await chosen.requireExplained(answers);
      if (isBroken() && chosen.result?.reason === 'too_large') throw new Error(notInspectedText(chosen.result));
      if (latest && needsCommandLine(latest) && changes(chosen.result).length)
        throw new Error(
          t(
            '该系列指定了文件的读取方式，请用命令行发布。',
            'This series states how its files are read. Publish on the command line.',
          ),
        );
      if (isBroken() && !answers.change) throw new Error(heldBackText(mayPromise()));
      if (answers.change && chosen.hidesColumns(answers))
        throw new Error(
          t(
            '新的承诺将公开列名，请先确认列名可以公开。',
            'A new promise publishes the names of the columns. Confirm them first.',
          ),
        );
    },
    operations: (answers: Answers) => [
      ...(maySign ? chosen.operations(code, answers) : []),
      ...(promise && answers.change && chosen.result
        ? [
            promiseOperation(
              code,
              chosen.promisable(answers, renewedColumns(promise.columns, chosen.result)),
              answers.change,
            ),
          ]
        : []),
    ],
  };
}
