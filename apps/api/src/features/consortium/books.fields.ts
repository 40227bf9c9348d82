// What a consortium's books show, for its meetings.
import {
  instantSchema,
  afterAccounts,
  consortiumStream,
  freeSurplus,
  NoteNetAssets,
  type Consortium,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { nullable, type Instant, described, moneySchema, subtractMoney } from '@jointly/kernel';
import { accounts, consortia, consortiumShape, defineDocument, directory, sectionShape } from '@jointly/read-models';
import { sendAsSystem } from '../../core/commands/as-system';
import type { MutationContext } from '../../core/commands/handler';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { loadConsortium } from '../../core/queries/states';
import { readSections } from '../financial-years/annual-statement.fields';
import { readBook } from '../financial-years/book-years';
import { consortiumVisibility } from './consortium.fields';
import { keepsBook } from '../accounts/book-rights';
import { combineWorkingCapital, showsLoneAmount } from './lone-amounts';

const booksShape = defineDocument('ConsortiumBooks', 'What a consortium owns and owes by its books.', {
  end: nullable(instantSchema, 'For an auditor of a past period: its end. Null if these are the books of today.'),
  assets: described(sectionShape, 'What it owns, and what it is owed.'),
  liabilities: described(sectionShape, 'What it owes.'),
  workingCapital: nullable(
    moneySchema,
    'Its money and claims, less its unpaid bills. It replaces their rows if these would show the viewer another member’s amount, and then counts in the total of one side. Null otherwise.',
  ),
  netAssets: described(moneySchema, 'The assets less the liabilities.'),
  surplus: described(moneySchema, 'What it can pay out once a meeting has approved these net assets.'),
});

/** Adds up a consortium's assets and liabilities. Returns null until the consortium is registered. */
async function readBooks(book: string, models: ReadModels, until?: Instant) {
  const state = await loadConsortium(book, models);
  if (state.status === 'ABSENT' || !state.enterpriseId) return null;
  const { assets, liabilities } = await readSections(await readBook(book, models), until);
  const netAssets = subtractMoney(assets.total, liabilities.total);
  // `afterAccounts` returns the consortium as it would be if a meeting approved these net assets.
  const surplus = freeSurplus(afterAccounts(state, netAssets));
  return { end: until ?? null, assets, liabilities, workingCapital: null, netAssets, surplus };
}

export const consortiumBooks = defineField(consortiumShape, 'books', {
  description: 'Its assets and debts. Only for those who may see the shareholders, and null before its registration.',
  type: booksShape,
  nullable: true,
  waitsFor: [accounts, consortia, directory],
  async answer(viewer, { id }, models) {
    const { all: seesBooks, own, audited } = await consortiumVisibility(viewer, id, models);
    if (audited) return readBooks(id, models, viewer.auditedUntil);
    const books = seesBooks ? await readBooks(id, models) : null;
    if (!books || (await keepsBook(viewer, id))) return books;
    // The consortium's own account has the items of outsiders.
    const [consortium] = await models.consortia.consortiaById([id]);
    const noRivals = [...own, consortium?.enterpriseId ?? id];
    return (await showsLoneAmount(id, noRivals, models)) ? { ...books, ...combineWorkingCapital(books) } : books;
  },
});

/** The figure comes from the books, so the system records it, and not the person whose request needs it. */
const notingNetAssets = defineQuery({
  waitsFor: [accounts],
  latest: true,
  async answer(_viewer, consortiumId: string, models) {
    const { netAssets } = (await readBooks(consortiumId, models)) ?? {};
    if (netAssets) await sendAsSystem(NoteNetAssets, { consortiumId, netAssets }, models);
  },
});

/** Reads a registered consortium's net assets from its books, and records them in its stream. They limit payouts. */
export const noteNetAssets = ({ ask }: MutationContext, consortiumId: string) => ask(notingNetAssets, consortiumId);

/** Whether a meeting of the consortium still has to decide something. */
export const hasOpenVote = defineQuery({
  waitsFor: [],
  async answer(_viewer, id: string, { association, load }) {
    const { state } = await load<Consortium>(consortiumStream(association, id));
    return state.meetings.some(({ items }) => items.some(({ result }) => !result));
  },
});
