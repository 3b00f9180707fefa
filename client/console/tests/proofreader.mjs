// Reads a page as a person sees it, and lists what should not be there.
import axe from 'axe-core';
import { settled } from './reads.mjs';

const MACHINE_TEXT = {
  'a hash or an id': /[0-9a-f]{12,}…|(?=\d*[a-f])[0-9a-f]{16,}|\bX-[A-Z]{2}|\d{6}[A-Z]\d{10}|\b\d+\.\d+\.\d+\.\d+/,
  'a code': /\b[A-Za-z]+_[A-Za-z]+|\b[SP]\d\d\b|\b\d\d0000\b|\b[a-z]{4,}\/[\w-]{3,}|\[object|undefined|NaN/,
  'minor units': /\b\d+[ :]CNY|CNY \d+(?![\d,.])|basis point|万分比|基点|毫秒|\b1\d{12}\b/i,
  'a rule expression': /\b(gteq|lteq|neq|eq|isAnyOf|isNoneOf)\b|\$[a-z]/,
  'a UTC time': /\d\d-\d\dT\d\d|\bUTC\b/,
  jargon:
    /授权经营|授权许可|整合汇集|处理加工|目录内编号|门限|高度|节点一致|登记应用成果|结算预付款|托管(方|文件|空间|交付)/,
  'a command': /\bsanquan [a-z]|\s--[a-z]|`|\/v1\//,
};
// Chinese writes these formats, standards and units in Latin letters too.
const BORROWED = /\b(CSV|PDF|JSON|Excel|GB\/T|DCAT|SHA|USD|[kKMG]i?B)\b|\.(pem|csv|xlsx|json|sanquan|voucher|html)\b/g;
const CONSTANT = /\b[A-Z]{5,}\b/;

/** Runs in the page. An identifier that a person must copy has the class `code`, and users' text has translate="no". */
function visibleTexts() {
  const texts = [];
  for (const element of document.body.querySelectorAll(':not(.code, .code *)')) {
    if (!(element.closest('select') ?? element).checkVisibility()) continue;
    const own = element.matches('details:not([open])') ? [] : [...element.childNodes];
    const written = own.filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data);
    const mayBeForeign = Boolean(element.closest('[translate=no], body [lang]'));
    if (element.matches('dt + dd') && element.innerText.trim() === element.previousElementSibling.innerText)
      texts.push({ text: element.innerText, isEcho: true });
    for (const text of [written.join(' '), element.placeholder])
      if (text?.trim()) texts.push({ text: text.trim(), mayBeForeign });
  }
  return texts;
}

export async function wrongWords(page, language) {
  return (await page.evaluate(visibleTexts)).flatMap(({ text, mayBeForeign, isEcho }) => {
    if (isEcho) return [`a value that repeats its label: ${text}`];
    const found = Object.keys(MACHINE_TEXT).filter((kind) => MACHINE_TEXT[kind].test(text));
    if (CONSTANT.test(text.replace(BORROWED, ''))) found.push('a constant');
    if (language === 'zh' && !mayBeForeign && /[A-Za-z]{2}/.test(text.replace(BORROWED, ''))) found.push('English');
    return found.slice(0, 1).map((kind) => `${kind}: ${text.slice(0, 160)}`);
  });
}

export async function barriers(page) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  const serious = await page.evaluate(async () => {
    const { violations } = await window.axe.run({ preload: false, resultTypes: ['violations'] });
    return violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
  });
  return serious.map(({ id, nodes }) => `axe-core ${id}: ${nodes[0].html.slice(0, 160)}`);
}

export async function sidewaysScrolling(page) {
  const excess = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  return excess > 0 ? [`${excess} pixels too wide`] : [];
}

/** All findings on an English page, which it also reads in Chinese and at a phone's width. */
export async function proofread(stage, page, name) {
  const speak = (language) => page.locator('header [lang]').filter({ hasText: language }).dispatchEvent('click');
  // The message after a signature stays in its language until it goes.
  const ready = () => page.waitForFunction(() => !document.querySelector('.el-message')).then(() => settled(page));
  await ready();
  const found = await wrongWords(page, 'en');
  await stage.shot(page, `${name}.en`);
  await speak('中文').then(ready);
  found.push(...(await wrongWords(page, 'zh')));
  await page.setViewportSize({ width: 390, height: 844 });
  found.push(...(await barriers(page)), ...(await sidewaysScrolling(page)));
  await stage.shot(page, `${name}.phone`);
  await page.setViewportSize({ width: 1280, height: 860 });
  await speak('English');
  return found;
}
