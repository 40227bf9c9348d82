// A member that paid for others can give up a share that it does not get back. For the debtor, that is a write-off: it
// saves nothing on that share. The payer bears the loss that the association would bear if it had billed the share.
//
// The fact `givenUp` has both sides. If A gives up B's share of 800, B's fact has 800 as `unpaid`, and A's has 800 as
// `borne`. B's saving on the share becomes 0, and A's saving falls by 800.
import { orThrow, type ResultFact } from '@jointly/kernel';
import type { ResultLine } from '../line';
import type { StandingFacts } from '../standing-facts';
import { ownLine } from './association';

/** The day of the recorded action. The loss counts then, whenever the share is given up. */
const findDay = (facts: StandingFacts) => orThrow(facts.named('happened')[0], 'the day of a record').at;

/** States each unpaid share as a write-off (`lost`). The bill is in the fact `compared`, so this one bills nothing. */
export const writeOffGivenUp = (facts: StandingFacts): ResultFact[] =>
  facts.named('givenUp').map(({ action, enterprise, unpaid: lost }) => {
    const item = { id: 'given up', heading: 'billed', minor: 0, open: 0, lost, isContribution: false } as const;
    return { fact: 'item', action, enterprise, at: findDay(facts), ...item };
  });

/**
 * Adds the loss to the payer's costs, and corrects `paidOutside`, which members see as "Paid directly". In ../lines.ts,
 * `buildOutsideLines` counts each share as paid by its member. But B's 800 were paid by A, so the first line adds them
 * for A, and the second takes them off for B. The second has the date of the line that it cancels (`dateOf`).
 */
export const buildGivenUpLines = (facts: StandingFacts): ResultLine[] =>
  facts.named('givenUp').flatMap(({ action, enterprise, unpaid, borne }) => [
    { action, enterprise, at: findDay(facts), amounts: { costTogether: borne, paidOutside: borne } },
    { action, enterprise, at: facts.dateOf({ enterprise, at: findDay(facts) }), amounts: { paidOutside: 0 - unpaid } },
  ]);

/**
 * The lines that the association would have if it bore these losses. They count in no result, and are only for
 * `withholdGain`, which takes the supplier's price to be what members pay plus what the association bears. With two
 * shares of 800 of which one is given up, it would find a price of 800 instead of 1,600. That is 400 for each share, so
 * A would seem to pay 400 too much. Without a proven price for acting alone, that would be withheld as a gain.
 */
export const asAssociationsLoss = (facts: StandingFacts): ResultLine[] =>
  facts.named('givenUp').map(({ borne }) => ownLine(facts, findDay(facts), { borneByAssociation: borne }));
