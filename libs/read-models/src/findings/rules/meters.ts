// The rule that finds use of a shared asset for which nobody was billed. A "gap" is what the meter ran between two
// uses. If a tractor's meter ran 90 hours during uses and 10 hours in gaps, that year is a finding.
import { Decimal, groupBy } from '@jointly/kernel';
import { compact, uniqBy } from 'es-toolkit';
import { inOrder, toPart, type Rule } from './rule';

/** Gaps are a finding from this share of all that the meter ran. Test runs and moving the machine take less. */
const leastShare = 0.1;

const addUpUnits = (values: readonly string[]): Decimal =>
  values.reduce((sum, units) => sum.plus(units), new Decimal(0));

/** Finds each year in which an asset's meter ran too much in the gaps between uses. */
export const unbookedUse: Rule = ({ meter: meterMonths = [] }) =>
  [...groupBy(meterMonths, ({ id, at }) => `${id} ${at.slice(0, 4)}`)].flatMap(([key, months]) => {
    const gaps = inOrder(months.flatMap((month) => month.gaps));
    const unbookedUnits = addUpUnits(gaps.map(({ units }) => units));
    const total = unbookedUnits.plus(addUpUnits(months.map(({ used }) => used)));
    const month = months[0];
    const lastGap = gaps.at(-1);
    if (!month || !lastGap || unbookedUnits.lt(total.times(leastShare))) return [];
    const quantity = { value: unbookedUnits.toFixed(), unit: month.unit };
    const steps = uniqBy(
      gaps.flatMap((gap) => compact([gap.from, gap])),
      ({ sequence }) => sequence,
    );
    return { key, steps, count: gaps.length, quantity, parts: [toPart({ ...month, ...lastGap })] };
  });
