// Inspects one file beside the page, which stays responsive. It answers with nothing if the file cannot be opened.
import { inspectFile } from './inspector';

addEventListener('message', async ({ data }: MessageEvent<Blob>) =>
  postMessage(await inspectFile(data).catch(() => undefined)),
);
