// Who supervises the market. The node decides what each of them sees.
import { computed } from 'vue';
import { me } from './state';

const holds = (roles: RegExp) => computed(() => Boolean(me.value?.roles.some((role) => roles.test(role))));

export const isSupervisor = holds(/^(auditor|informatisation-authority|sector-authority)\b/);
/** Only those who read every row may cite rows, and sign a case file. */
export const opensCases = holds(/^(auditor|informatisation-authority)\b/);
/** The other authorities see the cases that were handed to them. */
export const handlesAlerts = holds(/^(auditor|(informatisation|sector|secrecy|cyber-security)-authority)\b/);
