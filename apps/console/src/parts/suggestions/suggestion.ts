// A member can suggest a joint action, such as "Who else needs sugar?", and others answer "Me too". This file words a
// suggestion and the viewer's answer for all pages.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import type { Firm, MemberVisit, Visit } from '../../visit';

export const suggestionFields = graphql(`
  fragment SuggestionFields on Suggestion {
    id
    kind
    disclosure
    text
    unit
    answerCount
    viewerMayOpen
    enterprise {
      id
      name
    }
    myAnswer(enterpriseId: $firm) {
      quantity
    }
  }
`);
export type Suggestion = ResultOf<typeof suggestionFields>;

/** An officer who has a firm asks and answers for it, also without switching to it. */
export const findOwnFirm = ({ firm, who, format }: MemberVisit): Firm | undefined => {
  const first = who.me?.enterprises[0];
  return firm ?? (first && { id: first.id, name: format.name(first) });
};

/** "Cedar asks: who else needs sugar?" */
export const writeQuestion = ({ t, format }: Visit, { kind, text, enterprise }: Suggestion): string =>
  t(`suggestion.asks.${kind}`, {
    name: format.name(enterprise),
    text: text?.replace(/[?\s]+$/, '') ?? t('event.erased'),
  });

export const writeQuantity = ({ format }: Visit, { unit }: Suggestion, value: string | null): string | undefined =>
  unit && value ? format.quantity({ value, unit }) : undefined;

export function writeOwnAnswer(visit: Visit, suggestion: Suggestion): string | undefined {
  if (!suggestion.myAnswer) return undefined;
  const quantity = writeQuantity(visit, suggestion, suggestion.myAnswer.quantity);
  return quantity ? visit.t('suggestion.ownQuantity', { quantity }) : visit.t('suggestion.ownInterest');
}
