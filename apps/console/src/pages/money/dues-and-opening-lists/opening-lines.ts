// The API numbers the lines that it gets. These begin with the typed balances, and lack the file's headings and skipped rows.
import type { Refusal } from '@jointly/console-contract';
import { readText } from '../../../forms/form-text';
import { refuse } from '../../../forms/refuse';

/** An overdraft and a tax refund are typed with a minus. */
export const isSignedKind = (kind: string): boolean => kind === 'BANK' || kind === 'TAX';

/** Names the field or the file's row that a refused line came from. The form has these in `lineNames`, one a line. */
export function nameRefusedLine(refusal: Refusal, form: FormData): Refusal {
  const names = readText(form, 'lineNames').split(/\r?\n/);
  if (refusal.code !== 'OPENED_ALREADY')
    return { ...refusal, about: names[Number(/^lines\.(\d+)/.exec(refusal.path ?? '')?.[1])] };
  const line = Number(refusal.values?.find(({ name }) => name === 'line')?.text);
  return { ...refuse('OPENED_BEFORE', null), about: names[line - 1] };
}
