// What the figures of trust say about the first member, for specs that compare two histories.
import { noteObligation, calculateReliability, reliabilityRules, type ObligationFact } from '@jointly/indicators';
import { daysAfter } from '@jointly/kernel';
import { accountStream, associationStream } from '../framework/streams';
import type { ActiveAssociation } from '../party-states/association/state';
import { memberId, testAssociation, type World } from '../testing';
import { computeAccountFigures } from './lender-record/figures';
import { computePaymentReliability } from './member-record/payment-record';
import { getCounting } from './member-record/counting';

export const member = memberId(1);
const stream = accountStream(testAssociation, member);

export function passDays({ world }: { readonly world: World }, dayCount: number): void {
  world.now = daysAfter(world.now, dayCount);
  world.tick(stream);
}

/** The reliability by the facts and by the account alone, and the due dates of the commitments that count. */
export function trustIn({ world }: { readonly world: World }, formulaVersion?: number) {
  world.tick(stream);
  const { rules, timeZone } = world.state<ActiveAssociation>(associationStream(testAssociation));
  const facts = world
    .facts()
    .filter((fact): fact is ObligationFact => 'obligation' in fact && fact.enterprise === member);
  const obligations = facts.reduce(noteObligation, {});
  const counted = Object.values(obligations).filter(
    ({ unpaid, discharges }) => unpaid > 0 || discharges.some(({ paidAt }) => paidAt),
  );
  return {
    ...calculateReliability({ [member]: obligations }, member, world.now, reliabilityRules(rules)),
    byAccount: computePaymentReliability(
      world.state(stream),
      member,
      world.now,
      rules,
      getCounting(timeZone, formulaVersion),
    ),
    dueDates: counted.map(({ dueAt }) => dueAt).sort(),
  };
}

/** What a record for a lender would state now. */
export function lenderFiguresIn({ world }: { readonly world: World }, formulaVersion?: number) {
  const { currency, timeZone } = world.state<ActiveAssociation>(associationStream(testAssociation));
  return computeAccountFigures(world.state(stream), currency, world.now, getCounting(timeZone, formulaVersion));
}
