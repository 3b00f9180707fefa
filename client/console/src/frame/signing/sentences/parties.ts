// Organisations, their keys and their roles.
import type { decoded } from '@sanquan/client';
import { money } from '../../format';
import { t, text, word } from '../../language';
import { powerName, powersIn } from '../../powers';
import { regionName } from '../../regions';
import { loadTeam } from '../keys';
import type { Wordings } from './deed';
import { listed, named, quoted, until } from './marks';
import { isSet, term } from './phrases';
import type { Reading } from './reading';

const keysText = (keys: unknown[]) => t(`${keys.length} 把密钥`, keys.length === 1 ? 'one key' : `${keys.length} keys`);
const thresholdNote = (threshold: number) =>
  threshold > 1 && t(`每次签名须有 ${threshold} 把密钥`, `Each signature needs ${threshold} keys`);

async function roleText({ role, sector, provider_kind }: decoded.GrantRole | decoded.RevokeRole, read: Reading) {
  const scope = sector ? await read.sector(sector) : isSet(provider_kind) && term(provider_kind);
  return t(`“${word(role)}”角色`, `the role of ${term(role)}`) + (scope ? t(`（${scope}）`, ` for ${scope}`) : '');
}

function powersText({ powers, daily }: decoded.AddTeamKey | decoded.ChangeTeamKey): string {
  const held = powersIn(['POWER_READ', ...powers]);
  if (held.includes('administer'))
    return t('可作为管理员签署任何操作，不设限额', 'may sign anything as an administrator, without a limit');
  const [names, sums] = [listed(held.map(powerName)), listed(daily.map((sum) => money(sum)))];
  return sums
    ? t(`可${names}，每日最多支付 ${sums}`, `may ${names}, and pay up to ${sums} a day`)
    : t(`可${names}，不能付款`, `may ${names}, and can pay nothing`);
}

/** Only an organisation's own people and its supervisors learn what a key is for. */
const findPerson = async (organisation: string, keyId: string) =>
  (await loadTeam(organisation).catch(() => [])).find(({ key_id }) => key_id === keyId);

export const partyWordings = {
  register_organisation({ id, name, kind, region, keys, threshold }) {
    const who = named(text(name) || id);
    const facts = [isSet(kind) && word(kind), region && regionName(region), keysText(keys)].filter(Boolean);
    return {
      does: t(`将${who}登记为本网络的机构`, `register ${who} as an organisation on this ledger`),
      notes: [facts.join(t('，', ', ')), thresholdNote(threshold)],
    };
  },
  async claim_organisation({ id, keys, threshold }, read) {
    const [who, fresh] = [await read.party(id), keysText(keys)];
    return {
      does: t(`为${who}登记 ${fresh}，取代其原有的全部密钥`, `give ${who} ${fresh} in place of all earlier keys`),
      notes: [
        t('新密钥的持有人将掌握该机构的全部资金和资产', 'Whoever holds the new keys controls all its money and assets'),
        thresholdNote(threshold),
      ],
    };
  },
  async confirm_organisation({ id }, read) {
    const who = await read.name(id);
    return t(`确认${who}确实持有其名下登记的密钥`, `confirm that ${who} holds the keys that are registered for it`);
  },
  async rename_organisation({ id, name }, read) {
    const names = listed([name?.zh, name?.en].flatMap((one) => (one ? [quoted(one)] : [])));
    const who = await read.party(id);
    return t(`将${who}的名称变更为${names}`, `change the name of ${who} to ${names}`);
  },
  keep_commitments: ({ commitments: { length } }) =>
    t(
      `保留 ${length} 项未了事项，使其不随经办密钥终止`,
      length === 1
        ? 'keep one commitment, whichever key began it'
        : `keep ${length} commitments, whichever key began them`,
    ),
  async add_key({ key }, read) {
    const [who, end] = [await read.name(read.actor), until(key?.valid_until_ms ?? '')];
    return t(
      `新增一把密钥，其持有人可代表${who}签署任何操作${end}`,
      `add a key whose holder can sign anything for ${who}${end}`,
    );
  },
  add_delivery_key: () => t('新增一把只能用于交付的密钥', 'add a key that can only sign deliveries'),
  add_team_key(terms) {
    const [label, powers, end] = [quoted(terms.label), powersText(terms), until(terms.key?.valid_until_ms ?? '')];
    return t(`新增员工密钥${label}，${powers}${end}`, `add the key ${label}, which ${powers}${end}`);
  },
  async change_team_key(terms, read) {
    const before = (await findPerson(read.actor, terms.key_id))?.label || terms.label;
    const [old, label, powers] = [quoted(before), quoted(terms.label), powersText(terms)];
    return {
      does: t(`规定员工密钥${old}今后${powers}`, `decide that the key ${old} ${powers}`),
      notes: [old !== label && t(`其岗位改为${label}`, `Its label becomes ${label}`)],
    };
  },
  async revoke_key({ organisation, key_id }, read) {
    const owner = organisation || read.actor;
    const [who, person] = [await read.name(owner), await findPerson(owner, key_id)];
    const key = person?.label
      ? t(`密钥${quoted(person.label)}`, `the key ${quoted(person.label)}`)
      : t('一把密钥', 'a key');
    return {
      does: t(`永久吊销${who}的${key}`, `revoke ${key} of ${who} for good`),
      notes: [
        person?.kind === 'DELIVERY' &&
          t('使用该密钥的服务将无法再交付', 'The service that uses it can no longer deliver'),
      ],
    };
  },
  async set_threshold({ threshold }, read) {
    const who = await read.name(read.actor);
    return t(
      `规定${who}今后每次签名须有 ${threshold} 把密钥`,
      `set the number of keys that each signature of ${who} needs to ${threshold}`,
    );
  },
  async grant_role(grant, read) {
    const [who, end] = [await read.party(grant.organisation), until(grant.valid_until_ms)];
    if (grant.role === 'EXCHANGE_MEMBER')
      return t(`接纳${who}为交易会员${end}`, `admit ${who} as a member of the exchange${end}`);
    const role = (await roleText(grant, read)) + (grant.lead ? t('，并由其牵头', ', as its lead') : '');
    return t(`授予${who}${role}${end}`, `give ${who} ${role}${end}`);
  },
  async revoke_role(revocation, read) {
    const [who, role] = [await read.party(revocation.organisation), await roleText(revocation, read)];
    return t(`撤销${who}的${role}`, `take ${role} from ${who}`);
  },
  async approve_pilot_sector({ name, lead }, read) {
    const [sector, who] = [named(text(name)), await read.party(lead)];
    return t(`批准${sector}为试点行业，由${who}牵头`, `approve ${sector} as a pilot sector, led by ${who}`);
  },
  publish_service: ({ address }) =>
    address
      ? t(
          `授权 ${named(address)} 处的交付服务向买方交付文件`,
          `let the service at ${named(address)} deliver files to buyers`,
        )
      : t('撤下向买方交付文件的服务', 'withdraw the service from which buyers download files'),
} satisfies Partial<Wordings>;
