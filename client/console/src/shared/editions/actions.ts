// The reader's buttons for a series and for each edition. They only choose what to show; the ledger's rules decide.
import type { api, wire } from '@sanquan/client';
import { hasRules5, may, post, t } from '../../frame';
import { isOffice, officesWith } from '../../frame/offices';
import { action, just, type Action, type Field } from '../forms/form';
import * as decisions from '../governance/editions';
import { loadRecord, myId } from '../records/records';
import { frequencyField, updatesOf } from '../registration/updates';
import { correctEdition, publishEdition } from './publishing';
import { isNamedPublisher, isOwner, mayPublish, officesOver, type Series } from './series';

const serverField = (): Field => ({
  name: 'server',
  wide: true,
  label: t('可用的密钥', 'With which keys'),
  choices: [
    { value: 'no', label: t('仅该机构的签名密钥', 'Only the organisation’s own') },
    { value: 'yes', label: t('其服务器的交付密钥也可以', 'Also the delivery keys of its servers') },
  ],
  initial: 'no',
  hint: t('定时任务自动发布时，需要服务器的密钥。', 'A job that publishes by itself needs a server’s key.'),
});

const allowPublisher = ({ asset, owners }: Series) =>
  action(t('指定发布方', 'Allow a publisher'), () => ({
    note: t(
      '发布方可单独发布、更正和撤回版次，无须所有权人签署。',
      'A publisher can publish, correct and withdraw editions without the owners’ signatures.',
    ),
    fields: [{ name: 'publisher', kind: 'party', label: t('发布方', 'Publisher'), wide: true }, serverField()],
    signers: () => owners,
    operations: ({ publisher, server }) => [
      { change_series: { asset, change: 'ALLOW_PUBLISHER', publisher, by_server: server === 'yes' } },
    ],
  }));

export const forbidPublisher = ({ asset, owners }: Series, publisher: string) =>
  action(t('取消授权', 'Forbid'), () => ({
    ...just({ change_series: { asset, change: 'FORBID_PUBLISHER', publisher } }),
    signers: () => owners,
  }));

const sayNoData = (found: Series) =>
  action(t('声明本期无数据', 'Report no data'), () => ({
    fields: [{ name: 'date', kind: 'date', label: t('该周期内的日期', 'A day in the period') }],
    signers: () => (isNamedPublisher(found) ? [] : found.owners),
    operations: ({ date }) => [{ change_series: { asset: found.asset, change: 'SAY_NO_DATA', date } }],
  }));

const revision = (asset: string, updates?: string): wire.Operation => ({
  revise_dataset: { asset, dataset: updatesOf(updates), reason: t('改为连续更新', 'It becomes a series') },
});

/**
 * What others have relied on changes only with an authority's signature. A dry run has no cosigners, so with several
 * owners it cannot show that, and the authority is always asked.
 */
async function revisionSigners({ asset, owners }: Series): Promise<string[]> {
  const dryRun = { sender: myId(), operations: [revision(asset, frequencyField().initial)] };
  const { receipt } = await post<api.DryRun>('/v1/transactions:dry-run', dryRun);
  if (!['SIGNATURE_REQUIRED', 'OWNER_SIGNATURE_MISSING'].includes(receipt.results[0]?.code)) return owners;
  const { lead } = await loadRecord<api.SectorRecord>(`sector/${asset.slice(6, 9)}`);
  return [...owners, lead || officesWith('INFORMATISATION_AUTHORITY')[0]];
}

const becomeSeries = (found: Series) =>
  action(t('改为连续更新', 'Make it a series'), async () => {
    const signers = await revisionSigners(found);
    return {
      note: t(
        '主管部门须重新定级和保密审查，之后贵方即可发布版次、新增订阅套餐。已生效的许可不变，不含新版次。',
        'The offices grade and review it again. Then you can publish editions, and add a subscription. Running licences stay as they are, without new editions.',
      ),
      fields: [frequencyField()],
      signers: () => signers,
      operations: ({ updates }) => [revision(found.asset, updates)],
    };
  });

function reviewDemand(found: Series, offices: string[]): Action {
  const demands = found.series.reviewers.some((role) => offices.includes(role));
  const change: wire.ChangeSeries['change'] = demands ? 'REVIEW_NO_EDITION' : 'REVIEW_EACH_EDITION';
  const label = demands ? t('不再逐版审查', 'Stop reviewing each edition') : t('要求逐版审查', 'Review each edition');
  return action(label, () => just({ change_series: { asset: found.asset, change } }));
}

export function seriesActions(found: Series): Action[] {
  const [{ live, approved }, offices] = [found.series, officesOver(found)];
  if (!live) return isOwner(found) && may('sell') ? [becomeSeries(found)] : [];
  return [
    approved && mayPublish(found) && publishEdition(found.asset),
    approved && mayPublish(found) && found.series.calendar && sayNoData(found),
    isOwner(found) && may(hasRules5() ? 'administer' : 'sell') && allowPublisher(found),
    offices.length > 0 && reviewDemand(found, offices),
  ].filter((one) => !!one);
}

function stopActions(found: Series, { asset, number, stop }: api.Edition): Action[] {
  const isAppealed = Number(stop?.appealed_ms) > 0;
  if (stop?.upheld_by) return [];
  if (isOwner(found)) return isAppealed ? [] : [decisions.appealEdition(asset, number)];
  if (stop?.by === myId()) return [decisions.liftStop(asset, number)];
  return isAppealed && isOffice('LEADING_GROUP') ? decisions.decideEditionAppeal(asset, number) : [];
}

export function editionActions(found: Series, edition: api.Edition): Action[] {
  const { asset, number, status, awaits, replaced_by, withdrawn_ms } = edition;
  const [{ live, approved, editions }, offices] = [found.series, officesOver(found)];
  // A one-off file is its newest edition. Offices freeze it as an asset, and its seller delists it.
  const isWholeAsset = !live && number === editions;
  const isPresent = live ? approved && !replaced_by : isWholeAsset;
  const correction = mayPublish(found) && isPresent ? [correctEdition(edition)] : [];
  if (status === 'EDITION_STOPPED') return [...stopActions(found, edition), ...correction];
  const isWithdrawn = Number(withdrawn_ms) > 0;
  const mayWithdraw = mayPublish(found) && !isWholeAsset && !isWithdrawn && !replaced_by;
  return [
    ...correction,
    mayWithdraw && decisions.withdrawEdition(asset, number, isNamedPublisher(found) ? [] : found.owners),
    !isWithdrawn && awaits.some((role) => offices.includes(role)) && decisions.approveEdition(asset, number),
    offices.length > 0 && !isWholeAsset && decisions.stopEdition(asset, number),
  ].filter((one) => !!one);
}
