// An opening list has the balances with which a book begins. The API refuses a line by its number, which means nothing
// to the person: the lines begin with the typed balances, and lack the file's headings and skipped rows.
import type { Refusal } from '@jointly/console-contract';
import { readText } from '../../../forms/form-text';
import { refuse } from '../../../forms/refuse';

/** An overdraft and a tax refund are typed with a minus. */
export const isSignedKind = (kind: string): boolean => kind === 'BANK' || kind === 'TAX';

/** Adds to a refusal the field or the file's row that it is about. The form's `lineNames` has a name for each line. */
export function nameRefusedLine(refusal: Refusal, form: FormData): Refusal {
  const names = readText(form, 'lineNames').split(/\r?\n/);
  if (refusal.code !== 'OPENED_ALREADY')
    return { ...refusal, about: names[Number(/^lines\.(\d+)/.exec(refusal.path ?? '')?.[1])] };
  // A duplicate is named by the value `line`, which counts from 1. The paths of other refusals count from 0.
  const line = Number(refusal.values?.find(({ name }) => name === 'line')?.text);
  return { ...refuse('OPENED_BEFORE', null), about: names[line - 1] };
}
