// Reads the TOML files that people edit, and names the mistakes that an editor does not show.
import { parse, TomlError } from "smol-toml";
import { attempt, check, SanquanError } from "../error.js";

const LOOKALIKES = {
  "a no-break space": /[\u00a0\u2007\u202f]/,
  "a full-width space": /\u3000/,
  "an invisible character": /(?![\t ])[\p{Cc}\p{Cf}\p{Z}]/u,
  "a curly quotation mark": /[\u2018-\u201f]/,
  "a full-width character": /[\u3010\u3011\uff01-\uff5e]/,
};
const STRING_OR_COMMENT = /"(?:[^"\\\p{Cc}]|\t|\\.)*"|'[^']*'|#[\P{Cc}\t]*/gu;

/** Names a character outside strings and comments that looks like syntax or like nothing. */
export function hiddenCause(line = ""): string | undefined {
  const syntax = line.replace(STRING_OR_COMMENT, "");
  for (const [name, pattern] of Object.entries(LOOKALIKES)) {
    const point = pattern.exec(syntax)?.[0].codePointAt(0)?.toString(16);
    if (point) return `${name} (U+${point.toUpperCase().padStart(4, "0")})`;
  }
  return undefined;
}

/** Throws BAD_PROFILE. Old line ends and comments in another encoding do no harm here, but `sanquan serve` refuses them. */
export function parseConfig(file: string, content: Uint8Array, { isForServe = false } = {}): object {
  const isWide = content.subarray(0, 2).some((byte) => byte === 0 || byte === 0xff);
  check(!isWide, "BAD_PROFILE", `${file} is in UTF-16; save it as UTF-8`);
  const text = new TextDecoder().decode(content);
  check(
    !(isForServe && /\r(?!\n)/.test(text)),
    "BAD_PROFILE",
    `${file} ends lines with a carriage return alone; save it with LF or CR LF`,
  );
  const lines = text.split(/\r\n?|\n/);
  const withoutComment = (line: string) => line.replace(STRING_OR_COMMENT, (part) => (part[0] === "#" ? "" : part));
  const foreign = (isForServe ? lines : lines.map(withoutComment)).findIndex((line) => line.includes("\ufffd"));
  check(
    foreign < 0 || attempt(() => new TextDecoder("utf-8", { fatal: true }).decode(content)),
    "BAD_PROFILE",
    `line ${foreign + 1} of ${file} is not UTF-8, and may be GBK; save the file as UTF-8`,
  );
  try {
    return parse(lines.join("\n"));
  } catch (cause) {
    const number = cause instanceof TomlError ? cause.line : 1;
    const hidden = hiddenCause(lines[number - 1]);
    const message = hidden
      ? `line ${number} of ${file} has ${hidden}; type that part again in plain ASCII`
      : `${file} is malformed at line ${number}`;
    throw new SanquanError("BAD_PROFILE", message, { cause });
  }
}
