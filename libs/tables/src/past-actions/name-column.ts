// Settles what a list's column of names stands for: one participant, all participants, or the payer.
import { uniqBy } from 'es-toolkit';
import { textIn } from '../cell';
import { isDitto } from './figures';
import { sharingGroups, type PastActionsKnown, type Table } from './meanings';
import { getNameLists } from './name-lists';
import { means } from './words';

/** Whether nearly each row has a date and title of its own. */
function hasRowPerAction(table: Table): boolean {
  const lines = table.lines.filter((line) => line.text('member'));
  const titled = lines.filter((line) => !isDitto(line.text('title')));
  const { length } = uniqBy(titled, (line) => `${line.text('date')} ${line.text('title')}`);
  return length > 1 && length >= lines.length * 0.8;
}

/** Whether enough cells name several participants, as "Alder, Birch" or, beside a payer, "All but Cedar" do. */
function hasListsOfNames(table: Table, known: PastActionsKnown): boolean {
  const names = getNameLists(known);
  const payers = new Set(table.cells('payer').map(textIn));
  const isKnown = (name: string) => names.isMember(name) || payers.has(name);
  const isList = (text: string) =>
    !names.isMember(text) &&
    (names.split(text).filter(isKnown).length > 1 || (payers.size > 0 && names.findExceptions(text)));
  const texts = table.cells('member').map(textIn);
  const count = texts.filter(isList).length;
  return count > 0 && (count * 4 >= texts.length || hasRowPerAction(table));
}

/** Beside bare amounts, a heading such as "Name" leaves open whether that member paid for all. */
function mayNamePayers(table: Table, index: number): boolean {
  if (table.has('payer') || table.has('quantity') || table.has('end')) return false;
  const isVague = !table.headed.member?.includes(index) || means(table.headingOf(index), 'anyName');
  return isVague && hasRowPerAction(table);
}

/**
 * Gives the column its meaning. Cells such as "Alder, Birch" name all participants (`sharedBy`). Beside such a column,
 * a single name is the `payer`. If a row such as "Van, 90, Alder" is a whole action, the person says who shared it.
 * Otherwise each row has one `member`'s part.
 */
export function settleNameColumn(table: Table, known: PastActionsKnown): void {
  const { report } = table;
  const [memberColumn] = table.columns.member ?? [];
  const index = memberColumn ?? table.columns.payer?.[0];
  if (index === undefined) return;
  if (table.has('sharedBy')) {
    if (index === memberColumn) table.assign(index, table.has('payer') ? undefined : 'payer');
  } else if (hasListsOfNames(table, known)) {
    table.assign(index, 'sharedBy');
  } else if (index !== memberColumn || mayNamePayers(table, index)) {
    // The answer is everybody in the list (NAMED), all MEMBERS, or only the PAYER, who is then the one participant.
    const answer = report.askPerson('SHARED_BY', sharingGroups, { text: table.headingOf(index) });
    // For a program that sent no answer, "Payer name" is the participant, like any other name.
    const staysMember =
      !report.mayAsk('SHARED_BY') && (index === memberColumn || table.proposed.member?.includes(index));
    table.assign(index, answer === 'PAYER' || staysMember ? 'member' : 'payer');
  }
}
