// Looks up the names in an annual statement: of the book, its joint actions, its categories, and the people who closed
// the year. The statement of a closed year shows the names as they were at its closing.
import { sortBy } from 'es-toolkit';
import { associationBook } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { isSealed, sealedAt, type SealedAt } from '@jointly/kernel';
import { categoryKey, type Closing, type StatementSection, type AccountAmount } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';

const sectionNames = ['income', 'expenses', 'assets', 'liabilities', 'funds'] as const;
type Sections = Record<(typeof sectionNames)[number], StatementSection>;

/** Reads titles by id, as they were at the event with this number, or as they are now. */
export async function readTitles(ids: readonly string[], sequence: number | undefined, { history }: ReadModels) {
  const texts = await history.texts.of(ids, sequence);
  return new Map(texts.filter(({ edited }) => edited === 'TITLE').map(({ id, text }) => [id, text]));
}

/** The same sections with the names of their rows, and the name of the book. */
export async function withNames(sections: Sections, book: string, closing: Closing | null, models: ReadModels) {
  const ownerId = book === associationBook ? models.association : book;
  const allRows = sectionNames.flatMap((name) => sections[name].rows);
  const rowIds = allRows.flatMap(({ actionId, categoryAccount }) => {
    if (categoryAccount) return categoryKey(book, categoryAccount);
    return actionId ?? [];
  });
  const titles = await readTitles([ownerId, ...rowIds], closing?.sequence, models);
  const nameRows = ({ rows, ...totals }: StatementSection): StatementSection => ({
    ...totals,
    rows: rows.map((row) => ({
      ...row,
      actionTitle: titles.get(row.actionId ?? '') ?? null,
      categoryName: titles.get(categoryKey(book, row.categoryAccount ?? '')) ?? null,
    })),
  });
  const namedSections = Object.fromEntries(sectionNames.map((name) => [name, nameRows(sections[name])])) as Sections;
  return { ...namedSections, bookName: titles.get(ownerId) ?? '' };
}

/** Picks the bank accounts from a statement's accounts, and names them. The main one comes first. */
export async function nameBankBalances(
  accounts: readonly AccountAmount[],
  book: string,
  closing: Closing | null,
  models: ReadModels,
) {
  const balances = sortBy(
    accounts.filter(({ group }) => group === 'BANK'),
    ['account'],
  );
  const keys = balances.map(({ account }) => categoryKey(book, account));
  const titles = await readTitles(keys, closing?.sequence, models);
  return balances.map(({ account, amount }) => ({
    account,
    amount,
    name: titles.get(categoryKey(book, account)) ?? null,
  }));
}

const namingEvents = ['PersonRegistered', 'EntryCorrected', 'CorrectionProposed', 'CorrectionConfirmed'];

/** A person's name before the event with this number. Null if it was erased since. */
async function nameBefore(personId: string, sequence: number, models: ReadModels): Promise<string | null> {
  const { entries } = await models.history.events.find({ owner: personId, type: namingEvents }, { first: 100 });
  const earlierSequences = entries.filter((entry) => entry < sequence);
  let name: SealedAt | null = null;
  let proposedName: SealedAt | null = null;
  for (const earlierSequence of earlierSequences) {
    const { event } = eventAt(earlierSequence, models);
    const nameInEvent = event.data['name'];
    // A proposed correction counts only once it is confirmed.
    if (event.type === 'CorrectionConfirmed') {
      name = proposedName;
      continue;
    }
    // Names are stored encrypted ("sealed"). An event without such a field does not change the name.
    if (!isSealed(nameInEvent)) continue;
    if (event.type === 'CorrectionProposed') proposedName = sealedAt(nameInEvent, event);
    else name = sealedAt(nameInEvent, event);
  }
  return models.name(name);
}

export const readSigners = async (closing: Closing | null, models: ReadModels) => ({
  proposerName: closing && (await nameBefore(closing.proposedById, closing.sequence, models)),
  approverName: closing && (await nameBefore(closing.approvedById, closing.sequence, models)),
});
