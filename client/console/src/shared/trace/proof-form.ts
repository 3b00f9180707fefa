// The form that asks for a proof of a right: which party, on which day, and which edition.
import type { api } from '@sanquan/client';
import { assetTitle, clock, isoDay, ledgerTime, t, zone } from '../../frame';
import { action, type Field } from '../forms/form';

const EDITION_MAX = 2 ** 32 - 1;

/** A time without an offset is the browser's own, with the summer time of that day. */
const timeOn = (day: string, time: string) =>
  Date.parse(`${day}T${time}${clock.value === 'beijing' ? zone.value : ''}`);

const fields = (holder?: string): Field[] => [
  { name: 'holder', kind: 'party', label: t('使用方', 'Party'), initial: holder, wide: true },
  {
    name: 'day',
    kind: 'date',
    label: t('日期', 'Day'),
    initial: isoDay(ledgerTime()),
    hint: t('以当天结束时为准；今天以此刻为准。', 'It stands for the end of that day, and today for now.'),
    check: (day) =>
      !(timeOn(day, '00:00') <= ledgerTime()) && t('请选择今天或更早的日期。', 'Choose today or an earlier day.'),
  },
  {
    name: 'edition',
    kind: 'number',
    label: t('版次', 'Edition'),
    optional: true,
    hint: t('不填则为当时的最新版次。', 'Leave it empty for the one that was newest then.'),
    check: (number) =>
      !(/^[1-9]\d*$/.test(number) && Number(number) <= EDITION_MAX) &&
      t('请输入版次序号（如 12），或留空。', 'Enter the edition’s number, such as 12, or leave it empty.'),
  },
];

/** Without `holder`, the reader names the party. */
export const proofAction = ({ code: asset, content }: api.TracedAsset, holder?: string) =>
  action(holder ? t('出具证明', 'Make a proof') : t('为任一机构出具证明', 'Make a proof for any party'), () => ({
    note: t(
      `以贵方密钥签署并保存一个文件，说明该机构当天能否使用“${assetTitle(asset)}”。任何人都可离线验证，文件不会显示其他客户。`,
      `This saves one file that says whether the party could use “${assetTitle(asset)}” on that day. Your key signs it. Anybody can check it offline, and it shows no other customer.`,
    ),
    fields: fields(holder).filter(({ name }) => !content || name !== 'edition'),
    submit: t('签署并保存', 'Sign and save'),
    async prepare({ holder, day, edition }) {
      // Readers who only trace need not wait for the cryptography.
      const { saveProof } = await import('./proof-file');
      const time = Math.min(timeOn(day, '23:59:59.999'), ledgerTime());
      await saveProof({ asset, holder, edition: Number(edition ?? 0), time, content });
    },
    operations: () => [],
  }));
