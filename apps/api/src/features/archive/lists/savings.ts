// Writes members' savings into an archive, as a list of past actions that another installation can import. A joint
// action is listed once for each month in which it has results. "Amount alone" is what a member would have paid or
// earned without the others.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk, sortBy, sumBy } from 'es-toolkit';
import { maxRecordRows, recordAgeRefusal } from '@jointly/domain';
import { addUpResults, kindOfAction, type JointActionKind, type ResultLine } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd, groupBy, latest, sumMinor, type ActionRef } from '@jointly/kernel';
import { pastActionLimits, wordsOf, type SheetRow } from '@jointly/tables';
import { readTitles } from '../../financial-years/statement-names';
import { rowsAtOnce, type ArchiveLists } from './lists';

const head = ['Date', 'Kind', 'Title', 'Member', 'Member number', 'Amount', 'Amount alone'];

const listedKinds: Readonly<Record<JointActionKind, string>> = {
  BULK_PURCHASE: 'Purchase',
  ORDER_ROUND: 'Purchase',
  CONSORTIUM: 'Purchase',
  SHARED_ASSET: 'Machine',
  JOINT_SALE: 'Sale',
  CAMPAIGN: 'Campaign',
};

export async function addPastActions(lists: ArchiveLists, models: ReadModels): Promise<void> {
  const now = models.clock.now();
  const numberTitle = titleNumberer();
  const actions: SheetRow[][] = [];
  for await (const { kind, title, lines } of readMonths(lists, models)) {
    const at = lines.map((line) => line.at).reduce(latest);
    const day = lists.day(at);
    const shares = listShares(lines, kind === 'Sale', lists);
    const { borneByAssociation: borne } = addUpResults(lines, lists.association.currency);
    if (borne.minor) lists.note('Saving of the association itself', title, -borne.minor, '', day);
    if (at > now || recordAgeRefusal(at, now, lists.association.timeZone)) {
      for (const { id, saved } of shares) lists.note('Saving outside the last five years', title, saved, id, day);
      continue;
    }
    for (const part of chunk(shares, maxRecordRows)) {
      const action = [day, kind, numberTitle(day, title)];
      actions.push(part.map(({ id, cells }) => [...action, ...lists.party(id), ...cells]));
    }
  }
  await lists.add('past-actions', head, sortBy(actions, [(rows) => rows[0]?.[0]]), pastActionLimits.rows);
}

/** Yields the lines of each joint action, month by month. */
async function* readMonths(lists: ArchiveLists, models: ReadModels) {
  for (const action of await models.results.actions()) {
    const kind = kindOfAction(action);
    if (!kind) continue;
    const months = new Map<string, ResultLine[]>();
    for (const batch of chunk(await models.results.lines({ action: action.id }), rowsAtOnce)) {
      for (const line of batch) getOrAdd(months, lists.day(line.at).slice(0, 7), () => []).push(line);
      await nextTurn();
    }
    const title = await readTitle(action, models);
    for (const lines of months.values()) yield await nextTurn({ kind: listedKinds[kind], title, lines });
  }
}

/** An expense that a member split keeps its neutral title, since the member's own text has to stay erasable. */
async function readTitle({ id }: ActionRef, models: ReadModels): Promise<string> {
  const [record] = await models.recordedActions.recordsById([id]);
  const title = record?.title ?? (await readTitles([id], undefined, models)).get(id) ?? '';
  return wordsOf(title) ? title : id;
}

/** Returns the function that tells equal titles of one day apart, as in "Van hire (2)". The import would join them. */
function titleNumberer() {
  const taken = new Set<string>();
  return (day: string, title: string): string => {
    for (let count = 1; ; count++) {
      const numbered = count > 1 ? `${title.slice(0, 190)} (${count})` : title;
      const key = day + wordsOf(numbered).replaceAll(' ', '');
      if (taken.has(key)) continue;
      taken.add(key);
      return numbered;
    }
  };
}

/**
 * Lists each member's saving, proven or estimated, with the two amounts from which the import calculates it again. A
 * buyer that paid 900 and saved 100 gets 900 and 1,000. A seller that earned 900 and gained 100 gets 900 and 800.
 */
function listShares(lines: readonly ResultLine[], isSale: boolean, lists: ArchiveLists) {
  const shares = [...groupBy(lines, ({ enterprise }) => enterprise ?? '')].flatMap(([id, own]) => {
    const { membersSaved, softSaved, account, actions } = addUpResults(own, lists.association.currency);
    const saved = membersSaved.minor + softSaved.minor;
    // `together` is what the member paid or earned. Without a comparison, it is taken from the member's bills.
    const compared = sumBy(own, ({ comparison }) => comparison?.together ?? 0);
    const bills = account ? [account.billed, account.paidOutside, account.earned, account.earnedOutside] : [];
    const together = compared || sumMinor(bills);
    const tookPart = actions > 0 && together > 0;
    // Lines without a member are those of the association itself.
    if (!id || !(saved || tookPart)) return [];
    // The import needs both amounts above zero, so both are raised if necessary. A member that paid 0.50, and would
    // have paid nothing alone, is listed with 0.51 and 0.01.
    const aloneLessTogether = isSale ? -saved : saved;
    const amount = Math.max(together, 1, 1 - aloneLessTogether);
    const alone = saved || compared ? lists.amount(amount + aloneLessTogether) : '';
    return { id, saved, cells: [lists.amount(amount), alone] };
  });
  // If only the first row had an amount alone, the import would ask whether it is that of the whole action.
  return sortBy(shares, [({ cells }) => Boolean(cells[1])]);
}
