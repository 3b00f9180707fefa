// Finds the texts in operations that should not reach a ledger, as client/inspect/free_text.cc does. It asks no server.
import type { wire } from '@sanquan/client';
import { freeTextFields } from 'virtual:vocabulary';
import { isSalted } from '../../frame/case-reason';
import { holdsIdentifier } from './identifiers';

const CASE_FORMS = ['case-opening', 'alert-referral', 'alert-closure'];
const DIGEST_OR_SUM = /^([0-9a-f]{32,}|\d+ [A-Z]{3})$/;

export function findPrivateTexts(operations: unknown) {
  const [identifying, caseReasons] = [new Set<string>(), new Set<string>()];
  function search(text: string) {
    if (!isSalted(text) && !DIGEST_OR_SUM.test(text) && holdsIdentifier(text)) identifying.add(text);
  }
  function searchValues({ form = '', values = [] }: wire.MakeStatement) {
    for (const { name, value = '' } of values) {
      if (CASE_FORMS.includes(form) && name === 'reason' && !isSalted(value)) caseReasons.add(value);
      else search(value);
    }
  }
  function visit(field: string, value: unknown) {
    if (typeof value === 'string' && freeTextFields.includes(field)) search(value);
    if (!value || typeof value !== 'object') return;
    if (field === 'make_statement') searchValues(value);
    for (const [name, inner] of Object.entries(value)) visit(Array.isArray(value) ? field : name, inner);
  }
  visit('', operations);
  return { identifying: [...identifying], caseReasons: [...caseReasons] };
}
