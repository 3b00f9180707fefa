// An owner entrusts its data to a platform's successor, or ends the arrangement. The node lists the operations.
import type { api, wire } from '@sanquan/client';
import { h } from 'vue';
import { t } from '../../frame';
import { action, primary, reasonField } from '../forms/form';
import { loadList } from '../records/records';
import EndingEffect from './EndingEffect.vue';
import { explained, inRounds } from './moves';
import { loadProvision, type Provision } from './provision';
import RenewalTable from './RenewalTable.vue';

export const loadEntrusted = (side: 'provider' | 'recipient') =>
  loadList('/v1/provisions', (page: api.ProvisionPage) => page.provisions, { side, way: 'entrusted' });

export const entrustAgain = (isChosen: (dataset: Provision) => boolean = () => true) =>
  primary(t('重新授权', 'Entrust again'), async () => {
    const datasets = (await loadEntrusted('provider')).filter((one) => one.renewal?.length && isChosen(one));
    if (!datasets.length) throw new Error(t('目前没有可重新授权的数据。', 'No dataset can be entrusted again now.'));
    return {
      note: t(
        '下列数据将按原有条件授权，平台公司可取得各版原始文件。如需调整条件，请到该数据的页面办理。',
        'These datasets are entrusted on their former terms, and the platform can fetch every edition. To change the terms, open a dataset’s page.',
      ),
      view: () => h(RenewalTable, { datasets }),
      fields: [],
      ...inRounds(() => datasets.map(({ renewal }) => renewal as wire.Operation[])),
    };
  });

export const endEntrusting = (codes: string[]) =>
  action(codes.length > 1 ? t('终止全部授权', 'End all entrusting') : t('终止授权', 'End the entrusting'), async () => {
    const datasets: Provision[] = [];
    for (const code of codes) {
      const found = await loadProvision(code);
      if (found?.withdrawal?.length) datasets.push(found);
    }
    if (!datasets.length) throw new Error(t('授权已经终止。', 'The entrusting has already ended.'));
    return {
      view: () => h(EndingEffect, { datasets }),
      fields: [reasonField()],
      ...inRounds(({ reason }) =>
        datasets.map(({ withdrawal }) => (withdrawal as wire.Operation[]).map((one) => explained(one, reason))),
      ),
    };
  });
