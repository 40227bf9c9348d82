// Law 14. What is typed weeks later with its true day gives the same bills, annual statements, savings and
// participation. The cases and ways are those of law 12.
import { sumBy, takeWhile } from 'es-toolkit';
import { getAccountingDate, localTime, type AccountEvent } from '@jointly/domain';
import { addTo, type RecordedEvent } from '@jointly/kernel';
import { listEvents } from '../../deeds/records';
import { Dice } from '../../dice';
import { withFigures } from '../../figures';
import { recordKinds } from '../../moves/record-statements';
import type { Play } from '../../play';
import { anyCase, findDay, type Case, type Player } from '../any-way/cases';
import { readOutcome } from '../any-way/outcome';
import { beginCase, finishCase, listWays } from '../any-way/playing';
import { requireSame, type Law } from '../law';
import { listRemarksOfAudit } from '../verdict';
import { addAfterthought } from './afterthoughts';
import { Diary } from './diary';

export const anyDay: Law = {
  title: 'Law 14, the day of typing does not matter',
  needsNoHistory: true,
  async check({ history, play }) {
    // All scripted histories have the seed 0, and would repeat one case.
    if (history.seed === 0) return;
    const dice = new Dice(history.seed + 14);
    const papers = anyCase(dice, dice.pick([...recordKinds, 'PURCHASE', 'SALE']), play.world.timeZone);
    const [, enter] = dice.pick(listWays(papers));
    await requireSameIfTypedLate(papers, enter, dice);
  },
};

/** The officers stop typing at any step, and catch up weeks later. */
export async function requireSameIfTypedLate(papers: Case, enter: Player, dice: Dice): Promise<void> {
  const timely = playInTime(papers, enter, dice);
  // After 32 days, a booked use is entered from the logbook, and no longer by its hand-over.
  const longestDelay = listEvents(timely.world, 'AssetHandedOver').some(({ data }) => !data.isAsBooked) ? 31 : 45;
  const typedAt = findDay(papers, dice.pick([19, 8, longestDelay]));
  const reports = timely.listReports(typedAt);
  const late = timely.typeLate(reports.slice(dice.oneIn(2) ? 0 : dice.below(reports.length)), typedAt);
  await requireSameOutcome(`The case ${JSON.stringify(papers)}\nTyped late`, late, timely);
  // Nobody can date a write-off before its bill, so the wrong day is noticed then at the latest.
  const wrongReports = takeWhile(reports, ({ definition }) => definition.type !== 'WriteOff');
  if (papers.kind === 'MACHINE' || reports[0]?.definition.type === 'RecordJointAction') return;
  const corrected = timely.typeLate(reports, typedAt, wrongReports);
  await requireSameOutcome(`The case ${JSON.stringify(papers)}\nWith a corrected day`, corrected, timely);
}

async function requireSameOutcome(subject: string, late: Play, timely: Play): Promise<void> {
  requireSame(`${subject}, the refusals`, [...late.refusals], [...timely.refusals], late);
  requireSame(`${subject}, the figures`, await readOutcome(late), await readOutcome(timely), late);
  requireSame(`${subject}, the postings`, sumPostingsByDay(late), sumPostingsByDay(timely), late);
  requireSame(`${subject}, the bills without time to pay`, listBillsDueAtOnce(late), [], late);
  const furtherMisses = Math.max(0, (await countMissed(late)) - (await countMissed(timely)));
  requireSame(`${subject}, the commitments`, { furtherMisses }, { furtherMisses: 0 }, late);
  requireSame(`${subject}, the audit`, listRemarksOfAudit(late.world.log), [], late);
  requireSame(`${subject}, the events after starting over`, late.world.startOver(), [], late);
}

function playInTime(papers: Case, enter: Player, dice: Dice): Diary {
  const diary = new Diary(papers);
  beginCase(papers, enter, diary);
  if (dice.oneIn(2)) diary.step('another paper follows', () => addAfterthought(diary, dice));
  finishCase(papers, diary);
  return diary;
}

const listPosted = ({ log }: Play['world']) =>
  (log as RecordedEvent<AccountEvent>[]).flatMap((event) => (event.type === 'ItemPosted' ? [event] : []));

/** Equal sums on each day give equal statements, wherever a financial year ends. */
function sumPostingsByDay({ world }: Play): object {
  const sums = new Map<string, number>();
  for (const event of world.log as RecordedEvent<AccountEvent>[]) {
    if (event.type !== 'ItemPosted' && event.type !== 'ItemRedated') continue;
    const day = localTime(getAccountingDate(event), world.timeZone).toPlainDate().toString();
    for (const { account, minor } of event.data.lines) addTo(sums, `${day} ${account}`, minor);
  }
  return Object.fromEntries([...sums].filter(([, minor]) => minor !== 0));
}

/** A corrected bill that continues an earlier one keeps its due date. */
const listBillsDueAtOnce = ({ world }: Play): string[] =>
  listPosted(world)
    .filter(({ data }) => data.observed && !data.continues)
    .filter(({ data, recordedAt }) => !data.dueAt || data.dueAt <= recordedAt)
    .map(({ data }) => data.itemId);

const countMissed = ({ world }: Play): Promise<number> =>
  withFigures(world, async ({ results }) =>
    sumBy(await results.lines(), ({ amounts: { due = 0, kept = 0 } }) => due - kept),
  );
