// The steps from a registration to a listing. They are read from the ledger, so anybody can continue on any day.
import { dateTime, get, me, t } from '../../frame';
import type { CopyAndOfficer } from '../asset/answers';
import { certify, grade, review } from '../desk/actions/decisions';
import { operationForm } from '../desk/actions/grants';
import { approve } from '../desk/actions/offers';
import { primary, type Action } from '../desk/forms/form';
import { loadGrants, loadListings, loadParameter, myId, type Asset } from '../desk/records';
import { addFile, list, prepare } from './operating';

export interface Step {
  title: string;
  actor: string;
  advice: string;
  isDone: boolean;
  /** What the signed-in organisation can do when this step is next. */
  actions: Action[];
}

export async function loadProgress(code: string) {
  const entry = await get<Asset & CopyAndOfficer & { sector: string; stamp: { height: string } }>(
    `/v1/assets/${encodeURIComponent(code)}`,
  );
  const [grants, listings, securityLevel, leastShare] = await Promise.all([
    loadGrants(code),
    loadListings({ sector: entry.sector }),
    loadParameter('asset.security_review_level', entry.stamp.height),
    loadParameter('market.owners_share_min_basis_points', entry.stamp.height),
  ]);
  const operators = grants.filter(({ state, grant }) => state === 'OK' && grant.actions.includes('LIST'));
  const isOwner = entry.asset.owners.some((owner) => owner.organisation === myId());
  return {
    entry,
    isOwner,
    leastShare,
    // Outsiders cannot read the grants, but the stage tells them that there was one.
    hasOperator: operators.length > 0 || (!isOwner && entry.asset.stage !== 'REGISTERED'),
    grant: operators.find(({ grant }) => grant.holder === myId()),
    listings: listings.filter(
      (one) => one.terms.asset === code && ['COMPLIANCE_CHECK', 'LISTED', 'PAUSED'].includes(one.effective_status),
    ),
    needsSecurityReview: ['GENERAL', 'IMPORTANT', 'CORE'].indexOf(entry.asset.level) + 1 >= securityLevel,
  };
}

type Progress = Awaited<ReturnType<typeof loadProgress>>;

const forRole = (role: string, action: Action) => (me.value?.roles.includes(role) ? [action] : []);

function certificationSteps({ entry, isOwner }: Progress): Step[] {
  const { code, asset, sector } = entry;
  const actor = t('行业主管部门', "The sector's authority");
  const noticeEnds = dateTime(asset.notice_ends_ms);
  return [
    {
      title: t('登记', 'Registration'),
      actor: t('所有权人', 'The owners'),
      advice: t('出售前须登记数据文件的指纹。', 'The ledger needs the fingerprint of the data before it can be sold.'),
      isDone: asset.content !== '',
      actions: isOwner ? [addFile(entry)] : [],
    },
    {
      title: t('分级复核', 'Grading'),
      actor,
      advice: t(
        '主管部门复核申报的数据级别，此事已列入其待办。',
        'The authority checks the declared level. The task is already on its desk.',
      ),
      isDone: asset.level_reviewed,
      actions: forRole(`sector-authority/${sector}`, grade(code, asset.level)),
    },
    {
      title: t('公示与发证', 'Public notice and certificate'),
      actor,
      advice: t(
        `公示至 ${noticeEnds}，期满无异议即可发证。`,
        `Others may object until ${noticeEnds}. The authority can then issue the certificate.`,
      ),
      isDone: Number(asset.certificate_until_ms) > Date.now(),
      actions: forRole(`sector-authority/${sector}`, certify(code)),
    },
  ];
}

function operationSteps({ entry, isOwner, hasOperator, grant }: Progress): Step[] {
  return [
    {
      title: t('授权经营', 'Right to operate'),
      actor: t('所有权人', 'The owners'),
      advice: t(
        '选定经营方并约定分成。未设特许经营的行业，可授权给自己。',
        'The owners choose who sells the data, and fix their share. In a sector without a franchise, they can choose themselves.',
      ),
      isDone: hasOperator,
      actions: isOwner ? [primary(t('授权经营', 'Appoint an operator'), () => operationForm(entry))] : [],
    },
    {
      title: t('处理加工', 'Processing'),
      actor: t('经营方', 'The operator'),
      advice: t(
        '经营方登记处理过程，或说明无须处理。入口在其工作台的“授权”栏。',
        'The operator records its processing, or says why none is needed. It finds this page under Licences on its desk.',
      ),
      isDone: ['PROCESSED', 'TRADED', 'APPLIED'].includes(entry.asset.stage),
      actions: grant ? prepare(entry, grant) : [],
    },
  ];
}

function reviewSteps({ entry: { code, asset }, needsSecurityReview }: Progress): Step[] {
  const step = (kind: string, role: string, title: string, actor: string): Step => {
    const mark = asset.reviews.find((one) => one.kind === kind);
    const advice =
      mark && !mark.passed
        ? t(
            '审查未通过，重新审查通过前不能出售。',
            'The data failed its review, and cannot be sold until it passes a new one.',
          )
        : t(
            '审查通过后方可出售，此事已列入主管部门的待办。',
            "The data cannot be sold without this review. The task is already on the authority's desk.",
          );
    return {
      title,
      actor,
      advice,
      isDone: Boolean(mark?.passed) && Number(mark?.valid_until_ms) > Date.now(),
      actions: forRole(role, review(code, kind)),
    };
  };
  const secrecy = step(
    'SECRECY',
    'secrecy-authority',
    t('保密审查', 'Secrecy review'),
    t('保密主管部门', 'The secrecy authority'),
  );
  const security = step(
    'SECURITY_REVIEW',
    'cyber-security-authority',
    t('安全审查', 'Security review'),
    t('信息安全主管部门', 'The cyber-security authority'),
  );
  return needsSecurityReview ? [secrecy, security] : [secrecy];
}

export const listActions = ({ entry, grant, leastShare }: Progress) => (grant ? [list(entry, grant, leastShare)] : []);

function marketSteps(progress: Progress): Step[] {
  const { listings } = progress;
  const hosted = listings.find((listing) => listing.terms.exchange === myId());
  return [
    {
      title: t('挂牌', 'Listing'),
      actor: t('经营方', 'The operator'),
      advice: t('经营方确定价格、期限和收益分配。', 'The operator sets the price, the term and the split.'),
      isDone: listings.length > 0,
      actions: listActions(progress),
    },
    {
      title: t('合规审核', 'Compliance check'),
      actor: t('数据交易中心', 'The exchange'),
      advice: t('审核通过后，买方即可下单。', 'Buyers can order as soon as the exchange approves the listing.'),
      isDone: listings.some((listing) => listing.status !== 'COMPLIANCE_CHECK'),
      actions: hosted ? [approve(hosted.id)] : [],
    },
  ];
}

export const stepsOf = (progress: Progress) =>
  [certificationSteps, operationSteps, reviewSteps, marketSteps].flatMap((steps) => steps(progress));
