// Changes the terms of a purchase. Members answer again only if the change is to their disadvantage.
import { isEqual, omit } from 'es-toolkit';
import { accept, Decimal, described } from '@jointly/kernel';
import { salesTaxField } from '../../rules/tax';
import { requiresRole } from '../../../../authority';
import { quantityRefusal } from '../../../../parts/item';
import { termsSchema, termsVersionSchema, type Terms } from '../../events/schemas';
import { refusal } from '../../refusals';
import type { PurchaseRule } from '../../rules/purchase';
import { isDemandFixed } from '../../state/evolve/terms';
import { bidsAreNotSealed } from '../../tender/rules';
import { purchaseCommand } from '../purchase-command';
import { termsRefusal } from './open';
import { hasNoWaitingPrice } from '../../known-price/rules';

const minimums = ['minimumQuantity', 'minimumMembers'] as const;

const raisesMinimum = (before: Terms, after: Terms): boolean =>
  new Decimal(after.minimumQuantity.value).gt(before.minimumQuantity.value) ||
  after.minimumMembers > before.minimumMembers;

/** Whether members have to prepay more or sooner, or lose the waiver for a good record. */
function tightensPrepayment({ prepayment: before }: Terms, { prepayment: after }: Terms): boolean {
  if (!before || !after) return after !== undefined;
  const endsWaiver = before.waivedForGoodRecord === true && !after.waivedForGoodRecord;
  return endsWaiver || new Decimal(after.share).gt(before.share) || after.dueAt < before.dueAt;
}

/**
 * Whether the new terms are worse for members. They are worse with a higher minimum, a stricter prepayment or more days
 * for the confirmation. Moving the deadlines for demand and commitments is harmless. A change of any other term counts
 * as a disadvantage.
 */
function isToDisadvantage(before: Terms, after: Terms): boolean {
  const otherTerms = (terms: Terms) =>
    omit(terms, [...minimums, 'prepayment', 'confirmationDays', 'demandClosesAt', 'commitmentsCloseAt']);
  return (
    raisesMinimum(before, after) ||
    tightensPrepayment(before, after) ||
    after.confirmationDays > before.confirmationDays ||
    !isEqual(otherTerms(before), otherTerms(after))
  );
}

const lowersMinimum = (before: Terms, after: Terms): boolean => raisesMinimum(after, before);

const onlyLowersMinimum = (before: Terms, after: Terms): boolean =>
  lowersMinimum(before, after) &&
  !raisesMinimum(before, after) &&
  isEqual(omit(before, minimums), omit(after, minimums));

const changesLatestVersion: PurchaseRule<{ readonly termsVersion: number }> = ({ termsVersion }, { data }) =>
  data.termsVersion === termsVersion ? undefined : refusal('STALE_TERMS', { version: termsVersion });

/**
 * All terms can change until sealed bids, an award or commitments rely on the demand (`isDemandFixed`). After that, the
 * minimum quantity and number of members can only be lowered. Members' maximum prices still protect them. Nothing can
 * change once commitments are closed.
 */
const areChangeable: PurchaseRule<{ readonly terms: Terms }> = (purchase, command, known) => {
  const { award, commitments, item, thresholdMet } = purchase;
  const areCommitmentsClosed = thresholdMet !== undefined;
  if (areCommitmentsClosed) return refusal(award ? 'ALREADY_AWARDED' : 'COMMITMENTS_CLOSED');
  const { terms } = command.data;
  if (!isDemandFixed(purchase)) return termsRefusal(item, terms, command.now);
  if (onlyLowersMinimum(purchase.terms, terms))
    return quantityRefusal(purchase, terms.minimumQuantity, 'terms.minimumQuantity');
  if (award) return refusal('ALREADY_AWARDED');
  return commitments.isEmpty() ? bidsAreNotSealed(purchase, command, known) : refusal('MEMBERS_ARE_COMMITTED');
};

export const ChangeTerms = purchaseCommand({
  type: 'ChangeTerms',
  description:
    'A coordinator changes the terms before an award, and demand opens again. Members that stated a demand have to consent only if the change is to their disadvantage. After an award, only the minimum can be lowered. One person is enough: it binds no member that does not agree.',
  fields: {
    termsVersion: described(termsVersionSchema, 'The version that is being changed.'),
    terms: described(termsSchema, 'All terms, in their new version.'),
  },
  allowed: [requiresRole('COORDINATOR')],
  rules: [hasNoWaitingPrice, changesLatestVersion, areChangeable],
  decide: ({ data }, purchase, known) => {
    const keepsAnswersField = !isToDisadvantage(purchase.terms, data.terms) && { keepsAnswers: true as const };
    return accept({
      type: 'TermsChanged',
      data: {
        ...data,
        termsVersion: data.termsVersion + 1,
        ...salesTaxField(data.terms, known, purchase),
        ...keepsAnswersField,
      },
    });
  },
});
