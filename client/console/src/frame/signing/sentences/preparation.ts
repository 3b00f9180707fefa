// A file that is sold unchanged passes up to four steps of the policy. To its seller they are one decision.
import type { decoded } from '@sanquan/client';
import { t } from '../../language';
import type { Deed } from './deed';
import { quoted, when } from './marks';
import type { Reading } from './reading';

/** SECURITY: only a grant that gives nobody else anything, and binds nobody, may go unsaid. */
const isPlain = (grant: decoded.GrantRight, actor: string) =>
  grant.holder === actor &&
  grant.right === 'OPERATION_MANAGEMENT' &&
  !(grant.exclusive || grant.parent || grant.price_min || grant.call_price_min || grant.owners_basis_points) &&
  !(grant.delegation_depth || grant.constraints.length);

/** Nothing unless the operations do only that, for one asset. */
export async function preparationDeed(operations: decoded.Operation[], read: Reading): Promise<Deed | undefined> {
  const last = operations.at(-1)?.declare_stage_not_needed;
  const grant = operations.at(0)?.grant_right;
  const steps = operations.map(
    (one, index) => (index === 0 && grant) || (one.license_asset ?? one.declare_stage_not_needed),
  );
  if (last?.stage !== 'PROCESSED' || steps.some((step) => step?.asset !== last.asset)) return undefined;
  if (grant && !isPlain(grant, read.actor)) return undefined;
  const title = await read.title(last.asset);
  const isProvided = !grant && operations.some(({ license_asset }) => license_asset && !license_asset.grant);
  const end = grant && when(grant.valid_until_ms);
  return {
    does: isProvided
      ? t(`按原样提供${title}`, `provide ${title} as it is`)
      : t(`自行销售${title}`, `become the seller of ${title}`),
    notes: [
      end
        ? t(`所售许可最长可至 ${end}`, `The licences that you sell end by ${end}`)
        : t('理由：', 'Reason: ') + quoted(last.reason),
      t('账本将记录该文件未经合并或处理', 'The ledger records that the file is neither merged nor processed'),
    ],
  };
}
