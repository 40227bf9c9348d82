// The auditor's review has a line for each entry that is worth seeing. This file adds the notes on postings to these
// lines. A note can have a `gain` of an officer's firm, and a `detail`, which marks the line as doubtful. A note
// belongs to the line with the same `since`, which is the number of its first event.
import { partition, sortBy, union } from 'es-toolkit';
import { addMoney, groupBy, indexBy } from '@jointly/kernel';
import type { ReviewLine } from '../review/documents';
import { noMarking } from '../review/mark-documents';
import type { PostingNote } from './documents';

/** Makes a line for a note that has none, such as for a payment that came in or for a supplier's bill. */
const newLine = ({ since, amount, datedAt, gain }: PostingNote): ReviewLine => ({
  ...noMarking,
  since,
  amount,
  datedAt,
  kind: 'OTHER',
  group: 'OTHER',
  book: null,
  purpose: null,
  moneyOut: 0,
  givenUp: 0,
  isReversed: gain?.minor === 0,
  isOfLedgerOnly: true,
});

/** Adds a note's gain and mark to a line. A marked line no longer counts as routine. */
function withNote(line: ReviewLine, { detail, gain = line.gain, isNeverRoutine }: PostingNote): ReviewLine {
  // An opening balance is no money that left, and needs no receipt.
  const isExcused = line.isReversed || (line.group === 'OPENING' && !gain);
  if (detail && !isExcused) {
    const isKnown = line.markDetails.some(({ mark, doubt }) => mark === detail.mark && doubt === detail.doubt);
    const markDetails = isKnown ? line.markDetails : [...line.markDetails, detail];
    return { ...line, gain, marks: union(line.marks, [detail.mark]), markDetails, routine: null };
  }
  // A payout in cash without a paper or a receiver (`isNeverRoutine`) is shown even if it pays an approved bill.
  const losesRoutine = isNeverRoutine && line.routine === 'APPROVED_BILL';
  return { ...line, gain, routine: losesRoutine ? null : line.routine };
}

const bestBackingFirst = ['MONEY', 'PAPER', 'WORD'];

/** Returns the review's `lines`, which get a new line only for a mark, and the lines of all `gains`. */
export function addPostingNotes(reviewLines: readonly ReviewLine[], notes: readonly PostingNote[]) {
  const listed = indexBy(reviewLines, 'since');
  const noted = new Map(listed);
  const [gainNotes, otherNotes] = partition(notes, ({ gain }) => gain !== undefined);
  // One record can favour several parties. Its new line has the sum of their marked gains, and the weakest backing.
  const sortedGains = sortBy(gainNotes, [({ gain }) => bestBackingFirst.indexOf(gain?.backing ?? '')]);
  for (const note of [...sortedGains, ...otherNotes].filter(({ since, detail }) => listed.has(since) || detail)) {
    const line = noted.get(note.since) ?? newLine(note);
    const isFurtherGain = line.gain && note.gain && !listed.has(note.since);
    const amount = isFurtherGain && line.amount ? addMoney(line.amount, note.amount) : line.amount;
    noted.set(note.since, withNote({ ...line, amount }, note));
  }
  // In `gains`, each party gets a line with only its own gain.
  const othersByLine = groupBy(otherNotes, ({ since }) => `${since}`);
  const toGainLine = (note: PostingNote) =>
    [note, ...(othersByLine.get(`${note.since}`) ?? [])].reduce(withNote, listed.get(note.since) ?? newLine(note));
  return { lines: [...noted.values()], gains: gainNotes.map((note) => ({ ...toGainLine(note), amount: note.amount })) };
}
