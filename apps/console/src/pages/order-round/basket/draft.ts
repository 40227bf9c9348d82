// A basket that is being filled. It travels in the form, so that searching and paging lose nothing. See also unsaved.ts.
import { Decimal } from 'decimal.js';
import type { Unclear } from '@jointly/console-contract';
import { readText } from '../../../forms/form-text';
import type { Formatter } from '../../../texts/formatter';

/** The wanted quantity, and the most that the member would take, both as they were typed. */
export interface DraftLine {
  readonly quantity: string;
  readonly most: string;
}

/** By the codes of the articles. */
export type Draft = ReadonlyMap<string, DraftLine>;

export type SavedLine = {
  readonly article: { readonly code: string };
  readonly quantity: string;
  readonly most: string;
};

export const toDraft = (lines: readonly SavedLine[], format: Formatter): Draft =>
  new Map(
    lines.map(({ article, quantity, most }) => [
      article.code,
      { quantity: format.typed(quantity), most: most === quantity ? '' : format.typed(most) },
    ]),
  );

const isZero = (typed: string): boolean => /^0*$/.test(typed);

export function readDraft(form: FormData): Draft {
  const rows = [...form.keys()].flatMap((name) => /^(lines\.\d+)\.article$/.exec(name)?.[1] ?? []);
  const lines = rows.map((row) => {
    const quantity = readText(form, `${row}.quantity`).trim();
    const most = readText(form, `${row}.most`).trim();
    return [readText(form, `${row}.article`), { quantity, most }] as const;
  });
  return new Map(lines.filter(([, { quantity, most }]) => !isZero(quantity) || !isZero(most)));
}

/** The line for the API, or why one of its figures is unclear. */
export function readLine(line: DraftLine, format: Formatter): { quantity: string; most: string } | Unclear {
  const quantity = format.read(line.quantity || '0', {});
  const most = line.most ? format.read(line.most, {}) : quantity;
  if (typeof quantity !== 'string') return quantity;
  return typeof most === 'string' ? { quantity, most } : most;
}

/** The draft after the button "more:F1" or "less:F1". It moves to the next whole step. */
export function applyStep(
  draft: Draft,
  button: string,
  stepOf: (code: string) => string | undefined,
  format: Formatter,
): Draft {
  const [, way, code = ''] = /^(less|more):(.*)$/s.exec(button) ?? [];
  const step = way && stepOf(code);
  const line = readLine(draft.get(code) ?? { quantity: '', most: '' }, format);
  if (!step || 'code' in line) return draft;
  const steps = new Decimal(line.quantity).div(step);
  const quantity = (way === 'more' ? steps.floor().plus(1) : steps.ceil().minus(1)).times(step);
  const keepsMost = line.most !== line.quantity && quantity.lt(line.most);
  const changed = new Map(draft);
  if (quantity.lte(0)) changed.delete(code);
  else
    changed.set(code, { quantity: format.typed(quantity.toFixed()), most: keepsMost ? format.typed(line.most) : '' });
  return changed;
}
