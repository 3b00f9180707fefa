// Goal: an office entrusts a table, a platform sells products of it, and the office sees its income, up to the successor.
// Method: new clerks work in Chinese, and follow only what the pages offer. Tenders and reviews are given by command.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { barriers, sidewaysScrolling, wrongWords } from './proofreader.mjs';
import { settled } from './reads.mjs';
import { startStage } from './stage.mjs';
import { cast, Story } from './story.mjs';

const [BUREAU, PLATFORM, SUCCESSOR, BUYER, MASKER] = ['X-TOURISM', 'X-CLOUD', 'X-HIGHLAND', 'X-BUS', 'X-MASKER'];
const GUESTS = fileOf('住客.csv', '月份,人次\n一月,120\n二月,80\n');
const [HOTELS, GUIDES] = [fileOf('酒店.csv', '酒店,床位\n松园,40\n'), fileOf('导游.csv', '州市,人数\n大理,9\n')];
const [OCCUPANCY, MASKED] = [
  fileOf('入住率.csv', '月份,入住率\n一月,0.7\n'),
  fileOf('客源.csv', '地区,人次\n华东,60\n'),
];
const TABLE = fileOf('清单.csv', '名称,文件,分成比例\n住客统计,住客.csv,\n酒店名录,酒店.csv,\n导游统计,导游.csv,0.4\n');
const findings = [];
let stage, story, bureau, platform, codes;

const approve = (office, subject) => stage.play('cli', ['approve', subject, '--wait', '--as', office]);
const entrusted = async () => (await stage.play('get', ['/v1/provisions?side=provider', BUREAU])).provisions;
const shownCode = ({ page }) => page.url().split('/').pop();

const openInChinese = (who, address = '#/products') => openConsoleAs(stage, who, { address, language: 'zh' });

async function read({ page }, name) {
  await settled(page);
  await page.waitForFunction(() => !document.querySelector('[aria-busy=true]:not(button), .el-message'));
  findings.push(...(await wrongWords(page, 'zh')));
  await stage.shot(page, `entrust-${name}`);
  await page.setViewportSize({ width: 390, height: 844 });
  findings.push(...(await barriers(page)), ...(await sidewaysScrolling(page)));
  await page.setViewportSize({ width: 1280, height: 860 });
}

async function putOnSale(code) {
  await approve('secrecy-authority', code);
  await platform.act('签署上架');
  const [listing] = (await stage.play('get', [`/v1/market/listings?asset=${code}`, PLATFORM])).listings;
  await approve('data-exchange', listing.id);
  await platform.sees('在售');
  return listing.id;
}

before(async () => {
  stage = await startStage({ portal: { host: true }, flags: ['--policy', 'yunnan'] });
  story = new Story(stage);
  await story.join(BUREAU, '旅游局', 'Tourism Bureau', 'GOVERNMENT_BODY');
  await story.join(PLATFORM, '彩云数据', 'Cloud Data');
  await story.join(SUCCESSOR, '高原数据', 'Highland Data');
  await story.join(BUYER, '客运公司', 'Coaches');
  await story.join(MASKER, '安全技术公司', 'Masker');
  await stage.play('franchise', ['S01', PLATFORM, 730]);
  [bureau, platform] = [await openInChinese(BUREAU), await openInChinese(PLATFORM)];
});
after(() => stage.close());

test('the office entrusts a table, and a share of 0.4 is not taken for 0.4%', async () => {
  const { page } = bureau;
  await bureau.follow('授权运营');
  await bureau.follow('用表格批量授权');
  await page.getByLabel('数据清单').setInputFiles(TABLE);
  await page.locator('[data-test=defaults] [name=sector]').selectOption('S01');
  await page.getByLabel('选择表中列出的全部文件').setInputFiles([GUESTS, HOTELS, GUIDES]);
  await bureau.click('逐行检查');
  await bureau.click(/并登记 3/);
  await bureau.submit({ 贵方分成比例: '30', 产品最低售价: '100' });
  await bureau.sees('已上传 2 个文件');
  await bureau.sees('例如 30%');
  await stage.shot(page, 'entrust-table');
  codes = (await entrusted()).map(({ asset }) => asset).sort();
  for (const code of codes) await approve('sector-authority', code);
  await bureau.follow('确权发证后，在“授权运营”中批量签署');
  await bureau.act('批量签署授权');
  await page.getByText('已授权运营').nth(1).waitFor();
});

test('the platform fetches a source, and sells a product that owes the office one share', async () => {
  const { page } = platform;
  await platform.follow('授权运营');
  await platform.sees('住客统计');
  await read(platform, 'received');
  await platform.follow('住客统计');
  const [file] = await Promise.all([page.waitForEvent('download'), platform.click('下载')]);
  assert(readFileSync(await file.path()).equals(GUESTS.buffer));
  assert.match(await stage.sign(page), /确认已取得.*第 1 版/);
  await platform.follow('开发产品');
  await platform.click('再添加一项');
  await page.getByLabel('所用数据（选填）').selectOption('酒店名录 · 旅游局');
  await platform.fill({ 产品文件: OCCUPANCY, 数据名称: '酒店入住率', 价格: '50' });
  await platform.sees('提供方要求售价不低于');
  await platform.fill({ 价格: '500' });
  await platform.sees('70%，交易中心服务费从中支付');
  for (const paper of ['披露上一年度的运营情况', '收费上限']) await platform.sees(paper);
  await read(platform, 'product');
  await platform.submit();
  await platform.sees('买方只能通过本网址下载');
  const code = shownCode(platform);
  await approve('sector-authority', code);
  await story.attest(cast.authority, 'fee-ceiling', { subject: 'sector/S01' }, { amount: '100000 CNY' });
  await platform.follow('打开表单：公共数据运营年度披露');
  const year = String(new Date().getFullYear() - 1);
  await platform.submit({ 年度: year, 收入: '0', 成本: '0', 证明材料: fileOf('年报.pdf', 'accounts') });
  await platform.visit(`product/${code}`);
  const listing = await putOnSale(code);
  const bought = `${stage.profile}/bought.csv`;
  await story.cli(['buy', listing, '--purpose', 'research', '-o', bought, '--yes', '--as', BUYER]);
  assert(readFileSync(bought).equals(OCCUPANCY.buffer));
});

test('the office sees its income, and that the platform has its file', async () => {
  await bureau.visit('products/entrusted');
  assert.match(await bureau.page.locator('[data-test=income] strong').first().innerText(), /^\D*150\.00\D*$/);
  await read(bureau, 'income');
  await bureau.follow('住客统计');
  await bureau.click('终止授权');
  assert.match(await bureau.page.locator('[data-test=ending] tbody').innerText(), /^酒店入住率\s+1\s*$/);
  await bureau.sees('已付费的许可继续有效');
  await read(bureau, 'ending');
  await stage.dismiss(bureau.page);
  await bureau.follow('查看衍生产品与收益');
  assert.equal(await bureau.page.locator('[data-sum=received]').innerText(), '¥75.00');
  await read(bureau, 'trace');
  await bureau.sees('已交付：');
});

test('a provider confirms a desensitised product of one source in its inbox', async () => {
  await story.act(cast.authority, 'grant_role', {
    organisation: MASKER,
    role: 'SERVICE_PROVIDER',
    provider_kind: 'DESENSITISING',
  });
  const authority = await openInChinese(cast.authority, `#/policy/staff-credential?of=organisation/${MASKER}`);
  await authority.submit({ 人员或名单: '工号十七', 证明材料: fileOf('资格证.pdf', 'credential') });
  const credentials = JSON.stringify(await stage.play('get', [`/v1/statements?subject=organisation/${MASKER}`]));
  assert(credentials.includes('staff-credential') && !credentials.includes('工号'));
  await authority.page.context().close();
  await platform.visit(`products/make?from=${codes[0]}`);
  await platform.fill({ 产品文件: MASKED, 数据名称: '客源分布', 是否经过脱敏: { option: 'yes' }, 价格: '200' });
  await platform.fill({ 脱敏机构: { party: MASKER }, 脱敏工具: '筛子', 工具版本: '2.1' });
  await platform.sees('外包服务合同');
  await read(platform, 'papers');
  await platform.submit({ 脱敏合同: fileOf('合同.pdf', 'contract') });
  await stage.sign(platform.page);
  await platform.sees('销售状态');
  const code = shownCode(platform);
  await approve('sector-authority', code);
  await platform.act('开始经营该产品');
  const masker = await openInChinese(MASKER, '#/inbox');
  await masker.click('确认脱敏');
  await masker.fill({ 贵方交付的文件: GUESTS });
  await masker.sees('不是这份文件');
  await stage.shot(masker.page, 'entrust-provider');
  await masker.submit({ 贵方交付的文件: MASKED });
  await platform.page.getByLabel('选择登记的文件').setInputFiles(MASKED);
  await platform.sees('买方只能通过本网址下载');
  await putOnSale(code);
});

test('one task entrusts everything to the successor', async () => {
  await story.act(PLATFORM, 'revoke_role', {
    organisation: PLATFORM,
    role: 'PLATFORM_COMPANY',
    sector: 'S01',
    reason: '退出',
  });
  await stage.play('franchise', ['S01', SUCCESSOR, 730]);
  await bureau.visit('inbox');
  await bureau.click('重新授权');
  await bureau.sees('按原有条件授权');
  await read(bureau, 'again');
  await bureau.submit();
  const states = (await entrusted()).map(({ entrusting: one }) => [one.platform, one.status, one.basis_points]);
  assert.deepEqual(
    states,
    codes.map(() => [SUCCESSOR, 'entrusted', 3000]),
  );
});

test('the office entrusts one more file, changes its share, and ends everything', async () => {
  await bureau.visit('products/entrusted');
  await bureau.follow('授权一份数据');
  const file = fileOf('景区.csv', '景区,人次\n石林,7\n');
  await bureau.submit({ 数据文件: file, 数据名称: '景区客流', 所属行业: { option: 'S01' }, 贵方分成比例: '25%' });
  await bureau.sees('审核中');
  await approve('sector-authority', shownCode(bureau));
  await bureau.act('签署授权');
  await bureau.sees('已授权运营');
  await bureau.act('修改条件', { 贵方分成比例: '35' });
  await bureau.act('签署授权');
  for (const words of ['已授权运营', '35%']) await bureau.sees(words);
  await read(bureau, 'dataset');
  await bureau.visit('products/entrusted');
  await bureau.act('终止全部授权', { 理由: '机构调整' });
  await bureau.sees('目前没有授权运营的数据');
  await bureau.page.locator('[data-test=income]').getByText('¥150.00').waitFor();
});

test('these pages read well in Chinese, and on a phone', () => assert.deepEqual(findings, []));
