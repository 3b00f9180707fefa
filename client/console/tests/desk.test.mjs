// Goal: a buyer and a seller finish a trade in the browser alone, and the ledger moves exactly the right money.
// Method: each clicks through My desk against a real network. The buyer reads Chinese on a phone.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import test from 'node:test';
import { fileOf, openDesk } from './clerk.mjs';
import { startStage } from './stage.mjs';

test('a trade goes from the order to the voucher and the statement', async (context) => {
  const stage = await startStage();
  context.after(() => stage.close());
  const [ownerId, sellerId, buyerId] = [
    await stage.play('member', ['owner']),
    'X-PLATFORM-COMPANY',
    await stage.play('member', ['buyer', 25_000]),
  ];
  const asset = await stage.play('asset', [ownerId]);
  await stage.play('listing', [ownerId, asset, sellerId, await stage.play('operate', [ownerId, asset, sellerId])]);
  const file = fileOf('rain.csv', 'Monday,12 mm');

  const buyer = await openDesk(stage, buyerId, { language: 'zh', phone: true });
  await buyer.sees('暂无待办事项');
  await buyer.desk('选购');
  await buyer.act('下单', { 我方单号: 'contract-7' });
  await buyer.sees('¥150.00');

  const seller = await openDesk(stage, sellerId);
  await seller.sees('the buyer can cancel it');
  await stage.shot(seller.page, 'desk-waiting');
  await seller.act('Deliver', { 'The file': file });

  await buyer.desk('待办');
  await buyer.sees('逾期视为验收');
  await buyer.click('验收');
  await buyer.fill({ 收到的文件: fileOf('other.csv', 'Monday,13 mm') });
  await buyer.sees('与卖方登记交付的不一致');
  await stage.shot(buyer.page, 'desk-accept');
  await buyer.submit({ 收到的文件: file });
  await buyer.act('结算');
  for (const [party, fen] of [
    [buyerId, 15_000],
    [sellerId, 5000],
    [ownerId, 5000],
  ])
    assert.equal(await stage.play('balance', [party]), fen);

  await buyer.desk('订单');
  const verified = await stage.play('cli', ['--json', 'verify', await stage.save(buyer.page, '下载凭证')]);
  const { trade } = JSON.parse(verified.stdout);
  assert.deepEqual([trade.kind, trade.buyer.id], ['licence', buyerId]);
  await stage.shot(buyer.page, 'desk-orders');
  await buyer.desk('授权');
  await buyer.main.getByRole('region', { name: '我持有的' }).getByText('有效', { exact: true }).waitFor();
  await buyer.desk('对账单');
  assert.match(await buyer.main.getByRole('row', { name: '期末余额' }).innerText(), /¥100\.00\s+¥250\.00\s+¥150\.00/);
  assert.match(await readFile(await stage.save(buyer.page, '导出 CSV'), 'utf8'), /contract-7/);
  assert(
    await buyer.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
    'the page fits the phone',
  );
  await stage.shot(buyer.page, 'desk-statement');
});
