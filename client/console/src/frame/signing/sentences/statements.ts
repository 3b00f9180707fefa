// Statements. Any form has a sentence from its title, and the forms of everyday work have one of their own.
import type { decoded } from '@sanquan/client';
import { money, percent } from '../../format';
import { t } from '../../language';
import type { TablesOf } from '../../ledger';
import { refundOf } from '../../refunds';
import { hasRules5 } from '../../state';
import type { Deed, Wordings } from './deed';
import { inspectionDeed, promiseDeed } from './inspections';
import { quoted, sumOf, until, when } from './marks';
import type { SentenceInput, Own } from './sentence-input';
import { readOrder, statementText, subjectText } from './phrases';
import { provisionDeeds } from './provision';
import { unless, type Reading } from './reading';

async function alertText({ read, take }: SentenceInput): Promise<string> {
  const { tables } = await read.get<TablesOf<[{ asset?: string }]>>(
    t('预警', 'alert'),
    '/v1/alert-cases/',
    take('alert'),
  );
  const asset = tables[0].rows[0]?.asset;
  const title = asset && !asset.includes(' ') && (await read.title(asset));
  return title ? t(`关于${title}的预警`, `the alert about ${title}`) : t('该预警', 'the alert');
}

/** The ledger closes a request on the bank's word alone, and a closed one leaves every inbox. */
function checkBooked(holder: string, asked: decoded.MakeStatement | undefined, { operations }: Reading): void {
  const isDeposit = asked?.form === 'deposit-notice';
  if (!isDeposit && asked?.form !== 'withdrawal-request') return;
  const amount = asked.values.find(({ name }) => name === 'amount')?.value;
  const isBooked = operations.some(({ issue_money, redeem_money }) => {
    const [party, sum] = isDeposit ? [issue_money?.to, issue_money?.money] : [redeem_money?.from, redeem_money?.money];
    return party === holder && `${sum?.amount} ${sum?.currency}` === amount;
  });
  if (isBooked) return;
  throw new Error(
    t(
      '此操作会办结申请，却不划转款项，因此不提供签名。请在“待办”中对该申请选择“入账”“办理出金”或“驳回”。',
      'This would close the request without moving its money, so nothing can be signed. Choose Credit, Pay out or Decline in your inbox.',
    ),
  );
}

const OWN = new Map<string, Own>(
  Object.entries<Own>({
    ...provisionDeeds,
    'copy-deletion': ({ about }) =>
      t(`确认已删除依${about}取得的数据副本`, `confirm the deletion of the copies obtained under ${about}`),
    'membership-request': ({ to }) => t(`向${to}申请入会`, `ask ${to} for admission as a member`),
    'deposit-notice'({ to, take }) {
      const sum = sumOf(take('amount'));
      return t(`告知${to}已汇入 ${sum}`, `tell ${to} that ${sum} has been paid in`);
    },
    'withdrawal-request'({ to, take }) {
      const sum = sumOf(take('amount'));
      return t(`向${to}申请出金 ${sum}`, `ask ${to} to pay out ${sum}`);
    },
    async 'account-decision'({ read, terms }) {
      const { signer, terms: asked } = await read.statement(terms.answers);
      if (!terms.negative) checkBooked(signer, asked, read);
      const [who, form] = [await read.party(signer), await read.formTitle(asked?.form ?? '')];
      const request = t(`${who}的“${form}”`, `the request “${form}” by ${who}`);
      return terms.negative ? t('驳回', 'decline ') + request : { does: t('办结', 'close ') + request, isAside: true };
    },
    'public-listing': ({ about, take }) => ({
      does:
        take('public') === 'yes'
          ? t(
              `向所有人公开${about}的挂牌，不含分成方案和客户`,
              `show the listings of ${about} to everybody, without their split or customers`,
            )
          : t(`仅向已登记机构展示${about}的挂牌`, `show the listings of ${about} to members only`),
      isAside: true,
    }),
    'sample-consent': ({ about }) => ({
      does: t(`同意向任何人展示${about}的样例`, `let anybody see the sample of ${about}`),
      notes: [t('此同意可随时撤回', 'This consent can be withdrawn')],
    }),
    'data-inspection': inspectionDeed,
    'column-promise': promiseDeed,
    'sealed-consent': ({ about }) => ({
      does: t(`同意以密封方式交付${about}`, `allow sealed delivery of ${about}`),
      notes: [
        t(
          '买方举证时，文件的一块（16 KiB）将永久留在账本上，即使举证不成立',
          'A buyer’s proof puts one chunk of the file (16 KiB) on the ledger for ever, even if the proof fails',
        ),
        t('此同意可随时撤回，已下的订单不受影响', 'This consent can be withdrawn, but placed orders stay sealed'),
      ],
    }),
    'sealed-offer': ({ about }) => ({
      does: t(`为${about}提供密封交付`, `offer sealed delivery for ${about}`),
      notes: [t('买方证明内容不符的，订单立即退款', 'An order is refunded at once if its buyer proves wrong content')],
    }),
    'exchange-tariff'({ take }) {
      const [files, calls] = [take('files'), take('calls')].map((fee) =>
        /^\d{1,4}$/.test(fee) ? percent(fee) : quoted(fee),
      );
      return {
        does: t(
          `公布收费标准：数据文件 ${files}，接口调用 ${calls}`,
          `publish a tariff of ${files} for files and ${calls} for calls`,
        ),
        notes: [t('仅适用于新挂牌，已有挂牌的费率不变', 'It is for new listings. Running listings keep their fee')],
      };
    },
    'file-request': ({ about, to }) => ({
      does: t(`向${to}调阅${about}的数据文件`, `ask ${to} for the file of ${about}`),
      notes: [t('对方同意后即可下载', 'Once they agree, it can be downloaded')],
    }),
    async 'file-consent'({ read, terms }) {
      const { signer, terms: asked } = await read.statement(terms.answers);
      const [who, about] = [await read.party(signer), await subjectText(asked?.subject ?? '', read)];
      if (terms.negative) return t(`拒绝${who}调阅${about}的数据文件`, `decline to give ${who} the file of ${about}`);
      return {
        does: t(
          `同意${who}下载${about}的完整文件用于审查`,
          `let ${who} download the whole file of ${about} for its review`,
        ),
        notes: [
          hasRules5()
            ? t(
                '有权叫停该资产的机构可在 90 日内下载各版次，其他机构仅限审查期间；对方不因此取得使用许可',
                'An office that may stop the asset gets every edition for up to 90 days, and any other only until it decides. This gives no licence',
              )
            : t(
                '作出结论后即不能再下载，对方不因此取得使用许可',
                'This ends when the review is decided, and gives no licence',
              ),
          t('此同意可随时撤回', 'This consent can be withdrawn'),
        ],
      };
    },
    'case-opening': () => t('立案，并引用下列流水', 'open a case that cites these rows'),
    'case-file': () => t('签署本案卷及其所选流水', 'sign this case file and its selection of rows'),
    async 'alert-closure'(input) {
      const alert = await alertText(input);
      return t(`将${alert}结案，不再处理`, `close ${alert} without further action`);
    },
    async 'alert-referral'(input) {
      const [alert, { to }] = [await alertText(input), input];
      return {
        does: t(`将${alert}移交给${to}`, `hand ${alert} to ${to}`),
        notes: [t('接收方将可查看该预警及相关交易', 'The addressee will see the alert and its trades')],
      };
    },
    'dispute-panel': ({ about, to }) =>
      t(`指定${to}组成评审组，裁决有关${about}的投诉`, `appoint ${to} as the panel for the complaint about ${about}`),
    'dispute-evidence': ({ about }) => t(`就${about}的争议提交证据`, `give evidence in the dispute about ${about}`),
    'dispute-appeal': ({ about }) => t(`对${about}的争议裁决提出申诉`, `appeal against the ruling on ${about}`),
    async 'dispute-opinion'({ read, terms, take }) {
      const { found, title, buyer, seller, held: price } = await readOrder(terms.subject.replace('order/', ''), read);
      const share = price && take('refund_basis_points');
      if (!price || !/^(\d{1,4}|10000)$/.test(share ?? '')) return undefined;
      const { back, kept } = refundOf(price, Number(share));
      const rest = found.deposit
        ? t(`${money(kept)} 留作预付款`, `${money(kept)} stays in the deposit`)
        : t(`${seller}获得 ${money(kept)}`, `${money(kept)} goes to ${seller}`);
      return t(
        `认为${title}的价款应退还 ${percent(share)}：${buyer}收回 ${money(back)}，${rest}`,
        `find that ${percent(share)} of the price of ${title} should be refunded: ${money(back)} goes back to ${buyer}, and ${rest}`,
      );
    },
  } satisfies Record<string, Own>),
);

async function anyStatement({ read, terms, about, to }: SentenceInput): Promise<Deed> {
  const form = await read.formTitle(terms.form);
  const does = terms.answers
    ? t(`以“${form}”答复${about}`, `answer ${about} with “${form}”`)
    : t(
        `就${about}${to && `向${to}`}出具“${form}”`,
        `sign the statement “${form}” about ${about}${to && `, addressed to ${to}`}`,
      );
  return {
    does: does + (terms.negative ? t('，结论为不通过', ', with a negative result') : ''),
    notes: [terms.answers && to && t('接收方：', 'It is addressed to ') + to],
  };
}

export const statementWordings = {
  async make_statement(terms, read) {
    const taken = new Set<decoded.Fact | undefined>();
    const input: SentenceInput = {
      read,
      terms,
      about: await (terms.answers ? statementText(terms.answers, read) : subjectText(terms.subject, read)),
      to: await read.parties(terms.addressees),
      take(name) {
        const fact = terms.values.find((one) => one.name === name);
        taken.add(fact);
        return fact?.value ?? '';
      },
    };
    const own = await OWN.get(terms.form)?.(input);
    const deed = typeof own === 'string' ? { does: own } : (own ?? (await anyStatement(input)));
    return {
      ...deed,
      notes: [
        ...(deed.notes ?? []),
        until(terms.valid_until_ms) &&
          t(`有效期至 ${when(terms.valid_until_ms)}`, `It is valid${until(terms.valid_until_ms)}`),
        Number(terms.due_ms) > 0 && t(`应于 ${when(terms.due_ms)} 前答复`, `An answer is due by ${when(terms.due_ms)}`),
      ],
      statement: { form: terms.form, values: terms.values.filter((fact) => !own || !taken.has(fact)) },
    };
  },
  async end_statement(end_statement, read) {
    async function tryOut() {
      const { form, subject } = await read.tryOut(t('声明', 'statement'), { end_statement });
      const [title, about] = [await read.formTitle(form), await subjectText(subject, read)];
      return t(`关于${about}的“${title}”`, `the statement “${title}” about ${about}`);
    }
    return t('终止', 'end ') + (await statementText(end_statement.statement, read).catch(unless([403], tryOut)));
  },
} satisfies Partial<Wordings>;
