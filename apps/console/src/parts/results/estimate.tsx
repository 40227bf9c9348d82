// A saving without proof is an estimate. Pages show it beside the proven saving, and never add the two.
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';
import { isZero, unlessZero } from '../money/amounts';

interface Estimated {
  readonly softSaved: Money;
}

/** The line below a large figure of proven savings. */
export function Estimate({ of: { softSaved } }: { readonly of: Estimated }) {
  const { t, format } = useVisit();
  return isZero(softSaved) ? null : <strong>{t('results.plusEstimated', { amount: format.money(softSaved) })}</strong>;
}

export function describeSaving({ t, format }: Visit, { saved, softSaved }: Estimated & { readonly saved: Money }) {
  if (isZero(softSaved)) return format.money(saved);
  return `${format.money(saved)} ${t('results.plusEstimated', { amount: format.money(softSaved) })}`;
}

/** The column of estimated savings, which a table has only if one of its rows has any. */
export const estimatedColumn = ({ t }: Visit, rows: readonly Estimated[]) =>
  rows.some(({ softSaved }) => !isZero(softSaved)) &&
  ({
    label: t('results.estimated'),
    value: ({ softSaved }: Estimated) => unlessZero(softSaved),
    total: true,
    place: 'brief',
  } as const);
