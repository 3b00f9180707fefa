// A series and its editions: publishing them, and what offices and owners decide about them.
import type { api, decoded } from '@sanquan/client';
import { sizeText } from '../../format';
import { t } from '../../language';
import { editionText, frequencyText } from '../../series';
import { hasRules4, hasRules5 } from '../../state';
import type { Deed, Wordings } from './deed';
import { quoted } from './marks';
import { unless, type Reading } from './reading';

const editionOf = (title: string, number: number) =>
  t(`${title}${editionText(number)}`, `${editionText(number)} of ${title}`);

/** What a publisher says about an edition. */
export function editionNotes(edition?: Pick<decoded.EditionNote, 'name' | 'size' | 'date' | 'note'>): string[] {
  const { name, size, date, note } = edition ?? {};
  const bytes = Number(size) ? t(`（${sizeText(Number(size))}）`, ` (${sizeText(Number(size))})`) : '';
  return [
    name && t('文件：', 'File: ') + quoted(name) + bytes,
    date && t('数据日期：', 'The data is about ') + quoted(date),
    note && t('说明：', 'Note: ') + quoted(note),
  ].filter((line) => !!line) as string[];
}

export const correctionNote = () =>
  t('持有被更正版次许可的买方均可免费取得', 'Whoever has a licence for what it corrects gets it at no charge');

export const seriesNote = (dataset?: decoded.Dataset) =>
  hasRules4() &&
  dataset?.real_time &&
  t(
    `这是${frequencyText(dataset.accrual_periodicity)}更新的系列`,
    `It is a series that is updated ${frequencyText(dataset.accrual_periodicity)}`,
  );

/** An office's grading or secrecy review of live data reaches files that nobody has seen yet. */
export async function seriesApprovalNote(code: string, read: Reading): Promise<string | false> {
  const found = await read.asset(code).catch(() => undefined); // The same transaction may register it.
  return (
    Boolean(seriesNote(found?.dataset.dataset)) &&
    t(
      '此决定适用于字段和更新频率不变的后续各版；主管部门仍可叫停任何一版，或要求逐版审查',
      'This covers all later editions with the same fields and frequency. An office can still stop one, or demand to see each',
    )
  );
}

function editionDeed(it: string, change: decoded.ChangeEdition['change'], known?: api.EditionRecord): Deed {
  const isAppealed = known?.status === 'EDITION_STOPPED' && Boolean(known.stop?.appeal);
  switch (change) {
    case 'APPROVE_EDITION':
      return {
        does:
          known?.status === 'EDITION_STOPPED'
            ? t(`解除对${it}的叫停`, `lift the stop on ${it}`)
            : t(`批准发布${it}`, `approve ${it} for publication`),
      };
    case 'STOP_EDITION':
      return {
        does: isAppealed ? t(`维持对${it}的叫停`, `uphold the stop on ${it}`) : t(`叫停${it}`, `stop ${it}`),
        notes: [t('任何人均不能再下载该版，已付款的也不例外', 'Nobody can download it, even if they have paid')],
      };
    case 'WITHDRAW_EDITION':
      return {
        does: t(`撤回${it}，不再出售`, `withdraw ${it} from sale`),
        notes: [t('已付款的买方仍可下载', 'Whoever has paid for it keeps it')],
      };
    case 'APPEAL_EDITION':
      return { does: t(`就${it}被叫停向领导小组申诉`, `appeal to the leading group against the stop on ${it}`) };
    default:
      return { does: t(`变更${it}`, `change ${it}`) };
  }
}

/** A dry run has no cosigners, so it may fail. The receipt then has the same remarks. */
async function calendarNotes(record_collection: decoded.RecordCollection, read: Reading): Promise<string[]> {
  const { same_period_as: same, older_than: newest } = await read
    .tryOut(t('版次', 'edition'), { record_collection })
    .catch((): Record<string, string> => ({}));
  return [
    same &&
      t(
        `该周期已有第 ${same} 版，买方将获得两份文件。如需取代，请改用“更正”`,
        `Its period already has edition ${same}, so buyers get both files. To replace that one, correct it instead`,
      ),
    newest &&
      t(
        `其日期早于第 ${newest} 版，最新版次不变`,
        `Its date is older than that of edition ${newest}, which stays the newest`,
      ),
  ].filter(Boolean);
}

export const editionWordings = {
  async record_collection({ asset, content, edition }, read) {
    const title = await read.title(asset);
    if (!hasRules4()) return t(`登记${title}新采集的一批数据`, `record a new batch of ${title}`);
    if (edition?.replaces) {
      const old = editionOf(title, edition.replaces);
      return {
        does: t(`发布对${old}的更正`, `publish a correction of ${old}`),
        notes: [...editionNotes(edition), correctionNote()],
      };
    }
    const isListed = read.operations.some(({ create_listing }) => create_listing?.asset === asset);
    const isFirst = isListed && (await read.asset(asset)).asset.content === content;
    return {
      does: isFirst
        ? t(`将登记的文件作为${title}的一版发布`, `publish the registered file as an edition of ${title}`)
        : t(`发布${title}的新一版`, `publish a new edition of ${title}`),
      notes: [
        ...editionNotes(edition),
        ...(hasRules5() && !isFirst ? await calendarNotes({ asset, content, edition }, read) : []),
      ],
      isAside: isFirst,
    };
  },
  async change_edition({ asset, edition, change }, read) {
    const it = editionOf(await read.title(asset), edition);
    // A draft may decide on an edition that it publishes first.
    const known = await read.edition(asset, edition).catch(unless([404], () => undefined));
    const { does, notes = [] } = editionDeed(it, change, known);
    return { does, notes: [...notes, ...editionNotes(known)] };
  },
  async change_series({ asset, change, publisher, by_server, date }, read) {
    const [title, who] = [await read.title(asset), publisher && (await read.party(publisher))];
    const does = {
      REVIEW_EACH_EDITION: t(
        `要求${title}的每一版先经审查再发布`,
        `demand to see each edition of ${title} before it is published`,
      ),
      REVIEW_NO_EDITION: t(`不再要求逐版审查${title}`, `no longer demand to see each edition of ${title}`),
      ALLOW_PUBLISHER: t(`允许${who}单独发布${title}的版次`, `let ${who} publish editions of ${title} alone`),
      FORBID_PUBLISHER: t(`不再允许${who}发布${title}的版次`, `no longer let ${who} publish editions of ${title}`),
      SAY_NO_DATA: t(
        `声明${title}在${date ? `${quoted(date)}所在` : '当前'}周期无数据，订阅方无须为该期付费`,
        `report that ${title} has no data for ${date ? `the period of ${quoted(date)}` : 'the present period'}, for which subscribers then do not pay`,
      ),
      SERIES_CHANGE_UNSPECIFIED: t(`变更系列${title}`, `change the series ${title}`),
    }[change];
    const server = t('其服务器的交付密钥也可以发布', 'The delivery keys of its servers may publish too');
    return { does, notes: [change === 'ALLOW_PUBLISHER' && by_server && server] };
  },
  async report_delivery({ asset, failing, edition }, read) {
    const title = await read.title(asset);
    if (!failing) return t(`报告${title}已恢复交付`, `report that ${title} can be delivered again`);
    const it = edition ? editionOf(title, edition) : title;
    return {
      does: t(`报告${it}目前无法交付`, `report that ${it} cannot be delivered`),
      notes: [t('商城将标注相关挂牌', 'The shop marks the offers meanwhile')],
    };
  },
} satisfies Partial<Wordings>;
