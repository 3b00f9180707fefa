// Runs the installed `sanquan` program, which alone can inspect a file (docs/reference/json-output.md).
import { execFile } from "node:child_process";
import { accessSync, constants, statSync } from "node:fs";
import { basename, delimiter, isAbsolute, join, resolve } from "node:path";
import { attempt, check, SanquanError } from "../error.js";
import { ANSWER_BYTES_MAX, parseJson } from "../http/nodes.js";

/** By the command line's names. What is undefined, false or empty is left out, and a list repeats its option. */
export type Flags = Record<string, string | string[] | number | boolean | undefined>;

type Failure = { code: string; detail: string; en?: string; zh?: string; result?: object };
type Ending = { fault?: string; stdout: string; stderr: string };
type User = { language: "zh" | "en"; warn(sentence: string): void };

const REMARKS_LENGTH_MAX = 2000;
const UNKNOWN_OPTION = /(?:not expected: |无法识别的参数：)(--[a-z-]+)/;
const ADVICE: [RegExp, string][] = [
  [/--not-personal (?:'([^'=]+)=(REASON|理由)'|([^\s=]+)=(REASON|理由))/g, '`notPersonal: { "$1$3": "$2$4" }`'],
  [/--(new|promise)-columns/g, "`$1Columns: true`"],
  [/--header-rows (none|[\d-]+)/g, '`headerRows: "$1"`'],
  [/--replaces (\d+)/g, "`replaces: $1`"],
  [/--rows (add|replace)/g, '`rows: "$1"`'],
  [/--(date|schema|rows|replaces|updates|term)\b/g, "`$1`"],
  [/add (--source personal)/g, "use sanquan sell FILE $1"],
  [/请加 (--source personal)/g, "请使用 sanquan sell 文件 $1"],
];

/** The program's advice names options that our caller spells differently. A whole command stays as it is. */
export function withOurNames(text: string): string {
  const rename = (part: string) => ADVICE.reduce((done, [theirs, ours]) => done.replace(theirs, ours), part);
  const parts = text.split(/(sanquan [^`\n]*)/);
  return parts.map((part, at) => (at % 2 ? part : rename(part))).join("");
}

function isProgram(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

/** SANQUAN_PROGRAM names the program, or says "none". Otherwise it is sought on the PATH. */
export function findProgram(): string | undefined {
  const { SANQUAN_PROGRAM: named, PATH = "" } = process.env;
  if (named === "none") return undefined;
  const name = named || "sanquan";
  // SECURITY: a relative entry would find whatever lies in the current folder.
  const folders = PATH.split(delimiter).filter((folder) => isAbsolute(folder));
  const found = (name === basename(name) ? folders.map((one) => join(one, name)) : [resolve(name)]).find(isProgram);
  check(
    found || !named,
    "IO",
    `SANQUAN_PROGRAM is ${named}, which is not a program; give the path of sanquan, or none`,
  );
  return found;
}

/** SECURITY: joined to its name, a value cannot pass for another option. */
function flagWords(flags: Flags): string[] {
  return Object.entries(flags).flatMap(([name, values]) =>
    [values]
      .flat()
      .filter((value) => value || value === 0)
      .map((value) => (value === true ? `--${name}` : `--${name}=${value}`)),
  );
}

export class Program {
  /** Without a `member`, it can only read local files. */
  constructor(
    private readonly path: string,
    private readonly user: User,
    private readonly member?: { profile: string; as: string },
  ) {}

  /** The command's last answer. Its error is thrown, and what it wrote to standard error becomes warnings. */
  async run<Answer>(words: string[], flags: Flags = {}): Promise<Answer> {
    check(!words.some((word) => word.startsWith("-")), "BAD_REQUEST", "no id begins with a hyphen");
    const { user, member } = this;
    const { fault, stdout, stderr } = await this.execute([
      ...flagWords({ json: true, profile: member?.profile, lang: user.language }),
      ...words,
      ...flagWords({ as: member?.as, ...flags }),
    ]);
    const last = stdout.trim().split("\n").at(-1) ?? "";
    const answer = attempt(() => parseJson<{ error?: Failure; code?: string; sales?: unknown }>(last));
    check(
      answer && (!fault || answer.error || answer.sales || (answer.code ?? "OK") !== "OK"),
      "IO",
      `\`${this.path} ${words[0]}\` ended (${fault ?? 0}) without an answer; the call is safe to repeat. ${stderr.slice(-REMARKS_LENGTH_MAX)}`.trim(),
    );
    for (const remark of stderr.split(/\n(?! )/).filter(Boolean)) user.warn(withOurNames(remark));
    const { error } = answer;
    if (!error) return answer as Answer;
    const unknown = error.code === "BAD_REQUEST" && UNKNOWN_OPTION.exec(error.detail)?.[1];
    check(!unknown, "UNSUPPORTED", `${this.path} is too old for \`${words[0]} ${unknown}\`; install a newer sanquan`);
    const message = [error[user.language], error.detail].filter(Boolean).join(" ");
    throw new SanquanError(error.code, withOurNames(message), { cause: error.result });
  }

  private execute(words: string[]): Promise<Ending> {
    return new Promise<Ending>((done) => {
      const child = execFile(this.path, words, { maxBuffer: ANSWER_BYTES_MAX }, (error, stdout, stderr) =>
        done({ fault: error ? String(error.signal ?? error.code) : undefined, stdout, stderr }),
      );
      child.stdin?.end();
    }).catch((cause) => {
      throw new SanquanError("IO", `cannot run ${this.path}: ${cause.message}`, { cause });
    });
  }
}
