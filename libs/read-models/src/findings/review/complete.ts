// Puts together the auditor's review of the money. Its sources are the entries that people made, the outflows that the
// books show, and payments that may be on the wrong account. A line's "marks" say why it deserves a look. A line with
// a "routine" is an ordinary case, which the review only counts.
import { compact, sumBy, union, uniq } from 'es-toolkit';
import { groupBy, ifSet, indexBy } from '@jointly/kernel';
import { reviewGroupSchema, type CountedOutflow, type MisdirectedPayment, type ReviewGroup } from '../../accounts';
import { isKindOfEntry, type EntryLine, type ReviewLine, type Unseal } from './documents';
import { noMarking, type ReviewMark } from './mark-documents';
import { explainAll } from './marks';

interface Sources {
  readonly entries: readonly EntryLine[];
  readonly outflows: readonly CountedOutflow[];
  /** The payments whose text names another member than the one on whose account they are. */
  readonly misdirected?: readonly MisdirectedPayment[];
  readonly unseal?: Unseal;
}

/** Merges the sources into one line for each entry. Records with the same `since`, an event's number, are one entry. */
export function completeReview({ entries, outflows, misdirected = [], unseal }: Sources): ReviewLine[] {
  const entryBySince = indexBy(entries, 'since');
  const outflowBySince = indexBy(outflows, 'since');
  const misdirectedBySince = indexBy(misdirected, 'since');
  const postingBySince = new Map([...misdirected, ...outflows].map((posting) => [posting.since, posting]));
  const onlyInBooks = [...postingBySince.values()].filter(({ since }) => !entryBySince.has(since)).map(asEntry);
  return [...entries, ...onlyInBooks].map((entry) =>
    toReviewLine(entry, outflowBySince.get(entry.since), misdirectedBySince.get(entry.since), unseal),
  );
}

function toReviewLine(
  entry: EntryLine,
  outflow: CountedOutflow | undefined,
  misdirected: MisdirectedPayment | undefined,
  unseal: Unseal | undefined,
): ReviewLine {
  const marks = union<ReviewMark>(entry.marks, misdirected ? ['NAMES_OTHER_MEMBER'] : []);
  const lineWithoutMoney = { ...entry, marks, group: entry.kind, book: null, moneyOut: 0, givenUp: 0 };
  const line = outflow ? withOutflow(lineWithoutMoney, outflow) : lineWithoutMoney;
  const sealedPaymentText = misdirected?.correctedFrom ?? misdirected?.reference ?? undefined;
  const paymentText = misdirected && unseal?.(sealedPaymentText);
  const markDetails = explainAll(line, {
    NAMES_OTHER_MEMBER: ifSet({ subject: paymentText, enterpriseId: misdirected?.namedId }),
    NO_BILL: ifSet({ difference: outflow?.uncovered }),
  });
  // A line with a mark is never routine.
  return { ...line, markDetails, routine: line.marks.length > 0 ? null : line.routine };
}

/** Makes a line for a posting that is not among the review's entries. */
function asEntry(source: CountedOutflow | MisdirectedPayment): EntryLine {
  const { since, amount, datedAt } = source;
  const isOutflow = 'group' in source;
  return {
    ...noMarking,
    since,
    amount,
    datedAt,
    kind: isOutflow && isKindOfEntry(source.group) ? source.group : 'OTHER',
    purpose: null,
    paper: isOutflow ? source.paper : source.evidence,
    isReversed: false,
    isOfLedgerOnly: true,
  };
}

function withOutflow(line: ReviewLine, outflow: CountedOutflow): ReviewLine {
  const { group, book, moneyOut, givenUp, isReversed } = outflow;
  // Paying a bill is routine. A corrected payment has the kind REVERSAL and not OTHER, so it is still worth a look.
  const isRoutine = group === 'BILL_PAYMENT' && line.kind === 'OTHER' && !isReversed;
  return {
    ...line,
    group,
    book,
    moneyOut,
    givenUp,
    isReversed: line.isOfLedgerOnly ? isReversed : line.isReversed,
    sealedPurpose: outflow.purpose,
    marks: isReversed ? line.marks : union(line.marks, listOutflowMarks(outflow)),
    routine: isRoutine ? 'APPROVED_BILL' : line.routine,
  };
}

function listOutflowMarks({ group, paper, uncovered, isToCapital }: CountedOutflow): ReviewMark[] {
  const marks: ReviewMark[] = [];
  if (uncovered) marks.push('NO_BILL');
  if (isToCapital) marks.push('NO_RECEIVER');
  if (group === 'TRANSFER_OUT' && !paper) marks.push('NO_PAPER');
  if (group === 'CASH_COUNT') marks.push('CASH_SHORT');
  if (group === 'DISMISSED_NOTICE' && paper) marks.push('RECEIPT_DISMISSED');
  return marks;
}

/** Adds up lines, in minor units. Reversed lines, and amounts in another currency, are left out of `amount`. */
export const addUpLines = (lines: readonly ReviewLine[], currency: string) => ({
  amount: sumBy(lines, ({ amount, isReversed }) => (amount?.currency === currency && !isReversed ? amount.minor : 0)),
  moneyOut: sumBy(lines, ({ moneyOut }) => moneyOut),
  givenUp: sumBy(lines, ({ givenUp }) => givenUp),
});

/** Splits the review into parts. Routine lines are grouped by their routine and come last. Others go by their group. */
export function splitIntoParts(reviewLines: readonly ReviewLine[]) {
  const byPart = groupBy(reviewLines, ({ routine, group }): string => routine ?? group);
  const groups = (Object.keys(reviewGroupSchema.words) as ReviewGroup[]).map((group) => ({ group, routine: null }));
  const routines = uniq(compact(reviewLines.map(({ routine }) => routine)))
    .toSorted()
    .map((routine) => ({ group: null, routine }));
  // Parts without lines are left out.
  return [...groups, ...routines].flatMap((part) => {
    const lines = byPart.get(part.routine ?? part.group);
    return lines ? { ...part, lines } : [];
  });
}
