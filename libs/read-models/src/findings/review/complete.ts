// The complete review: what left the books, together with what people entered, and the sums of both.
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

/** The sources know an entry by the number of the event that entered it. So each entry is one line. */
export function completeReview({ entries, outflows, misdirected = [], unseal }: Sources): ReviewLine[] {
  const entryAt = indexBy(entries, 'since');
  const outflowAt = indexBy(outflows, 'since');
  const misdirectedAt = indexBy(misdirected, 'since');
  const sources = new Map([...misdirected, ...outflows].map((one) => [one.since, one]));
  const others = [...sources.values()].filter(({ since }) => !entryAt.has(since)).map(asEntry);
  return [...entries, ...others].map((entry) => {
    const outflow = outflowAt.get(entry.since);
    const marks = union(entry.marks, compact([misdirectedAt.has(entry.since) && ('NAMES_OTHER_MEMBER' as const)]));
    const line = { ...entry, marks, group: entry.kind, book: null, moneyOut: 0, givenUp: 0 };
    const whole = outflow ? withOutflow(line, outflow) : line;
    const row = misdirectedAt.get(entry.since);
    const subject = row && unseal?.(row.correctedFrom ?? row.reference ?? undefined);
    const markDetails = explainAll(whole, {
      NAMES_OTHER_MEMBER: ifSet({ subject, enterpriseId: row?.namedId }),
      NO_BILL: ifSet({ difference: outflow?.uncovered }),
    });
    return { ...whole, markDetails, routine: whole.marks.length > 0 ? null : whole.routine };
  });
}

/** A line for something that `listReview` does not have. */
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
  // A correction of a payment is worth a look, also if the new payment pays a bill.
  const isRoutine = group === 'BILL_PAYMENT' && line.kind === 'OTHER' && !isReversed;
  return {
    ...line,
    group,
    book,
    moneyOut,
    givenUp,
    isReversed: line.isOfLedgerOnly ? isReversed : line.isReversed,
    sealedPurpose: outflow.purpose,
    marks: isReversed ? line.marks : union(line.marks, marksOfOutflow(outflow)),
    routine: isRoutine ? 'APPROVED_BILL' : line.routine,
  };
}

const marksOfOutflow = ({ group, paper, uncovered, isToCapital }: CountedOutflow): ReviewMark[] =>
  compact([
    uncovered && 'NO_BILL',
    isToCapital && 'NO_RECEIVER',
    group === 'TRANSFER_OUT' && !paper && 'NO_PAPER',
    group === 'CASH_COUNT' && 'CASH_SHORT',
    group === 'DISMISSED_NOTICE' && paper && 'RECEIPT_DISMISSED',
  ] as const);

/** The figures of some lines, in minor units. Amounts in another currency and reversed ones are left out of `amount`. */
export const addUpLines = (lines: readonly ReviewLine[], currency: string) => ({
  amount: sumBy(lines, ({ amount, isReversed }) => (amount?.currency === currency && !isReversed ? amount.minor : 0)),
  moneyOut: sumBy(lines, ({ moneyOut }) => moneyOut),
  givenUp: sumBy(lines, ({ givenUp }) => givenUp),
});

/** Each line is in one part: in that of its routine, or else in that of its group. Routine comes last. */
export function splitIntoParts(all: readonly ReviewLine[]) {
  const byPart = groupBy(all, ({ routine, group }): string => routine ?? group);
  const groups = (Object.keys(reviewGroupSchema.words) as ReviewGroup[]).map((group) => ({ group, routine: null }));
  const routines = uniq(compact(all.map(({ routine }) => routine)))
    .toSorted()
    .map((routine) => ({ group: null, routine }));
  return [...groups, ...routines].flatMap((part) => {
    const lines = byPart.get(part.routine ?? part.group);
    return lines ? { ...part, lines } : [];
  });
}
