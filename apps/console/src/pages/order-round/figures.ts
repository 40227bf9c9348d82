// The figures at the top of a round's pages for officers.
import { present } from '../../components';
import type { StatProps } from '../../components/figures';
import { isProvenBasis } from '../../parts/prices-alone/proof';
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';
import type { Round } from './fields.query';
import { isPositive } from './words';

interface WithFigures extends Pick<Round, 'basis' | 'orderedAt' | 'billedAt'> {
  readonly terms: { readonly minimumOrder: Money | null };
  readonly billing: { readonly isBilled: boolean; readonly total: Money; readonly saving: Money | null } | null;
  readonly order: {
    readonly basketCount: number;
    readonly goods: Money;
    readonly total: Money;
    readonly provenSavingOnGoods: Money | null;
    readonly lines: readonly { readonly toFillCase: string }[];
  } | null;
}

/**
 * Returns what members are expected to save. Returns undefined once the round is billed, and if there is no proof of
 * the prices that members would pay alone.
 */
function findExpectedSaving({ basis, billedAt, billing, order }: WithFigures): Money | null | undefined {
  if (!isProvenBasis(basis) || billedAt) return undefined;
  return billing ? billing.saving : order?.provenSavingOnGoods;
}

export function roundFigures({ t, format }: Visit, round: WithFigures): StatProps[] {
  const { order, billing, orderedAt, terms } = round;
  if (!order) return [];
  const saving = findExpectedSaving(round);
  const unfilledCases = order.lines.filter(({ toFillCase }) => isPositive(toFillCase)).length;
  const minimumNote =
    !orderedAt &&
    terms.minimumOrder &&
    t('round.figures.minimum', { goods: format.exact(order.goods), minimum: format.exact(terms.minimumOrder) });
  return present<StatProps>([
    billing?.isBilled
      ? { label: t('round.figures.billed'), value: billing.total }
      : { label: t(orderedAt ? 'round.ordered' : 'round.figures.soFar'), value: order.total, note: minimumNote },
    saving && {
      label: t('round.figures.willSave'),
      value: saving,
      note: !billing && t('round.basket.beforeCosts'),
      isSaved: true,
    },
    { label: t('round.figures.members'), value: order.basketCount },
    !orderedAt && { label: t('round.figures.unfilled'), value: unfilledCases },
  ]);
}
