// `jointly audit figures` prints savings, participation and reliability as tables, for any day of a log.
import { attempt, compact, uniq } from 'es-toolkit';
import { Timeline, TimelineTables, Verification, type FigureTable, type Outline } from '@jointly/audit';
import { startOfDate } from '@jointly/domain';
import { platform, type AssociationId } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import { Failure } from '@jointly/terminal';
import { tabulateEntries } from './entries';
import { readUntil } from './source-of';
import { printTables, saveTables } from './tables';

interface Options {
  readonly on?: string;
  readonly compare?: string;
  readonly months?: true;
  readonly member?: string;
  readonly action?: string;
  readonly entry?: readonly string[];
  readonly association?: AssociationId;
  readonly csv?: string;
}

export async function printFigures(path: string, options: Options): Promise<void> {
  const { on, compare, entry, csv } = options;
  for (const day of [on, compare]) if (day !== undefined) requireDay(day);
  const sequences = entry?.map(parseEntryNumber);
  const { timeline, outline } = await readTimeline(path, options.association);
  const tables = sequences
    ? [tabulateEntries(timeline, outline.timeZone, sequences)]
    : tabulateFigures(timeline, outline, options);
  if (csv === undefined) printTables(tables);
  else saveTables(tables, csv, sequences ? '' : buildSuffix(outline, options));
}

/**
 * Builds the end of the CSV files' names from the member or joint action and the days, such as "-Abay-Oil-2026-03-31".
 */
function buildSuffix({ lastDay }: Outline, { on = lastDay, compare, member, action }: Options): string {
  const name = (member ?? action)?.replace(/[^\p{L}\p{N}]+/gu, '-').slice(0, 50);
  const days = compact([on, compare]).map((day) => (day < lastDay ? day : lastDay));
  return ['', ...compact([name]), ...days.sort()].join('-');
}

function requireDay(day: string): void {
  const isDay = /^\d{4}-\d\d-\d\d$/.test(day) && attempt(() => startOfDate(day, 'UTC'))[1];
  if (!isDay) throw new Failure(`${day} is no day. Write it like this: 2026-03-31.`);
}

function parseEntryNumber(text: string): number {
  if (!/^\d{1,15}$/.test(text))
    throw new Failure(`${text} is no number of an entry. Take one from the column Entries.`);
  return Number(text);
}

async function readTimeline(path: string, wanted: AssociationId | undefined) {
  const timeline = new Timeline(wanted);
  const associations = new Set<string>();
  const noChecks = [] as const;
  const verification = new Verification(noChecks);
  const noEnd = undefined;
  await readUntil(path, noEnd, 'Reading', (input) => {
    if (input.is === 'event' && input.entry.place.association !== platform)
      associations.add(input.entry.place.association);
    verification.take(input);
    timeline.take(input);
  });
  const outline = timeline.outline();
  refuseDamage(verification, outline);
  if (outline && (wanted || associations.size === 1)) return { timeline, outline };
  const isNamedWrongly = wanted ? !associations.has(wanted) : associations.size > 1;
  if (isNamedWrongly && associations.size > 0)
    throw new Failure(`Name one of this log’s associations with --association: ${[...associations].join(', ')}.`);
  throw new Failure(`The founding of an association can’t be read in ${path}. Name an export or an archive.`);
}

/** A changed or shortened log would give wrong figures that look right. @throws Failure */
function refuseDamage(verification: Verification, outline: Outline | undefined): void {
  if (!outline) return;
  const cause = verification.verdict().damage?.causes.find(({ association }) => association === outline.association);
  if (cause || outline.gap?.because === 'DAMAGED')
    throw new Failure('This log is damaged, so its figures are not shown. To see where, run: jointly audit verify');
}

function tabulateFigures(timeline: Timeline, outline: Outline, options: Options): FigureTable[] {
  const { on: day = outline.lastDay, compare, months, member, action, csv } = options;
  const subject = {
    memberId: member === undefined ? undefined : findId(timeline, outline.memberIds, member, 'member'),
    actionId: action === undefined ? undefined : findId(timeline, outline.actionIds, action, 'joint action'),
  };
  const tables = new TimelineTables(timeline, translatorFor('en'));
  if (months) return tables.overTime(subject);
  const figures = compare ? tables.comparison(day, compare, subject) : tables.day(day, subject);
  const sequences = uniq(figures.flatMap(({ rows }) => rows.flatMap(({ entries = [] }) => entries)));
  // The entries of a whole association would push the figures off the screen.
  const listsEntries = sequences.length > 0 && Boolean(member ?? action ?? csv);
  const inOrder = sequences.toSorted((first, second) => first - second);
  return listsEntries ? [...figures, tabulateEntries(timeline, outline.timeZone, inOrder)] : figures;
}

/** Finds a member or a joint action by its id or its name. @throws Failure unless exactly one matches */
function findId(timeline: Timeline, ids: readonly string[], wanted: string, noun: string): string {
  if (ids.includes(wanted)) return wanted;
  const [match, ...namesakes] = ids.filter((id) => timeline.nameOf(id)?.toLowerCase() === wanted.toLowerCase());
  if (!match) throw new Failure(`This log has no ${noun} ${wanted}. Run the command without options to see all names.`);
  if (namesakes.length === 0) return match;
  throw new Failure(
    `More than one ${noun} is called ${wanted}. Give the id of one: ${[match, ...namesakes].join(', ')}.`,
  );
}
