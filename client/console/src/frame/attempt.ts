// Work that a click starts, one at a time, with its progress and its error.
import { ref } from 'vue';
import { errorText } from './language';

export function useAttempt() {
  const busy = ref(false);
  const failure = ref('');
  async function attempt(work: () => Promise<unknown>) {
    if (busy.value) return;
    busy.value = true;
    failure.value = '';
    await work().catch((error) => (failure.value = errorText(error)));
    busy.value = false;
  }
  return { busy, failure, attempt };
}
