// Goal: the trace page saves the proof of a right that the command line saves, and says what to do when it cannot.
// Method: right-proofs.mjs leads a licence through its life, and asks both the same question at each step.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

/** The trace page of `asset`, as `as` sees it. */
export async function proofForm(stage, asset, as) {
  const page = await stage.open(`#/trace/${asset}`, { as });
  const dialogue = page.getByRole('dialog');
  let saved = 0;
  page.on('download', () => saved++);

  async function fill(holder, answers = {}) {
    await page.getByRole('button', { name: 'Make a proof for any party' }).click();
    await dialogue.getByLabel('Party').fill(holder);
    await page.getByRole('option', { name: holder }).click();
    for (const [label, answer] of Object.entries(answers)) await dialogue.getByLabel(label).fill(answer);
  }
  async function save(button = 'Sign and save') {
    const path = await stage.save(page, button);
    await dialogue.waitFor({ state: 'detached' });
    return readFileSync(path, 'utf8');
  }
  /** What the form objects. It forgets the answers afterwards, which it would otherwise offer again. */
  async function refusal(holder, answers) {
    const before = saved;
    await fill(holder, answers);
    await dialogue.getByRole('button', { name: 'Sign and save' }).click();
    const objection = await dialogue.getByRole('alert').innerText();
    await dialogue.getByRole('button', { name: 'Close' }).click();
    await dialogue.waitFor({ state: 'detached' });
    await page.evaluate(() => {
      for (const key of Object.keys(sessionStorage)) if (key.includes('.typed.')) sessionStorage.removeItem(key);
    });
    assert.equal(saved, before);
    return objection;
  }
  return { page, fill, save, refusal };
}
