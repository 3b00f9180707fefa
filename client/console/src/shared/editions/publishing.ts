// Publishing an edition. The file reaches the delivery service first, so no buyer finds it missing.
import { type api, editionOperation } from '@sanquan/client';
import { dateInName, editionText, get, t } from '../../frame';
import { action, primary, type Field, type Form } from '../forms/form';
import { editionsPath } from '../records/editions';
import { myId } from '../records/records';
import { findKeeper, loadArrangement } from '../selling/delivery';
import { checkRoom, loadStorage, quotaText, type HostedStorage } from '../selling/host';
import { hostReadsText } from '../selling/hosting';
import { isRawPersonal, saltContent, saltText } from '../forms/salt';
import { storeFile, type Keeper } from '../selling/upload';
import { loadEditionCheck } from './edition-check';
import { publicFileName } from '../inspection/hidden-names';

/** Who must get the file. It throws if somebody delivers for the reader whom this page cannot reach. */
async function requireKeeper(code: string): Promise<Keeper | undefined> {
  const arrangement = await loadArrangement();
  const keeper = await findKeeper(code, arrangement);
  if (keeper || !(arrangement.service || arrangement.hosted.includes(code))) return keeper;
  throw new Error(
    arrangement.host
      ? t('此网址无法上传文件，请在门户网站发布。', 'Files cannot be uploaded at this address. Publish at a portal.')
      : t(
          '贵方的交付服务不在此处运行，收不到文件。请在运行该服务的电脑上发布。',
          'Your delivery service does not run here, so it would lack the file. Publish on the computer that runs it.',
        ),
  );
}

function keeperHint(keeper?: Keeper, storage?: HostedStorage): string {
  if (storage) return hostReadsText() + t('', ' ') + quotaText(storage);
  return keeper
    ? t('本机的交付服务将保存一份副本。', 'This computer’s delivery service keeps a copy.')
    : t(
        '贵方没有交付该数据的服务，请另行将文件交给卖方或买方。',
        'No service delivers this data for you, so you must pass the file on yourself.',
      );
}

function publishingNote(isLive: boolean, isCorrection: boolean, isReviewed: boolean): string {
  if (!isLive)
    return t(
      '已购买的客户可免费取得更正后的文件。该文件须重新经保密审查，通过前暂停出售；样例须重新同意后才会展示。',
      'Your customers get the corrected file at no charge. It needs a new secrecy review, and is not sold until then. A sample needs your consent again.',
    );
  const who = isCorrection
    ? t(
        '许可包含原版的客户均可取得更正版。',
        'Every customer whose licence includes the old edition gets the correction.',
      )
    : t('订阅方均可取得新一版。', 'Every subscriber gets the new edition.');
  return who + (isReviewed ? t('主管部门须先审查该版。', ' An office must see it first.') : '');
}

function providedNote(isLive: boolean, isCorrection: boolean): string {
  if (!isLive)
    return t(
      '原文件立即停止提供。更正后的文件重新通过保密审查后方可下载。',
      'The old file is no longer delivered. The corrected one can be downloaded after a new secrecy review.',
    );
  return isCorrection
    ? t('更正版将取代原版。', 'The correction takes its place.')
    : t('有权获取该数据的各方均可取得新一版。', 'Everybody who may have this data gets the new edition.');
}

const unpreparedCorrectionText = () =>
  t(
    '签署提供之后才能更正文件。也可以停止提供该数据，再用正确的文件重新提供。',
    'A file can be corrected only after you have signed to provide it. You can also withdraw this dataset, and provide the right file.',
  );

const unlistedCorrectionText = () =>
  t(
    '文件在签署上架之后才能更正。该产品尚未出售，请用正确的文件新建产品；贵方不签署上架，原产品就不会出售，发证后还可在“销售”页注销。',
    'A file can be corrected only after it was put on sale. Make a new product with the right file instead. This one is never sold unless you sign for it, and once it is certified you can cancel it under Sale.',
  );

async function publishingForm(code: string, corrected?: api.Edition): Promise<Form> {
  const [entry, { series }, keeper] = await Promise.all([
    get<api.Asset>(`/v1/assets/${code}`),
    get<api.EditionPage>(editionsPath(code), { limit: 1 }),
    requireKeeper(code),
  ]);
  // The ledger corrects a file by processing it, which must follow the earlier stages. Nothing is uploaded in vain.
  if (!series.live && ['REGISTERED', 'LICENSED'].includes(entry.asset.stage))
    throw new Error(entry.provision ? unpreparedCorrectionText() : unlistedCorrectionText());
  const [{ asset }, check] = [entry, await loadEditionCheck(entry, series.live, corrected?.content)];
  const storage = keeper?.host ? await loadStorage(keeper.host) : undefined;
  let file: File | undefined;
  const content: Field = {
    name: 'content',
    kind: 'file',
    label: t('数据文件', 'Data file'),
    hint: keeperHint(keeper, storage),
    chosen(chosen, answers) {
      file = chosen;
      if (!corrected) answers.date = dateInName(chosen.name) ?? answers.date;
    },
    warn: () => isRawPersonal(asset) && saltText(),
    check(digest) {
      if (!file?.size) return t('文件为空。', 'This file is empty.');
      if (digest === corrected?.content) return t('此文件与原版相同。', 'This is the file that you want to correct.');
      return checkRoom(storage, digest, file.size);
    },
  };
  const hint = t('留空则为今天。', 'Without one, it is today.');
  const day: Field = { name: 'date', kind: 'date', label: t('数据日期', 'Day that it is about'), optional: true, hint };
  const note: Field = { name: 'note', label: t('说明', 'Note'), optional: !corrected, wide: Boolean(corrected) };
  const isNamed = series.publishers.some(({ organisation }) => organisation === myId());
  const oneOff = series.live ? undefined : { content: asset.content, publisher: myId() };
  return {
    note: entry.provision
      ? providedNote(series.live, Boolean(corrected))
      : publishingNote(series.live, Boolean(corrected), series.reviewers.length > 0),
    fields: [check.chosen.attach(content), ...check.fields, ...(corrected ? [] : [day]), note],
    signers: () => (isNamed ? [] : asset.owners.map(({ organisation }) => organisation)),
    async prepare(answers, onProgress) {
      await check.requirePassed(answers);
      await saltContent(asset, answers, file, onProgress);
      if (keeper && file)
        await storeFile(keeper, { asset: code, content: answers.content, file, isEdition: true }, onProgress);
    },
    operations(answers) {
      const { content, date, note, change } = answers;
      const edition = {
        content,
        size: file?.size,
        name: file && publicFileName(file.name, asset.source_class),
        date,
        replaces: corrected?.number,
      };
      // A network may require the inspection, so it comes first.
      return [
        ...check.operations(answers),
        editionOperation(code, { ...edition, note: `${change} ${note}`.trim() }, oneOff),
      ];
    },
  };
}

export const publishEdition = (code: string) =>
  primary(t('发布新一版', 'Publish an edition'), () => publishingForm(code));

export const correctEdition = (edition: api.Edition) =>
  action(t('更正', 'Correct'), async () => {
    const form = await publishingForm(edition.asset, edition);
    const it = editionText(edition.number);
    return { ...form, note: t(`更正${it}。`, `You correct ${it}. `) + form.note };
  });
