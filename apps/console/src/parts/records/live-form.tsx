// Two forms show each member's share while the person types: the one that records a past joint action, and the one that
// splits an expense. The server calculates the shares from the unsaved form. This file has what both forms need for
// that.
import type { Unclear } from '@jointly/console-contract';
import type { WithChildren } from '../../components';
import type { PageContent } from '../../frame';
import { QueryFailed, useVisit, VisitContext, type MemberVisit } from '../../visit';

/** The texts of the form's `output` elements, by their ids. */
export type Outputs = Readonly<Record<string, string>>;

/** A button that shows the form again and saves nothing. */
export const askButton = { name: 'ask', formNoValidate: true } as const;

/** Answers browser/rows.ts, which asks for the calculated texts while the person types. It gets JSON and no page. */
export const answerScript = (outputs: Outputs): PageContent => ({
  title: '',
  body: null,
  file: { name: 'outputs', extension: 'json', content: [JSON.stringify(outputs)] },
});

/**
 * Fills the fields with what was typed. Fields only do that for a refused form, so the caller passes the unsaved form
 * as `refused`, even if there is no reason to refuse it.
 */
export const AsTyped = ({ refused, children }: WithChildren & Pick<MemberVisit, 'refused'>) => (
  <VisitContext.Provider value={{ ...useVisit(), refused }}>{children}</VisitContext.Provider>
);

/** Reads texts as they will be read when the form is sent. An unclear text gives null, and is added to `doubts`. */
export function createFigureReader({ format, who }: MemberVisit) {
  const currency = who.association?.currency ?? '';
  const doubts: Unclear[] = [];
  const ifClear = (reading: string | Unclear): string | null => {
    if (typeof reading === 'string') return reading || null;
    doubts.push(reading);
    return null;
  };
  return {
    doubts,
    day: (text: string) => ifClear(text && format.moment(text, 'start')),
    rate: (text: string) => ifClear(text && format.read(text, { isPercent: true })),
    quantity: (text: string, unit = '') => ifClear(text && format.read(text, unit ? { unit } : {})),
    money: (text: string, isPrice = false) => {
      const amount = ifClear(text && format.read(text, { currency, isPrice }));
      return amount ? { amount, currency } : null;
    },
  };
}

/**
 * The API refuses to calculate shares if a figure or a year is out of range. The page then goes without them. The
 * person learns which field is wrong when the form is sent.
 */
export function ignoreRefusedQuery(error: unknown): undefined {
  if (!(error instanceof QueryFailed)) throw error;
}
