// A saving without proof is an estimate (`softSaved`). It stands beside the proven saving (`saved`), or in its place if
// nothing is proven. Pages never add the two.
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';
import { isAboveZero, isBelowZero, isZero, subtract, unlessZero } from '../money/amounts';

interface Savings {
  readonly saved: Money;
  readonly softSaved: Money;
  /** Members can have a proven saving while `saved` is zero, if the association bore as much. */
  readonly membersSaved?: Money;
}

const hasProven = ({ saved, membersSaved = saved }: Savings): boolean => !isZero(saved) || !isZero(membersSaved);

export const hasEstimate = ({ softSaved }: Savings): boolean => !isZero(softSaved);

export const isOnlyEstimated = (savings: Savings): boolean => hasEstimate(savings) && !hasProven(savings);

/**
 * Whether the estimate is the main figure. That includes the case in which only a cost to the association is proven:
 * with an estimate of 500 and a cost of 20, the page leads with 500 and not with -20.
 */
const leadsWithEstimate = (savings: Savings): boolean =>
  hasEstimate(savings) && isZero(savings.membersSaved ?? savings.saved) && !isAboveZero(savings.saved);

/** Returns the figure to show large, with its label. */
export const chooseLeadingSaving = ({ t }: Visit, savings: Savings, provenLabel: string) =>
  leadsWithEstimate(savings)
    ? { label: t('results.estimated'), value: savings.softSaved }
    : { label: provenLabel, value: savings.saved };

/** The lines below that figure. They name or explain the estimate, and say why a saving is below zero. */
export function Estimate({ of: savings }: { readonly of: Savings }) {
  const { t, format } = useVisit();
  const { saved, softSaved, membersSaved = saved } = savings;
  const borne = { amount: format.money(subtract(membersSaved, saved)) };
  if (leadsWithEstimate(savings))
    return (
      <>
        <small>{t(isBelowZero(softSaved) ? 'results.whyEstimatedLoss' : 'results.whyEstimated')}</small>
        {isBelowZero(saved) && <small>{t('results.borneBeside', borne)}</small>}
      </>
    );
  // A loss comes from the members' prices, or else from the association's costs. The first reason is left out beside an
  // estimated gain, which may outweigh it.
  const whyLoss = isBelowZero(membersSaved)
    ? !isAboveZero(softSaved) && t('results.whyLoss')
    : t('results.whyBorneLoss', borne);
  return (
    <>
      {hasEstimate(savings) && <strong>{t('results.plusEstimated', { amount: format.money(softSaved) })}</strong>}
      {isBelowZero(saved) && whyLoss && <small> {whyLoss}</small>}
    </>
  );
}

export function describeSaving({ t, format }: Visit, savings: Savings): string {
  const proven = format.money(savings.saved);
  const estimate = { amount: format.money(savings.softSaved) };
  if (!hasEstimate(savings)) return proven;
  return hasProven(savings)
    ? `${proven} ${t('results.plusEstimated', estimate)}`
    : t('results.onlyEstimated', estimate);
}

/** The note in a table's cell that shows the proven saving, or the estimate if nothing is proven. */
export function noteEstimate({ t, format }: Pick<Visit, 't' | 'format'>, savings: Savings): string | undefined {
  if (!hasEstimate(savings)) return undefined;
  const amount = format.exact(savings.softSaved);
  return hasProven(savings) ? t('results.plusEstimated', { amount }) : t('recorded.page.estimated');
}

/** The last columns of a table. Each appears only if a row has such a saving. */
export function estimatedAndProvenColumns({ t, format }: Visit, rows: readonly Savings[], hasTotals = true) {
  const isAnyProven = rows.some(hasProven);
  const total = hasTotals || undefined;
  return {
    estimated: rows.some(hasEstimate) && {
      // On a phone, the main figure and its label have to fit beside the row's name.
      label: t(isAnyProven ? 'results.estimated' : 'chart.estimated'),
      value: ({ softSaved }: Savings) => unlessZero(softSaved),
      total,
      place: isAnyProven ? ('brief' as const) : ('key' as const),
    },
    saving: isAnyProven && {
      label: t('results.saving'),
      value: ({ saved }: Savings) => saved,
      cell: (row: Savings) => !isOnlyEstimated(row) && format.exact(row.saved),
      total,
      place: 'key' as const,
    },
  };
}

/** The largest saving comes first or, if no saving is proven, the largest estimate. */
export const chooseSort = (rows: readonly Savings[]) => (rows.some(hasProven) ? '-saving' : '-estimated');

/** A table keeps this order among rows with the same proven saving. */
export const sortByEstimate = <Row extends Savings>(rows: readonly Row[]): Row[] =>
  rows.toSorted((a, b) => Number(b.softSaved.amount) - Number(a.softSaved.amount));
