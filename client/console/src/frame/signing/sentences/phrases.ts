// Phrases that the sentences of several operations share.
import type { api, decoded } from '@sanquan/client';
import { count, dateTime, duration, money, percent } from '../../format';
import { t, text, word } from '../../language';
import { regionName } from '../../regions';
import { listed, named, quoted, titled } from './marks';
import { unless, type Reading } from './reading';

/** A word of the ledger inside a sentence. */
export const term = (name: string) => word(name).toLowerCase();
export const isSet = (value: string) => !value.endsWith('_UNSPECIFIED');
export const isPaid = (price?: decoded.Money): price is decoded.Money => Boolean(Number(price?.amount));
export const levelText = (level: string) => t(`${word(level).replace(/数据$/, '')}数据`, `${term(level)} data`);

export function useOf(title: string, { licence_term_ms, exclusive, plan }: decoded.CreateListing): string {
  const length = duration(licence_term_ms);
  const [zh, en] = plan?.trial
    ? ['试用', 'trial of']
    : plan?.subscription
      ? ['订阅', 'subscription to']
      : ['使用权', 'use of'];
  return t(
    `${title} ${length}的${exclusive ? '独家' : ''}${zh}`,
    `${length}${length.endsWith('s') ? "'" : "'s"} ${exclusive ? 'exclusive ' : ''}${en} ${title}`,
  );
}

export async function sharesText(shares: decoded.OwnershipShare[], read: Reading): Promise<string> {
  const share = async ({ organisation, basis_points }: decoded.OwnershipShare) =>
    `${await read.name(organisation)} ${percent(basis_points)}`;
  return listed(await Promise.all(shares.map(share)));
}

export async function splitText(shares: decoded.SplitShare[], read: Reading): Promise<string> {
  const share = async ({ part, organisation, basis_points }: decoded.SplitShare) =>
    `${await read.name(organisation)} ${percent(basis_points)}${t(`（${term(part)}）`, ` (${term(part)})`)}`;
  return listed(await Promise.all(shares.map(share)));
}

export const actionsNote = (actions: string[]) =>
  actions.length > 0 && t('允许的行为：', 'Allowed: ') + listed(actions.map(term));

function limitText({ left_operand, operator, right_operand, unit }: decoded.Constraint): string {
  const shown = (value: string) => {
    if (left_operand === 'payAmount' && /^\d+$/.test(value)) return money(value, unit);
    if (left_operand === 'count' && /^\d+$/.test(value)) return count(value);
    if (left_operand === 'dateTime' && Date.parse(value)) return dateTime(Date.parse(value));
    return quoted(left_operand === 'spatial' ? regionName(value) : value);
  };
  const relation = operator === 'eq' ? t('为', 'is') : term(operator);
  return `${term(left_operand)}${t('', ' ')}${relation} ${listed(right_operand.map(shown))}`;
}

export const limitsNote = (constraints: decoded.Constraint[]) =>
  constraints.length > 0 && t('限制条件：', 'Limits: ') + constraints.map(limitText).join(t('；', '; '));

export const purposeNote = (...purposes: string[]) =>
  purposes.some(Boolean) && t('用途：', 'Purpose: ') + listed(purposes.map(quoted));

/** `held` is what a complaint is about: the price, or the rest of a deposit. */
export async function readOrder(id: string, read: Reading) {
  const found = await read.orderAnswer(id);
  const { order } = found;
  const [title, buyer, seller] = await Promise.all([
    read.title(order.asset),
    read.party(order.buyer),
    read.party(order.seller),
  ]);
  return { found, price: order.price, held: found.deposit?.rest ?? order.price, title, buyer, seller };
}

export async function listingText(id: string, read: Reading): Promise<string> {
  const { seller, terms } = await read.listing(id);
  const title = await read.title(terms.asset);
  if (seller === read.actor) return t(`${title}的挂牌`, `the listing of ${title}`);
  const by = await read.party(seller);
  return t(`${by}对${title}的挂牌`, `the listing of ${title} by ${by}`);
}

export const readAgreement = (id: string, read: Reading) =>
  read.record<api.AgreementRecord>(t('协议', 'agreement'), `agreement/${id}`);

export async function agreementText(id: string, read: Reading): Promise<string> {
  const { proposer, counterparty, licences } = await readAgreement(id, read);
  const others = [proposer, counterparty].filter((party) => party !== read.actor);
  const who = await read.parties(others);
  const titles = listed(await Promise.all(licences.map(({ asset }) => read.title(asset))));
  return others.length > 1
    ? t(`${who}之间关于${titles}的协议`, `the agreement between ${who} on ${titles}`)
    : t(`与${who}关于${titles}的协议`, `the agreement with ${who} on ${titles}`);
}

export async function grantText({ asset, holder }: Record<string, unknown>, read: Reading): Promise<string> {
  const [title, who] = await Promise.all([read.title(String(asset)), read.party(String(holder))]);
  return t(`${who}所获${title}的授权`, `the right to ${title} that was granted to ${who}`);
}

export async function tenderText(id: string, read: Reading): Promise<string> {
  const { terms } = await read.record<api.TenderRecord>(t('招标', 'tender'), `tender/${id}`);
  return t('招标项目', 'the tender ') + titled(text(terms?.title));
}

export async function statementText(id: string, read: Reading, isInner = false): Promise<string> {
  const { signer, terms } = await read.statement(id);
  const [form, who] = await Promise.all([read.formTitle(terms?.form ?? ''), read.party(signer)]);
  const own = t(`${who}作出的“${form}”`, `the statement “${form}”${signer === read.actor ? '' : ` by ${who}`}`);
  if (isInner || !terms || ['network', `organisation/${signer}`].includes(terms.subject)) return own;
  // Whoever may read a statement may act on it, even if its subject is closed to them.
  const about = await subjectText(terms.subject, read, true).catch(unless([403], () => ''));
  return about ? t(`${who}就${about}作出的“${form}”`, `${own} about ${about}`) : own;
}

/** What a state key, or the name of a stop, stands for. */
export async function subjectText(subject: string, read: Reading, isInner = false): Promise<string> {
  const [kind, id = '', review = ''] = subject.split('/');
  switch (kind) {
    case 'network':
      return t('全网', 'the whole network');
    case 'organisation':
      return read.party(id);
    case 'sector':
      return t(`${await read.sector(id)}行业`, `the sector ${await read.sector(id)}`);
    case 'listing':
      return listingText(id, read);
    case 'agreement':
      return agreementText(id, read);
    case 'grant':
      return grantText(await read.grant(id), read);
    case 'statement':
      return statementText(id, read, isInner);
    case 'order': {
      const { title, buyer } = await readOrder(id, read);
      return t(`${buyer}购买${title}的订单`, `the order of ${title} by ${buyer}`);
    }
    case 'franchise': {
      const found = await read.record<api.FranchiseRecord>(t('特许经营权', 'franchise'), subject);
      const [who, sector] = await Promise.all([read.party(found.platform), read.sector(found.sector)]);
      return t(`${who}在${sector}行业的特许经营权`, `the franchise for ${sector} that is held by ${who}`);
    }
    case 'node':
      return nodeText(id);
    case 'review':
      return t(
        `${await read.title(id)}未通过的${word(review)}`,
        `the failed ${reviewText(review)} of ${await read.title(id)}`,
      );
    default:
      return read.title(id);
  }
}

export const nodeText = (name: string) => t(`节点 ${named(name)} `, `the node ${named(name)}`);
export const reviewText = (kind: string) => t(word(kind), `${term(kind).replace(/ review$/, '')} review`);
