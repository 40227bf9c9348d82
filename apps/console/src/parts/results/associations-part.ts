// What the association kept or bore in joint actions. Members' savings and the signed amounts here add up to `saved`.
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';
import { isZero, negate, subtract, unlessZero } from '../money/amounts';

interface AssociationsPart {
  readonly borneByAssociation: Money;
  /** What it took in that is no saving, such as grants. */
  readonly uncounted: Money;
}

/** Above zero if the association kept money, and below zero if it bore costs. */
export const calculateKept = ({ uncounted, borneByAssociation }: AssociationsPart): Money =>
  subtract(uncounted, borneByAssociation);

/** Lists the lines between members' savings and the total. Amounts of zero are left out. */
export function listAssociationLines(t: Visit['t'], row: AssociationsPart) {
  const lines = [
    [t('results.gainOrLoss'), calculateKept(row)],
    [t('results.uncounted'), negate(row.uncounted)],
  ] as const;
  return lines.filter(([, amount]) => !isZero(amount));
}

/** The same as columns of a table, after one for members' savings. A column appears only if a row needs it. */
export function associationColumns(
  t: Visit['t'],
  rows: readonly AssociationsPart[],
  options: { readonly total?: true } = {},
) {
  const hasKept = !rows.map(calculateKept).every(isZero);
  const hasUncounted = rows.some(({ uncounted }) => !isZero(uncounted));
  const column = { ...options, place: 'brief' } as const;
  return {
    membersSaved: (hasKept || hasUncounted) && {
      ...column,
      label: t('saving.membersSaved'),
      value: 'membersSaved' as const,
    },
    borne: hasKept && {
      ...column,
      label: t('results.gainOrLoss'),
      value: (row: AssociationsPart) => unlessZero(calculateKept(row)),
    },
    uncounted: hasUncounted && {
      ...column,
      label: t('results.uncounted'),
      value: (row: AssociationsPart) => unlessZero(negate(row.uncounted)),
    },
  };
}
