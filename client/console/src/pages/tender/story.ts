// A tender in words.
import type { api } from '@sanquan/client';
import { date, duration, sectorName, t, type Beat } from '../../frame';
import { revealAdvice } from '../../shared/tenders/actions';

export const stageText = ({ stage }: api.Tender) =>
  ({
    notice: t('公告中', 'Announced'),
    bidding: t('投标中', 'Open for bids'),
    revealing: t('开标中', 'Bids are being revealed'),
    deciding: t('待定标', 'Awaiting the award'),
    void: t('已流标', 'Lapsed'),
    awarded: t('已定标', 'Awarded'),
    cancelled: t('已取消', 'Cancelled'),
  })[stage];

export const franchiseText = ({ terms }: api.Tender) =>
  [
    sectorName(terms.sector),
    terms.exclusive ? t('独家特许经营', 'exclusive franchise') : t('非独家特许经营', 'non-exclusive franchise'),
    duration(terms.franchise_term_ms),
  ].join(' · ');

export function bidderNews(tender: api.Tender): string {
  const { stage, winner, own_bid } = tender;
  if (winner)
    return winner === own_bid?.bidder
      ? t('贵方已中标。', 'You have won this tender.')
      : t('贵方未中标。', 'Another bidder has won this tender.');
  if (stage === 'cancelled' || stage === 'void') return t('贵方不再受投标约束。', 'Your bid no longer binds you.');
  if (own_bid?.revealed)
    return t('贵方已公开报价，结果将在待办中通知。', 'Your bid is revealed. Your inbox will tell you the result.');
  return stage === 'deciding'
    ? t('贵方未按时公开报价，不能中标。', 'Your bid was not revealed in time, so it cannot win.')
    : revealAdvice(tender);
}

function lastBeat(tender: api.Tender): Beat {
  const { stage, franchise, reason } = tender;
  if (franchise) {
    const [from, to] = [date(franchise.valid_from_ms), date(franchise.valid_until_ms)];
    const detail = t(`特许经营期：${from}至${to}`, `Term of the franchise: ${from} to ${to}`);
    return { title: t('中标方', 'Winner'), party: franchise.platform, quote: reason, detail };
  }
  if (stage === 'cancelled' || stage === 'void') return { title: stageText(tender), quote: reason, state: 'failed' };
  return { title: t('定标', 'Award'), ms: tender.award_ends_ms, state: stage === 'deciding' ? 'now' : 'later' };
}

export function periodsOf({ terms, stage }: api.Tender): Beat[] {
  const running = ['notice', 'bidding', 'revealing'].indexOf(stage);
  return [
    { title: t('公告期', 'Notice period'), ms: terms.bids_open_ms },
    { title: t('密封投标', 'Sealed bidding'), ms: terms.bids_close_ms },
    { title: t('公开报价（开标）', 'Revealing of bids'), ms: terms.reveal_ends_ms },
  ].map(
    (beat, index): Beat =>
      running < 0 || index < running ? beat : { ...beat, state: index === running ? 'now' : 'later' },
  );
}

export function storyOf(tender: api.Tender): Beat[] {
  const { terms, stage } = tender;
  return [
    {
      title: t('发布招标公告', 'Notice published'),
      party: tender.organiser,
      ms: tender.opened_ms,
      quote: terms.source,
    },
    ...(stage === 'cancelled' ? [] : periodsOf(tender)),
    lastBeat(tender),
  ];
}
