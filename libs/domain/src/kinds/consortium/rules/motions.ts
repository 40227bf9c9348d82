// Which fields each kind of motion needs, and when it is possible.
import { money, type Instant, type Refusal } from '@jointly/kernel';
import type { Subject } from '../../../book-owner/schemas';
import { amountIn, ruleOn } from '../../../book-owner/statutes';
import { moneyRefusal } from '../../../parts/amounts';
import type { Motion } from '../events/meeting';
import { refusal } from '../refusals';
import type { Consortium } from '../state/consortium';
import { amendedRules, incompleteRefusal, lawRefusal, neededRule } from '../state/statutes';
import { guaranteedAmount, leverageRefusal } from './guarantees';
import { memberLimitRefusal, hasPaid, holdingRefusal } from './members';
import { largestPayout, shareCapital } from '../state/share-value';

type Field = Exclude<keyof Motion, 'subject'>;
/**
 * The supplier can be left out in two kinds of motion. Without one, a guaranteed debt is owed to the association, and
 * money is spent on somebody who is not registered here.
 */
const isOptional = (subject: Subject, field: Field): boolean =>
  field === 'supplierId' && (subject === 'GUARANTEE' || subject === 'SPEND');

/** A check is named after what must be true. It returns a refusal if this is not true. */
type Refuses = (consortium: Consortium, motion: Motion, now: Instant) => Refusal | undefined;

interface Kind {
  /** The fields that the motion must have. It can't have others. */
  readonly takes: readonly Field[];
  /** The refusal if the motion is impossible at present. */
  readonly refuses: Refuses;
  /** Set if the statutes can't leave this decision to officers. */
  readonly byMeetingOnly?: true;
  /**
   * Set if it can be decided before the registration. Until then the founders own what they paid, so nothing may change
   * what anybody gets.
   */
  readonly alsoUnregistered?: true;
}

const isSigned: Refuses = ({ signatures, version }, { enterpriseId }) =>
  signatures.get(enterpriseId!)?.version === version ? undefined : refusal('NOT_SIGNED');

const holdsShares: Refuses = ({ shares }, { enterpriseId }) =>
  shares.has(enterpriseId!) ? undefined : refusal('NOT_A_SHAREHOLDER');

/** The refusal if these shares break the limits on the number of members, or on what the motion's enterprise may hold. */
const limitsRefusal = (consortium: Consortium, shares: Consortium['shares'], { enterpriseId }: Motion) =>
  memberLimitRefusal(consortium, shares.size) ?? holdingRefusal(consortium, shares, enterpriseId);

const isAdmissible: Refuses = (consortium, motion, now) => {
  const { shares, signatures } = consortium;
  const { enterpriseId } = motion;
  const notSigned = isSigned(consortium, motion, now);
  if (notSigned) return notSigned;
  const signed = signatures.get(enterpriseId!)!;
  // Whoever signed for a member's shares gets them by a TRANSFER. Admission issues new shares.
  if (signed.sellerId) return refusal('SHARE_TRANSFER_NOT_AGREED');
  const sharesAfter = shares.update(enterpriseId!, 0, (held) => held + signed.shares);
  return limitsRefusal(consortium, sharesAfter, motion);
};

/** The motion names the buyer, whose signature names the seller and the number of shares. */
const isTransferable: Refuses = (consortium, motion, now) => {
  const { shares, signatures } = consortium;
  const notSigned = isSigned(consortium, motion, now);
  if (notSigned) return notSigned;
  const { sellerId, agreed, shares: soldShares } = signatures.get(motion.enterpriseId!)!;
  const sellerShares = sellerId ? shares.get(sellerId, 0) : 0;
  if (!sellerId || !agreed || sellerShares < soldShares) return refusal('SHARE_TRANSFER_NOT_AGREED');
  if (!hasPaid(consortium, sellerId)) return refusal('SHARES_UNPAID');
  const remaining =
    sellerShares === soldShares ? shares.delete(sellerId) : shares.set(sellerId, sellerShares - soldShares);
  const sharesAfter = remaining.update(motion.enterpriseId!, 0, (held) => held + soldShares);
  return limitsRefusal(consortium, sharesAfter, motion);
};

const isOfficer: Refuses = ({ officers }, { personId }) =>
  officers.has(personId!) ? undefined : refusal('NOT_AN_OFFICER');

const keepsTheLaw: Refuses = (consortium, motion) => {
  const statutes = { ...consortium, rules: amendedRules(consortium.rules, motion.rules!) };
  return lawRefusal(statutes) ?? incompleteRefusal(statutes);
};

const isInItsCurrency: Refuses = (consortium, { amount }) => moneyRefusal(consortium, amount, 'amount');

const canBeCalled: Refuses = (consortium, motion, now) => {
  if (motion.amount!.minor === 0) return refusal('AMOUNT_NOT_POSITIVE');
  if (motion.closesAt! <= now) return refusal('DEADLINE_PASSED', { field: 'closesAt' });
  const { calledUntil } = consortium;
  if (calledUntil && calledUntil > now) return refusal('CAPITAL_CALL_OPEN', { until: calledUntil.slice(0, 10) });
  return isInItsCurrency(consortium, motion, now);
};

const hasValidAmount: Refuses = (consortium, motion, now) =>
  motion.amount!.minor === 0 ? refusal('AMOUNT_NOT_POSITIVE') : isInItsCurrency(consortium, motion, now);

const canBeBorrowed: Refuses = (consortium, motion, now) =>
  motion.dueAt! > now ? hasValidAmount(consortium, motion, now) : refusal('DEADLINE_PASSED', { field: 'dueAt' });

/** The last accounts of a consortium that is wound up are paid out, so they can't show more than its books. */
const canBeApproved: Refuses = (consortium, motion, now) => {
  const { status, bookSurplus = Infinity, currency } = consortium;
  const inBooks = Math.max(0, bookSurplus + shareCapital(consortium).minor);
  const isTooHigh = status === 'DISSOLVING' && motion.amount!.minor > inBooks;
  return isTooHigh
    ? refusal('ABOVE_SURPLUS', { surplus: money(inBooks, currency) })
    : isInItsCurrency(consortium, motion, now);
};

const isCoveredBySurplus: Refuses = (consortium, motion, now) => {
  const surplus = largestPayout(consortium);
  return (
    hasValidAmount(consortium, motion, now) ??
    (motion.amount!.minor <= surplus.minor ? undefined : refusal('ABOVE_SURPLUS', { surplus }))
  );
};

const canBeGuaranteed: Refuses = (consortium, motion, now) =>
  holdsShares(consortium, motion, now) ??
  hasValidAmount(consortium, motion, now) ??
  leverageRefusal(consortium, guaranteedAmount({ debt: motion.amount!, part: motion.part! }).minor);

/** The fund without the member's capital must still be large enough for all guarantees. */
const canBeExcluded: Refuses = (consortium, motion, now) =>
  holdsShares(consortium, motion, now) ?? leverageRefusal(consortium, 0, motion.enterpriseId);

const alwaysPossible: Refuses = () => undefined;

const byMeetingAtAnyTime = { byMeetingOnly: true, alsoUnregistered: true } as const;

const kinds: Readonly<Record<Subject, Kind>> = {
  ADMIT: { takes: ['enterpriseId'], refuses: isAdmissible },
  TRANSFER: { takes: ['enterpriseId'], refuses: isTransferable },
  EXCLUDE: { takes: ['enterpriseId'], refuses: canBeExcluded, byMeetingOnly: true },
  ELECT: { takes: ['personId', 'office'], refuses: alwaysPossible, ...byMeetingAtAnyTime },
  DISMISS: { takes: ['personId'], refuses: isOfficer, ...byMeetingAtAnyTime },
  CHANGE_STATUTES: { takes: ['rules'], refuses: keepsTheLaw, ...byMeetingAtAnyTime },
  APPROVE_ACCOUNTS: { takes: ['amount'], refuses: canBeApproved, byMeetingOnly: true },
  CALL_CAPITAL: { takes: ['amount', 'closesAt'], refuses: canBeCalled },
  INVEST: { takes: ['assetId', 'amount'], refuses: hasValidAmount },
  AWARD: { takes: ['purchaseId', 'amount'], refuses: hasValidAmount },
  SPEND: { takes: ['supplierId', 'amount'], refuses: hasValidAmount },
  BORROW: { takes: ['supplierId', 'amount', 'dueAt'], refuses: canBeBorrowed },
  PAY_OUT: { takes: ['amount'], refuses: isCoveredBySurplus, byMeetingOnly: true },
  GUARANTEE: { takes: ['enterpriseId', 'supplierId', 'amount', 'part'], refuses: canBeGuaranteed },
  DISSOLVE: { takes: [], refuses: alwaysPossible, ...byMeetingAtAnyTime },
  RESOLUTION: { takes: ['text'], refuses: alwaysPossible, ...byMeetingAtAnyTime },
};

/** The refusal if this can't be decided by members or officers at present. */
export function motionRefusal(consortium: Consortium, motion: Motion, now: Instant): Refusal | undefined {
  const { subject, ...fields } = motion;
  const { takes, refuses, alsoUnregistered } = kinds[subject];
  const isComplete =
    Object.keys(fields).every((field) => takes.includes(field as Field)) &&
    takes.every((field) => fields[field] !== undefined || isOptional(subject, field));
  if (!isComplete) return refusal('WRONG_MOTION', { subject, fields: takes.join(' and ') || 'no field' });
  const isTooEarly = consortium.enterpriseId === undefined && !alsoUnregistered;
  return isTooEarly ? refusal('NOT_REGISTERED') : refuses(consortium, motion, now);
}

/** The refusal if officers can't decide this alone, with the clause that says who does. */
export function reservedRefusal(consortium: Consortium, { subject, amount }: Motion): Refusal | undefined {
  const limit = kinds[subject].byMeetingOnly ? undefined : ruleOn(consortium, 'OFFICERS_UP_TO', subject);
  const officersLimit = limit ? amountIn(limit, consortium).minor : 0;
  if (officersLimit > 0 && (amount?.minor ?? 0) <= officersLimit) return undefined;
  return refusal('RESERVED', { clause: (limit ?? neededRule(consortium, 'MAJORITY', subject)).clause });
}
