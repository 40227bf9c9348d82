// What a joint action asks an account to post, and the debt that results.
import { daysAfter, ifSet, optional, moneySchema, instantSchema, type Money, type Instant } from '@jointly/kernel';
import {
  idSchema,
  listSchema,
  nameSchema,
  amountSchema,
  optionalFlag,
  positiveIntegerSchema,
  type FieldValues,
} from '../../framework/schemas';
import type { AssociationRules } from '../../party-states/association/rules';
import { isJointAction, isOfRecord } from '../chart';
import type { NewItem } from '../events';
import { earnedField } from '../events/redating';
import { ledgerAccountSchema, mostFormerDocuments, type Party, type Action } from '../events/schemas';
import { dateField } from '../state/dates';

export const obligationFields = {
  itemId: idSchema,
  /**
   * Positive if the party owes it, negative if it is owed to the party. If absent, the whole earlier item is cancelled.
   */
  amount: optional(moneySchema),
  /** The kind of item, such as income or a cost; absent for costs that members share. */
  against: optional(ledgerAccountSchema),
  /** Absent if it is due at once or, for a cost, after the usual payment period. */
  dueAt: optional(instantSchema),
  /** Set if a guarantor pays for the party. */
  guaranteed: optionalFlag(),
  /** The part of the amount for goods that the member took without having agreed to them, in minor units. */
  unsigned: optional(positiveIntegerSchema),
  /** What it is for, if that is no joint action. */
  purpose: optional(nameSchema),
  /** The number of the document behind it. */
  document: optional(nameSchema),
  /** The amount on that document, if it is in another currency. */
  foreignAmount: optional(moneySchema),
  /** The numbers of earlier documents that it corrects. */
  formerDocuments: optional(listSchema(nameSchema, mostFormerDocuments)),
  /** An earlier obligation, or a correction of one, that is cancelled first. */
  undoes: optional(idSchema),
  /** Set if `undoes` is a credit that stands once any of it was paid out. The amount is then a new debt. */
  keepsPayout: optionalFlag(),
  /** A line of a batch that was cancelled just before. The new item keeps its due date, and what had settled it. */
  replaces: optional(idSchema),
  /** Set if the item that `replaces` a line has its own due date. */
  isDueAnew: optionalFlag(),
  /** Set if the cancelled item was a mistake. The cancellation then gets the accounting date of that item. */
  isVoid: optionalFlag(),
  /** The part of the cancelled item that is still owed. */
  leaves: optional(amountSchema),
  /** For the decision on a dispute: the amount of the debt when it was disputed. */
  disputed: optional(moneySchema),
  /**
   * Set if the amount changes earlier bills. A decrease is taken off what the party owes for the joint action. An
   * increase first bills again what was taken back before, with its old due date.
   */
  corrects: optionalFlag(),
  /** Set if the amount is the change of a bill that was computed again. What a dispute decided on it still counts. */
  revises: optionalFlag(),
  /**
   * For a voided or credited document: the numbers of those that were approved beside it, and may have taken its place.
   */
  replacedBy: optional(listSchema(nameSchema, mostFormerDocuments)),
  ...dateField,
  ...earnedField,
};

export type Obligation = FieldValues<typeof obligationFields> & {
  readonly party: Party;
  readonly book?: string;
  readonly action: Action;
};

/**
 * Builds the item for a new debt in either direction. What a member owes for a joint action counts for its reliability.
 * Such an item gets `observed`, which fixes the days of grace that the association's rules give at this time.
 */
export function newDebt(
  { party, itemId, action, against, dueAt, guaranteed, foreignAmount, unsigned, keepsPayout }: Obligation,
  amount: Money,
  now: Instant,
  { graceDays, paymentDueDays, paymentReference: reference }: AssociationRules,
): NewItem {
  const wasPromised = isJointAction(action) && !isOfRecord({ action });
  const countsForReliability = party.kind === 'MEMBER' && amount.minor > 0 && wasPromised;
  // The present formula of reliability does not use `reference`, but the event requires it.
  const observedField = countsForReliability && { observed: { graceDays, reference, ...ifSet({ unsigned }) } };
  const isCostToPay = against === 'cost' && amount.minor < 0;
  // A member gets the usual time to return an advance that it was paid by mistake.
  const usualDueAt = isCostToPay || keepsPayout ? daysAfter(now, paymentDueDays) : now;
  return {
    itemId,
    kind: 'OBLIGATION',
    action,
    ...ifSet({ against, guaranteed }),
    amount,
    ...ifSet({ foreignAmount }),
    dueAt: dueAt ?? usualDueAt,
    ...observedField,
  };
}
