// Grants, their use, and agreements that join several licences.
import type { decoded } from '@sanquan/client';
import { callPriceText, count, duration, money, percent } from '../../format';
import { t } from '../../language';
import { hasRules4, me } from '../../state';
import type { Wordings } from './deed';
import { listed, until, when } from './marks';
import {
  actionsNote,
  agreementText,
  grantText,
  isPaid,
  limitsNote,
  purposeNote,
  readAgreement,
  useOf,
} from './phrases';
import { unless, type Reading } from './reading';

interface Licence {
  listing: string;
  price?: decoded.Money;
  revenue_basis_points?: number;
}

async function licenceNote({ listing, price, revenue_basis_points: share }: Licence, read: Reading): Promise<string> {
  const { seller, terms } = await read.listing(listing);
  const [who, use] = [await read.name(seller), useOf(await read.title(terms.asset), terms)];
  const given = [
    isPaid(price) ? money(price) : '',
    share ? t(`所得收益的 ${percent(share)}`, `${percent(share)} of the revenue from it`) : '',
  ].filter(Boolean);
  const limits = limitsNote(terms.constraints);
  return [
    t(`${who}提供${use}`, `${who} gives ${use}`),
    given.length ? t('，对价为 ', ' for ') + listed(given) : '',
    limits ? t('。', '. ') + limits : '',
  ].join('');
}

function licencesOf(legs: decoded.Leg[]): Licence[] {
  const leg = (listing: string, kind: decoded.LegKind) =>
    legs.find((one) => one.listing === listing && one.kind === kind);
  return [...new Set(legs.map(({ listing }) => listing))].map((listing) => ({
    listing,
    price: leg(listing, 'MONEY_LEG')?.price,
    revenue_basis_points: leg(listing, 'REVENUE_LEG')?.basis_points,
  }));
}

const termNotes = async (licences: Licence[], terms: { purpose: string; notice_ms: string }, read: Reading) => [
  ...(await Promise.all(licences.map((licence) => licenceNote(licence, read)))),
  purposeNote(terms.purpose),
  Number(terms.notice_ms) > 0 &&
    t(
      `任一方可提前 ${duration(terms.notice_ms)}通知解除`,
      `Either party may end it with a notice of ${duration(terms.notice_ms)}`,
    ),
];

function grantNotes(grant: decoded.GrantRight, isOwn: boolean) {
  const { owners_basis_points: share, price_min, valid_from_ms, delegation_depth: depth } = grant;
  const isPriceOpen = grant.right === 'OPERATION_MANAGEMENT' && !grant.parent && !isOwn;
  const leastCall = grant.call_price_min && callPriceText(grant.call_price_min, grant.per_calls);
  return [
    Number(valid_from_ms) > Date.now() && t(`自 ${when(valid_from_ms)} 起生效`, `It begins on ${when(valid_from_ms)}`),
    actionsNote(grant.actions),
    limitsNote(grant.constraints),
    depth > 0 && t(`可再转授 ${depth} 级`, `Levels to which it may be passed on: ${depth}`),
    share > 0 && t(`所有权人获得每笔价款的 ${percent(share)}`, `The owners get ${percent(share)} of every price`),
    leastCall && t(`调用价格不得低于${leastCall}`, `Calls may not cost less than ${leastCall}`),
    price_min
      ? t(`售价不得低于 ${money(price_min)}`, `No price may be below ${money(price_min)}`)
      : isPriceOpen &&
        t(
          '未设最低售价，经营方可按任何价格出售',
          'There is no lowest price, so the operator may sell for next to nothing',
        ),
  ];
}

export const rightWordings = {
  async grant_right(grant, read) {
    const [title, who, end] = [
      await read.title(grant.asset),
      await read.party(grant.holder),
      until(grant.valid_until_ms),
    ];
    const [isOwn, operates] = [grant.holder === read.actor, grant.right === 'OPERATION_MANAGEMENT'];
    const does = t(
      `授予${who}${title}的${grant.exclusive ? '独家' : ''}${operates ? '经营管理权' : '使用权'}${end}`,
      `give ${who} the ${grant.exclusive ? 'exclusive ' : ''}right to ${operates ? 'operate' : 'use'} ${title}${end}`,
    );
    const lowering =
      grant.lowers_terms &&
      t(
        '本授权降低了先前授权的分成或最低价，获得方此后的每笔销售均可按较低条件进行',
        'This lowers the share or minimum price of an earlier grant, and the holder can make every sale on the lower terms',
      );
    return { does, notes: [lowering, ...grantNotes(grant, isOwn)], isAside: isOwn && read.actor === me.value?.id };
  },
  async revoke_right(revoke_right, read) {
    const dryRun = () => read.tryOut(t('授权', 'grant'), { revoke_right });
    const grant = await read.grant(revoke_right.grant).catch(unless([403], dryRun));
    return {
      does: t('撤销', 'revoke ') + (await grantText(grant, read)),
      notes: [
        hasRules4()
          ? t(
              '撤销后无法恢复，但对主管部门的撤销申诉成立的除外',
              'This cannot be undone, unless an appeal against an authority’s revocation succeeds',
            )
          : t('撤销后无法恢复', 'This cannot be undone'),
      ],
    };
  },
  async record_use({ grant, count: uses, paid, purpose, reference }, read) {
    const title = await read.title((await read.grant(grant)).asset);
    const edition = Number(uses) === 1 && !isPaid(paid) && !purpose && /^fetched\/[^/]+\/(\d+)$/.exec(reference)?.[1];
    if (edition)
      return {
        does: t(`确认已取得${title}的第 ${edition} 版`, `confirm the receipt of edition ${edition} of ${title}`),
        notes: [t('记为一次使用，所有权人可以查看', 'It counts as one use, which the owners can see')],
      };
    const times = Number(uses) > 1 ? t(` ${count(uses)} 次使用`, `${count(uses)} uses`) : t('一次使用', 'one use');
    const does = isPaid(paid)
      ? t(`为${title}的${times}支付 ${money(paid)}`, `pay ${money(paid)} for ${times} of ${title}`)
      : t(`记录对${title}的${times}`, `record ${times} of ${title}`);
    return { does, notes: [purposeNote(purpose)], money: paid };
  },
  async propose_agreement(offer, read) {
    const [who, licences, end] = [await read.party(offer.to), licencesOf(offer.legs), when(offer.expires_ms)];
    const title = async ({ listing }: Licence) => read.title((await read.listing(listing)).terms.asset);
    const titles = listed(await Promise.all(licences.map(title)));
    return {
      does: t(
        `向${who}发出关于${titles}的协议要约，对方在 ${end} 前签署即生效`,
        `offer ${who} an agreement on ${titles}, which can be signed until ${end}`,
      ),
      notes: await termNotes(licences, offer, read),
    };
  },
  async sign_agreement({ agreement }, read) {
    const terms = await readAgreement(agreement, read);
    return {
      does: t('签署并立即履行', 'sign and carry out ') + (await agreementText(agreement, read)),
      notes: await termNotes(terms.licences, terms, read),
    };
  },
  async change_agreement({ agreement, change, accused }, read) {
    const [it, who] = [await agreementText(agreement, read), accused && (await read.party(accused))];
    return {
      WITHDRAW_AGREEMENT: t(`不再订立${it}`, `call off ${it}`),
      SUSPEND_AGREEMENT: t(`中止履行${it}`, `suspend ${it}`),
      RESUME_AGREEMENT: t(`恢复履行${it}`, `resume ${it}`),
      COMPLETE_AGREEMENT: t(`确认${it}已履行完毕`, `declare that nothing more is owed under ${it}`),
      RETIRE_AGREEMENT: t(`立即终止${it}及其许可`, `end ${it} now, with its licences`),
      GIVE_NOTICE: t(`通知解除${it}`, `give notice to end ${it}`),
      CLAIM_BREACH: t(`主张对方违反了${it}`, `claim a breach of ${it}`),
      UPHOLD_BREACH: t(`认定${who}违反了${it}`, `find that ${who} broke ${it}`),
      DISMISS_BREACH: t(`驳回关于${who}违反${it}的主张`, `dismiss the claim that ${who} broke ${it}`),
      REVOKE_AGREEMENT: t(`撤销${it}`, `revoke ${it}`),
      AGREEMENT_CHANGE_UNSPECIFIED: t(`变更${it}`, `change ${it}`),
    }[change];
  },
  async share_revenue({ agreement, revenue }, read) {
    const [it, { licences }] = [await agreementText(agreement, read), await readAgreement(agreement, read)];
    const share = percent(licences.find(({ holder }) => holder === read.actor)?.revenue_basis_points);
    return t(
      `依据${it}申报收益 ${money(revenue)}，并支付其中的 ${share}`,
      `declare a revenue of ${money(revenue)} and pay ${share} of it under ${it}`,
    );
  },
  async make_counter_entry({ agreement, to, money: sum }, read) {
    const [it, who] = [await agreementText(agreement, read), await read.party(to)];
    return {
      does: t(`依据${it}向${who}退还 ${money(sum)}`, `pay ${money(sum)} back to ${who} under ${it}`),
      money: sum,
    };
  },
} satisfies Partial<Wordings>;
