// What an employee's key may do. The ledger enforces it, and pages ask only in order to offer the right things.
import type { api } from '@sanquan/client';
import { shallowRef } from 'vue';
import { t } from './language';

export const POWERS = ['read', 'spend', 'sell', 'publish', 'payout', 'decide', 'administer'] as const;
export type Power = (typeof POWERS)[number];

/** One key of an organisation, as its own people see it. */
export type Person = api.TeamMember;

/** Absent unless the reader signed in with an employee's key. */
export const myKey = shallowRef<Person>();

export const powerCode = (power: Power) => `POWER_${power.toUpperCase()}` as `POWER_${Uppercase<Power>}`;
export const powersIn = (codes: readonly unknown[]) => POWERS.filter((power) => codes.includes(powerCode(power)));

/** Also true for a visitor, who is asked to sign in later. */
export const may = (power: Power) => myKey.value?.powers.includes(powerCode(power)) ?? true;

export const powerName = (power: Power) =>
  ({
    read: t('查看', 'read'),
    spend: t('采购', 'buy'),
    sell: t('销售', 'sell'),
    publish: t('发布更新', 'publish'),
    payout: t('申请出金', 'request payouts'),
    decide: t('审批', 'decide cases'),
    administer: t('管理', 'administer'),
  })[power];
