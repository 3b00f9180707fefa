// A person who works for one organisation, and finds everything by its visible label.
export const fileOf = (name, content) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(content) });

export class Clerk {
  constructor(stage, page) {
    Object.assign(this, { stage, page, main: page.getByRole('main') });
    this.form = page.locator('.ui-form');
  }

  sees = (text) => this.page.getByText(text).first().waitFor();
  click = (name) => this.page.getByRole('button', { name, exact: true }).first().click();
  follow = (name) => this.main.getByRole('link', { name, exact: true }).first().click();

  /** Opens an address such as `finance/statement` afresh, with what others have done since. */
  async visit(address) {
    const open = (hash) => this.page.evaluate((to) => (location.hash = to), hash);
    // A reload would sign the clerk out, so another page stands in between.
    await open('#/nowhere');
    await this.main.getByText(/This page does not exist|没有这个页面/).waitFor();
    await open(`#/${address}`);
  }

  async signFile() {
    await this.page.evaluate(() => (location.hash = '#/settings/more'));
    await this.click(/Sign a file|签署文件/);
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

export async function openConsoleAs(stage, as, { address = '#/inbox', ...options } = {}) {
  return new Clerk(stage, await stage.open(address, { as, ...options }));
}
