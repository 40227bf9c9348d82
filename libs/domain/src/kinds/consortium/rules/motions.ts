// A motion is a decision that a meeting or an officer is asked to take. Its `subject` is its kind, such as ADMIT or
// PAY_OUT. The table `kinds` says which fields each kind needs, when it is possible, and who may decide it.
import { inputRefusal, lastLocalDay, money, type Instant, type Refusal } from '@jointly/kernel';
import { leftOfBudget } from '../../../book-owner/budget';
import type { Subject } from '../../../book-owner/schemas';
import { calculateRuleAmount, ruleOn } from '../../../book-owner/statutes';
import { getOrThrow } from '../../../framework/get-or-throw';
import { moneyRefusal } from '../../../joint-action/amounts';
import type { Motion } from '../events/meeting';
import { refusal } from '../refusals';
import type { Consortium } from '../state/consortium';
import { requireMotionField } from '../state/motion-field';
import { amendedRules, incompleteRefusal, lawRefusal, requireStatutesRule } from '../state/statutes';
import { guaranteedAmount, leverageRefusal } from './guarantees';
import { memberLimitRefusal, hasPaid, holdingRefusal } from './members';
import { largestPayout, shareCapital } from '../state/share-value';
import { findFirstRefusal } from '../../../framework/first-refusal';

type Field = Exclude<keyof Motion, 'subject'>;
/**
 * Whether a motion may leave out a field that its kind takes. A guarantee without a supplier covers a debt to the
 * association. A motion to spend needs only its amount.
 */
function isOptional(subject: Subject, field: Field): boolean {
  if (subject === 'GUARANTEE') return field === 'supplierId';
  if (subject === 'SPEND') return field !== 'amount';
  return false;
}

/** When a motion is checked. The time zone decides only which day a refusal names. */
export interface When {
  readonly now: Instant;
  readonly timeZone: string;
}

/** A check is named after what must be true. It returns a refusal if this is not true. */
type Check = (consortium: Consortium, motion: Motion, when: When) => Refusal | undefined;

interface Kind {
  /** The fields that the motion must have. It can't have others. */
  readonly takes: readonly Field[];
  /** What must be true for the motion to be possible. The first check that fails gives the refusal. */
  readonly checks?: readonly Check[];
  /** Set if the statutes can't leave this decision to officers. */
  readonly byMeetingOnly?: true;
  /**
   * Set if it can be decided before the registration. Until then the founders own what they paid, so nothing may change
   * what anybody gets.
   */
  readonly alsoUnregistered?: true;
}

/** The enterprise must have signed the statutes, in the version `signedFrom` or a later one. */
const isSigned: Check = ({ signatures, signedFrom = 1 }, motion) => {
  const signature = signatures.get(requireMotionField(motion, 'enterpriseId'));
  const signedVersion = signature?.version ?? 0;
  return signedVersion >= signedFrom ? undefined : refusal('NOT_SIGNED');
};

const holdsShares: Check = ({ shares }, motion) =>
  shares.has(requireMotionField(motion, 'enterpriseId')) ? undefined : refusal('NOT_A_SHAREHOLDER');

/** The refusal if these shares break the limits on the number of members, or on what the motion's enterprise may hold. */
const limitsRefusal = (consortium: Consortium, shares: Consortium['shares'], { enterpriseId }: Motion) =>
  memberLimitRefusal(consortium, shares.size) ?? holdingRefusal(consortium, shares, enterpriseId);

const isAdmissible: Check = (consortium, motion) => {
  const { shares, signatures } = consortium;
  const enterpriseId = requireMotionField(motion, 'enterpriseId');
  const signature = getOrThrow(signatures, enterpriseId);
  // Whoever signed for a member's shares gets them by a TRANSFER. Admission issues new shares.
  if (signature.sellerId) return refusal('SHARE_TRANSFER_NOT_AGREED');
  const sharesAfter = shares.update(enterpriseId, 0, (held) => held + signature.shares);
  return limitsRefusal(consortium, sharesAfter, motion);
};

/** Checks a sale of shares. The motion names the buyer, whose signature names the seller and the number of shares. */
const isTransferable: Check = (consortium, motion) => {
  const { shares, signatures } = consortium;
  const buyerId = requireMotionField(motion, 'enterpriseId');
  const { sellerId, agreed, shares: soldShares } = getOrThrow(signatures, buyerId);
  const sellerShares = sellerId ? shares.get(sellerId, 0) : 0;
  if (!sellerId || !agreed || sellerShares < soldShares) return refusal('SHARE_TRANSFER_NOT_AGREED');
  if (!hasPaid(consortium, sellerId)) return refusal('SHARES_UNPAID');
  const sharesAfterSale =
    sellerShares === soldShares ? shares.delete(sellerId) : shares.set(sellerId, sellerShares - soldShares);
  const sharesAfter = sharesAfterSale.update(buyerId, 0, (held) => held + soldShares);
  return limitsRefusal(consortium, sharesAfter, motion);
};

const isOfficer: Check = ({ officers }, motion) =>
  officers.has(requireMotionField(motion, 'personId')) ? undefined : refusal('NOT_AN_OFFICER');

const keepsTheLaw: Check = (consortium, motion) => {
  const statutes = { ...consortium, rules: amendedRules(consortium.rules, requireMotionField(motion, 'rules')) };
  return lawRefusal(statutes) ?? incompleteRefusal(statutes);
};

const isInItsCurrency: Check = (consortium, { amount }) => moneyRefusal(consortium, amount, 'amount');

const isAboveZero: Check = (_consortium, motion) =>
  requireMotionField(motion, 'amount').minor === 0 ? refusal('AMOUNT_NOT_POSITIVE') : undefined;

const hasValidAmount = [isAboveZero, isInItsCurrency];

/** Members can be asked for more capital only once the time to pledge for the last call (`calledUntil`) is over. */
const canCallCapital: Check = ({ status, calledUntil }, motion, { now, timeZone }) => {
  if (status === 'DISSOLVING') return refusal('CONSORTIUM_OVER');
  if (requireMotionField(motion, 'closesAt') <= now) return refusal('DEADLINE_PASSED', { field: 'closesAt' });
  if (calledUntil === undefined || calledUntil <= now) return undefined;
  return refusal('CAPITAL_CALL_OPEN', { until: lastLocalDay(calledUntil, timeZone) });
};

const isDueLater: Check = (_consortium, motion, { now }) =>
  requireMotionField(motion, 'dueAt') > now ? undefined : refusal('DEADLINE_PASSED', { field: 'dueAt' });

const endsLater: Check = (_consortium, { endsAt }, { now }) =>
  endsAt && endsAt > now ? undefined : refusal('DEADLINE_PASSED', { field: 'endsAt' });

const namesOnePayee: Check = (_consortium, { purpose, supplierId, payee }) => {
  if (supplierId && payee) return inputRefusal('payee', 'must be left out if a supplier is chosen');
  const namesNobody = !supplierId && !payee;
  return purpose && namesNobody ? inputRefusal('payee', 'must be given if no supplier is chosen') : undefined;
};

/** A dissolving consortium pays out the net assets in its last accounts. So these can't be higher than in its books. */
const canBeApproved: Check = (consortium, motion) => {
  const { status, bookSurplus = Infinity, currency } = consortium;
  const netAssetsInBooks = Math.max(0, bookSurplus + shareCapital(consortium).minor);
  const isTooHigh = status === 'DISSOLVING' && requireMotionField(motion, 'amount').minor > netAssetsInBooks;
  return isTooHigh ? refusal('ABOVE_SURPLUS', { surplus: money(netAssetsInBooks, currency) }) : undefined;
};

const isCoveredBySurplus: Check = (consortium, motion) => {
  const surplus = largestPayout(consortium);
  const payout = requireMotionField(motion, 'amount');
  return payout.minor <= surplus.minor ? undefined : refusal('ABOVE_SURPLUS', { surplus });
};

const canBeGuaranteed: Check = (consortium, motion) => {
  const debt = requireMotionField(motion, 'amount');
  const part = requireMotionField(motion, 'part');
  return leverageRefusal(consortium, guaranteedAmount({ debt, part }).minor);
};

/** The guarantee fund without the member's capital must still be large enough for all guarantees. */
const canBeExcluded: Check = (consortium, { enterpriseId }) => {
  const noAddedGuarantee = 0;
  return leverageRefusal(consortium, noAddedGuarantee, enterpriseId);
};

const byMeetingAtAnyTime = { byMeetingOnly: true, alsoUnregistered: true } as const;

const kinds: Readonly<Record<Subject, Kind>> = {
  ADMIT: { takes: ['enterpriseId'], checks: [isSigned, isAdmissible] },
  TRANSFER: { takes: ['enterpriseId'], checks: [isSigned, isTransferable] },
  EXCLUDE: { takes: ['enterpriseId'], checks: [holdsShares, canBeExcluded], byMeetingOnly: true },
  ELECT: { takes: ['personId', 'office'], ...byMeetingAtAnyTime },
  DISMISS: { takes: ['personId'], checks: [isOfficer], ...byMeetingAtAnyTime },
  CHANGE_STATUTES: { takes: ['rules'], checks: [keepsTheLaw], ...byMeetingAtAnyTime },
  APPROVE_ACCOUNTS: { takes: ['amount'], checks: [canBeApproved, isInItsCurrency], byMeetingOnly: true },
  CALL_CAPITAL: { takes: ['amount', 'closesAt'], checks: [isAboveZero, canCallCapital, isInItsCurrency] },
  INVEST: { takes: ['assetId', 'amount'], checks: hasValidAmount },
  AWARD: { takes: ['purchaseId', 'amount'], checks: hasValidAmount },
  SPEND: { takes: ['supplierId', 'amount', 'purpose', 'payee', 'dueAt'], checks: [...hasValidAmount, namesOnePayee] },
  BUDGET: { takes: ['amount', 'endsAt'], checks: [isInItsCurrency, endsLater], byMeetingOnly: true },
  APPROVE_COSTS: { takes: ['actionId', 'amount'], checks: hasValidAmount, byMeetingOnly: true },
  APPROVE_EXCESS: { takes: ['amount'], byMeetingOnly: true },
  BORROW: { takes: ['supplierId', 'amount', 'dueAt'], checks: [isDueLater, ...hasValidAmount] },
  PAY_OUT: { takes: ['amount'], checks: [...hasValidAmount, isCoveredBySurplus], byMeetingOnly: true },
  GUARANTEE: {
    takes: ['enterpriseId', 'supplierId', 'amount', 'part'],
    checks: [holdsShares, ...hasValidAmount, canBeGuaranteed],
  },
  DISSOLVE: { takes: [], ...byMeetingAtAnyTime },
  RESOLUTION: { takes: ['text'], ...byMeetingAtAnyTime },
};

/** The refusal if this can't be decided by members or officers at present. */
export function motionRefusal(consortium: Consortium, motion: Motion, when: When): Refusal | undefined {
  const { subject, ...fields } = motion;
  const { takes, checks = [], alsoUnregistered } = kinds[subject];
  const hasUnknownField = Object.keys(fields).some((field) => !takes.includes(field as Field));
  const lacksField = takes.some((field) => fields[field] === undefined && !isOptional(subject, field));
  if (hasUnknownField || lacksField) {
    const expectedFields = takes.length > 0 ? takes.join(' and ') : 'no field';
    return refusal('WRONG_MOTION', { subject, fields: expectedFields });
  }
  const isRegistered = consortium.enterpriseId !== undefined;
  if (!isRegistered && !alsoUnregistered) return refusal('NOT_REGISTERED');
  return findFirstRefusal(checks, (check) => check(consortium, motion, when));
}

/**
 * Returns the refusal if a decision is reserved to a meeting. Officers may decide alone within their limit in the
 * statutes, and may spend what is left of the budget.
 */
export function reservedRefusal(consortium: Consortium, { subject, amount }: Motion): Refusal | undefined {
  const limit = kinds[subject].byMeetingOnly ? undefined : ruleOn(consortium, 'OFFICERS_UP_TO', subject);
  const officersLimit = limit ? calculateRuleAmount(limit, consortium).minor : 0;
  const isWithinLimit = officersLimit > 0 && (amount?.minor ?? 0) <= officersLimit;
  if (isWithinLimit) return undefined;
  const isBudgetedExpense = subject === 'SPEND' && amount && consortium.budget;
  if (isBudgetedExpense && amount.minor <= leftOfBudget(consortium).minor) return undefined;
  const citedRule = limit ?? requireStatutesRule(consortium, 'MAJORITY', subject);
  return refusal('RESERVED', { clause: citedRule.clause });
}
