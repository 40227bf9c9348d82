// The review of the money, for officers and for auditors of a period. It lists the entries by which money left the
// books or a claim was given up. A line has `marks` if something about it deserves a look. A line's
// `routine` is null unless the line is of an everyday kind, which the totals show apart from the groups.
// A line has a `gain` if it lowered the debt of an officer's firm or paid that firm. The same holds for a supplier or
// buyer in which an officer has stated an interest. The gain's `backing` says what evidence there is for it.
import { ArgsType, ID, PickType } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { mapAsync, mapValues, sumBy } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { described, groupBy, money, moneySchema, nullable, type Instant } from '@jointly/kernel';
import {
  addUpLines,
  backingSchema,
  defineDocument,
  reviewGroupSchema,
  reviewLineFields,
  routineSchema,
  splitIntoParts,
  type ReviewGroup,
  type ReviewLine,
} from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { connectionType } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { DateTime } from '../../core/graphql/types/scalars';
import { sortedPage } from '../../core/lists/sorting';
import { accessShape } from '../audit/access.fields';
import { logEntryShape, subjectShape } from '../audit/log-entry-shapes';
import { loadNames } from '../audit/names';
import { describeLines, loadReview, reviewWaitsFor } from './load-review';

const figureFields = {
  moneyOut: described(
    moneySchema,
    'What counts in `cashBookTotals.moneyOut` of the period. Reversals, what they took back and what is dated in another period count as zero.',
  ),
  givenUp: described(
    moneySchema,
    'What was given up, credited or lost in the period without a payment. A bill that is voided and issued again counts whole. Below zero if a loss was taken back.',
  ),
};

const lineShape = defineDocument('ReviewLine', 'An entry that an auditor of the money should see.', {
  ...reviewLineFields,
  ...figureFields,
  backing: nullable(backingSchema, 'Set if it lowers the debt of a party in `reviewTotals.gains`, or pays it.'),
  entry: described(logEntryShape, 'The event that entered it, with its people and its papers.'),
  cause: nullable(
    logEntryShape,
    'What a person did that led to an automatic posting, or the approval of a change that waited. Null for other lines.',
  ),
});

class ReviewArgs extends PageArgs {
  @OptionalArg(DateTime, 'Only what is dated or was entered from then on.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, 'Only what is dated or was entered before then.')
  periodEndsAt?: Instant | null;

  @OptionalArg(Boolean, 'True for the lines with a mark only.')
  isMarked?: boolean | null;
}

class FullReviewArgs extends ReviewArgs {
  @OptionalArg(reviewGroupSchema, 'Only the lines of this group.')
  group?: ReviewGroup | null;

  @OptionalArg(routineSchema, 'Only the lines of this routine.')
  routine?: ReviewLine['routine'];

  @OptionalArg(Boolean, 'False for the lines that are no routine, and true for those that are. Absent for both.')
  isRoutine?: boolean | null;

  @OptionalArg(
    ID,
    'A party in `reviewTotals.gains`. Lists all that lowered its debt or paid it, also its own payments and invoices.',
  )
  inFavourOf?: string | null;
}

@ArgsType()
class ReviewTotalsArgs extends PickType(ReviewArgs, ['periodStartsAt', 'periodEndsAt']) {}

const largestFirst = { keyOf: ({ amount }: ReviewLine) => amount && -amount.minor };

const loadCurrency = async ({ directory }: ReadModels) => (await directory.association())?.currency ?? '';

async function pageOfLines(lines: readonly ReviewLine[], args: ReviewArgs, models: ReadModels) {
  const chosenLines = lines.filter(({ marks }) => !args.isMarked || marks.length > 0);
  const page = sortedPage(chosenLines, largestFirst, args);
  const detailsByLine = await describeLines(page.nodes, models);
  const currency = await loadCurrency(models);
  const edges = page.edges.map(({ cursor, node }) => {
    const figures = { moneyOut: money(node.moneyOut, currency), givenUp: money(node.givenUp, currency) };
    return {
      cursor,
      node: { ...node, ...detailsByLine.get(node.since), ...figures, backing: node.gain?.backing ?? null },
    };
  });
  return { ...page, edges, nodes: edges.map(({ node }) => node) };
}

const lineConnection = connectionType(lineShape);

/**
 * Whether a line belongs to the field `review`. Programs rely on this selection, so the lines that are known only from
 * the ledger appear in `fullReview` alone.
 */
function isInShortReview({ marks, kind, isOfLedgerOnly }: ReviewLine): boolean {
  if (isOfLedgerOnly) return false;
  if (marks.length > 0) return true;
  return kind !== 'OTHER' && kind !== 'PURCHASE';
}

/** @throws Fault FORBIDDEN */
export const review = defineField(accessShape, 'review', {
  description:
    'The expenses, shortfalls, write-offs, credits, free lines of invoices and reversals of all books, and other entries that have a mark, the largest first. An auditor gets those of the permit’s period. `fullReview` has all that left the books, with further marks.',
  type: lineConnection,
  args: ReviewArgs,
  cost: 1_000,
  waitsFor: reviewWaitsFor,
  async answer(viewer, args, models) {
    const { lines } = await loadReview(viewer, args, models);
    return pageOfLines(lines.filter(isInShortReview), args, models);
  },
});

function matchesFilters(line: ReviewLine, { group, routine, isRoutine }: FullReviewArgs): boolean {
  if (group && line.group !== group) return false;
  if (routine && line.routine !== routine) return false;
  if (typeof isRoutine !== 'boolean') return true;
  return isRoutine ? line.routine !== null : line.routine === null;
}

/** @throws Fault FORBIDDEN */
export const fullReview = defineField(accessShape, 'fullReview', {
  description:
    'Every posting of all books by which money left or a claim was given up, dismissed notices, short cash counts, free lines of invoices, reversals and other marked entries, the largest first. An auditor gets those of the permit’s period.',
  type: lineConnection,
  args: FullReviewArgs,
  cost: 1_000,
  waitsFor: reviewWaitsFor,
  async answer(viewer, args, models) {
    const { lines, gains } = await loadReview(viewer, args, models);
    const chosenLines = args.inFavourOf ? gains.filter(({ gain }) => gain?.partyId === args.inFavourOf) : lines;
    const matchingLines = chosenLines.filter((line) => matchesFilters(line, args));
    return pageOfLines(matchingLines, args, models);
  },
});

const partShape = defineDocument('ReviewPart', 'The lines of one routine, or those of one group that are no routine.', {
  group: nullable(reviewGroupSchema, 'Null for a routine.'),
  routine: nullable(routineSchema, 'Null for a group.'),
  count: described(Type.Integer(), 'The number of its lines.'),
  markedCount: described(Type.Integer(), 'How many of them have a mark.'),
  amount: described(moneySchema, 'The sum of their amounts, without reversed ones and those in another currency.'),
  ...figureFields,
});

const bookShape = defineDocument('ReviewedBook', 'The money that left one book, by the review and by the cash book.', {
  consortium: nullable(subjectShape, 'Whose book it is. Null for the association’s own.'),
  inReview: described(moneySchema, 'The sum of `moneyOut` over the lines of this book.'),
  inCashBook: described(moneySchema, 'Its `cashBookTotals.moneyOut`. The two agree if the review is complete.'),
});

const gainsShape = defineDocument(
  'PartyGains',
  'What lowered a party’s debt or paid it, less reversals. A credit and its payout both count.',
  {
    party: described(
      subjectShape,
      'The firm of an officer of that time, or a supplier or buyer with a stated interest.',
    ),
    officers: described(
      Type.Array(subjectShape),
      'The present or former officers who acted for it or stated the interest.',
    ),
    markedCount: described(Type.Integer(), 'How many of its lines have a mark.'),
    byMoney: described(moneySchema, 'The sum of the lines that a bank’s evidence or others’ payments stand behind.'),
    byPaper: described(moneySchema, 'The sum of the lines that have only a paper.'),
    byWord: described(moneySchema, 'The sum of the lines that rest on what the officers entered.'),
  },
);

const countMarked = (lines: readonly ReviewLine[]): number => lines.filter(({ marks }) => marks.length > 0).length;

function addUpGains({ gains, listTies }: Awaited<ReturnType<typeof loadReview>>, currency: string, models: ReadModels) {
  const byParty = groupBy(gains, ({ gain }) => gain?.partyId ?? '');
  return mapAsync([...byParty], async ([partyId, lines]) => {
    const ids = [partyId, ...new Set(listTies(partyId).map(({ personId }) => personId))];
    const names = await loadNames(ids, {}, models);
    const [party, ...officers] = ids.map((id) => ({ id, name: names.get(id) }));
    const addUp = (backing: string) =>
      money(
        sumBy(lines, ({ gain }) => (gain?.backing === backing ? gain.minor : 0)),
        currency,
      );
    return {
      party,
      officers,
      markedCount: countMarked(lines),
      byMoney: addUp('MONEY'),
      byPaper: addUp('PAPER'),
      byWord: addUp('WORD'),
    };
  });
}

const totalsShape = defineDocument('ReviewTotals', 'The sums of all pages of `fullReview`.', {
  parts: described(Type.Array(partShape), 'Each line is in one of them. Routine comes last.'),
  gains: described(
    Type.Array(gainsShape),
    'One row for each party of an officer. `fullReview(inFavourOf:)` has its lines.',
  ),
  books: described(Type.Array(bookShape), 'The books that have postings, the association’s own first.'),
  ...figureFields,
  isComplete: described(
    Type.Boolean(),
    'False if the period has over 20,000 such postings. Only the largest are then listed: choose a shorter period.',
  ),
  areAllNamesChecked: described(
    Type.Boolean(),
    'False if the period has over 20,000 payments of members. Only the largest can then get the mark `NAMES_OTHER_MEMBER`.',
  ),
});

/** @throws Fault FORBIDDEN */
export const reviewTotals = defineField(accessShape, 'reviewTotals', {
  description: 'What left the books in a period, by group and by routine, beside the money out of each cash book.',
  type: totalsShape,
  args: ReviewTotalsArgs,
  cost: 1_000,
  waitsFor: reviewWaitsFor,
  async answer(viewer, args, models) {
    const loaded = await loadReview(viewer, args, models);
    const { lines, books, isComplete, areAllNamesChecked } = loaded;
    const currency = await loadCurrency(models);
    const addUp = (summedLines: readonly ReviewLine[]) =>
      mapValues(addUpLines(summedLines, currency), (minor) => money(minor, currency));
    const names = await loadNames(books, viewer.permit?.scope ?? {}, models);
    // A book that was opened after the period of an auditor's permit has no name and no money out, and is left out.
    // The association's own book has the id null.
    const shownBooks = books.filter(({ book, moneyOut }) => book === null || names.has(book) || moneyOut > 0);
    return {
      ...addUp(lines),
      isComplete,
      areAllNamesChecked,
      gains: await addUpGains(loaded, currency, models),
      parts: splitIntoParts(lines).map(({ lines: partLines, ...part }) => ({
        ...part,
        ...addUp(partLines),
        count: partLines.length,
        markedCount: countMarked(partLines),
      })),
      books: shownBooks.map(({ book, moneyOut }) => ({
        consortium: book && { id: book, name: names.get(book) ?? null },
        inReview: addUp(lines.filter((line) => line.book === book)).moneyOut,
        inCashBook: money(moneyOut, currency),
      })),
    };
  },
});
