// The system posts what a joint action costs or earns to the accounts of its parties.
import { Type } from '@sinclair/typebox';
import {
  accept,
  days,
  later,
  money,
  moneySchema,
  optional,
  type Cause,
  type Instant,
  type Money,
} from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import type { AssociationRules } from '../../parties/association/rules';
import { requireExisting } from '../../framework/existing';
import { withAssociation } from '../../framework/lookups';
import { getOrThrow } from '../../framework/get-or-throw';
import { amountSchema, idSchema, instantSchema, nameSchema } from '../../framework/schemas';
import { systemCommand, type SystemCommandData } from './following';
import { whoseIn } from './account-command';
import { isJointAction } from '../chart';
import { dateField, dateOfPosting } from '../state/dates';
import { ledgerAccountSchema, type AccountEvent, type Action } from '../events';
import { itemsOfAction } from '../state/items';
import { reversalOf, postingOf } from '../rules/matching';
import {
  canBeRepeated,
  creditsOfNote,
  mostFormerDocuments,
  reductionsBy,
  reductionsOf,
  reductionsToRenew,
  reductionsToRepeat,
  reductionsToRestore,
  replacementOf,
  revisionsToTakeBack,
} from './reductions';
import {
  isOfAction,
  openAccount,
  withPosting,
  type AccountState,
  type Item,
  type Items,
  type NewItem,
  type OpenAccount,
} from '../state/account';

const obligation = {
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
  guaranteed: optional(Type.Literal(true)),
  /** What it is for, if that is no joint action. */
  purpose: optional(nameSchema),
  /** The number of the document behind it. */
  document: optional(nameSchema),
  /** The amount on that document, if it is in another currency. */
  foreignAmount: optional(moneySchema),
  /** The numbers of earlier documents that it corrects. */
  formerDocuments: optional(Type.Array(nameSchema, { maxItems: mostFormerDocuments })),
  /** An earlier obligation, or a correction of one, that is cancelled first. */
  undoes: optional(idSchema),
  /** The part of the cancelled item that is still owed. */
  leaves: optional(amountSchema),
  /**
   * Set if the amount is a change. A reduction is taken off what the party owes for the joint action, the oldest items
   * first.
   */
  corrects: optional(Type.Literal(true)),
  /** Set if the amount is the change of a bill that was computed again. What a dispute decided on it still counts. */
  revises: optional(Type.Literal(true)),
  /** For a voided document: the numbers of those that were approved beside it, and may have taken its place. */
  replacedBy: optional(Type.Array(nameSchema, { maxItems: mostFormerDocuments })),
  ...dateField,
};

type Obligation = SystemCommandData<typeof obligation>;

/**
 * If an earlier item can't be reduced by the whole amount, the rest is posted as a new item in the opposite direction.
 * So account and joint action always agree.
 */
export const PostObligation = systemCommand({
  type: 'PostObligation',
  description: 'The system records a debt from a joint action, in either direction, or corrects one.',
  fields: obligation,
  lookups: withAssociation,
  decide: (command, state, { association }: AssociationLookups) => {
    const { now, data: given, cause } = command;
    const data = withReplacement(given, state);
    const amount = data.amount ?? (isPostedAlready(state, given, cause) ? undefined : restOf(state, data));
    if (!amount) return accept(...replacementEvents(state, given));
    if (amount.minor === 0 || isPosted(state, data.itemId)) return accept();
    const events: AccountEvent[] = [];
    const names = { ...(data.document && { document: data.document }), ...(data.purpose && { purpose: data.purpose }) };
    let account = openAccount(state, { ...whoseIn(data), amount });
    /** The part of the amount that is not posted yet, in minor units. */
    let left = amount.minor;
    // Correcting several items takes several events. The first has the id of the command, and the others are numbered.
    const nextId = () => (events.length === 0 ? data.itemId : `${data.itemId}_${events.length + 1}`);
    const post = (item: NewItem, itemId = nextId()): void => {
      const posting = postingOf(account, { ...item, itemId, ...names, ...dateOfPosting(command) }, now);
      events.push({ type: 'ItemPosted', data: posting });
      account = withPosting(account, posting);
      left -= item.amount.minor;
    };
    for (const undoes of correctedBy(account, data)) {
      // A dispute may have reduced the item already. That reduction is reversed and becomes a part of this one, so that
      // the party does not get both.
      for (const relief of left < 0 ? reliefsOf(account, data, undoes) : []) {
        const back = reversalOf(account, data.itemId, relief, -left);
        post(back);
        post(reversalOf(account, data.itemId, undoes, back.amount.minor));
        left += back.amount.minor;
      }
      const opposite = reversalOf(account, data.itemId, undoes, Math.abs(left));
      // An amount can be taken off only from an item of the opposite direction.
      if (opposite.amount.minor * left > 0) post(opposite);
    }
    if (left !== 0) {
      const [billed, bill] = [left, nextId()];
      post(newDebt(data, money(billed, amount.currency), now, requireExisting(association.state).rules));
      for (const { itemId, most } of reductionsFor(account.items, billed, data))
        post(reversalOf(account, itemId, bill, most), itemId);
    }
    for (const { itemId, bill, most } of restoredBy(account.items, amount.minor, data))
      post(reversalOf(account, itemId, bill, most), itemId);
    return accept(...events);
  },
});

const isPosted = (state: AccountState, id: string): boolean => state.status === 'OPEN' && state.items.has(id);

/**
 * A new decision on a dispute finds nothing to cancel if the earlier reduction was taken back with its bill. The account
 * records the replacement, so that a corrected bill does not repeat that reduction.
 */
const replacementEvents = (state: AccountState, { undoes: itemId = '' }: Obligation): AccountEvent[] =>
  state.status === 'OPEN' && canBeRepeated(state.items, itemId)
    ? [{ type: 'ReductionReplaced', data: { ...state.whose, itemId } }]
    : [];

/** A decision on a dispute is in `decidedBy` once its outcome was posted. Then it is not posted again. */
const isPostedAlready = (state: AccountState, { undoes = '' }: Obligation, cause?: Cause): boolean =>
  state.status === 'OPEN' && state.items.get(undoes)?.decidedBy?.includes(cause?.eventId ?? '') === true;

/** A decision on a dispute also changes a bill that replaced the disputed one. */
const withReplacement = (data: Obligation, state: AccountState): Obligation =>
  state.status === 'OPEN' && data.undoes !== undefined && data.amount === undefined
    ? { ...data, undoes: replacementOf(state.items, data.undoes) }
    : data;

/** The items that are cancelled together with this one. A decision on a dispute can have several reductions. */
const cancelledBy = (items: Items, id: string): string[] => [...new Set([id, ...reductionsBy(items, id)])];

const sumOf = (amounts: readonly number[]): number => amounts.reduce((sum, amount) => sum + amount, 0);

/**
 * The amount to post if the command names none: what is left of the item that it cancels. Reductions that a dispute
 * gave are cancelled too. Otherwise a new decision on the dispute would undo them, and the party would owe them again.
 */
function restOf(state: AccountState, data: Obligation): Money | undefined {
  const { undoes = '', leaves } = data;
  if (state.status === 'ABSENT' || !state.items.has(undoes)) return undefined;
  // Only the amounts are needed, so these reversals get no id.
  const amounts = cancelledBy(state.items, undoes).map((id) => reversalOf(state, '', id).amount.minor);
  const reliefs = reliefsOf(state, data, undoes).map((id) => getOrThrow(state.items, id).left);
  const minor = sumOf(amounts) - sumOf(reliefs);
  if (minor === 0) return undefined;
  const stillOwed = leaves?.minor ?? 0;
  // Cancelling a debt never increases what the party owes.
  return money(minor < 0 ? Math.min(0, minor + stillOwed) : minor - stillOwed, state.currency);
}

/**
 * The reductions of an item by disputes. They are reversed before the rest of the item, so that nobody gets the same
 * reduction twice.
 */
const reliefsOf = ({ items }: OpenAccount, { corrects, amount, leaves }: Obligation, id: string): string[] =>
  corrects || (amount === undefined && leaves === undefined) ? reductionsOf(items, id) : [];

/** Whether an item belongs to the same part of the same joint action, and is of the same kind of cost or income. */
const isOfPart = (
  item: Pick<Item, 'action' | 'against'>,
  { action, against }: Pick<Item, 'against'> & { readonly action: Action },
) => isOfAction(item, action) && item.action?.part === action.part && item.against === against;

/** Whether a bill is the corrected one for an earlier bill: its invoice has the same number, or corrects that one. */
const isReplacedBy = (earlier: Item, data: Obligation): boolean =>
  isOfPart(earlier, data) && [data.document, ...(data.formerDocuments ?? [])].includes(earlier.document);

/** What disputes took off earlier bills and also have to take off a new bill of this amount. */
const reductionsFor = (items: Items, billed: number, data: Obligation) =>
  data.corrects && data.undoes === undefined
    ? reductionsToRepeat(items, billed, (earlier) => isReplacedBy(earlier, data))
    : [];

/** What disputes took off a bill and have to take off again, if this amount undoes a credit or a wrong bill. */
function restoredBy(items: Items, amount: number, data: Obligation) {
  const { corrects, undoes, revises, replacedBy } = data;
  if (revises) return reductionsToRenew(items, (item) => isBillOf(item, data));
  if (!corrects || undoes === undefined) return [];
  return replacedBy ? movedToReplacement(items, data) : reductionsToRestore(items, amount, undoes);
}

/** The corrected bill came before the wrong one was voided, so it gets the reductions only now. */
function movedToReplacement(items: Items, data: Obligation) {
  const { nth = Infinity } = items.get(data.undoes!) ?? {};
  const bill = itemsOfAction(items, data.action).find(
    (item) => isBillOf(item, data) && item.nth > nth && item.left > 0 && data.replacedBy!.includes(item.document!),
  );
  const reductions = bill ? reductionsToRepeat(items, bill.left, (earlier) => isReplacedBy(earlier, data)) : [];
  return reductions.map((reduction) => ({ ...reduction, bill: bill!.itemId }));
}

const isBillOf = (item: Item, of: Parameters<typeof isOfPart>[1]): boolean =>
  item.kind === 'OBLIGATION' && item.undoes === undefined && item.minor > 0 && isOfPart(item, of);

/** The earlier items that this one reduces: the named one first, then what the party owes for the same thing. */
function correctedBy({ items }: OpenAccount, { undoes, corrects, ...of }: Obligation): string[] {
  const named = undoes !== undefined && items.has(undoes) ? [undoes] : [];
  if (!corrects) return named.flatMap((id) => cancelledBy(items, id));
  const isBill = (item: Item): boolean => isBillOf(item, of);
  const revisions = of.revises ? revisionsToTakeBack(items, of.amount!.minor, isBill) : [];
  const credits = named.flatMap((id) => creditsOfNote(items, id));
  const bills = itemsOfAction(items, of.action).filter(isBill);
  return [...revisions, ...named, ...credits, ...bills.map(({ itemId }) => itemId)];
}

/**
 * What a member owes for a joint action counts for its reliability, by the association's rules at this time. `reference` has no effect any
 * more, but the event requires it.
 */
export function newDebt(
  { party, itemId, action, against, dueAt, guaranteed, foreignAmount }: Obligation,
  amount: Money,
  now: Instant,
  { graceDays, paymentDueDays, paymentReference: reference }: AssociationRules,
): NewItem {
  const counts = party.kind === 'MEMBER' && amount.minor > 0 && isJointAction(action);
  const observed = counts && { observed: { graceDays, reference } };
  const origin = { action, ...(against !== undefined && { against }), ...(guaranteed && { guaranteed }) };
  const usual = against === 'cost' && amount.minor < 0 ? later(now, days(paymentDueDays)) : now;
  return {
    itemId,
    kind: 'OBLIGATION',
    ...origin,
    amount,
    ...(foreignAmount && { foreignAmount }),
    dueAt: dueAt ?? usual,
    ...observed,
  };
}

/** Transfers an amount on the book's own account. A negative amount goes in the other direction. */
export const PostTransfer = systemCommand({
  type: 'PostTransfer',
  description:
    'The system moves an amount within the book because of a joint action: an asset’s loss of value, or an amount from or into the reserve.',
  fields: {
    itemId: idSchema,
    amount: moneySchema,
    against: ledgerAccountSchema,
    to: ledgerAccountSchema,
    undoes: optional(idSchema),
    ...dateField,
  },
  lookups: () => ({}),
  decide: (command, state) => {
    const { now, data } = command;
    const { party: _, book: __, ...transfer } = { ...data, ...dateOfPosting(command) };
    if (transfer.amount.minor === 0 || isPosted(state, transfer.itemId)) return accept();
    const account = openAccount(state, { ...whoseIn(data), amount: transfer.amount });
    return accept({ type: 'ItemPosted', data: postingOf(account, { kind: 'TRANSFER', ...transfer }, now) });
  },
});
