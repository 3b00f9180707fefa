// An inspection, as `sanquan inspect --json` prints it. It holds counts and names, and never a cell's value.
import type { api } from '@sanquan/client';

/** That of client/inspect/inspection.h. Only results of one version can contradict each other. */
export const INSPECTOR_VERSION = 2;
export const KINDS = ['id_number', 'mobile', 'bank_card', 'email'] as const;
/** It stands for the titles and notes around a table, if they hold identifiers. */
export const NOTES_COLUMN = '#notes';
/** Among the unread parts, it stands for the inspected file itself. */
export const WHOLE_FILE = '#file';

export type Column = api.InspectedColumn;
/** Unless it is `inspected`, it has only the columns in which identifiers were found before the reading ended. */
export type Inspection = api.Inspection & { reason?: string; unread_parts?: string[] };
