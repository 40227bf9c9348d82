// Reads the "head" of a row in an imported list of past actions: its day, kind, title, supplier or buyer, and
// reference.
import { unlessUnanswered } from '../list/report';
import { kindReader } from './action-kind';
import { dateReader } from './dates';
import { isBlank, isDitto } from './figures';
import type { Head, Line, Meaning, PastActionsKnown, RowKind, Table } from './meanings';
import { partyReader } from './names';
import { isOpenDebt } from './repayments';

const longestText = 200;

/** The person can type one title for the empty cells in a column of titles, or else correct these rows. */
function askForMissingTitle(line: Line, first: Line): string {
  if (!first.table.report.mayAsk('ALL:title')) return '';
  const typed = unlessUnanswered(() => line.ask<string>('ALL:title', [], 'title'));
  first.fillEmpty('title');
  return (isBlank(first.text('title')) ? typed?.trim() : first.text('title')) ?? '';
}

/** An open debt and a shared cost have no kind of their own. A debt is stored as a purchase. */
function describeKind(kind: RowKind | 'OPEN_DEBT'): Pick<Head, 'kind' | 'isDebtOnly' | 'isSharedCost'> {
  if (kind === 'OPEN_DEBT') return { kind: 'PURCHASE', isDebtOnly: true };
  return kind === 'SHARED_COST' ? { kind: 'PURCHASE', isSharedCost: true } : { kind };
}

/**
 * Returns the function that reads which action a line belongs to, from the action's first line. It asks all its
 * questions at once, and returns undefined while one is open. The person's `choice` outweighs the row's words.
 */
export function headReader(table: Table, lines: readonly Line[], known: PastActionsKnown) {
  const readDay = dateReader(table, lines, known);
  const readKind = kindReader(table, known);
  const readParty = partyReader(known, table.report);
  return (line: Line, first: Line, choice: RowKind | undefined): Head | undefined => {
    const readText = (meaning: Meaning) => {
      if (first.text(meaning).length > longestText) throw line.refuse('TEXT_TOO_LONG', meaning, { most: longestText });
      return isBlank(first.text(meaning)) ? '' : first.text(meaning);
    };
    const title = readText('title') || askForMissingTitle(line, first);
    const texts = { title, party: readText('party'), reference: readText('reference') };
    if (isDitto(texts.title)) throw line.refuse('NO_TITLE', 'title');
    const day = unlessUnanswered(() => readDay(first));
    if (day === '') throw line.refuse('NO_DAY', 'date');
    const kind = choice ?? (isOpenDebt(first) ? 'OPEN_DEBT' : unlessUnanswered(() => readKind(first)));
    // The questions about the action's first row decide this row too.
    for (const code of first.asked) if (code.startsWith('KIND') && !choice) line.asked.add(code);
    if (kind === 'NONE') throw line.skip('NO_JOINT_ACTION', 'title', { text: first.text('kind') || texts.title });
    const partyIds = unlessUnanswered(() => readParty(texts.party));
    return day && kind && partyIds ? { ...texts, ...partyIds, day, ...describeKind(kind) } : undefined;
  };
}
