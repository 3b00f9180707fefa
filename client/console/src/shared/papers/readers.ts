// Tells a sender who can read a paper. client/portal/paper_access.cc enforces it.
import { t } from '../../frame';
import type { Keeper, Topic } from './papers';

export function readersText(topic: Topic, keeper?: Keeper): string {
  if (!keeper)
    return t(
      '此处不能上传文件，请另行送交，或改用交易中心的门户。',
      'No file is uploaded here. Hand it over yourself, or use the exchange’s portal.',
    );
  if (keeper.place === 'computer')
    return t(
      '文件只保存在这台电脑上。如对方不在这台电脑上办理，请另行送交。',
      'The file stays on this computer. Unless its recipient works here too, hand it over yourself.',
    );
  return topic.startsWith('account/')
    ? t(
        '账号仅供贵方和结算银行查看，不记入账本。门户运营方代为保管，也能读取，银行收妥 30 天后删除。',
        'The account number is for you and the bank, and stays off the ledger. The portal’s operator can read it too, until it is erased 30 days after the bank took it.',
      )
    : t(
        `买卖双方可以查看；投诉后，交易中心、裁定方、数据所有权人和监管部门也可查看。门户运营方代为保管 ${keeper.days} 天，也能读取。`,
        `Buyer and seller can open these files. After a complaint, so can the exchange, whoever decides, the data’s owners and the supervisors. The portal’s operator keeps them for ${keeper.days} days, and can read them too.`,
      );
}
