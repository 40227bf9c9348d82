// Reads the "head" of a row in an imported list of past actions: its day, kind, title, supplier or buyer, and
// reference.
import { unlessUnanswered } from '../list/report';
import { kindReader } from './action-kind';
import { dateReader } from './dates';
import { isBlank, isDitto } from './figures';
import type { Head, Line, Meaning, PastActionsKnown, Table } from './meanings';
import { partyReader } from './names';
import { isOpenDebt } from './repayments';

const longestText = 200;

/**
 * Returns the function that reads which action a line belongs to, from the action's first line. It asks all its
 * questions at once, and returns undefined while one is open.
 */
export function headReader(table: Table, lines: readonly Line[], known: PastActionsKnown) {
  const readDay = dateReader(table, lines, known);
  const readKind = kindReader(table, known);
  const readParty = partyReader(known, table.report);
  return (line: Line, first: Line): Head | undefined => {
    const readText = (meaning: Meaning) => {
      if (first.text(meaning).length > longestText) throw line.refuse('TEXT_TOO_LONG', meaning, { most: longestText });
      return isBlank(first.text(meaning)) ? '' : first.text(meaning);
    };
    const texts = { title: readText('title'), party: readText('party'), reference: readText('reference') };
    if (isDitto(texts.title)) throw line.refuse('NO_TITLE', 'title');
    const day = unlessUnanswered(() => readDay(first));
    if (day === '') throw line.refuse('NO_DAY', 'date');
    // A row may only say what a member still owes the payer. It is stored as a purchase, so its kind is not asked for.
    const isDebtOnly = isOpenDebt(first);
    const kind = isDebtOnly ? 'PURCHASE' : unlessUnanswered(() => readKind(first));
    if (kind === 'NONE') throw line.skip('NO_JOINT_ACTION', 'title', { text: first.text('kind') || texts.title });
    const partyIds = unlessUnanswered(() => readParty(texts.party));
    return day && kind && partyIds
      ? { ...texts, ...partyIds, day, kind, ...(isDebtOnly && { isDebtOnly }) }
      : undefined;
  };
}
