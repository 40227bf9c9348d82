// What a member is said to have saved agrees with its papers. Shares of a bill are rounded, so they may differ by cents.
import { sumBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { testAssociation } from '@jointly/domain/testing';
import type { ResultLine } from '@jointly/indicators';
import { sumAmounts, type RecordedEvent } from '@jointly/kernel';
import { sumChargedItems, sumPayable } from '../../books';
import { countOfficersChecks, isCounted } from '../../deeds/records';
import { saleOf } from '../../moves/sale-state';
import { requireSame, requireThat } from '../law';
import { sumOwedByBuyer } from './money-that-came';
import { paperReaders, type Paper } from './papers';
import { isRent, sumAmount, type MemberPocket, type Pocket } from './pocket';
import { billOf } from './record';

export function checkComparisons(pocket: MemberPocket, whole: Pocket): void {
  const { kind } = pocket.action;
  if (kind === 'jointSale') return checkSale(pocket, whole);
  if (kind === 'campaign') return checkCampaign(pocket, whole);
  if (kind === 'recordedAction') return checkRecord(pocket, whole);
  const papers = paperReaders[kind]?.(pocket) ?? [];
  for (const paper of papers) checkPaper(pocket, paper);
  const otherLines = pocket.lines.filter(({ action }) => !papers.some(({ part }) => part === action.part));
  requireSame(
    `What ${pocket.name} got without a hard baseline`,
    { costAlone: sumAmount(otherLines, 'costAlone') },
    { costAlone: 0 },
  );
  for (const { action, against } of pocket.debts) {
    const isFee =
      against === 'income' && !pocket.lines.some((line) => line.action.part === action?.part && line.amounts.deeds);
    const linesOfFee = pocket.lines.filter((line) => line.action.part === action?.part);
    if (isFee && action?.part?.startsWith('booking_'))
      requireThat(sumAmount(linesOfFee, 'uncompared') === 0, `${pocket.name} got something for staying away.`);
  }
}

function requireNear(subject: string, actual: number, expected: number, roundings = 0): void {
  requireThat(Math.abs(actual - expected) <= 2 + roundings, `${subject} is ${actual}, and should be ${expected}.`);
}

/** Lists the decisions on bills that a member disputed as somebody else's. */
function listDisowningDecisions({ play }: MemberPocket): string[] {
  const events = play.world.log as RecordedEvent<domain.DisputeEvent>[];
  const reasons = new Map(
    events.flatMap((event) => (event.type === 'DisputeOpened' ? [[event.stream, event.data.reason]] : [])),
  );
  return events.flatMap((event) =>
    event.type === 'DisputeDecided' && reasons.get(event.stream) === 'NOT_OURS' ? event.data.outcomeId : [],
  );
}

/** Reads how much of a bill stands for lost goods, and how much else the member does not pay. */
function readChanges(pocket: MemberPocket, billPart?: string) {
  const isOfBill = (entry: { itemId: string; action?: domain.Action }) =>
    !isRent(entry) && (!billPart || entry.action?.part === billPart);
  const debts = pocket.debts.filter(isOfBill);
  const decided = pocket.postings.filter((posting) => posting.byDispute && isOfBill(posting));
  const decisionIds = listDisowningDecisions(pocket);
  const disowned = -sumAmounts(
    decided.filter(({ itemId, undoes }) =>
      decisionIds.some((id) => (undoes?.startsWith('outcome_') ? undoes : itemId).startsWith(id)),
    ),
  );
  const forgone = sumBy(debts, ({ minor, lost }) => (minor < 0 ? lost : 0));
  const reduced = -sumAmounts(decided) - disowned - forgone;
  const reducedPrepayment = Math.min(Math.max(0, reduced), pocket.forgivenPrepayment);
  const lost =
    sumBy(debts, (debt) => (debt.minor > 0 ? debt.lost : 0)) +
    disowned -
    (pocket.forgivenPrepayment - reducedPrepayment);
  return { lost, reduced: reduced - reducedPrepayment, billed: sumChargedItems(debts) - sumAmounts(decided), debts };
}

function checkPaper(pocket: MemberPocket, { part, billPart, alone, net, roundings, ...paper }: Paper): void {
  const { lost, reduced, billed, debts } = readChanges(pocket, billPart);
  const lines = pocket.lines.filter(({ action, comparison }) => comparison && action.part === part);
  const isMonthly = billPart !== part;
  // Exception: a corrected use can be on several monthly invoices. If one of them is not paid in full, no paper says
  // which use went unpaid, or whether a payment proves an unconfirmed use. The member's total costs are still checked.
  const hasCorrections = pocket.events.some(
    ({ type, data }) =>
      type === 'UsageBilled' && data['enterpriseId'] === pocket.member && 'replaces' in data && 'invoiceAt' in data,
  );
  const ofAllBills = readChanges(pocket);
  const isProofOpen = isUnconfirmed(pocket, part) && ofAllBills.debts.some(({ minor, open }) => minor > 0 && open > 0);
  if (hasCorrections && (ofAllBills.lost !== 0 || ofAllBills.reduced !== 0 || isProofOpen)) return;
  const bill = isMonthly ? billed : paper.bill;
  const goodsShare = lost <= 0 || bill === reduced ? 1 : Math.max(0, 1 - lost / (bill - reduced));
  const cost = bill === 0 ? net : net * (1 - reduced / bill) * goodsShare;
  const subject = `For ${pocket.name} ${part ?? ''}`;
  const isPaid = sumPayable(debts) > 0 && lost === 0 && debts.every(({ minor, open }) => minor < 0 || open === 0);
  if (paper.isEstimate || (isUnconfirmed(pocket, part) && !isPaid)) {
    requireNear(`${subject}, the soft saving`, sumAmount(lines, 'softSaved'), alone * goodsShare - cost);
    return;
  }
  requireNear(`${subject}, the cost alone`, sumAmount(lines, 'costAlone'), alone * goodsShare);
  requireNear(`${subject}, the cost together`, sumAmount(lines, 'costTogether'), cost, roundings);
}

const isUnconfirmed = ({ events }: MemberPocket, bookingId?: string): boolean =>
  events.findLast(
    ({ type, data }) => /^(AssetHandedOver|UseCorrected|UseConfirmed)/.test(type) && data['bookingId'] === bookingId,
  )?.data['isAsBooked'] === true;

/** Until the last sharing is final and paid, `checkMoneyThatCame` checks the sum of the gains. */
function checkSale(pocket: MemberPocket, whole: Pocket): void {
  const { play, name, action, member, lines, debts } = pocket;
  const sale = saleOf(play, action.id);
  const share = (pocket.events as RecordedEvent<domain.JointSaleEvent>[])
    .flatMap((event) => (event.type === 'MemberProceedsShared' ? event.data : []))
    .findLast(({ enterpriseId }) => enterpriseId === member);
  const shown = { alone: sumAmount(lines, 'incomeAlone'), received: sumAmount(lines, 'incomeTogether') };
  if (!share?.isFinal || sale.shared?.isFinal === false || sumOwedByBuyer(whole) > 0) return;
  const isClosed =
    /^(PAID|CLOSED)/.test(domain.salePhase(sale)) && domain.creditedTo(sale, member).inAll.minor === share.due.minor;
  if (domain.judgeGainProof(sale) !== 'PROVEN') {
    requireSame(`The hard gain of ${name}`, shown, { alone: 0, received: 0 });
    const gain = -sumPayable(debts) - readChanges(pocket).lost - share.alone.minor;
    if (isClosed && share.alone.minor > 0) requireNear(`The soft gain of ${name}`, sumAmount(lines, 'softSaved'), gain);
    return;
  }
  if (shown.alone === 0 && (!isClosed || share.alone.minor === 0)) return;
  // An overpayment that is written off is lost, as goods are whose bill is written off.
  const { lost } = readChanges(pocket);
  requireSame(`The proceeds of ${name}`, shown, { alone: share.alone.minor, received: -sumPayable(debts) - lost });
}

/** Returns the amounts that a member's part in a record should show. Those that are absent should be zero. */
function calculateRecordedAmounts(pocket: MemberPocket): ResultLine['amounts'] {
  const { record, member } = pocket;
  const part = record?.parts.find(({ enterpriseId }) => enterpriseId === member);
  if (!record || !part?.alone || !isCounted(record, part)) return {};
  if (countOfficersChecks(record) < (record.checksNeeded ?? 0)) return {};
  const bill = billOf(record, part);
  const { lost: writtenOff, reduced } = readChanges(pocket);
  const lost = writtenOff + pocket.givenUp.unpaid;
  if (record.kind === 'SALE') {
    const income = { incomeAlone: part.alone.minor, incomeTogether: reduced - bill };
    return record.isHard ? income : { softSaved: income.incomeTogether - income.incomeAlone };
  }
  const goodsShare = lost <= 0 || bill === reduced ? 1 : Math.max(0, 1 - lost / (bill - reduced));
  const costAlone = part.alone.minor * goodsShare;
  const costTogether = part.amount.minor * (1 - reduced / Math.max(1, bill)) * goodsShare;
  const subsidy = part.subsidy.minor * goodsShare;
  return record.isHard ? { costAlone, costTogether, subsidy } : { softSaved: costAlone - costTogether - subsidy };
}

function checkRecord(pocket: MemberPocket, whole: Pocket): void {
  if (sumOwedByBuyer(whole) > 0) return;
  const ofShare = calculateRecordedAmounts(pocket);
  const expected = { ...ofShare, costTogether: (ofShare.costTogether ?? 0) + pocket.givenUp.borne };
  for (const name of ['costAlone', 'costTogether', 'subsidy', 'incomeAlone', 'incomeTogether', 'softSaved'] as const)
    requireNear(`The ${name} of ${pocket.name}`, sumAmount(pocket.lines, name), expected[name] ?? 0);
}

function sumTaxOn({ costs }: domain.Campaign, line: string): number {
  const counting = [...costs.values()].filter((cost) => cost.line === line && !cost.voided && !cost.awaitsApproval);
  return sumBy(counting, ({ amount, taxRate = '0' }) => amount.minor - amount.minor / (1 + Number(taxRate)));
}

/** What members and grantors share. The association's money pays first for things without a price alone, then for tax. */
function divideSpending(campaign: domain.Campaign, { spent, uncovered, parts }: NonNullable<domain.Campaign['ended']>) {
  const costs = sumBy(campaign.lines, (line) => domain.spentOn(campaign, line.name));
  const tax = sumBy(campaign.lines, (line) => sumTaxOn(campaign, line.name));
  const compared = parts.length === 0 ? 0 : domain.spentOn(campaign, 'Stands') - sumTaxOn(campaign, 'Stands');
  const rest = Math.max(0, costs - compared - (uncovered?.minor ?? 0));
  const wasted = spent.minor - costs;
  return { spent: compared + rest + wasted, tax: Math.min(tax, rest), compared, wasted };
}

function checkCampaign(pocket: MemberPocket, whole: Pocket): void {
  const { play, name, action, member, lines, debts } = pocket;
  const campaign = play.world.state<domain.Campaign>(domain.campaignStream(testAssociation, action.id));
  if (!campaign.ended) return;
  const { reason, enterpriseIds, parts } = campaign.ended;
  const { spent, tax, compared, wasted } = divideSpending(campaign, campaign.ended);
  const net = spent - tax;
  const comparedShare = compared === 0 ? 0 : compared / net;
  // Members pay the tax, and grants pay for the things themselves.
  const netGrants = Math.min(sumPayable(whole.grants), net);
  const netShare = tax === 0 ? 1 : (net - netGrants) / (spent - netGrants);
  const lostShare = spent === 0 ? 0 : wasted / spent;
  const paid = sumPayable(debts);
  const { lost } = readChanges(pocket);
  const goodsShare = lost <= 0 ? 1 : paid / (paid + lost);
  const alone = parts.find(({ enterpriseId }) => enterpriseId === member)?.alone.minor ?? 0;
  const subsidy = enterpriseIds.includes(member) ? netGrants / enterpriseIds.length : 0;
  requireNear(`The cost alone of ${name}`, sumAmount(lines, 'costAlone'), alone * goodsShare);
  requireNear(
    `The cost of ${name}`,
    sumAmount(lines, 'costTogether'),
    reason === undefined ? paid * (netShare * comparedShare + lostShare) : paid,
  );
  requireNear(`The subsidy of ${name}`, sumAmount(lines, 'subsidy'), subsidy * comparedShare * goodsShare);
}
