// Where the form that sells a file can put that file, and the questions about it.
import { t } from '../../frame';
import type { Host } from '../../shared/downloads/reach';
import type { Answers, Field } from '../../shared/forms/form';
import { canDeliver, isOwnConsole, loadArrangement, loadHostsFor } from '../../shared/selling/delivery';
import { loadShelf, type Shelf } from '../../shared/selling/host';
import { hostField } from '../../shared/selling/hosting';
import { addressField } from '../../shared/selling/own-service';

const NO_HOST = 'none';

export interface Outlets {
  hasService: boolean;
  /** This computer can keep the file. */
  isLocal: boolean;
  hosts: Host[];
}

export async function loadOutlets(): Promise<Outlets> {
  const isOffered = canDeliver.value;
  const arrangement = await loadArrangement();
  const hasService = Boolean(arrangement.service);
  const hosts = isOffered && !hasService ? await loadHostsFor(arrangement) : [];
  return { hasService, isLocal: isOwnConsole.value && !arrangement.host, hosts };
}

/** Public and personal data must be processed first, so the registered file is not the one that is sold. */
const mayBeHosted = ({ source_class }: Answers) => !['PUBLIC_DATA', 'PERSONAL_DATA'].includes(source_class);

export const hostIn = (answers: Answers = {}) =>
  answers.host && answers.host !== NO_HOST && mayBeHosted(answers) ? answers.host : undefined;

export async function loadChosenShelf(answers?: Answers): Promise<Shelf | undefined> {
  const host = hostIn(answers);
  return host ? loadShelf(host) : undefined;
}

export function outletFields({ hasService, isLocal, hosts }: Outlets, checkHost: Field['check']): Field[] {
  const heading = t('交付', 'Delivery');
  const address = isLocal && !hasService ? [{ ...addressField(), asked: (answers: Answers) => !hostIn(answers) }] : [];
  if (!hosts.length) return address.map((field) => ({ ...field, heading }));
  const { choices = [], initial, ...field } = hostField(hosts);
  const label = isLocal
    ? t('不托管，由本机交付', 'None: this computer delivers')
    : t('不托管，自行交付', 'None: we deliver it ourselves');
  // Whoever runs the console itself has not asked for its files to leave its computer.
  const choice = { choices: [...choices, { value: NO_HOST, label }], initial: isLocal ? NO_HOST : initial };
  return [{ ...field, ...choice, heading, asked: mayBeHosted, check: checkHost }, ...address];
}
