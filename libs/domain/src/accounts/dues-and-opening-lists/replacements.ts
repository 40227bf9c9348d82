// Pairs the wrong lines of a correction with the right ones.
import type { BatchLine } from './events';

interface Replacing {
  readonly lines: readonly BatchLine[];
  readonly replacement?: BatchLine | undefined;
  readonly replacements?: readonly BatchLine[] | undefined;
}

/** The right lines of a correction, by the item of the wrong line. Empty for a withdrawal. */
export function replacementsByItem({ lines, replacement, replacements = [] }: Replacing): Map<string, BatchLine> {
  // The right lines are in the same order as the wrong ones.
  const rightLines = replacement ? [replacement] : replacements;
  const byWrongItem = new Map<string, BatchLine>();
  for (const [index, wrongLine] of lines.entries()) {
    const rightLine = rightLines[index];
    if (rightLine) byWrongItem.set(wrongLine.itemId, rightLine);
  }
  return byWrongItem;
}
