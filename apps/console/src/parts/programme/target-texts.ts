// Writes the names and figures of a cluster's targets.
import { orThrow } from '@jointly/kernel';
import type { graphql } from '../../api/graphql';
import { joinWithDots } from '../../texts/join';
import type { MemberVisit, Visit } from '../../visit';

interface Target {
  readonly name: string;
  readonly indicator: ReturnType<typeof graphql.scalar<'ClusterIndicator'>> | null;
}

const moneyIndicators: readonly Target['indicator'][] = ['SAVED', 'SALES', 'EXPORTS'];

export const getTargetName = ({ t }: MemberVisit, { indicator, name }: Target): string =>
  indicator ? t(`programme.indicators.${indicator}`) : name;

/** The unit of a computed figure, to be written after it. */
export function getUnit({ who }: MemberVisit, indicator: Target['indicator']): string {
  if (moneyIndicators.includes(indicator)) return ` ${who.association?.currency}`;
  return indicator === 'KEPT' ? ' %' : '';
}

/** A target's figure with its unit. */
export function formatFigure(visit: MemberVisit, { indicator }: Pick<Target, 'indicator'>, value: string): string {
  const maximumFractionDigits = moneyIndicators.includes(indicator) ? 0 : 6;
  return `${visit.format.number(value, { maximumFractionDigits })}${getUnit(visit, indicator)}`;
}

interface Basis extends Partial<Pick<Target, 'indicator'>> {
  readonly firms?: number | null;
  readonly members?: number | null;
}

/** Says what a figure rests on, such as "from 3 of 49 firms". */
export function describeBasis({ t }: Visit, { indicator, firms, members }: Basis) {
  if (indicator === 'SAVED' || indicator === 'TRAINED') return t(`programme.basis.${indicator}`);
  if (!firms) return undefined;
  return t('programme.firms.basis', { firms, members: orThrow(members, 'the number of firms that could report') });
}

type Bases = Basis & Partial<Record<'firmsAtStart' | 'membersAtStart', number | null>>;

/** Like `describeBasis`, and adds the basis of the figure at the start if that differs. */
export function describeBases(visit: Visit, target: Bases): string {
  const { firms, firmsAtStart = null, membersAtStart = null } = target;
  const basis = firmsAtStart !== firms && describeBasis(visit, { firms: firmsAtStart, members: membersAtStart });
  return joinWithDots(describeBasis(visit, target), basis && visit.t('programme.firms.basisAtStart', { basis }));
}
