// Takes members' payout accounts into the bank's folder, from the portal or from files.
import { reactive } from 'vue';
import { errorText } from '../../frame';
import { collectAccounts } from '../../shared/papers/papers';
import { runJob } from './jobs';

export function useAccountIntake(currency: string) {
  let last = Promise.resolve();

  /** One job at a time may use the folder. A failure is only shown, so a silent portal stops no payout to a known account. */
  const inTurn = (work: () => Promise<void>): Promise<void> =>
    (last = last.then(async () => {
      [intake.busy, intake.failure] = [true, ''];
      await work().catch((error) => (intake.failure = errorText(error)));
      intake.busy = false;
    }));

  async function take(file: File, results: Map<string, string>): Promise<void> {
    const { holder, account } = await runJob<{ holder: string; account: string }>('account', currency, {}, file);
    results.set(`${holder} · ${account}`, '');
  }

  async function collect(again: boolean): Promise<void> {
    // Results appear only after the members were told, because the clerk may close the page on seeing them.
    const results = new Map(intake.results);
    for (const { paper, refusal } of await collectAccounts((file) => take(file, results), { again }))
      if (refusal) results.set(paper.file, refusal);
    intake.results = results;
  }

  /** One bad file does not stop the others. */
  async function takeFiles(files: File[]): Promise<void> {
    intake.results.clear();
    for (const file of files)
      await take(file, intake.results).catch((error) => intake.results.set(file.name, errorText(error)));
  }

  const intake = reactive({
    busy: false,
    failure: '',
    /** Each account that was kept, and each refused file with its reason. */
    results: new Map<string, string>(),
    collect: (again = false): Promise<void> => inTurn(() => collect(again)),
    takeFiles: (files: File[]): Promise<void> => inTurn(() => takeFiles(files)),
  });
  return intake;
}

export type AccountIntake = ReturnType<typeof useAccountIntake>;
