import type { ComponentChildren } from 'preact';
import { toPercent } from './figures';

type Part = readonly [value: number, label: ComponentChildren];

/**
 * A bar of two parts with a legend. `base` is what was paid or earned anyway. `saved` is what acting together brought:
 * it is the gold background that the base leaves uncovered.
 */
export function SavingBar({ base, saved }: { readonly base: Part; readonly saved: Part }) {
  const [baseValue, baseLabel] = base;
  const [savedValue, savedLabel] = saved;
  const total = baseValue + Math.max(savedValue, 0);
  return (
    <div class="stack tight">
      <svg class="meter thick paid" aria-hidden="true">
        <rect width={toPercent(baseValue / total)} height="100%" />
      </svg>
      <ul class="legend">
        <li>{baseLabel}</li>
        <li class="gold">{savedLabel}</li>
      </ul>
    </div>
  );
}
