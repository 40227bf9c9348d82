// What the results say that a member paid agrees with its account and its invoices.
import { clamp, sumBy } from 'es-toolkit';
import { calculateNetHire, fundingStream, type Funding, type FundingHistory } from '@jointly/domain';
import { testAssociation } from '@jointly/domain/testing';
import { sumAmounts, type ActionRef } from '@jointly/kernel';
import { sumChargedItems, sumPayable } from '../../books';
import { addUpResultLines } from '../../figures';
import { assetOf } from '../../moves/machine-bookings';
import { requireSame, requireThat } from '../law';
import { isRent, sumAmount, sumTransfers, type MemberPocket, type Pocket } from './pocket';

const isStake = ({ action }: { action?: ActionRef }): boolean =>
  action?.kind === 'sharedAsset' && action.part?.startsWith('funding_') === true;

export function checkMember(pocket: MemberPocket, whole: Pocket): void {
  checkAccount(pocket);
  checkPaid(pocket);
  if (pocket.action.kind === 'sharedAsset') checkStakes(pocket, whole);
}

function checkAccount(pocket: MemberPocket): void {
  const { name, action, lines, debts, invoices, prepaid, paidOutside } = pocket;
  const { account } = addUpResultLines(lines);
  if (!account) throw new Error('The row has no account.');
  const { billed, invested, earned, dividends, unpaid, writtenOff } = account;
  const net = billed.minor + invested.minor - earned.minor - dividends.minor;
  requireSame(
    `The account of ${name}`,
    {
      net,
      unpaid: unpaid.minor,
      writtenOff: writtenOff.minor,
      paidOutside: account.paidOutside.minor - account.earnedOutside.minor,
    },
    {
      net: sumChargedItems(debts),
      unpaid: findOwed(pocket, 'open', unpaid.minor),
      writtenOff: findOwed(pocket, 'lost', writtenOff.minor),
      paidOutside,
    },
  );
  if (action.kind !== 'bulkPurchase' && action.kind !== 'orderRound') return;
  const invoiced = sumBy(invoices, ({ total }) => total.minor);
  if (invoices.length > 0)
    requireSame(`The invoices of ${name}`, { billed: billed.minor - prepaid }, { billed: invoiced });
}

/**
 * Adds up what is open or written off of a member's bills. A bill that takes a wrong outlay back may ask for a part of
 * the share or for a refund, so any part of it may be shown. Laws 3 and 4 check which part.
 */
function findOwed({ debts, outlays }: MemberPocket, amount: 'open' | 'lost', shown: number): number {
  const sumBills = (items: typeof debts) => sumBy(items, (item) => (item.minor > 0 ? item[amount] : 0));
  return clamp(shown, sumBills(debts), sumBills(debts) + sumBills(outlays));
}

/** Everything that a member pays or gets is a cost, a proceed, or uncompared. */
function checkPaid(pocket: MemberPocket): void {
  const { name, counts, lines, debts, uninvoiced, prepaid, forgivenPrepayment, paidOutside } = pocket;
  const { costTogether, incomeTogether, uncompared } = addUpResultLines(lines.filter((line) => !isStake(line)));
  const bills = debts.filter((debt) => !isStake(debt) && !isRent(debt));
  // Tax counts once it is on an invoice.
  const toCome = sumBy(
    uninvoiced,
    (use) => calculateNetHire(use) - (use.replaces ? calculateNetHire(use.replaces) : 0),
  );
  const paid = counts ? sumPayable(bills) + paidOutside + toCome - (prepaid - forgivenPrepayment) : 0;
  requireSame(`The costs of ${name}`, { paid: costTogether.minor - incomeTogether.minor + uncompared.minor }, { paid });
}

/**
 * Finds the share of a funding that is used up, if its purpose is plain: it is the only one before the machine went into
 * service, or the only one after that one had paid the whole price.
 */
function findUsedShare(funding: Funding, raised: readonly Funding[], whole: Pocket): number | undefined {
  const { acquisition, commissionedAt = 'never' } = assetOf(whole.play, whole.action.id);
  const [first, second, third] = raised;
  if (!first || !acquisition || third || first.outcome !== 'REACHED' || first.openedAt >= commissionedAt)
    return undefined;
  // No funding pays for a machine that the group owned already.
  const price = acquisition.isAlreadyOwned ? 0 : acquisition.price.minor;
  const isPricePaid = sumRaised(first) >= price + (acquisition.granted?.minor ?? 0);
  if (second && (second.openedAt < commissionedAt || !isPricePaid)) return undefined;
  if (funding === second) {
    const costs = whole.debts.filter(({ against, dues }) => against === 'cost' && dues[0]!.dueAt >= funding.openedAt);
    return -sumPayable(costs) / Math.max(1, sumRaised(funding));
  }
  const proceeds = sumPayable(whole.debts.filter((debt) => debt.against === 'income' && !debt.action?.part));
  return (sumTransfers(whole, 'asset', 'cost') - proceeds) / Math.max(1, sumCalled(funding), price);
}

const sumCalled = ({ contributions }: Funding): number =>
  sumBy([...contributions.values()], ({ called }) => called?.minor ?? 0);

const sumRaised = (funding: Funding): number => sumCalled(funding) + sumAmounts([...funding.grants.values()]);

/** A funder bears its share of the wear or the repairs, and in the end exactly what it does not get back. */
function checkStakes({ play, name, action, lines, debts }: MemberPocket, whole: Pocket): void {
  const fund = play.world.state<FundingHistory | { status: 'ABSENT' }>(fundingStream(testAssociation, action.id));
  const raised = fund.status === 'ABSENT' ? [] : [...fund.fundings.values()].filter(({ isRaised }) => isRaised);
  for (const funding of raised) {
    const isOfFunding = (entry: { action?: ActionRef }) => entry.action?.part === funding.fundingId;
    const borne = sumAmount(lines.filter(isOfFunding), 'costTogether');
    const given = sumPayable(debts.filter(isOfFunding));
    requireThat(borne >= 0 && borne <= given, `${name} gave ${given}, and bears ${borne}.`);
    const usedShare = funding.outcome === 'REACHED' ? findUsedShare(funding, raised, whole) : 1;
    if (usedShare === undefined) continue;
    const used = given * clamp(usedShare, 0, 1);
    requireThat(Math.abs(borne - used) < 1, `${name} bears ${borne}, and ${used} of its stake are used up.`);
  }
}
