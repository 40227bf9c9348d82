// Shares the proceeds of a sale among its members. After the final sharing, a verifier confirms or rejects the gain:
// how much more the members got than traders would have paid them.
//
// The goods go to the buyer in lots, and each lot has its own bill. "Gate prices" are the traders' prices.
// `gateCorrection` is set if they were corrected after a sharing. A sale with `knownBuyer` was opened with its buyer's
// offer. The system shares its proceeds, and its prices are checked in place of its gain.
import { Type } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { accept, daysAfter, described, ifSet, isAllowed, recordAs, type Command } from '@jointly/kernel';
import {
  isStillTrue,
  withCausingAccount,
  type CausingAccountLookups,
} from '../../../accounts/commands/causing-account';
import { freeReserve } from '../../../accounts/state/balances';
import { requiresRole, mayKeepBooks, getRules, type AssociationLookups } from '../../../authority';
import type { AccountLookups } from '../../../accounts/lookups';
import { secondPersonRefusal } from '../../../framework/approval';
import { needsSecondPerson } from '../../../authority/second-person';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { withAssociation } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { idSchema } from '../../../framework/schemas';
import { bookOf, ownAccountStream } from '../../../framework/streams';
import { systemOnly } from '../../../framework/system-only';
import { moneyRefusal } from '../../../joint-action/amounts';
import { isNoDelegate } from '../../../joint-action/another-person';
import type { JointSaleEvent } from '../events';
import { partPaymentsField, type PartPayment } from '../events/proceeds';
import { awaitsCorrectedBill, isComplete, salePhase } from '../phase';
import { refusal } from '../refusals';
import { isContracted, type SaleRule } from '../rules';
import { hasSomethingToShare, isGainOutdated, listShares, type Share } from '../sharing';
import { recordSharing } from '../sharing-events';
import { creditedTo, type Cost, type Sale } from '../state';
import { listBuyerAccounts, listUnsettledLots, type BuyerAccounts } from '../unsettled-lots';
import { saleCommand } from './sale-command';
import { withItemStatus } from '../open-items';
import { isGainProven } from '../proof';
import { findInterested, singlesOutOfficersFirm } from '../sellers';
import { coverKeptAdvances } from '../kept-advances';
import { askForPriceCheck, sellsNothing } from './price-check';
import { isPaymentReversed, takeBackShares } from '../taken-back';

type Sharing = { readonly partPayments?: readonly PartPayment[] };

const somethingIsNew: SaleRule<Sharing> = (sale, { data }) => {
  const changesPart = ({ lotId, amount }: PartPayment) => amount.minor !== (sale.lots.get(lotId)?.sharedPart ?? 0);
  return hasSomethingToShare(sale) || data.partPayments?.some(changesPart) ? undefined : refusal('NOTHING_TO_SHARE');
};

/** No more is shared of a lot than the buyer has paid. This also holds for an earlier part payment that has bounced. */
const sharesOnlyWhatCame: SaleRule<Sharing> = (sale, { data: { partPayments = [] } }, known) => {
  const lots = listUnsettledLots(sale, known as BuyerAccounts);
  const invalidEntry = findFirstRefusal(partPayments, ({ lotId, amount }, index) =>
    lots.some(({ id }) => id === lotId)
      ? moneyRefusal(sale, amount, `partPayments.${index}.amount`)
      : refusal('LOT_NOT_OPEN', { field: `partPayments.${index}.lotId` }),
  );
  if (invalidEntry) return invalidEntry;
  return findFirstRefusal(lots, ({ id, reference, paid, shared }) => {
    const toShare = partPayments.findLast(({ lotId }) => lotId === id)?.amount ?? shared;
    return toShare.minor > paid.minor ? refusal('ABOVE_PAID_FOR_LOT', { reference, paid }) : undefined;
  });
};

/** Whoever corrected gate prices can't also put them into effect. */
const gatePricesAreSeenByAnother: SaleRule = ({ gateCorrection }, { actor }) =>
  gateCorrection?.by === actor ? refusal('SAME_PERSON') : undefined;

/** Whoever recorded or corrected costs above the association's limit for one person can't also share the proceeds. */
const costsAreSeenByAnother: SaleRule<unknown, AssociationLookups> = (sale, { actor }, { association }) => {
  const sumCostsOfActor = (costs: Iterable<Cost>) =>
    sumBy([...costs], ({ by, amount }) => (by === actor ? amount.minor : 0));
  const ownCosts = Math.max(sumCostsOfActor(sale.costs.values()), sumCostsOfActor(sale.replacedCosts ?? []));
  return ownCosts > getRules(association).costLimit.minor ? refusal('SAME_PERSON') : undefined;
};

const withOwnAccount = ({ association, data }: Command<{ readonly saleId: string }>) => ({
  ...withAssociation({ association, data }),
  account: ownAccountStream(association, bookOf(data.saleId)),
});

/** Changed proceeds are recorded even if nothing is credited, so that a later difference shows a corrected delivery. */
function isNewShare(sale: Sale, { enterpriseId, amount, proceeds }: Share): boolean {
  const { share: lastShare } = creditedTo(sale, enterpriseId);
  return amount.minor !== 0 || (lastShare !== undefined && lastShare.proceeds.minor !== proceeds.minor);
}

const shareSaleProceeds = saleCommand({
  type: 'ShareSaleProceeds',
  description:
    'A treasurer or coordinator shares what the buyer has paid so far, less costs. A lot that is paid in part counts only as far as `partPayments` says. Each member is credited what it has not received yet. Once everything is judged and paid, the result is final, and a verifier is asked to check the gain. It takes two people above the association’s limit, and with `partPayments`.',
  fields: partPaymentsField,
  lookups: withOwnAccount,
  lookupsOf: listBuyerAccounts,
  allowed: mayKeepBooks,
  rules: [isContracted, somethingIsNew, sharesOnlyWhatCame, costsAreSeenByAnother, gatePricesAreSeenByAnother],
  decide: (command, sale, known: AssociationLookups & AccountLookups) => {
    const { partPayments } = command.data;
    const isFinal = isComplete(sale);
    const dueAt = daysAfter(command.now, getRules(known.association).paymentDueDays);
    const credits = listShares(sale, partPayments).filter((share) => isFinal || isNewShare(sale, share));
    const interested = findInterested(sale, known);
    const details = {
      ...(isFinal && { isFinal: true as const }),
      ...coverKeptAdvances(sale, freeReserve(known.account.state)),
      ...interested,
      ...(sale.knownBuyer && { needsNoVerifier: true as const }),
      ...ifSet({ partPayments }),
    };
    return accept<JointSaleEvent>(
      ...recordSharing(sale, command, credits, details, dueAt),
      // The person who checked the prices may have delivered goods since.
      ...askForPriceCheck({ ...sale, ...interested }, command.id),
    );
  },
});

/** The decision alone, for a command that two people have approved and that shares the proceeds again. */
export const decideSharing = shareSaleProceeds.decide;

export const ShareSaleProceeds = needsSecondPerson(shareSaleProceeds, (_sale, { data }) => data.partPayments);

/**
 * A large cost or a price that only one person has seen needs a second person, who then shares the proceeds. So does a
 * gain that singles out an officer's firm, since that officer may have confirmed the buyer's payment.
 */
function mustBeSharedByPerson(sale: Sale, command: Command<unknown>, known: AssociationLookups): boolean {
  const recorders = [...sale.costs.values(), ...(sale.replacedCosts ?? [])].flatMap(({ by }) => by ?? []);
  const hasUnseenCosts = recorders.some(
    (actor) => !isAllowed(costsAreSeenByAnother(sale, { ...command, actor }, known)),
  );
  const hasUnseenPrices = sale.gateCorrection !== undefined && !isGainProven(sale);
  return hasUnseenCosts || hasUnseenPrices || singlesOutOfficersFirm(sale, command.now, known);
}

/** Repeating it changes nothing. */
export const SharePaidSale = saleCommand({
  type: 'SharePaidSale',
  description:
    'The system shares the proceeds of a sale to a known buyer once all is paid, and again after a correction.',
  lookups: withOwnAccount,
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: (command, sale, known: AssociationLookups & AccountLookups) => {
    if (!sale.knownBuyer) return accept();
    const isSharedFinally = sale.shared?.isFinal;
    if (isPaymentReversed(sale)) return accept(...takeBackShares(sale, command, known));
    const isUpToDateAlready = isSharedFinally && !sale.gateCorrection;
    const isDue = !isUpToDateAlready && !sale.deliveries.isEmpty() && isComplete(sale);
    return isDue && !mustBeSharedByPerson(sale, command, known) ? decideSharing(command, sale, known) : accept();
  },
});

type OnGain = { readonly shareId: string };
const gainFields = { shareId: described(idSchema, 'The distribution.') };

/**
 * The verifier must not act for a seller. `interestedIds` is set if people who do have noted or checked the gate
 * prices. Only the verifier then proves the gain, so the mandates of all sellers are searched for that person.
 */
const isImpartial: SaleRule<unknown, AssociationLookups> = (sale, command, known) =>
  sale.interestedIds ? sellsNothing(sale, command, known) : isNoDelegate(sale, command, known);

/**
 * Whether this is the latest sharing, and a final one. `sale.shared` can't tell, because a change of the sale removes
 * it. Each member's credit keeps its latest `share`.
 */
const isLatestFinalSharing = (credits: Sale['credits'], input: OnGain): boolean =>
  // `shareId` is read last. If a page asks before it is filled in, reading it skips the whole rule.
  credits.some(({ share }) => share?.isFinal === true && share.shareId === input.shareId);

/** Refuses to verify a gain if the sale or the traders' prices have changed since the proceeds were shared. */
const isUpToDate: SaleRule<OnGain> = (sale, { data }) => {
  if (!isLatestFinalSharing(sale.credits, data)) return undefined;
  const hasSaleChanged = sale.shared === undefined || sale.lots.some(awaitsCorrectedBill);
  return hasSaleChanged || isGainOutdated(sale) ? refusal('GAIN_OUTDATED') : undefined;
};

const isProposedByAnother: SaleRule<OnGain> = ({ shared }, { actor, data }) => {
  if (!shared?.isFinal || shared.isRejected || shared.shareId !== data.shareId) return noSuch('gain', 'shareId');
  if (shared.isVerified) return refusal('ALREADY_DECIDED', { status: 'verified', field: 'shareId' });
  return secondPersonRefusal(actor, shared);
};

export const VerifySaleGain = saleCommand({
  type: 'VerifySaleGain',
  description:
    'A verifier who sells nothing in this sale confirms what members gained over selling alone, by the documents of the buyer and of the traders’ prices. It takes two people.',
  isStep: true,
  fields: gainFields,
  allowed: [requiresRole('VERIFIER')],
  rules: [isImpartial, isUpToDate, isProposedByAnother],
  decide: recordAs('SaleGainVerified'),
});

/** The gain must be that of the latest final sharing, and be undecided. It can be rejected even if it is outdated. */
const gainWaits: SaleRule<OnGain> = ({ credits, shared }, { data }) => {
  const isDecided = shared?.isVerified || shared?.isRejected;
  return isLatestFinalSharing(credits, data) && !isDecided ? undefined : noSuch('gain', 'shareId');
};

export const RejectSaleGain = saleCommand({
  type: 'RejectSaleGain',
  description:
    'Another person rejects a gain that is not verified yet, or its proposer withdraws it. What was shared stays. Sharing the proceeds again asks a verifier anew.',
  isStep: true,
  fields: gainFields,
  allowed: [requiresRole('VERIFIER')],
  // The person who shared the proceeds has proposed the gain, and may withdraw it.
  findProposer: ({ shared }) => shared?.by,
  rules: [isImpartial, gainWaits],
  decide: recordAs('SaleGainRejected'),
});

/** Ignores items of the account that do not belong to the sale. Repeating it changes nothing. */
export const RecordSaleSettlement = saleCommand({
  type: 'RecordSaleSettlement',
  description: 'The system records that an item of the sale is paid in full, or is open again.',
  fields: { itemId: idSchema, settled: Type.Boolean() },
  lookups: withCausingAccount,
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ data }, sale, known: CausingAccountLookups) => {
    const item = sale.items.get(data.itemId);
    // The account that caused this command may have changed since. Another command then reports its new status.
    const isNew = item && item.settled !== data.settled && isStillTrue(known, data.itemId, data);
    if (!isNew) return accept();
    const closesSale =
      sale.knownBuyer && salePhase(withItemStatus(sale, data.itemId, item.of, data.settled)) === 'CLOSED';
    return accept({ type: 'SaleSettlementRecorded', data: { ...data, ...(closesSale && { closesSale }) } });
  },
});
