// The steps of a sealed order that take the place of a delivery.
import { t, type Beat } from '../../frame';
import type { OrderView, Times } from './view';

export function sealedBeats({ order, sealed }: OrderView, times: Times): Beat[] {
  const beats: Beat[] = [];
  if (sealed?.root)
    beats.push({
      title: t('已确认加密副本', 'Sealed copy confirmed'),
      party: order.buyer,
      ms: sealed.confirmed_ms,
      detail: t(
        '买方已收到整个文件，但没有密钥无法读取。',
        'The buyer had the whole file, but could not read it without the key.',
      ),
    });
  if (sealed?.key) beats.push({ title: t('已公布密钥', 'Key released'), party: order.seller, ms: times.delivery });
  if (sealed?.proven_bad) {
    beats.push({
      title: t('已证明内容不符', 'Wrong content proven'),
      party: order.buyer,
      ms: times.refund,
      state: 'failed',
      detail: t(
        '账本核验了副本中的一块，认定它不是登记的内容，无需评审组裁定。',
        'The ledger checked one chunk of the copy, and found that it is not the registered content. No panel was needed.',
      ),
    });
  }
  return beats;
}

/** What a funded order waits for. */
export function awaitedKey({ order, sealed }: OrderView): Beat[] {
  const release = {
    title: t('公布密钥', 'Release of the key'),
    party: order.seller,
    detail: t(
      '卖方逾期未公布的，买方可收回款项。',
      'If the seller does not release it in time, the buyer can take the money back.',
    ),
  };
  if (sealed?.root) return [{ ...release, ms: sealed.release_deadline_ms }];
  const title = t('下载并确认加密副本', 'Fetch and confirm the sealed copy');
  return [{ title, party: order.buyer, ms: order.delivery_deadline_ms }, release];
}
