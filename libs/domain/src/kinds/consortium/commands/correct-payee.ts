// Founders pay for their shares either directly to the consortium, or to the association, which holds the money for it.
// This command corrects that choice. It cancels the founders' bills (charges) in the book of the wrong payee, and
// issues new bills in the book of the right payee.
import { Type } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { accept, described, newId } from '@jointly/kernel';
import { coordinatorsOnly } from '../../../authority';
import { needsSecondPerson } from '../../../authority/second-person';
import { refusal } from '../refusals';
import { sharesIssuedEvent } from '../rules/decisions';
import type { Consortium } from '../state/consortium';
import { consortiumCommand, type ConsortiumRule } from './consortium-command';
import { billLoweredEvent } from './correct-shares';
import { withAnyInput } from '../../../framework/replacing';

interface Payee {
  readonly isPaidDirectly: boolean;
}

/** Finds the founders' bills that name the wrong payee. A bill `isHeld` if the association collects the money. */
const findWrongCharges = ({ charges }: Consortium, { isPaidDirectly }: Payee) =>
  charges.filter(({ isCorrectable, shares, isHeld }) => {
    const shouldBeHeld = !isPaidDirectly;
    return isCorrectable && shares > 0 && isHeld !== shouldBeHeld;
  });

const awaitsRegistration: ConsortiumRule = ({ status, enterpriseId }) => {
  if (status !== 'FOUNDED') return refusal('NOT_FOUNDED');
  return enterpriseId === undefined ? undefined : refusal('REGISTERED_ALREADY');
};

const hasUnpaidWrongCharges: ConsortiumRule<Payee> = (consortium, { data }) => {
  const charges = findWrongCharges(consortium, data);
  if (charges.isEmpty()) return refusal('SAME_PAYEE');
  const isAnythingPaid = charges.some(({ amount, open }) => open.minor < amount.minor);
  return isAnythingPaid ? refusal('FOUNDERS_HAVE_PAID') : undefined;
};

export const CorrectFoundersPayee = needsSecondPerson(
  consortiumCommand({
    type: 'CorrectFoundersPayee',
    description:
      'A coordinator corrects whom the founders pay, until one of them has paid or the consortium is registered. Their bills move to the other book, and are due after the usual time. It takes two people.',
    fields: {
      isPaidDirectly: described(
        Type.Boolean(),
        'True if founders pay the consortium. False if the association collects.',
      ),
    },
    allowed: coordinatorsOnly,
    rules: [awaitsRegistration, hasUnpaidWrongCharges],
    replacesWaiting: withAnyInput,
    decide: ({ id, now, data }, consortium) => {
      const decisionId = newId('correction', id);
      const charges = findWrongCharges(consortium, data).sortBy((_charge, chargeId) => chargeId);
      const issuing = { decisionId, now, isHeld: !data.isPaidDirectly };
      const cancellations = [...charges].map(([chargeId, { shares }]) =>
        billLoweredEvent(consortium, chargeId, shares, decisionId),
      );
      const chargesByFounder = charges.groupBy(({ enterpriseId }) => enterpriseId);
      const newBills = [...chargesByFounder].map(([founderId, founderCharges]) => {
        const shares = sumBy([...founderCharges.values()], (charge) => charge.shares);
        return sharesIssuedEvent(consortium, founderId, shares, issuing);
      });
      return accept(...cancellations, ...newBills);
    },
  }),
);
