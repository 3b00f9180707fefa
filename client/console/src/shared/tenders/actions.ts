// What bidders and the organiser do in a tender, from its page or from the inbox.
import { type api, toHex } from '@sanquan/client';
import { h } from 'vue';
import { dateTime, get, money, parseMoney, t, text } from '../../frame';
import { bidFileName, keptBid, sealBid } from '../../frame/sealed-bids';
import { action, just, primary, reasonField, sumField, withReason, type Form } from '../forms/form';
import { loadRecord, myId } from '../records/records';
import BidTable from './BidTable.vue';

const SALT_BYTES = 32;
const BID_FILE_BYTES_MAX = 16_384;

export const loadTender = async (id: string) => (await get<api.TenderPage>('/v1/tenders', { id })).tenders[0];

export function revealAdvice({ terms }: api.Tender): string {
  const [from, to] = [dateTime(terms.bids_close_ms), dateTime(terms.reveal_ends_ms)];
  return t(
    `请在 ${from} 至 ${to} 期间公开报价，否则不能中标。`,
    `Reveal your bid between ${from} and ${to}, or it cannot win.`,
  );
}

function bidForm(tender: api.Tender): Form {
  const salt = toHex(crypto.getRandomValues(new Uint8Array(SALT_BYTES)));
  return {
    note:
      t(
        '报价将密封提交。浏览器会保存一份报价密封文件，请保密并备份，换用其他计算机公开报价时需要用到。',
        'Your price is sealed. The browser saves a bid file: keep it secret and safe, because another computer needs it to reveal the bid. ',
      ) + revealAdvice(tender),
    fields: [
      sumField('CNY', t('报价', 'Price')),
      {
        name: 'proposal',
        kind: 'file',
        label: t('投标文件', 'Bid documents'),
        hint: t(
          '文件不会上传，只密封其指纹。请按招标公告的要求交给招标方。',
          'Only the fingerprint is sealed. Give the file to the organiser, as its notice says.',
        ),
      },
    ],
    preview: ({ price }) => (parseMoney(price) ? [[t('贵方报价', 'Your bid'), money(parseMoney(price))]] : []),
    // ORDER: the salt is saved before the signature, because a bid without it can never win.
    operations({ price, proposal }) {
      const commitment = sealBid({
        bidder: myId(),
        reveal: { tender: tender.id, price: parseMoney(price), proposal, salt },
      });
      return [{ submit_bid: { tender: tender.id, commitment } }];
    },
  };
}

async function revealForm(tender: string): Promise<Form> {
  const commitment = (await loadTender(tender)).own_bid?.commitment ?? '';
  let opening = keptBid(tender, commitment);
  if (opening) return just({ reveal_bid: opening.reveal });
  const name = bidFileName(commitment);
  let file: File | undefined;
  const byHand = ({ way }: Record<string, string>) => way === 'salt';
  return {
    note: t(
      `本浏览器没有保存该投标。请选择投标时保存的报价密封文件 ${name}。`,
      `This browser does not have your bid. Choose the file ${name}, which was saved when you bid.`,
    ),
    fields: [
      {
        name: 'kept',
        kind: 'file',
        label: t('报价密封文件', 'Bid file'),
        hint: '',
        asked: (answers) => !byHand(answers),
        chosen: (chosen) => (file = chosen),
      },
      {
        name: 'way',
        label: t('公开方式', 'Reveal with'),
        folded: true,
        initial: 'file',
        choices: [
          { value: 'file', label: t('保存的文件', 'The saved file') },
          { value: 'salt', label: t('自行保管的盐值', 'A salt that you kept yourself') },
        ],
      },
      { ...sumField('CNY', t('报价', 'Price')), asked: byHand },
      { name: 'salt', label: t('投标时的盐值', 'Salt of your bid'), asked: byHand },
      { name: 'proposal', kind: 'file', label: t('投标文件', 'Bid documents'), asked: byHand },
    ],
    async prepare(answers) {
      const { price, proposal, salt } = answers;
      const written = byHand(answers)
        ? JSON.stringify({ bidder: myId(), reveal: { tender, price: parseMoney(price), proposal, salt } })
        : await file?.slice(0, BID_FILE_BYTES_MAX).text();
      opening = keptBid(tender, commitment, written);
      if (!opening) throw new Error(t('所提供的内容与贵方的密封投标不符。', 'This does not match your sealed bid.'));
    },
    operations: () => [{ reveal_bid: opening?.reveal }],
  };
}

async function awardForm(id: string): Promise<Form> {
  const tender = await loadTender(id);
  const choices = [];
  for (const { bidder, price } of tender.bids?.filter(({ revealed }) => revealed) ?? []) {
    const { name } = await loadRecord<api.OrganisationRecord>(`organisation/${bidder}`);
    choices.push({ value: bidder, label: `${text(name)} · ${money(price)}` });
  }
  if (!choices.length)
    throw new Error(t('没有投标方公开报价，请取消招标。', 'No bid was revealed, so cancel the tender.'));
  return {
    view: () => h(BidTable, { tender }),
    fields: [
      { name: 'winner', label: t('中标方', 'Winner'), choices, wide: true },
      { ...reasonField(), hint: t('中标方和理由将向所有人公开。', 'Everybody can read the winner and the reason.') },
    ],
    operations: ({ winner, reason }) => [{ award_tender: { tender: id, winner, reason } }],
  };
}

export const bid = (tender: api.Tender) => primary(t('投标', 'Bid'), () => bidForm(tender));
export const reveal = (tender: string) => primary(t('公开报价', 'Reveal the bid'), () => revealForm(tender));
export const award = (tender: string) => primary(t('定标', 'Award'), () => awardForm(tender));
export const cancelTender = (tender: string) =>
  action(t('取消招标', 'Cancel the tender'), () => withReason((reason) => ({ cancel_tender: { tender, reason } })));
