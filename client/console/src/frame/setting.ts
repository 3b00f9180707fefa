// A reader's choice that survives a reload.
import { ref, watch, type Ref } from 'vue';

/** The first choice is the default. */
export function setting<T extends string>(name: string, choices: [T, ...T[]]): Ref<T> {
  const chosen = ref(choices[0]) as Ref<T>;
  const key = `sanquan.${name}`;
  try {
    chosen.value = choices.find((choice) => choice === localStorage.getItem(key)) ?? choices[0];
    watch(chosen, (value) => localStorage.setItem(key, value));
  } catch {
    // Some browsers deny storage to local files. The choice then lasts for this visit.
  }
  return chosen;
}
