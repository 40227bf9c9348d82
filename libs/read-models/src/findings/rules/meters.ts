// The rule on use that nobody was billed for.
import { Decimal, groupBy } from '@jointly/kernel';
import { compact, uniqBy } from 'es-toolkit';
import { inOrder, toPart, type Rule } from './rule';

/** Test runs, and moving a machine, take less than this part of all that its meter runs. */
const leastShare = 0.1;

const addUpUnits = (all: readonly string[]): Decimal => all.reduce((sum, units) => sum.plus(units), new Decimal(0));

export const unbookedUse: Rule = ({ meter = [] }) =>
  [...groupBy(meter, ({ id, at }) => `${id} ${at.slice(0, 4)}`)].flatMap(([key, months]) => {
    const gaps = inOrder(months.flatMap((month) => month.gaps));
    const unbooked = addUpUnits(gaps.map(({ units }) => units));
    const all = unbooked.plus(addUpUnits(months.map(({ used }) => used)));
    const month = months[0];
    const last = gaps.at(-1);
    if (!month || !last || unbooked.lt(all.times(leastShare))) return [];
    const quantity = { value: unbooked.toFixed(), unit: month.unit };
    const steps = uniqBy(
      gaps.flatMap((gap) => compact([gap.from, gap])),
      ({ sequence }) => sequence,
    );
    return { key, steps, count: gaps.length, quantity, parts: [toPart({ ...month, ...last })] };
  });
