// The "backing" of a saving splits it by its evidence: payments in the books, members' confirmations, or only the
// officers' word. An export may hide these events, so the audit can't recompute the split. It prints what the server
// states.
import type { ResultLine } from '@jointly/indicators';
import { formatFigure, type Currency, type Instant, type Money } from '@jointly/kernel';

const parts = ['inBooks', 'confirmedByMembers', 'officersWord'] as const;

/** Null if there was too much to read, and undefined in the exports of earlier releases. */
export type Backing = Record<(typeof parts)[number], Money> | null | undefined;

/** The read models from which the server computes the backing. */
export interface BackingSource {
  readonly directory: { mandates(): Promise<readonly object[]> };
  readonly results: {
    backing(
      request: {
        lines: readonly ResultLine[];
        currency: Currency;
        mandates: readonly object[];
        version?: number | undefined;
      },
      asOf: Instant,
      lateSequences?: readonly number[],
    ): Promise<Backing>;
  };
}

type Text = `audit.backing.${(typeof parts)[number]}` | `verifier.backing.${'given' | 'unknown'}`;

/** Returns the lines for the audit's report. `t` translates a text's key. */
export function describeBacking(backing: Backing, t: (key: Text) => string): string[] {
  if (!backing) return [t('verifier.backing.unknown')];
  return [
    t('verifier.backing.given'),
    ...parts.map((part) => `${t(`audit.backing.${part}`)}: ${formatFigure(backing[part])}.`),
  ];
}
