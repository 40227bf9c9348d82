// Reads what a played case comes to, under names that are the same for every way.
import { omit, pickBy } from 'es-toolkit';
import { associationBook } from '@jointly/domain';
import { kindOfAction, type ResultLine } from '@jointly/indicators';
import { addTo, daysAfter, orThrow } from '@jointly/kernel';
import { AccountQueries, accounts, facts, readStatementFigures } from '@jointly/read-models';
import { listItems } from '../../books';
import { createFigureQueries, withReadModels, type Figures } from '../../figures';
import type { Play } from '../../play';
import { carrierId } from './cases';

/** Amounts in minor units, by names such as "2026 liabilities TAX". Zeros are left out. */
export type Outcome = Readonly<Record<string, number>>;

type Entry = readonly [name: string, amount: number];

export function readOutcome(play: Play): Promise<Outcome> {
  return withReadModels(play.world, [facts, accounts], async (open) => {
    const figures = createFigureQueries(open(facts));
    const statements = await readStatements(play, new AccountQueries(open(accounts)), figures);
    const results = listResults(await figures.results.lines(), play.world.timeZone);
    const sums = new Map<string, number>();
    for (const [name, amount] of [...listBills(play), ...statements, ...results])
      addTo(sums, name, name.endsWith('took part') && sums.has(name) ? 0 : amount);
    return pickBy(Object.fromEntries(sums), (amount) => amount !== 0) as Outcome;
  });
}

/** What each party was billed, and what is still open. A record does not name a sale's carrier. */
function* listBills({ world }: Play): Generator<Entry> {
  for (const { whose, kind, minor, open } of listItems(world)) {
    const { party } = whose;
    const name = party.kind === 'BOOK' || party.id === carrierId ? 'a third party' : party.id;
    if (kind === 'OBLIGATION') yield [`bill of ${name}`, minor];
    yield [`balance of ${name}`, Math.sign(minor) * open];
  }
}

/** Reads the statement of 2027, which has 2026 beside it. */
async function readStatements({ world }: Play, queries: AccountQueries, models: Figures): Promise<Entry[]> {
  const cutAfter = (years: number) => ({ until: daysAfter(world.yearEndsAt, 365 * years), sequence: null });
  const book = { id: associationBook, currency: 'ETB', queries: queries.yearsOfBook(undefined) } as const;
  const cuts = { opening: cutAfter(0), closing: cutAfter(1) };
  const previousCuts = { opening: cutAfter(-1), closing: cutAfter(0) };
  const { figures } = await readStatementFigures(book, { cuts, previousCuts, closing: null }, models);
  const rows = (['income', 'expenses', 'assets', 'liabilities', 'funds'] as const).flatMap((section) =>
    figures[section].rows.map(({ group, ...amounts }) => ({
      name: `${section} ${group === 'OTHER_PARTIES' ? 'SUPPLIERS' : group}`,
      ...amounts,
    })),
  );
  return [...rows, { name: 'saved', ...orThrow(figures.saved, 'the savings') }].flatMap(
    ({ name, amount, previous }): Entry[] => [
      [`2026 ${name}`, previous.minor],
      [`2027 ${name}`, amount.minor],
    ],
  );
}

/** Lists the results for each kind and local day: of each member, and of all together. */
function* listResults(lines: readonly ResultLine[], timeZone: string): Generator<Entry> {
  for (const { action, enterprise, at, amounts } of lines) {
    const kind = kindOfAction(action)?.replace('ORDER_ROUND', 'BULK_PURCHASE');
    const day = new Date(at).toLocaleDateString('sv', { timeZone });
    for (const [name, amount] of Object.entries(omit(amounts, ['deeds', 'due', 'kept']))) {
      // A machine may invoice its uses at the end of their month.
      const isByMonth = kind === 'SHARED_ASSET' && ['billed', 'unpaid', 'writtenOff'].includes(name);
      const subject = `${kind} ${isByMonth ? day.slice(0, 7) : day}`;
      if (enterprise) yield [`${subject} ${enterprise} ${name}`, amount];
      yield [`${subject} ${name}`, amount];
    }
    if (amounts.deeds) yield [`${kind} ${day} ${enterprise} took part`, 1];
  }
}
