// A server that hosts many associations. A word after `many` runs one part alone, as in `many hosting 100`.
import { isTiny, type Bench, type Cost } from './figures';
import { measureHosting } from './many/hosting';
import { measureLists } from './many/lists';
import { measureUpgrade } from './many/upgrade';
import { isMeasurable } from './processor-time';

/** Each part returns its rows, or prints them itself. */
const parts: Record<string, (size: number) => Promise<readonly Cost[] | void>> = {
  hosting: measureHosting,
  lists: () => measureLists(isTiny),
  upgrade: () => measureUpgrade(isTiny),
};

export const bench: Bench = {
  tinySize: 2,
  onRequest: true,
  async run(size = 500, part) {
    if (part && !(part in parts))
      throw new Error(`There is no part "${part}". Choose one of: ${Object.keys(parts).join(', ')}.`);
    if (!isMeasurable) return [];
    const costs: Cost[] = [];
    for (const [name, measure] of Object.entries(parts))
      if (!part || part === name) costs.push(...((await measure(size)) ?? []));
    return costs;
  },
};
