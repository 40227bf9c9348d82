// Law 2. Figures add up over members, joint actions, kinds and adjoining periods. Each part is asked for by itself.
import { flattenObject, mapAsync, mapValues, pickBy, sumBy, uniq } from 'es-toolkit';
import {
  kindOfAction,
  collectParticipants,
  rowsByAction,
  rowsByKind,
  rowsByMember,
  rowsByMonth,
} from '@jointly/indicators';
import type { ResultLine, ResultRow, ResultSheet } from '@jointly/indicators';
import { days, instant, later, sumAmounts, type EnterpriseId, type Instant } from '@jointly/kernel';
import { listPostings } from '../books';
import { Dice } from '../dice';
import { addUpResultLines, type Figures } from '../figures';
import { foundedAt, members, resultsStartAt } from '../founding';
import { requireSame, requireThat, type Law, type Played } from './law';

export const partsAddUp: Law = {
  title: 'Law 2, parts add up',
  async check(played) {
    const { results } = played.figures;
    const ends = chooseCuts(played);
    const periods = ends.map((until, index) => ({ from: ends[index - 1] ?? resultsStartAt, until }));
    const whole = await results.lines();
    const parts = await mapAsync(periods, (period) => results.lines({}, { period }));
    requireSum(`the periods that end at ${ends.join(', ')}`, parts.map(addUpResultLines), whole);
    requireSame('Who took part in the periods', listParticipants(parts.flat()), listParticipants(whole));
    const sheet = { currency: 'ETB', monthEnds: ends, membersDuring: () => members };
    for (const [index, period] of periods.entries())
      await checkPeriod({ ...sheet, period, lines: parts[index] ?? [] }, played);
  },
};

/** Periods end at the founding, at the year's end, on two random days, at a random event, and after the history. */
function chooseCuts({ history, play }: Played): Instant[] {
  const dice = new Dice(history.seed + 1);
  const anyMoment = () => dice.pick(play.world.log).recordedAt;
  const anyDay = () => instant(`${later(anyMoment(), days(1)).slice(0, 10)}T00:00:00Z`);
  return uniq([foundedAt, play.world.yearEndsAt, anyDay(), anyDay(), anyMoment(), play.inDays(1)]).sort();
}

async function checkPeriod(sheet: ResultSheet, { play, figures: { results } }: Played): Promise<void> {
  const { lines, period } = sheet;
  const associationRow = addUpResultLines(lines.filter(({ enterprise }) => enterprise === null));
  // Kinds and joint actions add up to everything but the dues.
  const actionLines = lines.filter(({ action }) => kindOfAction(action) !== null);
  requireSum('the members and the association', [...rowsByMember(sheet), associationRow], lines);
  await checkBacking(lines, results);
  requireSum('the months', rowsByMonth(sheet), lines);
  requireSum('the kinds', rowsByKind(sheet), actionLines);
  requireSum('the joint actions', rowsByAction(sheet), actionLines);
  for (const row of rowsByAction(sheet))
    requireSum(`${row.actionId} alone`, [row], await results.lines({ action: row.actionId as string }, { period }));
  for (const row of rowsByMember(sheet)) {
    const memberLines = await results.lines({ enterprise: row.enterpriseId as EnterpriseId }, { period });
    requireSum(`${row.enterpriseId} alone`, [row], memberLines);
    requireSame(
      `${row.enterpriseId} alone`,
      { actions: addUpResultLines(memberLines).actions },
      { actions: row.actions },
    );
    // A surplus or a machine's sale can return money later, without a deed. So can mediators.
    const awarded = sumAwardedInSales(play, row.enterpriseId as EnterpriseId);
    const hasSaved = row.costAlone.minor > 0 || row.gained.minor > awarded || row.softSaved.minor > awarded;
    requireThat(!hasSaved || row.participants.k === 1, `${row.enterpriseId} saved without taking part.`);
  }
}

/** By how much mediators have lowered a member's bills in sales, such as a bill that takes wrong proceeds back. */
function sumAwardedInSales({ world }: Played['play'], member: EnterpriseId): number {
  const decided = listPostings(world).filter(
    ({ byDispute, party, action }) => byDispute && party.id === member && action?.kind === 'jointSale',
  );
  return Math.max(0, -sumAmounts(decided));
}

async function checkBacking(lines: readonly ResultLine[], results: Figures['results']): Promise<void> {
  const backing = await results.backing({ lines, currency: 'ETB', mandates: [] });
  const saved = sumBy(backing ? Object.values(backing) : [], ({ minor }) => minor);
  requireSame('The sum over what backs savings', { saved }, { saved: addUpResultLines(lines).saved.minor });
}

const listParticipants = (lines: readonly ResultLine[]) => [...collectParticipants(lines)].sort();

/** Picks the fields of a row that must add up: every amount of money, and the counts of commitments. */
const pickSummands = (row: ResultRow) =>
  pickBy(flattenObject(row), (_, name) => /\.minor$|^kept\.[kn]$/.test(name)) as Record<string, number>;

function requireSum(name: string, rows: readonly ResultRow[], whole: readonly ResultLine[]): void {
  const total = pickSummands(addUpResultLines(whole));
  const parts = rows.map(pickSummands);
  const sumOfParts = mapValues(total, (_, field) => sumBy(parts, (part) => part[field] ?? 0));
  requireSame(`The sum over ${name}`, sumOfParts, total);
}
