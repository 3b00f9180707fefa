// What the typed calls need of a client. `Client` offers those calls, so they know it only by this interface.
import type { Chain } from "../crypto/digest.js";
import type { Signer } from "../crypto/signer.js";
import type { DryRun, Outcome, Status } from "../http/answers.js";
import type { Query } from "../http/nodes.js";
import type { SubmitOptions } from "../http/submit.js";
import type { BuildOptions, Operation, Transaction } from "../transaction.js";

/** All keys sign transactions. The first also signs requests. */
export type Identity = { organisation: string; signers: Signer[] };

export interface LedgerClient {
  readonly chain: Chain;
  readonly language: "zh" | "en";
  readonly identity?: Identity;
  readonly patienceMs: number;
  file(path: string, query?: Query): Promise<Uint8Array>;
  status(): Promise<Status>;
  ledgerTime(): Promise<number>;
  build(operations: Operation[], options?: Partial<BuildOptions>): Promise<Transaction>;
  dryRun(transaction: Transaction): Promise<DryRun>;
  submit(transaction: Transaction, options?: SubmitOptions): Promise<Outcome>;
  send(operations: Operation[], options?: SubmitOptions): Promise<Outcome>;
}
