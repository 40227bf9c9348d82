import type { LostPaper, Manifest } from '@jointly/backup';
import { adviceOnStops } from '@jointly/projections';

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

export const inMegabytes = (bytes: number): string => `${Math.max(bytes / 1e6, 0.1).toFixed(1)} MB`;

export const inUtc = (instant: string): string => `${instant.slice(0, 10)} ${instant.slice(11, 16)} UTC`;

export const describeBackupContents = ({ events, papers, bids }: Manifest): string =>
  `${counted(events, 'event')}, ${counted(papers, 'paper')}, ${counted(bids, 'file')} of sealed bids, and the keys`;

/**
 * Returns a line for each missing or damaged paper, and then a line with their number.
 * @param where ends that last sentence, such as "in the backup"
 */
export function lostPapersInWords(papers: readonly LostPaper[], where: string): string {
  const lines = papers.map(
    ({ state, name, event }) =>
      `${state}: ${name} (event ${event.sequence}, ${event.type}, ${inUtc(event.recordedAt)})`,
  );
  const verb = papers.length === 1 ? 'is' : 'are';
  lines.push(`${counted(papers.length, 'paper')} that the log names ${verb} missing or damaged ${where}.`);
  if (papers.some(({ isCertain }) => !isCertain))
    lines.push('Without the keys, papers that were never uploaded are counted too.');
  return lines.join('\n');
}

/** Returns a line for each read model that could not be made, and then what to do. */
export const faultsInWords = (faults: readonly Error[]): string =>
  [...faults.map(({ message }) => `The read model ${message}`), adviceOnStops].join('\n');
