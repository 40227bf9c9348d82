// States the facts from which the results of joint actions are computed. An `item` fact is a member's bill or credit,
// under a heading such as "billed" or "earned". A `borne` fact is a cost that the association bears itself.
// An item's `left` is the part that was not reversed, `open` the unsettled part, and `lost` the part that was written
// off. `against` is the ledger account on the other side of the item.
import { isRecorded, kindOfAction } from '@jointly/indicators';
import {
  ifSet,
  sumMinor,
  type AccountHeading,
  type EnterpriseId,
  type Instant,
  type ResultFact,
} from '@jointly/kernel';
import type { ResultTable } from '../framework/fact-table';
import { getOrThrow } from '../framework/get-or-throw';
import { duesKind, incomeAccount, isJointAction, isOfRecord, isOutlay } from './chart';
import type { AccountEvent, Action, RecordedAccountEvent, EntryLine } from './events';
import { findItem, type AccountState, type Item, type OpenAccount } from './state/account';
import { getAccountingDate } from './state/dates';
import { findDecisionId, isChangeByDispute, ownersPartId } from './state/item-ids';
import { signedAmountLeft } from './state/items';
import { findReopenedShare } from './state/reopened-share';

type ChangeOfItems = RecordedAccountEvent<'ItemPosted' | 'ItemRejected' | 'AdvancesFreed' | 'ItemDisputed'>;

export const accountResults: ResultTable<AccountState, AccountEvent> = {
  ItemPosted: (before, event, account) => [...changedItemFacts(before, event, account), ...postingFacts(event)],
  ItemRejected: changedItemFacts,
  AdvancesFreed: changedItemFacts,
  ItemDisputed: changedItemFacts,
  // A new date takes two events: OFF reverses the entry on the wrong day, and ON repeats it on the right one.
  ItemRedated: (_before, { data }, account) => (data.step === 'ON' ? redatedItemFacts(account, data) : []),
};

function redatedItemFacts(account: OpenAccount, data: RecordedAccountEvent<'ItemRedated'>['data']): ResultFact[] {
  const { itemId, action, lines, datedAt } = data;
  const item = getOrThrow(account.items, itemId);
  if (item.kind === 'TRANSFER') return transferFacts(action, itemId, lines, datedAt);
  if (item.undoes !== undefined) return [];
  return [...memberItemFacts(account, item, datedAt), ...associationCostFacts(undefined, item, datedAt)];
}

/**
 * States the facts of each item that an event changed (`standing`). A reversal has no facts of its own. It changes the
 * facts of its original item, so it counts on the day of that item.
 */
function changedItemFacts(
  before: AccountState,
  { data, occurredAt }: ChangeOfItems,
  account: OpenAccount,
): ResultFact[] {
  return data.standing.flatMap(({ itemId }) => {
    const item = getOrThrow(account.items, itemId);
    if (item.undoes !== undefined) return [];
    const at = item.datedAt ?? occurredAt;
    return [
      ...memberItemFacts(account, item, at),
      ...reopenedShareFacts(account, item, at),
      ...buyerFacts(account, item),
      ...lostGrantFacts(account, item),
      ...associationCostFacts(findItem(before, itemId), item, at),
    ];
  });
}

function memberItemFacts({ whose: { party } }: OpenAccount, item: Item, at: Instant): ResultFact[] {
  if (party.kind !== 'MEMBER' || item.kind !== 'OBLIGATION') return [];
  const heading = findHeading(item);
  if (!heading) return [];
  const { itemId: id, action = { kind: duesKind, id: duesKind }, against } = item;
  const sign = Math.sign(item.minor);
  const amounts = { minor: sign * item.left, open: sign * item.open, lost: sign * item.lost };
  // Other items of capital pay shares back.
  const isContribution = against === 'capital' && (isOfFunding(action) || id.startsWith('charge_'));
  return [{ fact: 'item', action, enterprise: party.id as EnterpriseId, id, heading, ...amounts, at, isContribution }];
}

function reopenedShareFacts(account: OpenAccount, item: Item, at: Instant): ResultFact[] {
  const { party } = account.whose;
  if (party.kind !== 'MEMBER' || item.kind !== 'OBLIGATION' || !item.action || !isOfRecord(item)) return [];
  const action = { kind: item.action.kind, id: item.action.id };
  const share = findReopenedShare(account, action);
  return share ? [{ fact: 'reopened', action, enterprise: party.id as EnterpriseId, ...share, at }] : [];
}

/** In a sale that is run step by step, the buyer's bills are those for a lot. */
function buyerFacts({ whose: { party } }: OpenAccount, item: Item): ResultFact[] {
  const { itemId: id, kind, action, minor, open, lost } = item;
  if (party.kind !== 'SUPPLIER' || kind !== 'OBLIGATION' || minor <= 0 || !action) return [];
  const isForGoods = kindOfAction(action) === 'JOINT_SALE' && (isRecorded(action) || action.part !== undefined);
  return isForGoods ? [{ fact: 'owedByBuyer', action, id, open, lost }] : [];
}

/** A recorded fair's grant is owed on the book's own account. The record states it, and a write-off lowers it. */
function lostGrantFacts(
  { whose: { party } }: OpenAccount,
  { itemId: id, kind, action, minor, lost }: Item,
): ResultFact[] {
  if (party.kind !== 'BOOK' || kind !== 'OBLIGATION' || !action || action.part) return [];
  const isGrant = isRecorded(action) && kindOfAction(action) === 'CAMPAIGN';
  return isGrant ? [{ fact: 'granted', action, id, minor: 0 - Math.sign(minor) * lost }] : [];
}

const isOfFunding = ({ part = '' }: Action): boolean => part.startsWith('funding_');

const duesAccounts = [incomeAccount('DUES'), incomeAccount('JOINING_FEES')];

/**
 * Whether an item passes on the founders' capital, which the association held until their consortium was registered.
 * Such an item is no investment.
 */
const isHeldCapital = (itemId: string): boolean => itemId.startsWith('held_') || itemId.endsWith('_held');

/**
 * Finds the heading under which a member's item counts. Outlays, loans, guarantees, grants and their advances, and
 * other debts outside joint actions have none.
 */
function findHeading({ itemId, action, against = '' }: Item): AccountHeading | undefined {
  if (duesAccounts.includes(against) || action?.kind === duesKind) return 'dues';
  if (!action || !isJointAction(action) || isHeldCapital(itemId) || isOutlay({ action })) return undefined;
  if (against === 'surplus') return 'dividends';
  if (against === 'capital') return action.kind === 'campaign' ? 'billed' : 'invested';
  if (action.kind === 'consortium' || isOfFunding(action)) return undefined;
  const ownersPartSuffix = ownersPartId('');
  const isIncomeOfAssetOwner = itemId.includes(ownersPartSuffix);
  return kindOfAction(action) === 'JOINT_SALE' || isIncomeOfAssetOwner ? 'earned' : 'billed';
}

/**
 * Whether the action's costs can lower savings. What a consortium itself spends changes only the value of its shares.
 */
const canLowerSavings = (action: Action | undefined): action is Action =>
  action !== undefined && isJointAction(action) && action.kind !== 'consortium';

/**
 * Calculates what an item costs the association: what was written off, plus its own costs, less its own income.
 * Contributions and grants count as income only for a campaign, which spends them. For a machine, they are kept.
 */
function calculateAssociationCost(item: Item): number {
  const accountsOfAssociation = [
    'cost',
    'use',
    'income',
    ...(item.action?.kind === 'campaign' ? ['capital', 'grant'] : []),
  ];
  const concernsAssociation = item.kind === 'OBLIGATION' && accountsOfAssociation.includes(item.against ?? '');
  const writtenOff = Math.sign(item.minor) * item.lost;
  // The association's income is above zero here, and its costs are below zero.
  const ownIncome = concernsAssociation ? signedAmountLeft(item) : 0;
  return writtenOff - ownIncome;
}

/**
 * States what the item costs the association, if the event has changed that amount. A grant, the sale of a machine and
 * a machine's upkeep also get a fact of their own. Income is a negative cost, so the first two turn its sign.
 */
function associationCostFacts(itemBefore: Item | undefined, item: Item, at: Instant): ResultFact[] {
  const { itemId: id, action, against } = item;
  const minor = calculateAssociationCost(item);
  if (!canLowerSavings(action)) return [];
  const costBefore = itemBefore ? calculateAssociationCost(itemBefore) : 0;
  if (minor === costBefore) return [];
  const amount = { action, id, minor, at };
  const borneFact: ResultFact = { fact: 'borne', ...amount, ...financingField(action, against) };
  if (against === 'grant') return [borneFact, { fact: 'granted', action, id, minor: -minor }];
  // A booking or a run is a `part` of its machine.
  const isOfMachineItself = action.kind === 'sharedAsset' && !action.part;
  if (isOfMachineItself && against === 'income') return [borneFact, { fact: 'sold', ...amount, minor: -minor }];
  if (isOfMachineItself && against === 'cost')
    return [borneFact, { fact: 'upkeep', ...amount, dueAt: item.dues[0]?.dueAt ?? at }];
  return [borneFact];
}

/**
 * Marks what changes a machine's capital, a shared surplus, or the loan of somebody who advances a grant. A machine's
 * price that is written off is a gift, and so is capital too.
 */
function financingField(action: Action, against = '') {
  const isCapital = ['capital', 'grant', 'asset'].includes(against);
  // A campaign spends its capital, so that is no financing.
  const isFinancing = isCapital ? action.kind !== 'campaign' : against === 'surplus' || isOfFunding(action);
  return isFinancing && { isFinancing: true as const };
}

/**
 * States the facts of the posting itself: a change of a member's bill by a dispute, a machine's wear, or a transfer to
 * or from the reserve. Such a transfer is a fee or a cost that the association bears, unless it puts a surplus aside.
 */
function postingFacts(event: RecordedAccountEvent<'ItemPosted'>): ResultFact[] {
  const { itemId: id, kind, party, action, amount, against, to, lines, undoes = '' } = event.data;
  if (!canLowerSavings(action)) return [];
  if (party.kind === 'MEMBER' && isChangeByDispute(event.data) && !isOutlay(event.data)) {
    const change = { id, minor: amount.minor, ...ifSet({ decision: findDecisionId(undoes) ?? findDecisionId(id) }) };
    return [{ fact: 'disputed', action, enterprise: party.id as EnterpriseId, ...change }];
  }
  if (kind !== 'TRANSFER' || [against, to].includes('surplus')) return [];
  // A reduction costs the association the same, whether it is a loss or lowers the income.
  if (against === 'loss' && (to === 'income' || to === 'use')) return [];
  const at = getAccountingDate(event);
  const isWear = against === 'asset' && (to === 'cost' || to === 'grant');
  if (isWear) return [{ fact: 'worn', action, id, minor: amount.minor, at, isGranted: to === 'grant' }];
  return transferFacts(action, id, lines, at);
}

function transferFacts(action: Action, id: string, lines: readonly EntryLine[], at: Instant): ResultFact[] {
  // A machine's bills and costs are posted with their tax, which a transfer then takes out of its income or costs.
  const movesTax = lines.some(({ account }) => account === 'tax');
  const isOwn = ({ account }: EntryLine) =>
    ['reserve', 'loss'].includes(account) || (movesTax && /^(use|income|cost)\b/.test(account));
  const minor = sumMinor(lines.filter(isOwn));
  return minor === 0 ? [] : [{ fact: 'borne', action, id, minor, at, ...financingField(action) }];
}
