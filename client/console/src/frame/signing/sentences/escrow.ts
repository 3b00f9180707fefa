// Complaints, and the ways in which money leaves the escrow.
import { money } from '../../format';
import { t } from '../../language';
import { fateOf, isDisputed, outcomeOf, repaidText, ruledIn, sellsOwnership, WHOLE, type Case } from '../../refunds';
import { hasRules4, me } from '../../state';
import { subscriptionNote } from './customers';
import type { Wordings } from './deed';
import { isPaid, readOrder } from './phrases';
import { unless, type Reading } from './reading';
import { undecidedNote } from './sealed';

export const depositNote = () =>
  t(
    '价款作为预付款继续托管，卖方随调用逐步收取；许可期满前，买方可就余额投诉',
    'The price stays in escrow as a deposit, which the seller draws as it serves calls. The buyer can complain about the rest until the term ends',
  );

const resumedNote = ({ deposit }: Case) =>
  deposit?.subscription
    ? t('恢复提供新版次，价款照常按月支付', 'New editions resume, and so do the monthly payouts')
    : t('调用恢复，预付款照常扣取', 'Calls resume, and the deposit runs on');

async function readRefund(id: string, read: Reading) {
  const order = await readOrder(id, read);
  const { buyer, found } = order;
  const { back, repaid } = found.deposit ? ruledIn(found, WHOLE) : { back: order.held, repaid: undefined };
  const refund = isPaid(back) ? t(`，向${buyer}退还 ${money(back)}`, ` and refund ${money(back)} to ${buyer}`) : '';
  return { ...order, refund, back, repaid };
}

/** What the price stays in escrow for, if it does. */
async function depositKind(found: Case, read: Reading): Promise<'calls' | 'subscription' | undefined> {
  if (!hasRules4() || sellsOwnership(found)) return undefined;
  const { calls, plan } = (await read.listing(found.order.listing)).terms;
  return calls ? 'calls' : plan?.subscription ? 'subscription' : undefined;
}

export const escrowWordings = {
  async complain({ order }, read) {
    const { found, title, seller, held } = await readOrder(order, read);
    if (found.deposit?.subscription)
      return {
        does: t(`就向${seller}订阅的${title}提出投诉`, `complain about the subscription to ${title} from ${seller}`),
        notes: [
          t(
            `处理期间，余额 ${money(held)} 继续托管`,
            `The ${money(held)} that is left stays in escrow until the complaint is decided`,
          ),
          t('处理期间暂停提供新版次', 'New editions pause meanwhile'),
        ],
      };
    return {
      does: found.deposit
        ? t(`就${seller}提供的${title}调用服务提出投诉`, `complain about the calls to ${title} that ${seller} serves`)
        : t(`就${seller}交付的${title}提出投诉`, `complain about the delivery of ${title} by ${seller}`),
      notes: [
        isPaid(held) &&
          t(`处理期间，${money(held)} 继续托管`, `${money(held)} stays in escrow until the complaint is decided`),
        found.deposit &&
          t('处理期间暂停调用，此前的调用仍可结算', 'Calls pause meanwhile, and earlier ones can still be claimed'),
        found.sealed && !found.deposit && undecidedNote(),
      ],
    };
  },
  async withdraw_complaint({ order }, read) {
    const { found, title } = await readOrder(order, read);
    const ruled = outcomeOf(found)?.back;
    return {
      does: t(`撤回对${title}的投诉`, `withdraw the complaint about ${title}`),
      notes: [
        found.deposit
          ? resumedNote(found)
          : t(
              '交付即视为验收，卖方获得全部价款，且不能再投诉',
              'The delivery then counts as accepted. The seller gets the whole price, and no new complaint is possible',
            ),
        isPaid(ruled) &&
          t(`已裁定的退款 ${money(ruled)} 随之放弃`, `This gives up the refund of ${money(ruled)} that was ruled`),
      ],
    };
  },
  async refer_complaint({ order }, read) {
    const { title } = await readOrder(order, read);
    return {
      does: t(`将有关${title}的投诉提请监管方处理`, `take the complaint about ${title} to a supervisor`),
      notes: [
        t(
          '此后提请方不会因期限届满而败诉，款项可能须托管至裁定作出',
          'Whoever does this can no longer lose by a deadline, so the money may wait until somebody decides',
        ),
      ],
    };
  },
  async resolve_complaint({ order, refund: isUpheld }, read) {
    const { title, buyer, held, refund, back, repaid, found } = await readRefund(order, read);
    const complaint = t(`${buyer}对${title}的投诉`, `the complaint by ${buyer} about ${title}`);
    if (isUpheld && (read.actor === found.order.seller || (read.actor === me.value?.id && found.hearing?.concession)))
      return {
        does: t(`认可${complaint}`, `agree with ${complaint}`) + refund,
        notes: [
          t('争议就此了结，该订单不再提供许可', 'This closes the case, and the order gives no licence any more'),
          found.hearing?.concession?.kept.length !== 0 &&
            t(
              '共同签署的所有权人放弃其分成；其余所有权人的分成由卖方从自己的余额支付',
              'An owner that signs too gives up its part. The seller pays any other owner’s part from its own balance',
            ),
          repaid && repaidText(repaid),
        ],
        money: back,
      };
    const appeal =
      hasRules4() &&
      t(
        '裁定可以申诉的，款项托管至申诉期满',
        'If this decision is open to appeal, the money waits until that time has passed',
      );
    if (isUpheld)
      return {
        does: t(`裁定${complaint}成立`, `uphold ${complaint}`) + refund,
        notes: [repaid && repaidText(repaid), appeal],
        money: back,
      };
    const paid =
      isPaid(held) &&
      !found.deposit &&
      t(
        `${money(held)} 将全部付给卖方及其他收款方`,
        `The whole ${money(held)} goes to the seller and any other payees`,
      );
    return { does: t('驳回', 'dismiss ') + complaint, notes: [paid, appeal] };
  },
  async cancel_order({ order }, read) {
    const { found, title, held, refund } = await readRefund(order, read);
    const does =
      found.dispute_status === 'FINAL' && found.ruling?.refund_basis_points === WHOLE
        ? t(`执行对${title}订单的裁定`, `carry out the ruling on the order of ${title}`)
        : t(`取消${title}的订单`, `cancel the order of ${title}`);
    return { does: does + refund, money: held };
  },
  async settle_order({ order }, read) {
    const { found, title, buyer, seller, price } = await readOrder(order, read);
    if (!isPaid(price)) return t(`结算${buyer}免费订购${title}的订单`, `settle the free order of ${title} by ${buyer}`);
    const ruled = outcomeOf(found);
    const paid = ruled?.kept ?? price;
    const back = isPaid(ruled?.back)
      ? t(`，并向${buyer}退还 ${money(ruled.back)}`, ` and refund ${money(ruled.back)} to ${buyer}`)
      : '';
    // A supervisor may settle an order whose listing it cannot read.
    const kind = await depositKind(found, read).catch(unless([403], () => undefined));
    if (kind === 'subscription') {
      const does = found.holding?.renews
        ? t(`以 ${money(paid)} 续订${title}`, `renew the subscription to ${title} for ${money(paid)}`)
        : t(`以 ${money(paid)} 开通${title}的订阅`, `begin the subscription to ${title} for ${money(paid)}`);
      return { does: does + back, notes: [subscriptionNote()], money: paid };
    }
    if (kind === 'calls') {
      const does = t(
        `将 ${money(paid)} 转为调用${title}的预付款`,
        `turn ${money(paid)} into a deposit for calls to ${title}`,
      );
      return { does: does + back, notes: [depositNote()], money: paid };
    }
    return {
      does:
        t(
          `将${title}的托管款 ${money(paid)} 结算给${seller}`,
          `release ${money(paid)} from escrow to ${seller} for ${title}`,
        ) + back,
      notes: [
        sellsOwnership(found)
          ? t('价款按约定分配，所有权随即转移给买方', 'The price is divided as agreed, and the buyer becomes the owner')
          : t(
              '价款按挂牌约定分配，使用许可随即生效',
              'The price is divided as the listing says, and the buyer gets its licence',
            ),
      ],
      money: paid,
    };
  },
  async settle_deposit({ order }, read) {
    const { found, title, buyer, seller } = await readOrder(order, read);
    const due = !found.deposit?.ripe && found.deposit?.due;
    if (due && isPaid(due))
      return {
        does: t(
          `将${title}订阅中已到期的 ${money(due)} 付给${seller}及其他收款方`,
          `release the ${money(due)} that is due for ${title} to ${seller} and the other payees`,
        ),
        notes: [t('余额继续托管', 'The rest stays in escrow')],
      };
    const parts = found.deposit && fateOf(found.deposit);
    const [back, kept] = [money(parts?.back), money(parts?.kept)];
    const rest = isDisputed(found)
      ? t(
          `${kept} 留作预付款，许可期满的则付给卖方`,
          `${kept} runs on as the deposit, or goes to the seller if the term is over`,
        )
      : t(`${kept} 付给${seller}及其他收款方`, `${kept} goes to ${seller} and the other payees`);
    return {
      does: t(`结算${title}的预付款`, `settle the deposit for ${title}`),
      notes: [
        isPaid(parts?.back) && t(`${back} 退还${buyer}`, `${back} goes back to ${buyer}`),
        parts?.repaid && repaidText(parts.repaid),
        isPaid(parts?.kept) && rest,
      ],
    };
  },
} satisfies Partial<Wordings>;
