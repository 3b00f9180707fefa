// Goal: no set of roles gets more than six entries or loses a page, and every address of a released console leads on.
// Method: the two modules run without a browser. frame.test.mjs follows old addresses in one.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import test from 'node:test';
import { openModules } from './modules.mjs';

const modules = await openModules('');
const { entriesFor } = await modules.load('frame/header/entries');
const { presentAddress } = await modules.load('frame/old-addresses');
await modules.close();

const ROLES = `exchange-member exchange settlement-bank auditor informatisation-authority sector-authority/S01
  secrecy-authority cyber-security-authority leading-group office`.split(/\s+/);
const names = (...roles) => entriesFor(roles).map(({ name }) => name);
const pages = (roles) => entriesFor(roles).flatMap((entry) => entry.pages);
const isPage = (name) => existsSync(new URL(`../src/pages/${name}`, import.meta.url));

test('a member, a bank and a regulator have their own entries', () => {
  assert.deepEqual(names('exchange-member'), ['shop', 'inbox', 'purchases', 'products', 'finance', 'settings']);
  assert.deepEqual(names(), names('exchange-member'));
  assert.deepEqual(names('settlement-bank'), ['inbox', 'finance', 'bank', 'settings']);
  assert.deepEqual(names('auditor'), ['inbox', 'shop', 'oversight', 'data', 'governance', 'settings']);
});

test('any roles together have at most six entries, and the pages of each', () => {
  for (let chosen = 1; chosen < 2 ** ROLES.length; chosen++) {
    const roles = ROLES.filter((_, index) => chosen & (1 << index));
    assert(names(...roles).length <= 6, roles.join());
    assert.deepEqual(new Set(pages(roles)), new Set(roles.flatMap((role) => pages([role]))));
  }
  for (const page of [...pages(ROLES), ...pages(undefined)]) assert(isPage(page), page);
});

test('an old address leads to a page, with its query', () => {
  for (const [old, now] of Object.entries({
    desk: 'inbox',
    'desk/waiting?kind=sign': 'inbox?kind=sign',
    'desk/buy?asset=A': 'shop?asset=A',
    'desk/orders': 'purchases/orders',
    'desk/holdings': 'purchases',
    'desk/licences': 'purchases/licences',
    'desk/data': 'products',
    'desk/offers': 'products/offers',
    'desk/statement': 'finance/statement',
    'order/': 'purchases/orders',
    'order/O-1': 'order/O-1',
    'asset?q=rain': 'asset?q=rain',
    'asset/A?at=5': 'product/A?tab=record&at=5',
    sell: 'products/new',
    'sell/A': 'product/A?tab=sale',
    register: 'products/new',
    'register/A': 'product/A?tab=sale',
    'register?from=sheet': 'products/import',
    hosting: 'products/files',
    'money?amount=12.50': 'finance?amount=12.50',
    'books?month=2026-01': 'finance/statement?month=2026-01',
    'books/issue': 'finance/issue',
    team: 'settings/team',
    'team/X-A?reply=a.b': 'settings/team/X-A?reply=a.b',
    'notices/stop?token=$1%2': 'settings/notices/stop?token=$1%2',
  })) {
    assert.equal(presentAddress(`#/${old}`), `#/${now}`);
    assert.equal(presentAddress(`#/${now}`), `#/${now}`);
    assert(isPage(/^\w+/.exec(now)[0]), now);
  }
});
