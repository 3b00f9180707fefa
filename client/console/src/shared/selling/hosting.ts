// A seller's signatures that let a host deliver its files, and that end this.
import type { api, wire } from '@sanquan/client';
import { duration, partyName, post, t } from '../../frame';
import type { Host } from '../downloads/reach';
import { action, primary, type Field } from '../forms/form';
import { myId } from '../records/records';
import type { HostedStorage } from './host';

export const hostReadsText = () =>
  t(
    '代存方保存文件并代贵方交付，因此能够读取文件内容。贵方可随时取回文件、退出代存。',
    'The host keeps the file and delivers it for you, so it can read the file. You can fetch it back and leave at any time.',
  );

export const rawDataText = () =>
  t(
    '未经加工的公共数据不得为出售而代存，须留在贵方自己的系统内。',
    'Raw public data is never hosted for a sale. It stays on your own systems.',
  );

export const hostField = (hosts: Host[]): Field => ({
  name: 'host',
  wide: true,
  label: t('代存方', 'Host'),
  choices: hosts.map(({ organisation }) => ({
    value: organisation,
    // The name may arrive after the form has opened.
    get label() {
      return partyName(organisation);
    },
  })),
  initial: hosts[0].organisation,
  hint: hostReadsText(),
});

/** A seller has one address, so its own service must go first. Raw public data needs the owner's consent. */
export const hostOperations = (
  asset: string,
  host: string,
  { hasOwnService = false, consents = false } = {},
): wire.Operation[] => [
  ...(hasOwnService ? [{ publish_service: {} }] : []),
  ...(consents
    ? [
        {
          make_statement: {
            form: 'hosting-consent',
            subject: `asset/${asset}`,
            values: [{ name: 'party', value: host }],
          },
        },
      ]
    : []),
  { host_asset: { asset, host } },
];

/** Only the ledger's rules know whether public data has been processed enough. */
export async function isRawPublicData(asset: string, host: string, hasOwnService: boolean): Promise<boolean> {
  const dryRun = { sender: myId(), operations: hostOperations(asset, host, { hasOwnService }) };
  const { receipt } = await post<api.DryRun>('/v1/transactions:dry-run', dryRun);
  return receipt.results.some(({ code }) => code === 'RAW_DATA_NOT_HOSTED');
}

export const chooseHost = (asset: string, hosts: Host[], hasOwnService: boolean, consents = false) =>
  (hasOwnService ? action : primary)(t('委托代存方交付', 'Let a host deliver it'), () => ({
    note: hasOwnService
      ? t(
          '贵方自己的交付服务将被撤下：其他文件须逐一代存后才能下载，接口调用和密封交付将停止。',
          'This withdraws your own delivery service. Your other files must then be hosted too, and calls and sealed deliveries stop.',
        )
      : undefined,
    fields: [hostField(hosts)],
    operations: ({ host }) => hostOperations(asset, host, { hasOwnService, consents }),
  }));

function leavingNote(storage?: HostedStorage): string {
  const licences = t(
    '代存方将立即停止交付。已售出的许可继续有效，贵方仍须提供文件：在贵方另行交付之前，客户无法下载，未交付的订单到期可退款，订阅方可以投诉。挂牌不会自动下架。',
    'The host stops delivering at once. Running licences go on, and you still owe their files. Until you deliver in another way, customers cannot download, undelivered orders can be refunded, and subscribers can complain. Your listings stay open. ',
  );
  const kept = Number(storage?.keep_ms) > 0 && duration(Number(storage?.keep_ms));
  return (
    licences +
    (kept
      ? t(
          `贵方可在 ${kept}内取回文件，逾期将被删除。`,
          `You have ${kept} to fetch your files back before the host deletes them.`,
        )
      : t('请先取回文件，代存方会将其删除。', 'Fetch your files back first, because the host deletes them.'))
  );
}

/** For one asset, or without one for all. */
export const leaveHost = (storage?: HostedStorage, asset?: string) =>
  action(asset ? t('停止代存', 'End the hosting') : t('退出代存', 'Leave this host'), () => ({
    note: leavingNote(storage),
    fields: [],
    operations: () => [{ end_hosting: { asset } }],
  }));
