// Has the package run on Linux under the documented restrictions of the system in SANQUAN_AS: win32 or darwin.
// `node --require` loads it before a test.
const { syncBuiltinESMExports } = require("node:module");
const { basename, resolve } = require("node:path");
const fs = require("node:fs");

// Node.js's own modules must go on seeing Linux.
const [real, system] = [process.platform, process.env.SANQUAN_AS];
Object.defineProperty(process, "platform", {
  get: () => (/[ (]node:/.test(new Error().stack.split("\n")[2]) ? real : system),
});

const FORBIDDEN = /[<>:"|?*\\]|[. ]$|^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;
const isWindows = system === "win32";
const handles = new Map();

function refuse(code, syscall, path) {
  throw Object.assign(new Error(`${code}: ${syscall} '${path}'`), { code, syscall });
}

function judge(call, path) {
  if (/^\/(proc|sys)\//.test(path) || (isWindows && FORBIDDEN.test(basename(path)))) refuse("ENOENT", call, path);
  const isOpen = [...handles].some(([handle, name]) => handle.fd >= 0 && name === resolve(path));
  if (isWindows && isOpen && ["rename", "rm", "unlink"].includes(call)) refuse("EPERM", call, path);
}

const PATH_COUNTS = { open: 1, readFile: 1, appendFile: 1, mkdir: 1, rm: 1, unlink: 1, rename: 2, copyFile: 2 };
for (const [call, count] of Object.entries(PATH_COUNTS)) {
  const original = fs.promises[call];
  fs.promises[call] = async (...given) => {
    for (const path of given.slice(0, count)) judge(call, String(path));
    return original(...given);
  };
}

if (isWindows) {
  const [open, statSync] = [fs.promises.open, fs.statSync];
  fs.promises.open = async (path, flags = "r", mode) => {
    const found = statSync(path, { throwIfNoEntry: false });
    if (flags !== "r" && found && !(found.mode & 0o200)) refuse("EPERM", "open", path);
    const handle = await open(path, flags, mode);
    handles.set(handle, resolve(String(path)));
    if (flags === "r") handle.sync = async () => refuse("EPERM", "fsync", path);
    return handle;
  };
  fs.statSync = (...given) => {
    const found = statSync(...given);
    return found && Object.assign(found, { mode: found.mode | 0o066, uid: 0 });
  };
  for (const name of ["getuid", "geteuid", "getgid", "getegid"]) delete process[name];
}
syncBuiltinESMExports();
