// Lays out a signed statement and its recomputation as lines, and pairs them.
// The statement is that of a closed financial year. Its notes are the figures beside the accounts, such as savings. A
// saving is hard if it is proven, and soft if it is estimated.
import { mapValues, pick, sortBy } from 'es-toolkit';
import { buildSections, momentBefore, withDebtsApart, type AccountGroup, type FinancialYear } from '@jointly/domain';
import { localDay } from '@jointly/kernel';
import type { BothYears, Sections, SignedStatement } from './signed';
import { addSums, noSums, type Amounts, type ColumnSums, type StatementSums } from './sums';

export const sectionNames = ['income', 'expenses', 'assets', 'liabilities', 'funds'] as const;
const savingNames = ['MEMBERS_SAVED', 'GAIN_OR_LOSS', 'UNCOUNTED', 'SAVED', 'SOFT_SAVED'] as const;
const noteNames = [...savingNames, 'REDUCED_BY_MEDIATORS', 'CASH_IN_BOOKS'] as const;
const partOrder = [...sectionNames, 'notes'] as const;
const nameOrder = ['ACCOUNTS', 'SURPLUS', 'TOTAL', ...noteNames] as const;

interface Subject {
  readonly part: (typeof partOrder)[number];
  readonly name: (typeof nameOrder)[number];
  /** These three say which accounts a line with the name ACCOUNTS adds up. */
  readonly group?: AccountGroup;
  readonly actionId?: string | null;
  readonly categoryAccount?: string;
}

/** All amounts are in minor units. */
export interface ComparedLine extends Subject {
  readonly signed: number;
  readonly recomputed: number;
  /** The same for the column of the year before. */
  readonly previousSigned: number;
  readonly previousRecomputed: number;
  /** What the server states for the events that an export hides, such as an opening balance. */
  readonly given: number;
}

const headFields = ['backing', 'book', 'number', 'sequence', 'closedAt', 'reopenedAt', 'currency', 'timeZone'] as const;

export interface RecomputedStatement extends FinancialYear, Pick<SignedStatement, (typeof headFields)[number]> {
  readonly agrees: boolean;
  readonly lines: readonly ComparedLine[];
  /** The number of late events whose effect on savings was taken from the server. */
  readonly givenEventCount: number;
}

export const isAgreeing = (line: ComparedLine): boolean =>
  line.signed === line.recomputed && line.previousSigned === line.previousRecomputed;

type Saving = 'membersSaved' | 'softSaved' | 'borneByAssociation' | 'uncounted' | 'saved';

/**
 * Lists the savings with the signs that a printed statement gives them. `uncounted` is income that is no saving, such
 * as a grant. If members saved 200, and the association bore 30 and got a grant of 10, then GAIN_OR_LOSS is -20,
 * UNCOUNTED is -10, and SAVED is 170.
 */
export const nameSavings = (read: (name: Saving) => number): Amounts => ({
  MEMBERS_SAVED: read('membersSaved'),
  GAIN_OR_LOSS: read('uncounted') - read('borneByAssociation'),
  UNCOUNTED: 0 - read('uncounted'),
  SAVED: read('saved'),
  SOFT_SAVED: read('softSaved'),
});

type Lines = Map<string, { readonly subject: Subject; readonly amount: number; readonly previous: number }>;

function listLines(sections: Sections, notes: Amounts, previousNotes: Amounts): Lines {
  const lines: Lines = new Map();
  const add = (subject: Subject, amount = 0, previous = 0) => {
    const { part, name, group, actionId, categoryAccount } = subject;
    lines.set([part, name, group, actionId, categoryAccount].join(' '), { subject, amount, previous });
  };
  for (const part of sectionNames) {
    const { rows, total, previousTotal } = sections[part];
    for (const { amount, previous, ...accounts } of rows)
      add({ ...accounts, part, name: 'ACCOUNTS' }, amount.minor, previous.minor);
    // On the printed statement, the funds include the year's surplus.
    const [surplus, previousSurplus] =
      part === 'funds' ? [sections.surplus.minor, sections.previousSurplus.minor] : [0, 0];
    add({ part, name: 'TOTAL' }, total.minor + surplus, previousTotal.minor + previousSurplus);
  }
  add({ part: 'funds', name: 'SURPLUS' }, sections.surplus.minor, sections.previousSurplus.minor);
  for (const name of noteNames)
    if (notes[name] || previousNotes[name]) add({ part: 'notes', name }, notes[name], previousNotes[name]);
  return lines;
}

function listSignedLines({ figures, cashInBooks }: SignedStatement): Lines {
  const savings = {
    ...figures,
    membersSaved: figures.membersSaved.find(({ isHard }) => isHard),
    softSaved: figures.membersSaved.find(({ isHard }) => !isHard),
  };
  const listNotes = (column: keyof BothYears) => ({
    ...nameSavings((name) => savings[name]?.[column].minor ?? 0),
    REDUCED_BY_MEDIATORS: figures.reducedByMediators[column].minor,
  });
  return listLines(figures, { ...listNotes('amount'), CASH_IN_BOOKS: cashInBooks }, listNotes('previous'));
}

function listSummedLines(statement: SignedStatement, { year, previousYear }: StatementSums): Lines {
  const split = ({ balances, debts }: ColumnSums) =>
    withDebtsApart(new Map(Object.entries(balances)), new Map(Object.entries(debts)));
  return listLines(buildSections(statement, split(year), split(previousYear)), year.notes, previousYear.notes);
}

/** Pairs the lines. A line that only one side has is zero on the other. */
function compareLines(statement: SignedStatement, sums: StatementSums, givenSums: StatementSums): ComparedLine[] {
  const signed = listSignedLines(statement);
  const recomputed = listSummedLines(statement, addSums(sums, givenSums));
  // The parties' opening balances are listed without the split into debts and credit, which is for the year's end.
  const given = listSummedLines(statement, { ...noSums, year: { ...givenSums.year, debts: {} } });
  const lines = [...new Map([...signed, ...recomputed, ...given])].map(([key, { subject }]) => ({
    ...subject,
    signed: signed.get(key)?.amount ?? 0,
    recomputed: recomputed.get(key)?.amount ?? 0,
    previousSigned: signed.get(key)?.previous ?? 0,
    previousRecomputed: recomputed.get(key)?.previous ?? 0,
    given: given.get(key)?.amount ?? 0,
  }));
  return sortBy(lines, [({ part }) => partOrder.indexOf(part), ({ name }) => nameOrder.indexOf(name)]);
}

export function compareStatement(
  statement: SignedStatement,
  sums: StatementSums,
  { given = noSums, givenEventCount = 0 } = {},
): RecomputedStatement {
  const lines = compareLines(statement, sums, given);
  const year = { startsAt: statement.year.opening.until, endsAt: statement.year.closing.until };
  return { ...pick(statement, headFields), ...year, agrees: lines.every(isAgreeing), lines, givenEventCount };
}

/** The first and the last day of a statement's year, and the day of its closing, in the association's time zone. */
export const listStatementDays = ({ startsAt, endsAt, closedAt, timeZone }: RecomputedStatement) =>
  mapValues({ from: startsAt, until: momentBefore(endsAt), day: closedAt }, (at) => localDay(at, timeZone));
