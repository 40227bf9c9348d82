// The rule on use that nobody was billed for.
import { Decimal, groupBy } from '@jointly/kernel';
import { compact, uniqBy } from 'es-toolkit';
import { inOrder, toPart, type Rule } from './rule';

/** Test runs, and moving a machine, take less than this part of all that its meter runs. */
const leastShare = 0.1;

const addUpUnits = (values: readonly string[]): Decimal =>
  values.reduce((sum, units) => sum.plus(units), new Decimal(0));

/** Finds each year in which an asset's meter ran too much in the gaps between uses. */
export const unbookedUse: Rule = ({ meter = [] }) =>
  [...groupBy(meter, ({ id, at }) => `${id} ${at.slice(0, 4)}`)].flatMap(([key, months]) => {
    const gaps = inOrder(months.flatMap((month) => month.gaps));
    const unbooked = addUpUnits(gaps.map(({ units }) => units));
    const total = unbooked.plus(addUpUnits(months.map(({ used }) => used)));
    const month = months[0];
    const lastGap = gaps.at(-1);
    if (!month || !lastGap || unbooked.lt(total.times(leastShare))) return [];
    const quantity = { value: unbooked.toFixed(), unit: month.unit };
    const steps = uniqBy(
      gaps.flatMap((gap) => compact([gap.from, gap])),
      ({ sequence }) => sequence,
    );
    return { key, steps, count: gaps.length, quantity, parts: [toPart({ ...month, ...lastGap })] };
  });
