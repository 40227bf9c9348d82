// The review of the money, for officers and for auditors of a period.
import { described, indexBy, type Instant } from '@jointly/kernel';
import { defineDocument, findings, reviewLineFields, type ReviewLine } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { connectionType } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { DateTime } from '../../core/graphql/types/scalars';
import { pageAmong, sortedPage } from '../../core/lists/sorting';
import { withinPermit } from '../accounts/book-rights';
import { accessShape } from '../audit/access.fields';
import { logEntriesAt } from '../audit/log-entries';
import { logEntryShape } from '../audit/log-entry-shapes';
import { waitsFor } from '../audit/log.fields';

const lineShape = defineDocument('ReviewLine', 'An entry that an auditor of the money should see.', {
  ...reviewLineFields,
  entry: described(logEntryShape, 'The event that entered it, with its people and its papers.'),
});

class ReviewArgs extends PageArgs {
  @OptionalArg(DateTime, 'Only what is dated or was entered from then on.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, 'Only what is dated or was entered before then.')
  periodEndsAt?: Instant | null;

  @OptionalArg(Boolean, 'True for the lines with a mark only.')
  isMarked?: boolean | null;
}

const largestFirst = { keyOf: ({ amount }: ReviewLine) => amount && -amount.minor };

/** @throws Fault FORBIDDEN */
export const review = defineField(accessShape, 'review', {
  description:
    'The expenses, shortfalls, write-offs, credits, free lines of invoices and reversals of all books, and all else that has a mark, the largest first. An auditor gets those of the permit’s period.',
  type: connectionType(lineShape),
  args: ReviewArgs,
  cost: 1_000,
  waitsFor: [findings, ...waitsFor],
  async answer(viewer, args, models) {
    const all = await models.findings.review(await withinPermit(viewer, args), (text) =>
      typeof text === 'string' ? text : models.name(text ?? null),
    );
    const lines = all.filter(({ marks }) => !args.isMarked || marks.length > 0);
    const sequences = pageAmong(lines, args, largestFirst).entries.map(({ since }) => since);
    // An entry that is dated in the permit's period is in its books, also if it was entered later.
    const entries = indexBy(await logEntriesAt(sequences, { scope: {}, models }), 'since');
    const withEntry = (line: ReviewLine) => {
      const entry = entries.get(line.since);
      // A correction has the paper of the entry that it replaces.
      if (line.paper && entry?.papers.length === 0) Object.assign(entry, { papers: [line.paper] });
      return { ...line, entry, purpose: line.purpose ?? entry?.within?.name ?? null };
    };
    return sortedPage(lines.map(withEntry), largestFirst, args);
  },
});
