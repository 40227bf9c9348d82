// Makes a table of chosen entries of the event log, for `jointly audit figures`. Each row says what happened, who
// decided it, and which "papers" it cites. A paper is an attached document, such as an invoice or a receipt.
import { upperFirst } from 'es-toolkit';
import type { FigureTable, Timeline, TimelineEntry } from '@jointly/audit';
import { isPartyId, localDay } from '@jointly/kernel';
import { describeEvent } from '@jointly/read-models';

export function tabulateEntries(timeline: Timeline, timeZone: string, sequences: readonly number[]): FigureTable {
  const rows = sequences.map((sequence) => {
    const entry = timeline.entry(sequence);
    if (!entry)
      return { cells: [sequence, null, null, null, 'This log hides this entry, or has none with this number.'] };
    const { recordedAt, papers, event, proposal } = entry;
    const sentence = describeEvent(event, { nameOf: (id) => nameOrPartyId(timeline, id), proposal });
    const day = localDay(recordedAt, timeZone);
    const paperNames = papers.map((hash) => hash.slice(0, 12)).join(' ');
    return { cells: [sequence, { day }, describeDecisions(timeline, entry), paperNames, sentence] };
  });
  return {
    id: 'entries',
    title: 'Entries',
    notes: ['A paper is named by the start of its SHA-256, with which its file in an archive begins.'],
    columns: ['Entry', 'Recorded', 'Decided', 'Papers', 'What happened'],
    rows,
  };
}

/** Where the log lacks the name of a member, a person or a supplier, the id is printed. */
const nameOrPartyId = (timeline: Timeline, id: string): string | undefined =>
  timeline.nameOf(id) ?? (isPartyId(id) ? id : undefined);

function describeDecisions(timeline: Timeline, { decisions }: TimelineEntry): string {
  const nameOf = (personId: string | null) => (personId ? nameOrPartyId(timeline, personId) : 'Jointly');
  const steps = decisions.map(({ step, personId }) => `${step.toLowerCase()} by ${nameOf(personId)}`);
  return upperFirst(steps.join(', '));
}
