// The signatures that publish this computer as a seller's delivery service.
import type { wire } from '@sanquan/client';
import { t } from '../../frame';
import { isLoopback, type Service } from '../downloads/reach';
import { action, primary, type Field } from '../forms/form';
import { makeServiceKeys } from './local';

export const addressField = (): Field => ({
  name: 'address',
  label: t('本机的对外地址', 'This computer’s address for buyers'),
  optional: true,
  wide: true,
  hint: t(
    '主机名和端口，请向网络管理员索取。留空则只有本机上的买方能够下载。',
    'A host and a port, such as data.example.org:8443. Without it, only buyers on this computer can download.',
  ),
  check: (answer) =>
    !/^([\w.-]+|\[[\da-f:]+\]):[1-9]\d{0,4}$/i.test(answer) &&
    t('请写作“主机名:端口”。', 'Write the host, a colon and the port.'),
  warn: (answer) => isLoopback(answer) && t('其他电脑无法连接此地址。', 'No other computer can reach this address.'),
});

/** The key can sign nothing but deliveries. Its secret stays with the console. */
export async function loadPublication(): Promise<(address?: string) => wire.Operation[]> {
  const { key, tls_key, address: local } = await makeServiceKeys();
  return (address) => [{ add_delivery_key: { key } }, { publish_service: { address: address || local, tls_key } }];
}

export const setUpService = () =>
  primary(t('由本机交付', 'Deliver from this computer'), async () => {
    const publication = await loadPublication();
    return { fields: [addressField()], operations: ({ address }) => publication(address) };
  });

export const moveService = ({ tls_key }: Service) =>
  action(t('更改地址', 'Change the address'), () => ({
    fields: [{ ...addressField(), optional: false }],
    operations: ({ address }) => [{ publish_service: { address, tls_key } }],
  }));
