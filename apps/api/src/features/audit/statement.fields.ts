// Recomputes a closed annual statement from the log, and shows it beside the one that was signed.
import { compact, mapValues, pick } from 'es-toolkit';
import { isAgreeing, type RecomputedStatement } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { money } from '@jointly/kernel';
import {
  categoryKey,
  facts,
  history,
  listClosingsWithin,
  reachesClosing,
  readSignedStatement,
} from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { forbidden } from '../../core/http/fault';
import { inspectPeriod } from '../../core/rights/inspect';
import { requireYear } from '../financial-years/annual-statement.fields';
import { waitsFor } from '../financial-years/book-years';
import { readTitles } from '../financial-years/statement-names';
import { AnnualStatementArgs } from '../financial-years/year.args';
import { underPermit } from './log-entry-shapes';
import { loadNames } from './names';
import { recomputeStatementInTurn } from './recomputing';
import { closedStatementShape, recomputedStatementShape } from './statement-shapes';

const look = { at: 'FIGURES', view: 'REPLAY' } as const;

/** @throws Fault FORBIDDEN */
export const closedStatements = defineField('Query', 'closedStatements', {
  description: `The closed statements of all books, the latest closing first. A permit must cover their whole year. ${underPermit}`,
  type: [closedStatementShape],
  cost: 500,
  waitsFor: [...waitsFor, history],
  async answer(viewer, _args, models) {
    const scope = await inspectPeriod(viewer, look, models);
    const closings = await listClosingsWithin(scope, models);
    const books = closings.map(({ years }) => years.book);
    const names = await loadNames(books, scope, models);
    const visibleClosings = closings.filter(({ years: { book } }) => book === null || names.has(book));
    return visibleClosings.toReversed().map(({ years: { book }, closing }) => ({
      ...pick(closing, ['startsAt', 'endsAt', 'number']),
      consortium: book === null ? null : { id: book, name: names.get(book) ?? null },
      isInForce: closing.reopenedAt === null,
      isReached: reachesClosing(scope, closing),
    }));
  },
});

async function showLines({ book, sequence, currency, lines }: RecomputedStatement, models: ReadModels) {
  const ids = lines.map(({ actionId, categoryAccount }) =>
    categoryAccount ? categoryKey(book, categoryAccount) : actionId,
  );
  const titles = await readTitles(compact(ids), sequence, models);
  return lines.map((line) => {
    const amounts = pick(line, ['signed', 'recomputed', 'previousSigned', 'previousRecomputed']);
    return {
      ...line,
      ...mapValues(amounts, (minor) => money(minor, currency)),
      part: line.part.toUpperCase(),
      actionTitle: titles.get(line.actionId ?? '') ?? null,
      categoryName: titles.get(categoryKey(book, line.categoryAccount ?? '')) ?? null,
      agrees: isAgreeing(line),
    };
  });
}

/** @throws Fault FORBIDDEN, BAD_USER_INPUT, NOT_FOUND */
export const replayStatement = defineField('Query', 'replayStatement', {
  description: `A closed annual statement, recomputed from all events until its closing. Null if the year is not closed. A permit that ends before the closing needs \`coversLateEntries\`. ${underPermit}`,
  type: recomputedStatementShape,
  args: AnnualStatementArgs,
  cost: 18_000,
  waitsFor: [...waitsFor, facts, history],
  async answer(viewer, args, models) {
    const scope = await inspectPeriod(viewer, look, models);
    const { book, closing } = await requireYear(viewer, args, models);
    if (!closing) return null;
    if (!reachesClosing(scope, closing))
      throw forbidden(
        'Your permit ends before this year was closed. Ask a coordinator for one that covers late entries.',
      );
    const signed = await readSignedStatement(book.years, closing, scope, models);
    const statement = await recomputeStatementInTurn(signed, models);
    return { ...statement, lines: await showLines(statement, models) };
  },
});
