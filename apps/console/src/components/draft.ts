// Fills a form with what a person entered before, so that they change only what was wrong.
import type { GivenFigure } from './expected';

/** The values of an earlier entry, by their paths in the input of its mutation. */
export interface Draft {
  readonly mutation: string;
  readonly values: ReadonlyMap<string, GivenFigure>;
}

interface WithDraft {
  readonly draft?: Draft | undefined;
}

/** The id of the form that is filled in. Links to its page end with it. */
export const draftId = 'draft';

export interface FormIdentity {
  readonly mutation: string;
  readonly values?: Readonly<Record<string, string | number | undefined>> | undefined;
}

/**
 * Returns the visit's draft if it is meant for this form, and otherwise undefined. If a page has several forms for one
 * mutation, the ids among their fixed `values` tell them apart. A correction takes only a draft that names its record.
 */
export function draftFor({ draft }: WithDraft, { mutation, values = {} }: FormIdentity): Draft | undefined {
  if (draft?.mutation !== mutation) return undefined;
  for (const [name, value] of Object.entries(values)) {
    const isForOtherRecord = name.endsWith('Id') && (draft.values.get(name) ?? value) !== value;
    const isOtherCorrection = name.startsWith('corrects') && Boolean(value) && draft.values.get(name) !== value;
    if (isForOtherRecord || isOtherCorrection) return undefined;
  }
  return draft;
}

/** The draft's value for a field. A figure in another currency or unit than the field's is left out. */
export function draftValue({ draft }: WithDraft, name: string, measure: string | undefined): GivenFigure {
  const value = draft?.values.get(name);
  if (measure === undefined) return value;
  const { currency, unit } = (value ?? {}) as { readonly currency?: string; readonly unit?: string };
  const draftedMeasure = currency ?? unit ?? measure;
  return draftedMeasure === measure ? value : undefined;
}
