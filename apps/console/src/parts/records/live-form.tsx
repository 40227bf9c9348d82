// For the forms of records and splits, which show each member's share before they are sent.
import type { Unclear } from '@jointly/console-contract';
import type { WithChildren } from '../../components';
import type { PageContent } from '../../frame';
import { QueryFailed, useVisit, VisitContext, type MemberVisit } from '../../visit';

/** The texts of the form's `output` elements, by their ids. */
export type Outputs = Readonly<Record<string, string>>;

/** A button that shows the form again and saves nothing. */
export const askButton = { name: 'ask', formNoValidate: true } as const;

/** While the person types, browser/rows.ts asks only for the calculated texts. */
export const answerScript = (outputs: Outputs): PageContent => ({
  title: '',
  body: null,
  file: { name: 'outputs', extension: 'json', content: [JSON.stringify(outputs)] },
});

/** Fields show the texts of a refused form. So the prepared form is given to them as one, also without reasons. */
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

/** The API refuses the whole query for a figure or a year that is out of range. Sending the form names that field. */
export function ignoreRefusedQuery(error: unknown): undefined {
  if (!(error instanceof QueryFailed)) throw error;
}
