// A member that paid for others can give up a share that it does not get back. For the debtor, that is a write-off: it
// saves nothing on that share. The payer bears the loss that the association would bear if it had billed the share.
//
// The fact `givenUp` has both sides. If A gives up B's share of 30, B's fact has 30 as `unpaid`, and A's has 30 as
// `borne`.
import { orThrow, type ResultFact } from '@jointly/kernel';
import type { ResultLine } from '../line';
import type { StandingFacts } from '../standing-facts';
import { ownLine } from './association';

const findDay = (facts: StandingFacts) => orThrow(facts.named('happened')[0], 'the day of a record').at;

/** States each unpaid share as a write-off. The bill itself is in the fact `compared`. */
export const writeOffGivenUp = (facts: StandingFacts): ResultFact[] =>
  facts.named('givenUp').map(({ action, enterprise, unpaid: lost }) => {
    const item = { id: 'given up', heading: 'billed', minor: 0, open: 0, lost, isContribution: false } as const;
    return { fact: 'item', action, enterprise, at: findDay(facts), ...item };
  });

/** Adds the loss to the payer's costs. It also counts as paid outside the books by the payer, and not by the debtor. */
export const buildGivenUpLines = (facts: StandingFacts): ResultLine[] =>
  facts.named('givenUp').flatMap(({ action, enterprise, unpaid, borne }) => [
    { action, enterprise, at: findDay(facts), amounts: { costTogether: borne, paidOutside: borne } },
    { action, enterprise, at: facts.dateOf({ enterprise, at: findDay(facts) }), amounts: { paidOutside: 0 - unpaid } },
  ]);

/**
 * The lines that the association would have if it bore these losses. They are used only to calculate its gain, where a
 * share that nobody paid would otherwise be mistaken for one.
 */
export const asAssociationsLoss = (facts: StandingFacts): ResultLine[] =>
  facts.named('givenUp').map(({ borne }) => ownLine(facts, findDay(facts), { borneByAssociation: borne }));
