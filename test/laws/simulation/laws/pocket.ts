// Law 1, the law of the pocket. The results show each member what it paid or received in a joint action. Those figures
// must agree with its account and its invoices. The "cost alone" is what the member would have paid by itself, and the
// "cost together" is what it paid in the joint action.
import { partition, sumBy, uniq, uniqBy } from 'es-toolkit';
import { isJointAction } from '@jointly/domain';
import type { ResultLine } from '@jointly/indicators';
import { sumMinor, type ActionRef } from '@jointly/kernel';
import { sumChargedItems, listInvoices, listItems, sumPayable, type AccountItem } from '../books';
import { addUpResultLines } from '../figures';
import { members } from '../founding';
import { purchaseOf } from '../moves/purchase-settling';
import type { Play } from '../play';
import { checkAssociation } from './association-pocket';
import { requireSame, requireThat, type Law } from './law';

/** One member in one joint action. `lines` are its results, and `items` and `invoices` are what the books have. */
interface Pocket {
  readonly name: string;
  readonly member: string;
  readonly action: ActionRef;
  readonly lines: readonly ResultLine[];
  readonly items: readonly AccountItem[];
  /** What is left of a prepayment. Exception: it stays on the account for later invoices, and is no cost yet. */
  readonly prepaid: number;
  readonly invoices: ReturnType<typeof listInvoices>;
}

export const pocket: Law = {
  title: 'Law 1, pocket',
  async check({ play, figures }) {
    const allLines = await figures.results.lines();
    const debts = listItems(play.world).filter(({ kind, undoes }) => kind === 'OBLIGATION' && undoes === undefined);
    const actions = [...allLines, ...debts].flatMap(({ action }) => (action && isJointAction(action) ? action : []));
    for (const action of uniqBy(actions, ({ id }) => id)) {
      const lines = allLines.filter((line) => line.action.id === action.id);
      const items = debts.filter((item) => item.action?.id === action.id);
      const invoices = listInvoices(play.world, action.id);
      checkAssociation(play, action, lines, items);
      for (const member of members)
        checkMember(play, {
          name: `${member} in ${action.id}`,
          member,
          action,
          lines: lines.filter(({ enterprise }) => enterprise === member),
          items: items.filter((item) => item.whose.party.id === member && !isLoan(item)),
          prepaid: action.kind === 'bulkPurchase' ? purchaseOf(play, action.id).prepayments.get(member, 0) : 0,
          invoices: invoices.filter(({ enterpriseId }) => enterpriseId === member),
        });
    }
  },
};

/** Exception: a called guarantee and an advance on a grant are loans, so they are no cost and no income. */
const isLoan = ({ action, against }: AccountItem): boolean =>
  /^(guarantee|funding)_/.test(action?.part ?? '') && against !== 'capital';

function checkMember(play: Play, memberPocket: Pocket): void {
  const { membersSaved, gained, costAlone, incomeTogether } = addUpResultLines(memberPocket.lines);
  const saved = membersSaved.minor - gained.minor;
  requireThat(saved <= costAlone.minor, `${memberPocket.name} saved ${saved} on what costs ${costAlone.minor} alone.`);
  requireThat(gained.minor <= incomeTogether.minor, `${memberPocket.name} gained more than its proceeds.`);
  checkAccount(memberPocket);
  if (memberPocket.action.kind === 'jointSale') checkProceeds(memberPocket);
  else if (memberPocket.action.kind === 'sharedAsset') checkUses(play, memberPocket);
  else checkCost(play, memberPocket);
}

function checkAccount({ name, action, lines, items, invoices, prepaid }: Pocket): void {
  const { account } = addUpResultLines(lines);
  if (!account) throw new Error('The row has no account.');
  const { billed, invested, earned, dividends, unpaid, writtenOff } = account;
  const bills = items.filter(({ minor }) => minor > 0);
  const net = billed.minor + invested.minor - earned.minor - dividends.minor;
  requireSame(
    `The account of ${name}`,
    { net, unpaid: unpaid.minor, writtenOff: writtenOff.minor },
    {
      net: sumChargedItems(items),
      unpaid: sumBy(bills, ({ open }) => open),
      writtenOff: sumBy(bills, ({ lost }) => lost),
    },
  );
  // Exception: a machine's fees and runs have no invoice.
  if (invoices.length > 0 && action.kind !== 'sharedAsset')
    requireSame(
      `The invoices of ${name}`,
      { billed: billed.minor - prepaid },
      { billed: sumBy(invoices, ({ total }) => total.minor) },
    );
}

function checkProceeds({ name, lines, items }: Pocket): void {
  const { incomeAlone, incomeTogether } = addUpResultLines(lines);
  // Exception: an overpayment that the member keeps only by a write-off is no income from the sale.
  const forgiven = sumBy(items, ({ minor, lost }) => (minor > 0 ? lost : 0));
  if (incomeAlone.minor !== 0 || incomeTogether.minor !== 0)
    requireSame(
      `The proceeds of ${name}`,
      { received: incomeTogether.minor },
      { received: -sumPayable(items) - forgiven },
    );
}

/**
 * Checks the uses of a machine. A use has a bill of its own, or is on a monthly invoice. The uses on monthly invoices
 * are compared as a sum, once all of them are invoiced.
 */
function checkUses(play: Play, memberPocket: Pocket): void {
  const uses = memberPocket.lines.filter(({ comparison }) => comparison);
  const billsFor = (parts: readonly unknown[]) =>
    memberPocket.items.filter(({ action, against }) => parts.includes(action?.part) && against !== 'income');
  const events = play.world.log.filter(
    ({ data }) => data['assetId'] === memberPocket.action.id && data['enterpriseId'] === memberPocket.member,
  );
  const monthly = events
    .filter(({ type, data }) => type === 'UsageBilled' && 'invoiceAt' in data)
    .map(({ data }) => data);
  const bookings = uniq(monthly.map((data) => data['bookingId']));
  const [onInvoices, billedSingly] = partition(uses, ({ action }) => bookings.includes(action.part));
  for (const use of billedSingly)
    checkCost(play, { ...memberPocket, lines: [use], items: billsFor([use.action.part]), invoices: [] });
  const awaitsInvoice = monthly.some((data) => (data['invoiceAt'] as string) > play.now);
  if (onInvoices.length < bookings.length || awaitsInvoice) return;
  const shownCost = sumBy(onInvoices, ({ comparison }) => comparison?.together ?? 0);
  const paid = sumPayable(billsFor([...bookings, ...memberPocket.invoices.map(({ billingId }) => billingId)]));
  requireThat(
    Math.abs(shownCost - paid) <= bookings.length,
    `${memberPocket.name} is told ${shownCost} for monthly invoices of ${paid}.`,
  );
}

/**
 * Checks that the cost together is what the member pays. If the bill has tax, deposits or lines without a price alone,
 * the cost only has to lie between two bounds.
 */
function checkCost(play: Play, { name, action, lines, items, invoices, prepaid }: Pocket): void {
  const { costAlone, costTogether } = addUpResultLines(lines);
  if (costAlone.minor === 0 && costTogether.minor === 0) return;
  const billed = invoices.flatMap((invoice) => invoice.lines);
  const tax = sumBy(invoices, ({ total }) => total.minor) - sumMinor(billed);
  const isTaxed = billed.some(({ taxRate }) => taxRate !== undefined);
  requireThat(!isTaxed || billed.every(({ taxRate }) => taxRate), `${name} has a line that leaves the tax as it was.`);
  // Salt and a round's own articles have no price alone, so they are not compared.
  const hasUncomparedLines =
    play.ids(action.id, 'line').includes('Posters') ||
    billed.some(({ kind, code }) => kind === 'DEPOSIT' || code === 'SALT' || code?.startsWith('+'));
  // Exception: returned empties pay a part of the bill in kind.
  if (billed.some(({ kind }) => kind === 'EMPTIES')) return;
  const paid = sumPayable(items);
  // A write-off or a decision takes off a part of the tax too.
  const isWhole = paid === sumChargedItems(items) && !billed.some(({ kind }) => kind === 'DECISION');
  const upperBound = isWhole ? paid - tax : paid;
  const supplierTax = sumMinor(billed.filter(({ kind }) => kind === 'SUPPLIER_TAX'));
  const lowerBound = hasUncomparedLines ? 0 : paid - tax - Math.max(0, supplierTax) - prepaid;
  const rounding = tax === 0 ? 0 : invoices.length;
  const fits = costTogether.minor >= lowerBound - rounding && costTogether.minor <= upperBound + rounding;
  requireThat(fits, `${name} is told a cost of ${costTogether.minor}, but pays ${paid} with a tax of ${tax}.`);
}
