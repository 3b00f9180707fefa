// A length of time that a rule limits. Limits range from minutes to years, so people name the unit.
import { duration, ledgerTime, t } from '../../frame';
import { DAY_MS, type Field } from './form';

// The ledger measures a term from its own clock, which may be behind this computer's.
const CLOCK_MARGIN_MS = 60_000;
const UNITS: [RegExp, number][] = [
  [/^(年|y|years?)$/, 365 * DAY_MS],
  [/^(|天|日|d|days?)$/, DAY_MS],
  [/^(小时|时|h|hours?)$/, 3_600_000],
  [/^(分钟|分|min|minutes?)$/, 60_000],
  [/^(秒|s|seconds?)$/, 1000],
];
const PART = /(\d+(?:\.\d+)?) *([^\d .]*) */g;

/** Reads "2 days 6 hours" or "45 分钟". A bare number counts days, and anything else is NaN. */
export function termMs(answer: string): number {
  const written = answer.normalize('NFKC').trim().toLowerCase();
  const parts = [...written.matchAll(PART)];
  if (!written || written.replace(PART, '') || (parts.length > 1 && parts.some(([, , unit]) => !unit))) return NaN;
  const sizeOf = (unit: string) => UNITS.find(([spelling]) => spelling.test(unit))?.[1] ?? NaN;
  return Math.round(parts.reduce((sum, [, number, unit]) => sum + Number(number) * sizeOf(unit), 0));
}

/** The default is `usual`, or the limit if that is shorter. */
export function termField(name: string, label: string, usual: number, longest: number): Field {
  const most = duration(longest);
  const check = (answer: string) =>
    !(termMs(answer) > 0 && termMs(answer) <= longest) &&
    t(`请输入不超过 ${most}的时长，单位可用天、小时或分钟。`, `Enter up to ${most}, in days, hours or minutes.`);
  return {
    name,
    label,
    initial: duration(Math.min(usual, longest)),
    hint: t(`最长 ${most}。`, `At most ${most}.`),
    check,
  };
}

export const untilMs = (answer: string, longest: number) =>
  String(ledgerTime() + Math.min(termMs(answer), longest - Math.min(CLOCK_MARGIN_MS, longest / 10)));
