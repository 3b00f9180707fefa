// Starts the console.
import './frame/widgets.css';
import './frame/style.css';
import './shared/forms/ui.css';
import { createApp, watch } from 'vue';
import ConsoleApp from './ConsoleApp.vue';
import { describeServer, followLedger } from './frame/pulse';
import { followOtherTab, keyToResume } from './frame/session';
import { me, revision } from './frame/state';

/** So long may the first page wait, in order not to greet an employee as a visitor. */
const RESUME_MS = 2000;

/** After a failure the reader is a visitor until a node returns, and Sign in says what is wrong. */
async function resume() {
  if (!me.value && keyToResume())
    await import('./frame/signing/kept-keys').then((keys) => keys.resumeSession()).catch(() => undefined);
}

async function start() {
  await describeServer();
  void followLedger();
  await Promise.race([resume(), new Promise((proceed) => setTimeout(proceed, RESUME_MS))]);
  createApp(ConsoleApp).mount('#app');
}

addEventListener('storage', followOtherTab);
watch(revision, resume);
void start();
