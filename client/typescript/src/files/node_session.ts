// What the calls with files have beyond a browser's session: warnings, and the `sanquan` program.
import type { Identity, LedgerClient } from "../trade/ledger_client.js";
import { Session } from "../trade/session.js";
import { findProgram, Program } from "./program.js";

export interface LocalClient extends LedgerClient {
  readonly folder?: string;
  readonly profileIdentity?: Identity;
  onWarning(message: string): void;
}

export class NodeSession extends Session {
  private readonly warned = new Set<string>();

  constructor(private readonly local: LocalClient) {
    super(local);
  }

  get language(): "zh" | "en" {
    return this.local.language;
  }

  /** A call that waits takes its steps again, and gives each warning once. */
  warn(sentence: string): void {
    if (!this.warned.has(sentence)) this.local.onWarning(sentence);
    this.warned.add(sentence);
  }

  /** SECURITY: the program signs with the profile's keys, so it never acts for a client that was given others. */
  program(): Program | undefined {
    const [path, { folder, identity, profileIdentity }] = [findProgram(), this.local];
    if (!path || !folder || !identity || identity !== profileIdentity) return undefined;
    return new Program(path, this, { profile: folder, as: identity.organisation });
  }

  whyNoProgram(): string {
    return findProgram()
      ? "the `sanquan` program can use only a folder's client.toml and its keys, and this client has others"
      : "the `sanquan` program was not found; put it on the PATH, or name it in SANQUAN_PROGRAM";
  }
}
