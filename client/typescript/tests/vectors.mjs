// Answers the questions of tests/vectors for run.py: a JSON list in, a list of verdicts out.
import { json } from "node:stream/consumers";
import { fromHex, isAdmissible, verifySignature } from "../dist/index.js";

const [algorithm, question] = process.argv[2].toUpperCase().split(".");
const judge = ({ key, msg, sig }) =>
  question === "VERIFY" ? verifySignature({ algorithm, key }, fromHex(msg), sig) : isAdmissible({ algorithm, key });
console.log(JSON.stringify((await json(process.stdin)).map(judge)));
