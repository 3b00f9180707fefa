// Delivery by a host, for sellers without a server.
import { t } from '../../language';
import type { Wordings } from './deed';
import { named } from './marks';

export const hostingWordings = {
  offer_hosting({ address, portal }) {
    const place = named(address);
    if (address)
      return {
        does: t(`在 ${place} 为其他卖方代存并交付文件`, `deliver files for other sellers at ${place}`),
        notes: [portal && t('会员访问的网址：', 'Members are sent to ') + named(portal)],
      };
    return {
      does: t('停止为其他卖方代存交付', 'stop delivering files for other sellers'),
      notes: [t('这些卖方的客户将无法下载', 'Their customers can no longer download')],
    };
  },
  async host_asset({ asset, host }, read) {
    const [title, who] = [await read.title(asset), await read.name(host)];
    return {
      does: t(`委托${who}保管并交付${title}的文件`, `let ${who} keep and deliver the files of ${title}`),
      notes: [
        t(`${who}可以读取这些文件`, `${who} can read these files`),
        t('代存可随时结束', 'The hosting can be ended at any time'),
      ],
    };
  },
  async end_hosting({ asset, seller }, read) {
    const what = asset ? await read.title(asset) : t('全部数据', 'all data');
    const who = seller && seller !== read.actor && (await read.name(seller));
    return {
      does: who
        ? t(`停止为${who}代存${what}`, `stop hosting ${what} for ${who}`)
        : t(`结束${what}的代存`, `end the hosting of ${what}`),
      notes: [
        t('已售许可继续有效，卖方仍须交付', 'Sold licences run on, and the seller still owes their files'),
        t('改用其他方式交付之前，买方无法下载', 'Buyers cannot download until the files are delivered in another way'),
      ],
    };
  },
} satisfies Partial<Wordings>;
