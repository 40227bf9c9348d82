// Corrects the number of shares that a member signed for, after they were issued. Each issue of shares has a bill
// (a charge). Too many shares are taken off the member's bills. Missing shares are issued with a new bill.
import { sumBy } from 'es-toolkit';
import { accept, described, money, newId, partId, type EnterpriseId, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { ByEnterprise } from '../../../framework/lookups';
import { notInOwnMatter } from '../../../joint-action/another-person';
import { signedFields, type ConsortiumEvent } from '../events';
import { refusal } from '../refusals';
import { sharesIssuedEvent } from '../rules/decisions';
import { leverageRefusal } from '../rules/guarantees';
import { capitalRefusal, countVotes, holdingRefusal } from '../rules/members';
import type { Consortium } from '../state/consortium';
import { correctableCharges, withCorrectedShares } from '../state/corrected-shares';
import { memberConsortiumCommand, type ConsortiumRule } from './consortium-command';

type Correction = ByEnterprise & { readonly shares: number };
type SharesCorrected = Extract<ConsortiumEvent, { type: 'SharesCorrected' }>;

/**
 * Builds the event that takes shares off a bill. What the member has paid counts for the shares that remain. If it has
 * paid 300 for 10 shares at 100, and 6 shares are removed, the bill falls to 400, of which 100 are unpaid.
 */
export function billLoweredEvent(
  consortium: Consortium,
  chargeId: string,
  removedShares: number,
  decisionId: string,
): SharesCorrected {
  const { consortiumId, enterpriseId: companyId, currency } = consortium;
  const { enterpriseId, isHeld, ...charge } = getOrThrow(consortium.charges, chargeId);
  const shares = charge.shares - removedShares;
  const loweredMinor = Math.round((charge.amount.minor * shares) / charge.shares);
  const paidMinor = charge.amount.minor - charge.open.minor;
  // This is negative if the member has paid more than the lowered bill.
  const unpaidMinor = loweredMinor - paidMinor;
  const ids = { consortiumId, enterpriseId, chargeId, correctionId: partId('correction', decisionId, chargeId) };
  const bill = { shares, amount: money(loweredMinor, currency), open: money(Math.max(0, unpaidMinor), currency) };
  // If the association collected the money (`isHeld`), it owes that money to the consortium once this is registered and
  // so has a `companyId`. An overpayment is not the consortium's money, so it lowers that debt.
  const isOverpaid = isHeld && companyId && unpaidMinor < 0;
  const heldChange = isOverpaid && { held: { enterpriseId: companyId, amount: money(unpaidMinor, currency) } };
  return { type: 'SharesCorrected', data: { ...ids, ...bill, ...(isHeld && { isHeld }), ...heldChange } };
}

/** Lowers the member's bills, one after the other, to the corrected number of shares. Empty if the number rises. */
function billLoweringEvents(consortium: Consortium, { enterpriseId, shares }: Correction, decisionId: string) {
  const events: SharesCorrected[] = [];
  let sharesToRemove = consortium.shares.get(enterpriseId, 0) - shares;
  for (const [chargeId, charge] of correctableCharges(consortium, enterpriseId)) {
    const removedShares = Math.min(sharesToRemove, charge.shares);
    sharesToRemove -= removedShares;
    if (removedShares > 0) events.push(billLoweredEvent(consortium, chargeId, removedShares, decisionId));
  }
  return events;
}

const applyCorrections = (consortium: Consortium, events: readonly SharesCorrected[]): Consortium =>
  events.reduce((state, { data }) => withCorrectedShares(state, data), consortium);

/** Corrects the member's votes in each meeting that has begun and has counted nothing yet. */
function correctedVotesEvents(consortium: Consortium, enterpriseId: EnterpriseId): ConsortiumEvent[] {
  const { consortiumId, meetings } = consortium;
  const votes = countVotes(consortium, enterpriseId);
  const events: ConsortiumEvent[] = [];
  for (const [meetingId, { opened, items }] of meetings) {
    const isUncounted = items.every(({ result, report }) => !result && !report);
    const votesAtOpening = opened?.electorate.get(enterpriseId);
    if (isUncounted && votesAtOpening !== undefined && votesAtOpening !== votes)
      events.push({ type: 'VotesOfMemberCorrected', data: { consortiumId, meetingId, enterpriseId, votes } });
  }
  return events;
}

/** Issues the missing shares with a bill of their own. They add no votes while they are unpaid. */
function addedSharesEvent(
  consortium: Consortium,
  { enterpriseId, shares }: Correction,
  decisionId: string,
  now: Instant,
) {
  const isHeld = correctableCharges(consortium, enterpriseId).some((charge) => charge.isHeld && charge.shares > 0);
  const addedShares = shares - consortium.shares.get(enterpriseId, 0);
  return sharesIssuedEvent(consortium, enterpriseId, addedShares, { decisionId, now, isHeld });
}

const isCorrectable: ConsortiumRule<Correction> = (consortium, { data }) => {
  const charges = [...correctableCharges(consortium, data.enterpriseId).values()];
  if (charges.length === 0 || consortium.status !== 'FOUNDED') return refusal('SHARES_STAND');
  // The number is read only now, since `viewerActions` runs this rule without one.
  const { enterpriseId, shares } = data;
  const currentShares = consortium.shares.get(enterpriseId, 0);
  if (shares === currentShares) return refusal('SAME_SHARES');
  const sharesToRemove = currentShares - shares;
  const removableShares = sumBy(charges, (charge) => charge.shares);
  return sharesToRemove > removableShares ? refusal('SHARES_STAND') : undefined;
};

/** Checks the corrected number against the statutes: the largest holding, the least capital, and the guarantee fund. */
const keepsTheLimits: ConsortiumRule<Correction> = (consortium, { data }) => {
  const holdings = consortium.shares.set(data.enterpriseId, data.shares);
  // These events are only tried out and never stored, so any id will do.
  const loweringEvents = billLoweringEvents(consortium, data, 'trial');
  const addsShares = loweringEvents.length === 0;
  if (addsShares) return holdingRefusal(consortium, holdings, data.enterpriseId);
  const noAddedGuarantee = 0;
  return (
    capitalRefusal(consortium, holdings) ??
    holdingRefusal(consortium, holdings) ??
    leverageRefusal(applyCorrections(consortium, loweringEvents), noAddedGuarantee)
  );
};

export const CorrectShares = memberConsortiumCommand({
  type: 'CorrectShares',
  description:
    'A coordinator or treasurer corrects the number of shares that a member signed for, by the member’s signed paper. Its bill follows, and so do its votes in a meeting that has counted nothing yet. This is possible until accounts, a payout or a transfer rest on the number. It counts once another person who does not act for the member has confirmed it.',
  fields: { shares: described(signedFields.shares, 'The right number of all its shares.') },
  mandate: 'PLEDGE',
  // A person with one of the `witnesses` roles records the correction, and it waits until another person confirms it. A
  // new record replaces the member's earlier correction if that still waits.
  binds: true,
  replacesUnconfirmed: 'SAME_MATTER',
  witnesses: ['COORDINATOR', 'TREASURER'],
  rules: [notInOwnMatter, isCorrectable, keepsTheLimits],
  decide: ({ id, now, data }, consortium) => {
    const decisionId = newId('correction', id);
    // The consent names the record of the signed paper. An event with this consent marks that record as confirmed.
    const withConsent = <E extends ConsortiumEvent>(event: E): E => ({
      ...event,
      data: { ...event.data, consent: data.consent },
    });
    const loweringEvents = billLoweringEvents(consortium, data, decisionId).map(withConsent);
    const addsShares = loweringEvents.length === 0;
    if (addsShares) return accept(withConsent(addedSharesEvent(consortium, data, decisionId, now)));
    return accept<ConsortiumEvent>(
      ...loweringEvents,
      ...correctedVotesEvents(applyCorrections(consortium, loweringEvents), data.enterpriseId),
    );
  },
});
