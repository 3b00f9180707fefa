// The inspection of the file that a form was given, and the questions that its identifiers raise.
import { h, shallowRef } from 'vue';
import { hasRules5, t } from '../../frame';
import type { Answers, Field } from '../forms/form';
import ChosenFileView from './ChosenFileView.vue';
import { explanationOf, findingsOf, findingText, hasHeading, inspect, labelOf, namesText } from './result';
import type { Column, Explanations, Inspection } from './result';
import { inspectionOperation, promiseOperation } from './signed';
import { hasDoubtfulNames } from './hidden-names';

const EXPLANATION_LETTERS_MAX = 120;
const NAMES_SHOWN_MAX = 20;
const questionOf = (column: Column) => `explain-${encodeURIComponent(labelOf(column))}`;

interface Circumstances {
  isPersonal(answers: Answers): boolean;
  /** The column's identifiers need no explanation, as in data that is declared personal. */
  isDeclared(answers: Answers, column: Column): boolean;
  /** What else the reader can do about them. */
  advice(): string;
  /** The explanations that still hold for this result. */
  carried?(result: Inspection): Explanations;
  /** The columns whose names are on the ledger already. */
  published?: Column[];
  /** Only the seller may publish further names. */
  isOffice?: boolean;
  describe?(column: Column): string | undefined;
  remarks?(result: Inspection): string[];
}

export class ChosenFile {
  readonly #file = shallowRef<File>();
  readonly #result = shallowRef<Inspection>();
  #stop?: AbortController;
  #work?: Promise<Inspection>;

  constructor(private readonly circumstances: Circumstances) {}

  get file(): File | undefined {
    return this.#file.value;
  }

  /** Absent while the file is being read. */
  get result(): Inspection | undefined {
    return this.#result.value;
  }

  /** Makes a form's question for a file inspect it, and show the result. */
  attach(field: Field): Field {
    return {
      ...field,
      chosen: (file, answers) => {
        field.chosen?.(file, answers);
        this.#take(file);
      },
      view: (answers) =>
        this.#file.value &&
        h(ChosenFileView, {
          result: this.result,
          findings: this.#open(answers),
          advice: this.circumstances.advice(),
          remarks: (this.result && this.circumstances.remarks?.(this.result)) ?? [],
        }),
      followUps: (answers) => [
        ...(this.#needsConsent(answers) && !this.circumstances.isOffice ? [namesField(this.#unpublished())] : []),
        ...this.#open(answers).map(explanationField),
      ],
    };
  }

  /** It fails if another file is chosen meanwhile. */
  finished = async () => this.#work;

  /** A form can be sent before its file is read, so `prepare` must call this before any upload. */
  async requireExplained(answers: Answers): Promise<void> {
    await this.finished();
    const open = this.#open(answers).filter((column) => !answers[questionOf(column)]);
    if (open.length) throw new Error([...open.map(findingText), this.circumstances.advice()].join(t('', ' ')));
  }

  explanations(answers: Answers): Explanations {
    const given = this.#open(answers).map((column) => [labelOf(column), answers[questionOf(column)]]);
    return { ...this.#carried(), ...Object.fromEntries(given.filter(([, reason]) => reason)) };
  }

  hidesColumns = (answers: Answers): boolean =>
    this.#needsConsent(answers) && answers[namesQuestion(this.#unpublished())] !== 'yes';

  /** The files and sheets inside personal data are often named after people. */
  promisable = (answers: Answers, columns: Column[]): Column[] =>
    this.circumstances.isPersonal(answers)
      ? [...new Map(columns.map((one) => [one.name, { ...one, sheet: undefined }])).values()]
      : columns;

  /** What there is to sign, given the answers `content` and `promise`. */
  operations(asset: string, answers: Answers, office?: { contradicts: boolean }) {
    if (!hasRules5() || !this.result?.inspected) return [];
    const layout = {
      hides_tables: this.circumstances.isPersonal(answers) && Boolean(this.result.sheets),
      hides_columns: this.hidesColumns(answers),
    };
    return [
      inspectionOperation(asset, answers.content, { ...this.result, layout }, this.explanations(answers), office),
      ...(answers.promise === 'yes' && !layout.hides_columns
        ? [promiseOperation(asset, this.promisable(answers, this.result.columns))]
        : []),
    ];
  }

  promiseField(initial: 'yes' | 'no', applies: (answers: Answers) => boolean): Field {
    return {
      name: 'promise',
      wide: true,
      label: t('表结构承诺', 'Promise of columns'),
      choices: [
        { value: 'yes', label: t('今后各版均含这些列（建议）', 'Every edition will have these columns (recommended)') },
        { value: 'no', label: t('不作承诺', 'No promise') },
      ],
      initial,
      hint: t(
        '不符合承诺的版次会被拦下。贵方可变更承诺，订阅方会得知。',
        'An edition that breaks the promise is held back. You can change it, and subscribers are told.',
      ),
      asked: (answers) =>
        hasRules5() && this.result?.inspected !== false && !this.hidesColumns(answers) && applies(answers),
    };
  }

  forget(): void {
    this.#stop?.abort();
    this.#file.value = this.#result.value = undefined;
  }

  #take(file: File): void {
    this.forget();
    this.#file.value = file;
    this.#stop = new AbortController();
    this.#work = inspect(file, this.#stop.signal).then((result) => {
      const columns = result.columns.map((one) => ({ ...one, description: this.circumstances.describe?.(one) }));
      return (this.#result.value = { ...result, columns });
    });
    this.#work.catch(() => undefined); // The form shows the failure when it is sent.
  }

  #unpublished(): Column[] {
    const known = new Set(this.circumstances.published?.map(({ name }) => name));
    return this.result?.inspected ? this.result.columns.filter((one) => hasHeading(one) && !known.has(one.name)) : [];
  }

  #needsConsent(answers: Answers): boolean {
    if (!this.result || this.#unpublished().length === 0) return false;
    return this.circumstances.isPersonal(answers) || hasDoubtfulNames(this.result);
  }

  #carried = () => this.result && this.circumstances.carried?.(this.result);

  #open(answers: Answers): Column[] {
    const carried = this.#carried();
    return findingsOf(this.result).filter(
      (one) => !this.circumstances.isDeclared(answers, one) && !explanationOf(one, carried),
    );
  }
}

/** An answer about one file's names must not count for the next file's. */
const namesQuestion = (columns: Column[]) => `names-${encodeURIComponent(columns.map(({ name }) => name).join())}`;

const namesField = (columns: Column[]): Field => ({
  name: namesQuestion(columns),
  wide: true,
  optional: true,
  label: t('列名是否公开', 'Names of the columns'),
  choices: [
    { value: 'no', label: t('不公开', 'Keep them private') },
    {
      value: 'yes',
      label: t('确为表头且不含个人信息，予以公开', 'Publish them: they are headings, and name no person'),
    },
  ],
  hint: t(
    `不选则不公开。公开后无法删除：${namesText(columns.slice(0, NAMES_SHOWN_MAX))}`,
    `They stay private unless you choose. Once published, they can never be erased: ${namesText(columns.slice(0, NAMES_SHOWN_MAX))}`,
  ),
});

function explanationField(column: Column): Field {
  const [name, most] = [namesText([column]), EXPLANATION_LETTERS_MAX];
  return {
    name: questionOf(column),
    wide: true,
    label: t(`“${name}”列为何不属于个人信息`, `Why “${name}” is not personal`),
    hint: t(
      '例如“门店服务热线”。该说明会随检查结果公开，请勿抄录其中的号码。',
      'For example, “shop hotlines”. It is published with the inspection, so quote no value.',
    ),
    check: (answer) => answer.length > most && t(`最多 ${most} 字。`, `Use at most ${most} characters.`),
  };
}
