// Pairs the wrong lines of a correction with the right ones.
import type { BatchLine } from './events';

interface Replacing {
  readonly lines: readonly BatchLine[];
  readonly replacement?: BatchLine | undefined;
  readonly replacements?: readonly BatchLine[] | undefined;
}

/** The right lines of a correction, by the item of the wrong line. Empty for a withdrawal. */
export function replacementsByItem({
  lines,
  replacement,
  replacements: ofRun = [],
}: Replacing): Map<string, BatchLine> {
  const right = replacement ? [replacement] : ofRun;
  return new Map(lines.flatMap(({ itemId }, place) => right.slice(place, place + 1).map((line) => [itemId, line])));
}
