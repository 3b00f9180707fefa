// Nodes go away and return behind `sanquan console`. The page must say so, and what it means, without a reload.
import assert from 'node:assert/strict';
import test from 'node:test';
import { startStage } from './stage.mjs';

/** A page that a lagging node serves has nobody else to ask. It must not deny a record that the node may only lack. */
async function lagsAlone(stage) {
  const page = await stage.open(`${stage.nodeUrl}#/verify`, { as: 'X-REGULATOR' });
  const status = await stage.play('get', ['/v1/status']);
  await page.route('**/v1/status', (route) => route.fulfill({ json: { ...status, health: { blocks_behind: '70' } } }));
  await page.getByText('This node is behind the ledger').waitFor();
  await page.evaluate((hash) => (location.hash = hash), `#/record/transaction/${'ab'.repeat(32)}`);
  assert.match(await page.getByRole('main').getByRole('alert').innerText(), /behind/);
  const json = { code: 'HISTORY_PRUNED', history_lost: { first_block: '270', time_ms: '1800000000000' } };
  await page.route('**/v1/transactions/*', (route) => route.fulfill({ status: 503, json }));
  await page.evaluate((hash) => (location.hash = hash), `#/record/transaction/${'cd'.repeat(32)}`);
  await page.getByText(/before 2027-01-15 .* \(blocks 1 to 269\) is recorded as lost/).waitFor();
  await page.close();
}

test('Network', async (t) => {
  const stage = await startStage({ validators: 4, forward: true });
  t.after(() => stage.close());
  const [first, ...others] = stage.nodes;
  const page = await stage.open('#/network');
  const sees = (words) => page.getByText(words).waitFor();
  await sees('The ledger is in order');
  await sees('The network is healthy');
  assert.equal(await page.innerText('[data-test=margin]'), '1');

  await lagsAlone(stage);

  const troubles = [
    { device_fault: 'DEVICE_LOCKED', abstaining: 'the token is locked', history: { first_height: '12000' } },
    { data_check: { damaged: [{ file: 'blocks/000012.ldb', reason: '' }] } },
    {
      health: { table_alarm: 'a table refused a good signature' },
      history: { first_height: '270', lost_before: '270' },
    },
  ];
  await page.route('**/v1/status', async (route) => {
    const trouble = troubles[others.indexOf(route.request().headers()['x-sanquan-node'])];
    return route.fulfill({ json: { ...(await (await route.fetch()).json()), ...trouble } });
  });
  for (const [place, words] of ['Key device fails', 'Repairing damaged data', 'Signature checks differed'].entries())
    await sees(`${others[place]} · ${words}`);
  await sees('From height 12,000');
  await sees('From height 270; earlier blocks are lost');
  await sees('The ledger stops if one more validator fails');
  await stage.shot(page, 'network-own-troubles');
  await page.unrouteAll({ behavior: 'wait' });

  await stage.play('stop_node', [first]);
  // An honest node cannot be made to differ, so the audit node's root is changed on its way.
  await page.route('**/v1/status', async (route) => {
    if (route.request().headers()['x-sanquan-node'] !== others.at(-1)) return route.continue();
    return route.fulfill({ json: { ...(await (await route.fetch()).json()), state_root: '0'.repeat(64) } });
  });
  await sees(`${first} · No answer`);
  await sees(`${others.at(-1)} · Disagrees`);
  await sees('The ledger stops if one more validator fails');
  await stage.shot(page, 'network-trouble');
  await page.unrouteAll({ behavior: 'wait' });

  for (const name of others) await stage.play('stop_node', [name]);
  await page.getByRole('button', { name: '中文' }).click();
  await sees('没有节点应答');
  await stage.play('start_node', [first]);
  await sees('5 台账本服务器中有 1 台正常');
  await sees('不足法定人数');
});
