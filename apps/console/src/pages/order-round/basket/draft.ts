// A basket is what one member orders in a round, and a draft is a basket that is being filled. The whole draft is sent
// with each form, so that searching and paging lose nothing. Between visits, unsaved.ts keeps the changes.
import { Decimal } from 'decimal.js';
import type { Unclear } from '@jointly/console-contract';
import { readText } from '../../../forms/form-text';
import type { Formatter } from '../../../texts/formatter';

/**
 * One line of a draft, as it was typed. `most` is the largest quantity that the member would take to help fill a case.
 * An empty `most` means the same as `quantity`.
 */
export interface DraftLine {
  readonly quantity: string;
  readonly most: string;
}

/** The lines of a basket, by the codes of their articles. */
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

const isEmptyOrZero = (typed: string): boolean => /^0*$/.test(typed);

/** Reads the draft that a form has sent, without the lines in which no quantity was typed. */
export function readDraft(form: FormData): Draft {
  const draft = new Map<string, DraftLine>();
  for (const name of form.keys()) {
    // Each line has a field such as `lines.3.article`. Its path is then `lines.3`.
    const path = /^(lines\.\d+)\.article$/.exec(name)?.[1];
    if (!path) continue;
    const quantity = readText(form, `${path}.quantity`).trim();
    const most = readText(form, `${path}.most`).trim();
    if (isEmptyOrZero(quantity) && isEmptyOrZero(most)) continue;
    draft.set(readText(form, name), { quantity, most });
  }
  return draft;
}

/** Returns the line as the API takes it, or the reason why a figure is unclear. Only the reason has a `code`. */
export function readLine(line: DraftLine, format: Formatter): { quantity: string; most: string } | Unclear {
  const quantity = format.read(line.quantity || '0', {});
  const most = line.most ? format.read(line.most, {}) : quantity;
  if (typeof quantity !== 'string') return quantity;
  return typeof most === 'string' ? { quantity, most } : most;
}

/**
 * Applies the button "more:F1" or "less:F1", which moves the quantity of article F1 to the next multiple of its step.
 * With a step of 2, a quantity of 5 becomes 6 or 4. Any other button leaves the draft as it is.
 */
export function applyStep(
  draft: Draft,
  button: string,
  findStep: (code: string) => string | undefined,
  format: Formatter,
): Draft {
  const [, direction, code = ''] = /^(less|more):(.*)$/s.exec(button) ?? [];
  const step = direction && findStep(code);
  const line = readLine(draft.get(code) ?? { quantity: '', most: '' }, format);
  const isLineUnreadable = 'code' in line;
  if (!step || isLineUnreadable) return draft;

  const stepsBefore = new Decimal(line.quantity).div(step);
  const stepsAfter = direction === 'more' ? stepsBefore.floor().plus(1) : stepsBefore.ceil().minus(1);
  const quantity = stepsAfter.times(step);
  const isMostStillLarger = line.most !== line.quantity && quantity.lt(line.most);

  const changedDraft = new Map(draft);
  if (quantity.lte(0)) {
    changedDraft.delete(code);
  } else {
    changedDraft.set(code, {
      quantity: format.typed(quantity.toFixed()),
      most: isMostStillLarger ? format.typed(line.most) : '',
    });
  }
  return changedDraft;
}
