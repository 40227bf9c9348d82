// The exceptions of law 4: what really happened while a wrong figure stood, and what no correction can undo.
// The patterns match the names that `readAllFigures` gives to figures.
import { differenceBy, sumBy, xorBy } from 'es-toolkit';
import { bookOf, type AccountEvent, type BulkPurchaseEvent } from '@jointly/domain';
import { indexBy, systemActor, type RecordedEvent } from '@jointly/kernel';
import { isMembersBill, listItems, type AccountItem } from '../books';
import type { Erring } from '../mistakes/erring';
import type { Play } from '../play';
import { listDiaries } from './late/diary';
import { wasPutOffByCorrection } from './late/kept';
import { listShownDebts } from './late/shown-debt';

const matchReliability = (member: string) => new RegExp(`^${member} reliability$`);

/** Matches the counts of a member's commitments in the joint action of this bill, and the reliability that follows. */
const matchCounts = ({ whose: { party }, action }: AccountItem, names: string): RegExp[] => [
  new RegExp(`^${action?.id} ${party.id} (\\S+ )?(${names})$`),
  matchReliability(party.id),
];
const matchCommitments = (bill: AccountItem): RegExp[] => matchCounts(bill, 'due|kept');

/** Matches what a member has not paid in one joint action, or of its dues. Its total is still compared. */
/** Law 3 names a figure with its day, and dues by their batch. Law 4 does neither. */
const matchUnpaid = (member: string, actionId?: string) =>
  new RegExp(`^(${actionId}${actionId?.startsWith('batch_') ? '|dues' : ''}) ${member} (\\S+ )?unpaid$`);

const listStandingBills = ({ world }: Play) => listItems(world).filter((item) => isMembersBill(item) && item.left > 0);

const isForSame = (bill: AccountItem, otherBill: AccountItem): boolean =>
  bill.whose.party.id === otherBill.whose.party.id && bill.action?.id === otherBill.action?.id;

/**
 * Exception: a member has its time to pay what only the correction shows. Reliability weighs a new bill by its later
 * due day. A bill that the mistake hid shortly before its due day gets a week, which law 16 checks.
 */
const exemptTimeToPay = (mended: Play, plain: Play): RegExp[] => [
  ...exemptLaterDueDates(mended, plain),
  ...exemptHiddenBills(listDebtsWithBill(mended), listDebtsWithBill(plain)),
];

const listDebtsWithBill = ({ world }: Play) =>
  listDiaries(world)
    .flatMap((diary) => listShownDebts(diary, world.timeZone))
    .map((debt) => ({ debt, bill: { ...debt.bills[0]!, whose: debt.today.account.whose } }));
type Debts = ReturnType<typeof listDebtsWithBill>;

/** Lists the bills that were put off or reopened, unless their whole amount had been overdue before. */
const listHiddenBills = (debts: Debts) =>
  debts.flatMap(({ debt, bill }) =>
    wasPutOffByCorrection(debt)
      ? { debt, bill, key: `${bill.itemId} put off` }
      : debt
          .listReopenings()
          .flatMap(({ at }) => (debt.wasAllOverdueBefore(at) ? [] : { debt, bill, key: `${bill.itemId} ${at}` })),
  );

/**
 * The week matters only for a bill that is late or written off without the mistake. If the member has missed no deadline
 * with it, that bill may count neither way. The number of kept commitments never differs.
 */
function exemptHiddenBills(mended: Debts, plain: Debts): RegExp[] {
  const broken = plain.filter(
    ({ debt }) => debt.listMissedDeadlines().length > 0 || debt.bills.some(({ lost }) => lost > 0),
  );
  return differenceBy(listHiddenBills(mended), listHiddenBills(plain), ({ key }) => key)
    .filter(({ bill }) => broken.some((right) => isForSame(bill, right.bill)))
    .flatMap(({ debt, bill }) =>
      debt.listMissedDeadlines().length > 0 ? matchReliability(bill.whose.party.id) : matchCounts(bill, 'due'),
    );
}

function exemptLaterDueDates(mended: Play, plain: Play): RegExp[] {
  const rightBills = listStandingBills(plain);
  const dueDateOf = ({ dues }: AccountItem) => dues[0]?.dueAt;
  const isPaidIncrease = (bill: AccountItem) => (bill.debtId ?? bill.itemId) !== bill.itemId && bill.open === 0;
  return listStandingBills(mended)
    .filter((bill) => !rightBills.some((right) => isForSame(bill, right) && dueDateOf(right) === dueDateOf(bill)))
    .filter((bill) => !isPaidIncrease(bill))
    .map(({ whose }) => matchReliability(whose.party.id));
}

/** Lists the bills of a sort of which a member has another amount in a joint action than without the mistake. */
function listDifferingBills(mended: Play, plain: Play, isOfSort: (bill: AccountItem) => boolean): AccountItem[] {
  const mendedBills = listStandingBills(mended).filter(isOfSort);
  const rightBills = listStandingBills(plain).filter(isOfSort);
  const sumAlike = (bill: AccountItem, bills: readonly AccountItem[]) =>
    sumBy(bills, (otherBill) => (isForSame(bill, otherBill) ? otherBill.left : 0));
  return [...mendedBills, ...rightBills].filter((bill) => sumAlike(bill, mendedBills) !== sumAlike(bill, rightBills));
}

/** Exception: nobody prepays after the delivery. So a prepayment that was returned, or asked of another member, is gone. */
const exemptPrepayments = (mended: Play, plain: Play): RegExp[] =>
  listDifferingBills(mended, plain, ({ itemId, debtId = itemId }) => debtId.startsWith('prepayment_')).flatMap(
    matchCommitments,
  );

/** Exception: a member that got too much from a sale has to pay it back, which is a commitment. */
const exemptRepayments = (mended: Play, plain: Play): RegExp[] =>
  listDifferingBills(mended, plain, ({ action }) => action?.kind === 'jointSale').flatMap(matchCommitments);

/** Lists when and by how much a credit from one joint action has settled a member's bill from another. */
function listSetOffs({ world }: Play) {
  const bills = indexBy(listItems(world).filter(isMembersBill), 'itemId');
  return (world.log as RecordedEvent<AccountEvent>[]).flatMap(({ type, data, recordedAt }) => {
    if (type !== 'ItemPosted' || data.kind !== 'OBLIGATION') return [];
    return data.matches.flatMap(({ debit, minor }) => {
      const bill = bills.get(debit);
      if (!bill || bill.action?.id === data.action?.id) return [];
      return { bill, creditFrom: data.action, key: `${debit} ${minor} ${recordedAt}` };
    });
  });
}

/** Exception: credit pays a member's other bills on the day on which it is given, even if it comes late or by mistake. */
export const exemptSetOffs = (mended: Play, plain: Play): RegExp[] =>
  xorBy(listSetOffs(mended), listSetOffs(plain), ({ key }) => key).flatMap(({ bill, creditFrom }) => [
    ...matchCommitments(bill),
    matchUnpaid(bill.whose.party.id, bill.action?.id),
    matchUnpaid(bill.whose.party.id, creditFrom?.id),
  ]);

/** Lists the purchases whose cost above members' maximum prices an officer has decided on, with that cost. */
const listAbsorbedCosts = ({ world }: Play) =>
  (world.log as RecordedEvent<BulkPurchaseEvent>[]).flatMap(({ type, data, metadata }) =>
    type === 'CostsAllocated' && metadata.actor !== systemActor ? data : [],
  );

/** Exception: only an officer lets the reserve pay a purchase's loss, and decides that on the amount of that day. */
const exemptCoverOfLosses = (mended: Play, plain: Play): RegExp[] =>
  xorBy(
    listAbsorbedCosts(mended),
    listAbsorbedCosts(plain),
    (cost) => `${cost.purchaseId} ${cost.borneByAssociation.minor}`,
  ).map(({ purchaseId }) => new RegExp(`^${bookOf(purchaseId)} (reserve|loss) balance$`));

/** Lists patterns for the names of the figures that may differ. A mistake that is mended at once has none. */
export function listLastingEffects(erring: Erring, mended: Play, plain: Play): RegExp[] {
  if (erring.variant !== 'mended late') return [];
  const exceptions = [exemptTimeToPay, exemptPrepayments, exemptRepayments, exemptSetOffs, exemptCoverOfLosses];
  return exceptions.flatMap((exempt) => exempt(mended, plain));
}
