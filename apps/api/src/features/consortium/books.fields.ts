// What a consortium's books show, for its meetings.
import { afterAccounts, consortiumStream, freeSurplus, NoteNetAssets, type Consortium } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, moneySchema, subtractMoney } from '@jointly/kernel';
import { accounts, consortia, consortiumShape, defineDocument, directory, sectionShape } from '@jointly/read-models';
import type { MutationContext } from '../../core/commands/handler';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { loadConsortium } from '../../core/queries/states';
import { presentSections } from '../financial-years/annual-statement.fields';
import { readBook } from '../financial-years/book-years';
import { consortiumVisibility } from './consortium.fields';

const booksShape = defineDocument('ConsortiumBooks', 'What a consortium owns and owes by its books today.', {
  assets: described(sectionShape, 'What it owns, and what it is owed.'),
  liabilities: described(sectionShape, 'What it owes.'),
  netAssets: described(moneySchema, 'The assets less the liabilities.'),
  surplus: described(moneySchema, 'What it can pay out once a meeting has approved these net assets.'),
});

/** Adds up a consortium's assets and liabilities. Returns null until the consortium is registered. */
async function readBooks(book: string, models: ReadModels) {
  const state = await loadConsortium(book, models);
  if (state.status === 'ABSENT' || !state.enterpriseId) return null;
  const { assets, liabilities } = await presentSections(await readBook(book, models));
  const netAssets = subtractMoney(assets.total, liabilities.total);
  // `afterAccounts` returns the consortium as it would be if a meeting approved these net assets.
  return { assets, liabilities, netAssets, surplus: freeSurplus(afterAccounts(state, netAssets)) };
}

export const consortiumBooks = defineField(consortiumShape, 'books', {
  description: 'Its assets and debts. Only for those who may see the shareholders, and null before its registration.',
  type: booksShape,
  nullable: true,
  waitsFor: [accounts, consortia, directory],
  async answer(viewer, { id }, models) {
    const visibility = await consortiumVisibility(viewer, id, models);
    return visibility.all ? readBooks(id, models) : null;
  },
});

const latestBooks = defineQuery({
  waitsFor: [accounts],
  latest: true,
  answer: (_viewer, id: string, models) => readBooks(id, models),
});

/** Reads a registered consortium's net assets from its books, and records them in its stream. They limit payouts. */
export async function noteNetAssets({ send, ask }: MutationContext, consortiumId: string) {
  const { netAssets } = (await ask(latestBooks, consortiumId)) ?? {};
  if (!netAssets) return;
  // A repeated request may find other net assets, so the amount becomes part of the idempotency key.
  const idempotencyKeyPart = `${netAssets.minor}`;
  await send(NoteNetAssets, { consortiumId, netAssets }, idempotencyKeyPart);
}

/** Whether a meeting of the consortium still has to decide something. */
export const hasOpenVote = defineQuery({
  waitsFor: [],
  async answer(_viewer, id: string, { association, load }) {
    const { state } = await load<Consortium>(consortiumStream(association, id));
    return state.meetings.some(({ items }) => items.some(({ result }) => !result));
  },
});
