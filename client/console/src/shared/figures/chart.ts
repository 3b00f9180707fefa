// The axes of a chart over time.
import { dateTime, duration, locale, t } from '../../frame';
import type { Step } from './figures';

export interface Scale {
  ticks: number[];
  isLogarithmic: boolean;
  /** From 0 at the bottom to 1 at the top. */
  place(value: number): number;
}

/** Round ticks that include zero. Where the values differ more than a hundredfold, `least` allows powers of ten. */
export function scaleFor(most: number, least = 0, finest = 0): Scale {
  if (least > 0 && most > 100 * least) {
    const low = Math.floor(Math.log10(least));
    const stride = Math.ceil((Math.log10(most) - low) / 4);
    const steps = Math.ceil((Math.log10(most) - low) / stride);
    return {
      ticks: Array.from({ length: steps + 1 }, (_, index) => 10 ** (low + index * stride)),
      isLogarithmic: true,
      place: (value) => Math.max(0, (Math.log10(value) - low) / (steps * stride)),
    };
  }
  const rough = Math.max((most - Math.min(least, 0) || 1) / 4, finest);
  const power = 10 ** Math.floor(Math.log10(rough));
  const stride = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const below = Math.ceil(Math.max(-least, 0) / stride);
  const steps = Math.max(1, below + Math.ceil(most / stride));
  return {
    ticks: Array.from({ length: steps + 1 }, (_, index) => (index - below) * stride),
    isLogarithmic: false,
    place: (value) => (value / stride + below) / steps,
  };
}

export function tickText(value: number): string {
  const notation = value > 0 && (value < 0.01 || value >= 1e15) ? 'scientific' : 'compact';
  return new Intl.NumberFormat(t('zh-CN', 'en'), { notation, maximumSignificantDigits: 3 }).format(value);
}

const isWithinDay = ({ unit }: Step) => ['second', 'minute', 'hour'].includes(unit);

/** When a step begins, on the reader's clock. The short form is for the axis. */
export function startText(step: Step, isShort = false): string {
  const [day, time] = dateTime(step.start).split(' ');
  const show = (options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat(locale(), { ...options, timeZone: 'UTC' }).format(new Date(day));
  if (step.unit === 'year') return show({ year: 'numeric' });
  if (step.unit === 'month') return show({ year: 'numeric', month: 'short' });
  const date = show({ month: 'short', day: 'numeric' });
  if (!isWithinDay(step)) return date;
  const clock = step.unit === 'second' ? time : time.slice(0, 5);
  return isShort && step.unit !== 'hour' ? clock : `${date} ${clock}`;
}

export function stepText(step: Step): string {
  const length = duration(Number(step.end) - Number(step.start));
  const calendar: Record<string, string> = { day: '天', week: '周', month: '月', year: '年' };
  return isWithinDay(step)
    ? t(`每 ${length}`.replace('每 1 ', '每'), `per ${length.replace(/^1 /, '')}`)
    : t(`每${calendar[step.unit]}`, `per ${step.unit}`);
}
