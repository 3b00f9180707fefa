// Announcing a tender, and giving its franchise back.
import { dateTime, ledgerTime, me, sectorName, status, t } from '../../frame';
import { loadParameter, parameterValue } from '../../frame/parameters';
import {
  action,
  DAY_MS,
  daysField,
  daysMs,
  makeReference,
  primary,
  withReason,
  type Answers,
  type Form,
} from '../../shared/forms/form';
import { termField, termMs } from '../../shared/forms/term';
import { myId } from '../../shared/records/records';

const USUAL_TERM_DAYS = 1095;
const DEMO_PERIOD_MS = 120_000;
/** Working days become calendar days, with room for the longest public holiday. */
const calendarMs = (workingDays: number) => (Math.ceil((workingDays * 7) / 5) + 10) * DAY_MS;

export const mySectors = () =>
  (me.value?.roles ?? []).flatMap((role) => /^sector-authority\/(.+)/.exec(role)?.[1] ?? []);

function deadlines({ notice, bidding, reveal }: Answers): number[] {
  const opens = ledgerTime() + termMs(notice);
  return [opens, opens + termMs(bidding), opens + termMs(bidding) + termMs(reveal)];
}

async function noticeForm(): Promise<Form> {
  const [reference, sectors] = [makeReference(), mySectors()];
  const [procedure, longest] = await Promise.all(
    ['procedure', 'franchise_term'].map((name) => loadParameter(`tender.${name}_ms_max`)),
  );
  async function period(name: string, label: string) {
    const parameter = `tender.${name}_periods`;
    const least = await loadParameter(parameter);
    const usual = status.value?.profile === 'demo' ? DEMO_PERIOD_MS : calendarMs(least);
    const words = parameterValue(parameter, least);
    return { ...termField(name, label, usual, procedure), hint: t(`至少 ${words}。`, `At least ${words}.`) };
  }
  return {
    note: t(
      '仅公告发布前已加入本网络的机构可以投标。',
      'Only organisations that have joined the network before this notice may bid.',
    ),
    fields: [
      { name: 'title', label: t('项目名称', 'Title'), wide: true },
      {
        name: 'sector',
        label: t('行业', 'Sector'),
        initial: sectors.length === 1 ? sectors[0] : '',
        get choices() {
          return sectors.map((value) => ({ value, label: sectorName(value) }));
        },
      },
      {
        name: 'exclusive',
        label: t('是否独家', 'Exclusive'),
        initial: 'yes',
        choices: [
          { value: 'yes', label: t('是', 'Yes') },
          { value: 'no', label: t('否', 'No') },
        ],
      },
      daysField('term', t('特许经营期限', 'Term of the franchise'), USUAL_TERM_DAYS, longest / DAY_MS),
      await period('notice', t('公告期', 'Notice period')),
      await period('bidding', t('投标期', 'Time to bid')),
      await period('reveal', t('开标期', 'Time to reveal')),
      { name: 'source', label: t('招标文件的发布位置', 'Where the tender documents are'), optional: true, wide: true },
    ],
    preview(answers) {
      const labels = [t('开始投标', 'Bids open'), t('投标截止', 'Bids close'), t('开标截止', 'Reveal by')];
      return deadlines(answers).map((ms, index) => [labels[index], dateTime(ms).slice(0, 16)]);
    },
    operations(answers) {
      const { title, sector, source, exclusive, term } = answers;
      const [bids_open_ms, bids_close_ms, reveal_ends_ms] = deadlines(answers).map(String);
      const terms = { reference, sector, source, bids_open_ms, bids_close_ms, reveal_ends_ms };
      const franchise = { exclusive: exclusive === 'yes', franchise_term_ms: String(daysMs(term)) };
      return [
        {
          open_tender: { ...terms, ...franchise, title: /\p{Script=Han}/u.test(title) ? { zh: title } : { en: title } },
        },
      ];
    },
  };
}

export const announce = () => primary(t('发布招标', 'Announce a tender'), noticeForm);

export const surrender = (sector: string) =>
  action(t('交回特许经营权', 'Surrender the franchise'), () =>
    withReason(
      (reason) => ({ revoke_role: { organisation: myId(), role: 'PLATFORM_COMPANY', sector, reason } }),
      t(
        '贵方在该行业的特许经营权将立即终止，且不能恢复。独家经营的，据此取得的经营管理权随之终止。',
        'Your franchise in this sector ends at once and for good. If it is exclusive, the operation rights that you hold under it end too.',
      ),
    ),
  );
