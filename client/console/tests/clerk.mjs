// A person at the desk of one organisation, who finds everything by its visible label.
export const fileOf = (name, content) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(content) });

export class Clerk {
  constructor(stage, page) {
    Object.assign(this, { stage, page, main: page.getByRole('main') });
    this.form = page.locator('.desk-form');
  }

  sees = (text) => this.page.getByText(text).first().waitFor();
  click = (name) => this.page.getByRole('button', { name, exact: true }).first().click();
  follow = (name) => this.main.getByRole('link', { name, exact: true }).first().click();

  /** Opens a tab of the desk, with what others have done since. */
  async desk(tab) {
    const here = this.main.locator('.desk-tabs [aria-current]');
    if (!this.page.url().includes('#/desk')) await this.page.locator('a[href="#/desk"]').first().click();
    await ((await here.innerText()) === tab ? this.click('Refresh') : this.follow(tab));
  }

  async choose(input, party) {
    await input.fill(party);
    await this.page.getByRole('option', { name: `(${party})` }).click();
  }

  /** An answer is a text, `{ option }`, `{ party }` or a file. */
  async fill(answers) {
    for (const [label, answer] of Object.entries(answers)) {
      const input = this.form.getByLabel(new RegExp(`^\\s*${label}`));
      if (answer.buffer) {
        await input.locator('[type=file]').setInputFiles(answer);
        await input.getByText(/^(SHA-256|SM3)$/).waitFor();
      } else if (answer.option) await input.selectOption(answer.option);
      else if (answer.party) await this.choose(input, answer.party);
      else await input.fill(answer);
    }
  }

  async submit(answers = {}) {
    await this.fill(answers);
    await this.form.locator('[type=submit]').click();
    await this.stage.sign(this.page);
  }

  /** Clicks a button, answers its form if it has one, and signs. */
  async act(name, answers) {
    await this.click(name);
    await (answers ? this.submit(answers) : this.stage.sign(this.page));
  }
}

export async function openDesk(stage, as, { address = '#/desk', ...options } = {}) {
  return new Clerk(stage, await stage.open(address, { as, ...options }));
}
