// Compares the time that officers' firms booked with the time that they were billed, since a return can be backdated.
import { median, partition } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { BilledSupply } from './documents';
import type { OfficerTest } from './officer-prices';

const billedShare = ({ worth, bookedWorth = worth }: BilledSupply): number => Math.min(1, worth / bookedWorth);

/** One early return is usual. So is a machine that everybody books for longer than it runs. */
function listShortUses(usesOfMachine: readonly BilledSupply[], isOfOfficer: OfficerTest): BilledSupply[] {
  const [ofOfficers, ofOthers] = partition(usesOfMachine, isOfOfficer);
  const usualShare = ofOthers.length > 0 ? median(ofOthers.map(billedShare)) : 1;
  const shortUses = ofOfficers.filter((use) => billedShare(use) < usualShare / 2);
  return [...groupBy(shortUses, ({ enterprise }) => enterprise).values()].filter(({ length }) => length > 1).flat();
}

/** Gives the unusually short uses of officers' firms the worth of their booked time. */
export function valueAtBookedTime(supplies: readonly BilledSupply[], isOfOfficer: OfficerTest): BilledSupply[] {
  const billedUses = supplies.filter(({ bookedWorth, lines }) => bookedWorth && lines.length > 0);
  const byMachine = groupBy(billedUses, ({ actionId }) => actionId);
  const shortUses = new Set([...byMachine.values()].flatMap((uses) => listShortUses(uses, isOfOfficer)));
  return supplies.map((use) => (shortUses.has(use) ? { ...use, worth: use.bookedWorth ?? use.worth } : use));
}
