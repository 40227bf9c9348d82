// Law 8 for past days. An auditor who has only the log gets the savings, participation and trust that the server shows
// for that day, and every explanation adds up to its figure.
import { pick, range, sumBy, uniq } from 'es-toolkit';
import { limitToScope, parseLogEntry, shownPeriod, Timeline, unavailable } from '@jointly/audit';
import type { FigureRow, PeriodSource, Subject } from '@jointly/audit';
import { startOfDate } from '@jointly/domain';
import { testAssociation } from '@jointly/domain/testing';
import { addUpResults, calculateEffect, type TrustExplanation } from '@jointly/indicators';
import { daysAfter, instant, later, localDay, orThrow, type EnterpriseId, type Instant } from '@jointly/kernel';
import {
  AccountQueries,
  accounts,
  directory,
  DirectoryQueries,
  facts,
  RecordQueries,
  wholeList,
} from '@jointly/read-models';
import { listMembersDuring, withEarlierAdmissions } from '../../../../apps/api/src/core/queries/members-during';
import { Dice } from '../dice';
import { createFigureQueries, withReadModels, type Figures } from '../figures';
import { requireSame, requireThat, type Law } from './law';
import { toAuditLog } from './period-replay';

type Server = Figures & { readonly directory: DirectoryQueries; readonly records: RecordQueries };

const requireOutline = (timeline: Timeline) => orThrow(timeline.outline(), 'the outline of the log');

/** Chooses random days of the log in their order, and its last one. */
export function chooseDays(timeline: Timeline, seed: number, count = 2): string[] {
  const { firstDay, lastDay } = requireOutline(timeline);
  const dayCount = (Date.parse(lastDay) - Date.parse(firstDay)) / 86_400_000 + 1;
  const dice = new Dice(seed + 1);
  const days = range(count).map(() => localDay(daysAfter(instant(firstDay), dice.below(dayCount)), 'UTC'));
  return uniq([...days, lastDay]).sort();
}

/** Reads the log as an auditor gets it: whole, or under a permit that begins at `start`. */
async function readTimeline(source: PeriodSource, start?: Instant): Promise<Timeline> {
  const timeline = new Timeline();
  const scope = start ? { start } : {};
  for (const { sequence, body } of source.log.rows(testAssociation, 1, Infinity)) {
    timeline.take({ is: 'event', entry: limitToScope(parseLogEntry(sequence, body), scope) });
    if (start && sequence === 1) for (const line of await shownPeriod(source, scope)) timeline.take(line);
  }
  return timeline;
}

/** Requires each row to be that of the query `results`, from `start` until the end of the day. */
async function compareResults(timeline: Timeline, day: string, server: Server, start?: Instant): Promise<void> {
  const { asOf, association, members, actions } = timeline.on(day);
  const period = { from: start ?? instant(0), until: later(asOf, 1) };
  const lines = await server.results.lines({}, { period, asOf });
  const { entries } = await server.directory.enterprises(wholeList, {});
  const enterprises = start ? entries : await withEarlierAdmissions(entries, server as never, asOf);
  const memberIds = listMembersDuring(enterprises, period, asOf);
  for (const row of [association, ...members, ...actions]) {
    const { memberId, actionId } = row;
    const ownLines = lines.filter(
      ({ enterprise, action }) => (!memberId || enterprise === memberId) && (!actionId || action.id === actionId),
    );
    const shown = addUpResults(ownLines, requireOutline(timeline).currency, memberId ? [memberId] : memberIds);
    // A period's opening values don't say from which day a commitment's result was known.
    const lacksKept = start && row.kept === unavailable && day < requireOutline(timeline).lastDay;
    const names = (['saved', 'softSaved', 'participants', 'actions', 'kept'] as const).slice(
      0,
      lacksKept ? -1 : undefined,
    );
    const what = `The figures of ${memberId ?? actionId ?? 'all'} from ${period.from} to ${day}`;
    requireSame(what, pick(row, names), pick(shown, names));
  }
  const listedIds = new Set(members.map(({ memberId }) => memberId));
  requireSame(
    `The members that ${day} lacks`,
    memberIds.filter((id) => !listedIds.has(id)),
    [],
  );
}

async function compareTrust(timeline: Timeline, day: string, { records }: Server): Promise<void> {
  for (const { memberId = '', trust: inRow } of timeline.on(day).members) {
    const { asOf, trust } = timeline.trustOn(day, memberId);
    if (trust === unavailable) return requireThat(false, `The trust of ${memberId} is unavailable on ${day}.`);
    requireSame(`The row of ${memberId} on ${day}`, [inRow], [{ expected: trust.expected }]);
    checkWeights(trust);
    const [shown] = await records.overTime(memberId as EnterpriseId, [asOf]);
    // This query applies today's rules to every day.
    if (shown?.rulesVersion !== trust.rulesVersion) continue;
    const expected = [shown.expected, shown.kept, shown.broken, shown.commitments];
    requireSame(
      `The trust of ${memberId} on ${day}`,
      [trust.expected, trust.keptWeight, trust.brokenWeight, trust.kept],
      expected,
    );
  }
}

function checkWeights({ enterpriseId, asOf, commitments, ...sums }: TrustExplanation): void {
  for (const side of ['keptWeight', 'brokenWeight'] as const) {
    const total = sumBy(commitments, (commitment) => Number(commitment[side])).toFixed(6);
    requireSame(`The ${side} of ${enterpriseId} at ${asOf}`, [total], [sums[side]]);
  }
  for (const commitment of commitments) {
    const { uncountedBecause, keptWeight, brokenWeight, result } = commitment;
    const hasWeight = Number(keptWeight) + Number(brokenWeight) > 0;
    const says = `At ${asOf}, the weights contradict the words in ${JSON.stringify(commitment)}.`;
    requireThat(!(hasWeight && uncountedBecause) && (result !== 'KEPT' || Number(brokenWeight) === 0), says);
  }
}

const listSums = ({ saved, kept }: FigureRow): number[] =>
  saved === unavailable || kept === unavailable ? [] : [saved.minor, kept.k, kept.n];

/** Requires that the change of the weights explains the whole change of a reliability. */
function checkEffect(before: TrustExplanation, after: TrustExplanation): void {
  if (!before.expected || !after.expected) return;
  const subtract = (side: 'expected' | 'keptWeight' | 'brokenWeight') => Number(after[side]) - Number(before[side]);
  const change = { keptWeight: `${subtract('keptWeight')}`, brokenWeight: `${subtract('brokenWeight')}` };
  const gap = Math.abs(calculateEffect(before, after, change) - subtract('expected'));
  requireThat(gap < 1e-5, `The effects on the trust of ${after.enterpriseId} miss its change by ${gap}.`);
}

/** Requires that the changed parts add up to the difference. */
function checkDifference(timeline: Timeline, firstDay: string, lastDay: string, subject: Subject): void {
  const { before, after, parts, trust } = timeline.compare(firstDay, lastDay, subject);
  if (trust && trust !== unavailable) checkEffect(trust.before, trust.after);
  const explained = listSums(before).map(
    (sum, index) => sum + sumBy(parts, (part) => listSums(part.after)[index]! - listSums(part.before)[index]!),
  );
  requireSame(`The changes of ${JSON.stringify(subject)} from ${firstDay} to ${lastDay}`, explained, listSums(after));
}

export const pastDays: Law = {
  title: 'Law 8, an auditor gets the same on any day',
  check: ({ play: { world }, history: { seed } }) =>
    withReadModels(world, [facts, accounts, directory], async (open) => {
      const server = {
        ...createFigureQueries(open(facts)),
        records: new RecordQueries(open(facts)),
        accounts: new AccountQueries(open(accounts)),
        directory: new DirectoryQueries(open(directory)),
      };
      const source = { association: testAssociation, log: toAuditLog(world), ...server };
      const timeline = await readTimeline(source);
      const { memberIds, actionIds, timeZone, lastDay } = requireOutline(timeline);
      const days = chooseDays(timeline, seed, 4);
      for (const day of days) {
        await compareResults(timeline, day, server);
        await compareTrust(timeline, day, server);
      }
      const [firstDay = lastDay] = days;
      const subjects = [
        {},
        ...memberIds.map((memberId) => ({ memberId })),
        ...actionIds.map((actionId) => ({ actionId })),
      ];
      for (const subject of subjects) checkDifference(timeline, firstDay, lastDay, subject);

      const start = startOfDate(firstDay, timeZone);
      const ofPeriod = await readTimeline(source, start);
      for (const day of days) await compareResults(ofPeriod, day, server, start);
    }),
};
