// What offices, owners and publishers decide about one edition.
import type { wire } from '@sanquan/client';
import { t } from '../../frame';
import { action, just, primary, withReason } from '../forms/form';

export const editionChange = (
  asset: string,
  edition: number,
  change: wire.ChangeEdition['change'],
  reason?: string,
): wire.Operation => ({ change_edition: { asset, edition, change, reason } });

export const approveEdition = (asset: string, edition: number, label = t('批准', 'Approve')) =>
  primary(label, () => just(editionChange(asset, edition, 'APPROVE_EDITION')));

export const stopEdition = (asset: string, edition: number, label = t('叫停', 'Stop')) =>
  action(label, () =>
    withReason(
      (reason) => editionChange(asset, edition, 'STOP_EDITION', reason),
      t(
        '叫停后任何人均不能下载该版，其他版次不受影响。',
        'Nobody can download a stopped edition. The other editions are not affected.',
      ),
    ),
  );

export const liftStop = (asset: string, edition: number) =>
  approveEdition(asset, edition, t('解除叫停', 'Lift the stop'));

export const reviewEdition = (asset: string, edition: number) => [
  approveEdition(asset, edition),
  stopEdition(asset, edition),
];

export const decideEditionAppeal = (asset: string, edition: number) => [
  liftStop(asset, edition),
  stopEdition(asset, edition, t('维持叫停', 'Uphold the stop')),
];

export const appealEdition = (asset: string, edition: number) =>
  action(t('申诉', 'Appeal'), () =>
    withReason(
      (reason) => editionChange(asset, edition, 'APPEAL_EDITION', reason),
      t('贵方可申诉一次，由领导小组裁定。', 'You can appeal once, and the leading group decides.'),
    ),
  );

export const withdrawEdition = (asset: string, edition: number, signers: string[]) =>
  action(t('撤回', 'Withdraw'), () => ({
    signers: () => signers,
    ...withReason(
      (reason) => editionChange(asset, edition, 'WITHDRAW_EDITION', reason),
      t(
        '撤回后不能恢复。已付款的买方仍可下载，并会看到理由。若传错了文件，请改用“更正”。要让任何人都无法再下载，还须在“产品 › 代存文件”中删除该文件，或将其从贵方自己的服务器上移除。',
        'This cannot be undone. Whoever has paid for the edition keeps it, and sees your reason. If it is the wrong file, choose Correct instead. To stop all downloads, also delete it under Products › Hosted files, or from your own server.',
      ),
    ),
  }));
