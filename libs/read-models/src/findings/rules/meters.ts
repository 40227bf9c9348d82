// The rule that finds use of a shared asset for which nobody was billed. A "gap" is what the meter ran between two
// uses. If a tractor's meter ran 90 hours during uses and 10 hours in gaps, that year is a finding.
import { Decimal, groupBy, localYear } from '@jointly/kernel';
import { compact, uniq, uniqBy } from 'es-toolkit';
import { inOrder, toPart, type Rule } from './rule';

/** Gaps are a finding from this share of all that the meter ran. Test runs and moving the machine take less. */
const leastShare = 0.1;

const addUpUnits = (values: readonly string[]): Decimal =>
  values.reduce((sum, units) => sum.plus(units), new Decimal(0));

/** Finds each year in which an asset's meter ran too much in the gaps between uses. */
export const unbookedUse: Rule = ({ meter: meterMonths = [] }) => {
  const byAssetAndYear = groupBy(meterMonths, ({ id, yearName }) => `${id} ${yearName}`);
  return [...byAssetAndYear].flatMap(([key, months]) => {
    const gaps = inOrder(months.flatMap((month) => month.gaps));
    const [firstMonth] = months;
    const lastGap = gaps.at(-1);
    if (!firstMonth || !lastGap) return [];

    const unbookedUnits = addUpUnits(gaps.map(({ units }) => units));
    const usedUnits = addUpUnits(months.map(({ used }) => used));
    const leastUnits = unbookedUnits.plus(usedUnits).times(leastShare);
    if (unbookedUnits.lt(leastUnits)) return [];

    // The finding's `steps` are its events: the readings at the start and at the end of each gap.
    const readings = gaps.flatMap((gap) => compact([gap.from, gap]));
    const steps = uniqBy(readings, ({ sequence }) => sequence);
    const quantity = { value: unbookedUnits.toFixed(), unit: firstMonth.unit };
    // Each month has the asset's id and title. The last gap gives the time.
    const asset = toPart({ ...firstMonth, ...lastGap });
    const formerKeys = uniq(gaps.map(({ at }) => `${firstMonth.id} ${localYear(at, 'UTC')}`));
    return { key, formerKeys, steps, count: gaps.length, quantity, parts: [asset] };
  });
};
