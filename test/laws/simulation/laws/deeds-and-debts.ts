// Law 11. Those who did something took part, and nobody else. Each debt or duty is one commitment, and is kept exactly
// if it was met by its due day. The folder `deeds` reads both from the events and the accounts.
import { countBy, flatMapAsync, groupBy, uniq } from 'es-toolkit';
import { isPrepayment } from '@jointly/domain';
import { reliabilityRules, type ResultLine } from '@jointly/indicators';
import { earliest, type EnterpriseId } from '@jointly/kernel';
import { listItems, type AccountItem } from '../books';
import { countsForTrust, judgeDebts } from '../deeds/debts';
import { judgeDuties } from '../deeds/duties';
import { awaitsNewBill, listParticipation } from '../deeds/participation';
import type { Participation } from '../deeds/records';
import { checkRecords, checkRows, type Expected } from '../deeds/rows';
import { playSequel } from '../deeds/sequel';
import { Dice } from '../dice';
import { withFigures, type Figures } from '../figures';
import { foundedAt, members, resultsStartAt } from '../founding';
import type { Play } from '../play';
import { requireSame, type Law } from './law';

export const deedsAndDebts: Law = {
  title: 'Law 11, deeds and debts',
  async check({ history, play, figures }) {
    const dice = new Dice(history.seed + 11);
    await checkPlay(play, figures, dice);
    const sequel = playSequel(play, dice);
    await withFigures(sequel.world, (laterFigures) => checkPlay(sequel, laterFigures, dice));
  },
};

async function checkPlay(play: Play, figures: Figures, dice: Dice): Promise<void> {
  const { world } = play;
  const { asOf: now, rules } = await figures.indicators.time();
  checkDebtIds(play);
  const debts = judgeDebts(world, now, reliabilityRules(rules));
  const judged = [...debts.flatMap(({ commitment }) => commitment ?? []), ...judgeDuties(world, debts, now)];
  // What was met ahead of a due date in the future counts now.
  const commitments = judged.map((commitment) => ({ ...commitment, at: earliest(commitment.at, now) }));
  const lines = await figures.results.lines();
  const deeds = listParticipation(world);
  const shownDeeds = lines.filter(({ amounts }) => amounts.deeds).map(locateLine);
  const exemptDeeds = shownDeeds.filter((deed) => awaitsNewBill(world, deeds, deed));
  const expected = { participation: [...deeds, ...exemptDeeds], commitments };
  checkLines(play, lines, expected);
  const enterprises = uniq([...members, ...commitments.map(({ member }) => member as EnterpriseId)]);
  checkLines(play, await flatMapAsync(enterprises, (enterprise) => figures.results.lines({ enterprise })), expected);
  await checkRecords(play, figures, expected);

  // A cut at the very moment of a deed or a due date shows on which side it counts.
  const moments = [now, ...[...expected.participation, ...commitments].map(({ at }) => at)];
  const cuts = uniq([
    play.world.yearEndsAt,
    dice.pick(moments),
    dice.pick(moments),
    play.inDays(1),
    play.inDays(2),
  ]).sort();
  await checkRows(play, figures, expected, resultsStartAt, [foundedAt]);
  await checkRows(play, figures, expected, resultsStartAt, cuts);
  await checkRows(play, figures, expected, cuts[0]!, cuts.slice(1, 3));
}

/** Names what a bill is for: a member's pledge, or its part of one invoice. Undefined for other bills. */
function nameBilledThing({ whose, action, against, document, itemId, debtId }: AccountItem): string | undefined {
  const isPledge = against === 'capital' && action?.part?.startsWith('funding_');
  const thing = isPledge ? action?.part : document;
  return thing && !isPrepayment(debtId ?? itemId) ? `${whose.party.id} for ${thing} in ${action?.id}` : undefined;
}

/**
 * Whether the bill for another invoice has taken this bill's place. Where the member's maximum had capped that bill,
 * some of this one stays. That rest is owed for the other invoice, although it has the number of the voided one.
 */
const isTakenOver = ({ itemId, document }: AccountItem, bills: readonly AccountItem[]): boolean =>
  bills.some((bill) => bill.continues?.billId === itemId && bill.document !== document);

/**
 * Correcting that other invoice issues both bills again under its number. Each stays in its own debt, since a
 * correction must not change the number of commitments.
 */
function continuesVoidedBill(bill: AccountItem, items: readonly AccountItem[]): boolean {
  const thing = nameBilledThing(bill);
  const firstBills = items.filter(({ itemId, debtId = itemId, undoes }) => debtId === itemId && !undoes);
  return (
    bill.continues !== undefined &&
    firstBills.some((first) => first.itemId === bill.debtId && nameBilledThing(first) !== thing) &&
    firstBills.some((first) => first.nth < bill.nth && nameBilledThing(first) === thing)
  );
}

/** A bill that voids a credit note has the note's number, but is owed for the credited invoice. */
const voidsCreditNote = ({ world }: Play, { itemId }: AccountItem): boolean =>
  world.log.some(
    ({ type, data }) =>
      type === 'MemberCostAllocated' && data['undoes'] !== undefined && itemId.startsWith(data['chargeId'] as string),
  );

/** The account says which bills form a debt. Those for the same thing must form one. */
function checkDebtIds(play: Play): void {
  const allBills = listItems(play.world).filter((item) => countsForTrust(item) && nameBilledThing(item));
  const bills = allBills.filter(({ left }) => left > 0);
  const currentBills = bills.filter((bill) => !isTakenOver(bill, bills) && !continuesVoidedBill(bill, allBills));
  // An invoice that was first typed as a credit note has that note's number too.
  const nameDebt = (bill: AccountItem) => `${nameBilledThing(bill)}${voidsCreditNote(play, bill) ? ', voided' : ''}`;
  for (const [thing, billsOfThing] of Object.entries(groupBy(currentBills, nameDebt))) {
    const count = uniq(billsOfThing.map(({ debtId, itemId }) => debtId ?? itemId)).length;
    requireSame(`The debts of ${thing}`, { count }, { count: 1 }, play);
  }
}

const locateLine = ({ enterprise, action, at }: ResultLine) => ({
  member: String(enterprise),
  actionId: action.id,
  at,
});
const describe = ({ member, actionId, at }: Participation): string => `${member} in ${actionId} at ${at}`;
const tally = (texts: readonly string[]) => countBy(texts, (text) => text);

function checkLines(play: Play, lines: readonly ResultLine[], { participation, commitments }: Expected): void {
  const listShown = (name: 'deeds' | 'due' | 'kept') =>
    lines.flatMap((line) => Array.from({ length: line.amounts[name] ?? 0 }, () => describe(locateLine(line))));
  const keptCommitments = commitments.filter(({ isKept }) => isKept);
  requireSame('Who took part', tally(uniq(listShown('deeds'))), tally(uniq(participation.map(describe))), play);
  requireSame('The commitments', tally(listShown('due')), tally(commitments.map(describe)), play);
  requireSame('The kept commitments', tally(listShown('kept')), tally(keptCommitments.map(describe)), play);
}
