// What the results say that a member paid agrees with its account and its invoices.
import { clamp, sumBy } from 'es-toolkit';
import { fundingStream, type FundingHistory } from '@jointly/domain';
import { testAssociation } from '@jointly/domain/testing';
import type { ActionRef } from '@jointly/kernel';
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

function checkAccount({ name, action, lines, debts, invoices, prepaid }: MemberPocket): void {
  const { account } = addUpResultLines(lines);
  if (!account) throw new Error('The row has no account.');
  const { billed, invested, earned, dividends, unpaid, writtenOff } = account;
  const bills = debts.filter(({ minor }) => minor > 0);
  const net = billed.minor + invested.minor - earned.minor - dividends.minor;
  requireSame(
    `The account of ${name}`,
    { net, unpaid: unpaid.minor, writtenOff: writtenOff.minor },
    {
      net: sumChargedItems(debts),
      unpaid: sumBy(bills, ({ open }) => open),
      writtenOff: sumBy(bills, ({ lost }) => lost),
    },
  );
  if (action.kind !== 'bulkPurchase' && action.kind !== 'orderRound') return;
  const invoiced = sumBy(invoices, ({ total }) => total.minor);
  if (invoices.length > 0)
    requireSame(`The invoices of ${name}`, { billed: billed.minor - prepaid }, { billed: invoiced });
}

/** Everything that a member pays or gets is a cost, a proceed, or uncompared. */
function checkPaid({ name, counts, lines, debts, uninvoiced, prepaid, forgivenPrepayment }: MemberPocket): void {
  const { costTogether, incomeTogether, uncompared } = addUpResultLines(lines.filter((line) => !isStake(line)));
  const bills = debts.filter((debt) => !isStake(debt) && !isRent(debt));
  const toCome = sumBy(uninvoiced, ({ amount, replaces }) => amount.minor - (replaces?.amount.minor ?? 0));
  const paid = counts ? sumPayable(bills) + toCome - (prepaid - forgivenPrepayment) : 0;
  requireSame(`The costs of ${name}`, { paid: costTogether.minor - incomeTogether.minor + uncompared.minor }, { paid });
}

/** A funder bears its share of the wear, and in the end exactly what it does not get back. */
function checkStakes({ play, name, action, lines, debts }: MemberPocket, whole: Pocket): void {
  const fund = play.world.state<FundingHistory | { status: 'ABSENT' }>(fundingStream(testAssociation, action.id));
  const raised = fund.status === 'ABSENT' ? [] : [...fund.fundings.values()].filter(({ isRaised }) => isRaised);
  const { acquisition, commissionedAt = 'never' } = assetOf(play, action.id);
  for (const funding of raised) {
    const isOfFunding = (entry: { action?: ActionRef }) => entry.action?.part === funding.fundingId;
    const borne = sumAmount(lines.filter(isOfFunding), 'costTogether');
    const given = sumPayable(debts.filter(isOfFunding));
    requireThat(borne >= 0 && borne <= given, `${name} gave ${given}, and bears ${borne}.`);
    if (funding.outcome !== 'REACHED') requireSame(`The returned stake of ${name}`, { borne }, { borne: given });
    else if (raised.length === 1 && funding.openedAt < commissionedAt) {
      const called = sumBy([...funding.contributions.values()], (contribution) => contribution.called?.minor ?? 0);
      const proceeds = sumPayable(whole.debts.filter((debt) => debt.against === 'income' && !debt.action?.part));
      const usedShare =
        (sumTransfers(whole, 'asset', 'cost') - proceeds) / Math.max(1, called, acquisition?.price.minor ?? 0);
      const wear = given * clamp(usedShare, 0, 1);
      requireThat(Math.abs(borne - wear) <= 1, `${name} bears ${borne} of the wear, and funded ${wear} of it.`);
    }
  }
}
