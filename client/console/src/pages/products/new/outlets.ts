// Where the form that sells a file can put that file, and the questions about it.
import type { wire } from '@sanquan/client';
import { t } from '../../../frame';
import type { Host } from '../../../shared/downloads/reach';
import type { Answers, Field } from '../../../shared/forms/form';
import { canDeliver, isOwnConsole, loadArrangement, loadHostsFor } from '../../../shared/selling/delivery';
import { loadStorage, type HostedStorage } from '../../../shared/selling/host';
import { hostField, hostOperations } from '../../../shared/selling/hosting';
import { startService } from '../../../shared/selling/local';
import { addressField, loadPublication } from '../../../shared/selling/own-service';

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

/** Each form is known by a question that only it asks. */
const isEntrusted = (answers: Answers) => 'share' in answers;
const isProvided = (answers: Answers) => 'way' in answers || isEntrusted(answers);
/** Personal data is processed first, and so is public data that is sold, so another file is delivered. */
const mayBeHosted = (answers: Answers) =>
  answers.source_class !== 'PERSONAL_DATA' && (answers.source_class !== 'PUBLIC_DATA' || isProvided(answers));

export const hostIn = (answers: Answers = {}) =>
  answers.host && answers.host !== NO_HOST && mayBeHosted(answers) ? answers.host : undefined;

export async function loadChosenStorage(answers?: Answers): Promise<HostedStorage | undefined> {
  const host = hostIn(answers);
  return host ? loadStorage(host) : undefined;
}

/** What the seller signs so that the file gets delivered. Nothing if this page cannot deliver it. */
export async function loadDeliveryOperations(
  { hasService, isLocal }: Outlets,
  answers: Answers,
): Promise<((asset: string) => wire.Operation[]) | undefined> {
  const host = hostIn(answers);
  if (host) return (asset) => hostOperations(asset, host, { consents: isProvided(answers) });
  if (!isLocal || (answers.source_class === 'PERSONAL_DATA' && !isEntrusted(answers))) return undefined;
  if (hasService) return (await startService().catch(() => false)) ? () => [] : undefined;
  // The product's page offers this again, and explains a failure.
  const publication = await loadPublication().catch(() => undefined);
  return publication && (() => publication(answers.address));
}

export function outletFields({ hasService, isLocal, hosts }: Outlets, checkHost: Field['check']): Field[] {
  const heading = t('交付', 'Delivery');
  const address = isLocal && !hasService ? [{ ...addressField(), asked: (answers: Answers) => !hostIn(answers) }] : [];
  if (!hosts.length) return address.map((field) => ({ ...field, heading }));
  const { choices = [], initial, ...field } = hostField(hosts);
  const label = isLocal
    ? t('不代存，由本机交付', 'None: this computer delivers')
    : t('不代存，自行交付', 'None: we deliver it ourselves');
  // Whoever runs the console itself has not asked for its files to leave its computer.
  const choice = { choices: [...choices, { value: NO_HOST, label }], initial: isLocal ? NO_HOST : initial };
  return [{ ...field, ...choice, heading, asked: mayBeHosted, check: checkHost }, ...address];
}
