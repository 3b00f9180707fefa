// Publishing an edition from this computer. The file reaches the delivery service first, so no buyer finds it missing.
import { editionOperation, type RawEdition } from '@sanquan/client';
import { dateInName, editionText, get, t } from '../../frame';
import { action, primary, type Field, type Form } from '../forms/form';
import { editionsPath, type EditionPage } from '../records/editions';
import { myId, type Asset } from '../records/records';
import { canDeliver, loadService } from '../selling/delivery';
import { startService, storeFile } from '../selling/local';

/** Whether this computer must get the file. It throws if the reader's service runs on another. */
async function deliversHere(): Promise<boolean> {
  if (!(await loadService())) return false;
  if (canDeliver.value && (await startService())) return true;
  throw new Error(
    t(
      '贵方的交付服务不在此处运行，收不到文件。请在运行该服务的电脑上发布。',
      'Your delivery service does not run here, so it would lack the file. Publish on the computer that runs it.',
    ),
  );
}

function publishingNote(isLive: boolean, isCorrection: boolean, isReviewed: boolean): string {
  if (!isLive)
    return t(
      '已购买的客户可免费取得更正后的文件。该文件须重新经保密审查，通过前暂停出售。',
      'Your customers get the corrected file at no charge. It needs a new secrecy review, and is not sold until then.',
    );
  const who = isCorrection
    ? t(
        '许可包含原版的客户均可取得更正版。',
        'Every customer whose licence includes the old edition gets the correction.',
      )
    : t('订阅方均可取得新一版。', 'Every subscriber gets the new edition.');
  return who + (isReviewed ? t('主管部门须先审查该版。', ' An office must see it first.') : '');
}

async function publishingForm(code: string, corrected?: RawEdition): Promise<Form> {
  const [{ asset }, { series }, isHere] = await Promise.all([
    get<Asset>(`/v1/assets/${code}`),
    get<EditionPage>(editionsPath(code), { limit: 1 }),
    deliversHere(),
  ]);
  let file: File | undefined;
  const content: Field = {
    name: 'content',
    kind: 'file',
    label: t('数据文件', 'Data file'),
    hint: isHere
      ? t('本机的交付服务将保存一份副本。', 'This computer’s delivery service keeps a copy.')
      : t(
          '贵方没有交付服务，请另行将文件交给卖方或买方。',
          'You have no delivery service, so you must pass the file on yourself.',
        ),
    chosen(chosen, answers) {
      file = chosen;
      if (!corrected) answers.date = dateInName(chosen.name) ?? answers.date;
    },
    check(digest) {
      if (!file?.size) return t('文件为空。', 'This file is empty.');
      return digest === corrected?.content && t('此文件与原版相同。', 'This is the file that you want to correct.');
    },
  };
  const hint = t('留空则为今天。', 'Without one, it is today.');
  const day: Field = { name: 'date', kind: 'date', label: t('数据日期', 'Day that it is about'), optional: true, hint };
  const note: Field = { name: 'note', label: t('说明', 'Note'), optional: !corrected, wide: Boolean(corrected) };
  const isNamed = series.publishers.some(({ organisation }) => organisation === myId());
  const oneOff = series.live ? undefined : { content: asset.content, publisher: myId() };
  return {
    note: publishingNote(series.live, Boolean(corrected), series.reviewers.length > 0),
    fields: corrected ? [content, note] : [content, day, note],
    signers: () => (isNamed ? [] : asset.owners.map(({ organisation }) => organisation)),
    prepare: async (answers, onProgress) =>
      isHere && file ? storeFile(code, answers.content, file, onProgress, 'editions') : undefined,
    operations: ({ content, date, note }) => [
      editionOperation(
        code,
        { content, size: file?.size, name: file?.name, date, note, replaces: corrected?.number },
        oneOff,
      ),
    ],
  };
}

export const publishEdition = (code: string) =>
  primary(t('发布新一版', 'Publish an edition'), () => publishingForm(code));

export const correctEdition = (edition: RawEdition) =>
  action(t('更正', 'Correct'), async () => {
    const form = await publishingForm(edition.asset, edition);
    const it = editionText(edition.number);
    return { ...form, note: t(`更正${it}。`, `You correct ${it}. `) + form.note };
  });
