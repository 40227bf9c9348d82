import type { ComponentChildren } from 'preact';
import { toPercent } from './figures';

type Part = readonly [value: number, label: ComponentChildren];

/** A bar of two parts with its key: what was paid or earned anyway, and in gold what acting together brought. */
export const SavingBar = ({ base, saved }: { readonly base: Part; readonly saved: Part }) => (
  <div class="stack tight">
    <svg class="meter thick paid" aria-hidden="true">
      <rect width={toPercent(base[0] / (base[0] + Math.max(saved[0], 0)))} height="100%" />
    </svg>
    <ul class="legend">
      <li>{base[1]}</li>
      <li class="gold">{saved[1]}</li>
    </ul>
  </div>
);
