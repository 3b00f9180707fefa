// An asset's registration, and what owners and offices decide about it.
import type { api, decoded } from '@sanquan/client';
import { t, text } from '../../language';
import type { Deed, Wordings } from './deed';
import { correctionNote, editionNotes, seriesApprovalNote, seriesNote } from './editions';
import { listed, quoted, titled, until } from './marks';
import { isSet, levelText, limitsNote, reviewText, sharesText, term } from './phrases';
import type { Reading } from './reading';

type Facts = Pick<api.AssetRecord, 'owners' | 'level' | 'source_class'> & { access?: string };
const DESCRIPTION_MAX = 300;
const shortened = (about: string) => (about.length > DESCRIPTION_MAX ? `${about.slice(0, DESCRIPTION_MAX)}…` : about);

async function factNotes({ owners, level, source_class, access = '' }: Facts, read: Reading): Promise<string[]> {
  const kinds = [isSet(level) && levelText(level), ...[source_class, access].filter(isSet).map(term)];
  const owner = owners.length === 1 ? await read.name(owners[0].organisation) : await sharesText(owners, read);
  return [
    t('所有权人：', 'Owned by ') + owner,
    t('登记为：', 'Registered as: ') + kinds.filter(Boolean).join(t('，', ', ')),
  ];
}

function routeNote({ method, name, parameters, answer, reviewed }: api.StatedRoute): string {
  const route = quoted(`${method} ${name}${parameters && ` (${parameters})`}`);
  return (
    (reviewed
      ? t(`路由${route}。`, `Route ${route}. `)
      : t(`新增或变更的路由${route}。`, `New or changed route ${route}. `)) +
    (answer
      ? t('应答示例：', 'Example answer: ') + quoted(answer)
      : t('卖方未提供应答示例', 'The seller has given no example answer'))
  );
}

/** What an office vouches for. The digest `seen` covers it. */
export async function caseNotes(code: string, read: Reading): Promise<Deed['notes']> {
  const found = await read.asset(code).catch(() => undefined); // The same transaction may register it.
  const about = text(found?.details?.description);
  return (
    found && [
      ...(await factNotes(found.asset, read)),
      seriesNote(found.dataset.dataset),
      about && t('简介：', 'Described as ') + quoted(shortened(about)),
      ...(found.api_routes ?? []).map(routeNote),
    ]
  );
}

async function registrationNotes(asset: decoded.RegisterAsset, read: Reading): Promise<Deed['notes']> {
  const facts = await factNotes({ ...asset, access: asset.dataset?.access }, read);
  return [...facts, seriesNote(asset.dataset), t('行业：', 'Sector: ') + (await read.sector(asset.sector))];
}

export const assetWordings = {
  async register_asset(asset, read) {
    const title = titled(text(asset.dataset?.title));
    return {
      does: t(`将${title}登记为数据资产`, `register ${title} as a data asset`),
      notes: await registrationNotes(asset, read),
    };
  },
  async aggregate_assets({ output, inputs, constraints }, read) {
    const title = titled(text(output?.dataset?.title));
    const sources = listed(await Promise.all(inputs.map(({ asset }) => read.title(asset))));
    return {
      does: t(
        `登记由${sources}汇集而成的数据产品${title}`,
        `register ${title} as a product that is made from ${sources}`,
      ),
      notes: [...((output && (await registrationNotes(output, read))) ?? []), limitsNote(constraints)],
    };
  },
  async revise_dataset({ asset, dataset, details, replace, source_class, gone, restored }, read) {
    const now = await read.asset(asset).catch(() => undefined); // The same transaction may register it.
    const [before, about] = [now?.dataset.dataset, text(details?.description)];
    const isReworded = Boolean(about || replace) && about !== text(now?.details?.description);
    const series = seriesNote(dataset) !== seriesNote(before) && seriesNote(dataset);
    const title = await read.title(asset);
    const renamed = text(dataset?.title) && titled(text(dataset?.title));
    return {
      does: t(`修订${title}的目录信息`, `revise what the catalogue says about ${title}`),
      notes: [
        renamed && renamed !== title && t('新名称：', 'New title: ') + renamed,
        isReworded && t('新简介：', 'New description: ') + quoted(shortened(about)),
        dataset &&
          isSet(dataset.access) &&
          dataset.access !== before?.access &&
          t('开放程度：', 'Access: ') + term(dataset.access),
        series,
        (series || (isReworded && seriesNote(before))) &&
          t(
            '主管部门须重新定级和保密审查，之后才能继续出售',
            'The offices must grade and review it again before it sells',
          ),
        isSet(source_class) && t('数据类别：', 'Kind of data: ') + term(source_class),
        gone && t('来源目录已不再收录该数据', 'Its source catalogue no longer lists it'),
        restored && t('来源目录已重新收录该数据', 'Its source catalogue lists it again'),
      ],
    };
  },
  async amend_asset({ asset, responsible_officer, content, source }, read) {
    const title = await read.title(asset);
    const officer = responsible_officer && (await read.name(responsible_officer));
    const input = source && (await read.title(source.asset));
    return {
      does: t(`变更${title}的登记事项`, `amend the registration of ${title}`),
      notes: [
        officer && t(`由${officer}担任安全责任方`, `${officer} answers for its security`),
        content && t('补登数据文件的指纹', 'It gets the fingerprint of its file'),
        input && t(`来源${input}改按另一项授权使用`, `Its source ${input} is used under another grant`),
      ],
    };
  },
  async separate_asset({ asset, owner }, read) {
    const [title, who] = [await read.title(asset), await read.party(owner)];
    return t(
      `将${title}的所有权人更正为${who}，并重新公示`,
      `move ${title} to ${who} as its real owner, with a new public notice`,
    );
  },
  async object_to_asset({ asset }, read) {
    const title = await read.title(asset);
    return t(`对${title}的登记提出异议`, `object to the registration of ${title}`);
  },
  async resolve_objection({ asset, objector, upheld }, read) {
    const [title, who] = [await read.title(asset), await read.party(objector)];
    return t(
      upheld ? `裁定${who}对${title}的异议成立` : `驳回${who}对${title}的异议`,
      `${upheld ? 'uphold' : 'dismiss'} the objection by ${who} to ${title}`,
    );
  },
  async appeal_objection({ asset, objector }, read) {
    const [title, who] = [await read.title(asset), await read.party(objector)];
    return t(
      `就${who}对${title}所提异议的裁定提出申诉`,
      `appeal against the decision on the objection by ${who} to ${title}`,
    );
  },
  async certify_asset({ asset }, read) {
    const title = await read.title(asset);
    return { does: t(`为${title}确权发证`, `certify the ownership of ${title}`), notes: await caseNotes(asset, read) };
  },
  async review_grading({ asset, level }, read) {
    const title = await read.title(asset);
    return {
      does: t(`将${title}核定为${levelText(level)}`, `grade ${title} as ${levelText(level)}`),
      notes: [
        level === 'CORE' && t('核心数据不得交易', 'Core data cannot be traded'),
        ...((await caseNotes(asset, read)) ?? []),
        await seriesApprovalNote(asset, read),
      ],
    };
  },
  async record_review({ asset, kind, passed, valid_until_ms }, read) {
    const [title, review] = [await read.title(asset), reviewText(kind)];
    const does = passed
      ? t(`认定${title}通过${review}`, `find that ${title} passes the ${review}`) +
        until(valid_until_ms).replace(/^ /, ', valid ')
      : t(`认定${title}未通过${review}`, `find that ${title} fails the ${review}`);
    const series = passed && kind === 'SECRECY' && (await seriesApprovalNote(asset, read));
    return { does, notes: [...((await caseNotes(asset, read)) ?? []), series] };
  },
  async change_asset_status({ asset, change }, read) {
    const title = await read.title(asset);
    return {
      SUSPEND: t(`暂停${title}的流通`, `suspend ${title}, which stops its trade`),
      RESUME: t(`恢复${title}的流通`, `end the suspension of ${title}`),
      CANCEL: t(`永久注销${title}的登记`, `cancel the registration of ${title} for good`),
      REFUSE: t(`对${title}不予登记`, `refuse to register ${title}`),
      ASSET_STATUS_CHANGE_UNSPECIFIED: t(`变更${title}的状态`, `change the status of ${title}`),
    }[change];
  },
  async set_channel({ asset, channel, bodies }, read) {
    const [title, who] = [await read.title(asset), await read.parties(bodies)];
    if (channel === 'CHANNEL_SHARE' && !bodies.length)
      return t(`允许${title}依申请无偿提供`, `allow ${title} to be provided on application, free of charge`);
    return {
      CHANNEL_TRADE: t(`允许${title}有偿交易`, `allow ${title} to be traded for money`),
      CHANNEL_EXCHANGE: t(
        `规定${title}只可交换或无偿提供`,
        `allow ${title} to be exchanged or given away, but not sold`,
      ),
      CHANNEL_SHARE: t(
        `规定${title}只可与${who}无偿共享`,
        `allow ${title} only to be shared with ${who}, free of charge`,
      ),
      CHANNEL_OPEN: t(`将${title}向所有人无偿开放`, `open ${title} to everybody, free of charge`),
      CHANNEL_UNSPECIFIED: t(`变更${title}的流通渠道`, `change how ${title} may circulate`),
    }[channel];
  },
  async license_asset({ asset, grant }, read) {
    const title = await read.title(asset);
    if (!grant) return t(`着手提供${title}`, `prepare to provide ${title}`);
    return t(`开始经营${title}`, `begin to operate ${title}`);
  },
  async process_asset({ asset, steps, edition }, read) {
    const [title, kinds] = [await read.title(asset), listed([...new Set(steps.map(({ kind }) => term(kind)))])];
    if (edition)
      return {
        does: t(`以经过${kinds}的文件更正${title}`, `correct ${title} with a file that results from ${kinds}`),
        notes: [
          ...editionNotes(edition),
          t(
            '更正后的文件须重新审查，通过前不能出售',
            'The corrected file is reviewed again, and is not sold until then',
          ),
          t(
            '原文件如有样例，将不再展示，须重新提供',
            'A sample of the old file is no longer shown, until you offer a new one',
          ),
          correctionNote(),
        ],
      };
    return t(
      `登记${title}已经过${kinds}，并以处理结果取代原内容`,
      `record the ${kinds} of ${title}, whose result replaces its content`,
    );
  },
  async declare_stage_not_needed({ asset, stage }, read) {
    const title = await read.title(asset);
    const needless = stage === 'AGGREGATED' ? t('数据合并', 'aggregation') : t('数据处理', 'processing');
    return { does: t(`声明${title}无须${needless}`, `declare that ${title} needs no ${needless}`), isAside: true };
  },
} satisfies Partial<Wordings>;
