// Every kind of page and download, as the people who see them: in a large association, and in a small one in its first
// and in its tenth year. The part `large` or `years` runs one half alone. `large:rounds` or `rounds` measures only the
// pages whose name matches the pattern "rounds".
import { rmSync } from 'node:fs';
import { orderBy } from 'es-toolkit';
import { isTiny, median, takeTurns, type Bench, type Cost } from './figures';
import { startAssociation, type Size } from './pages/data';
import { addLastActions } from './pages/last-actions';
import { Visits, type Visit } from './pages/visits';
import { firstYear } from './pages/years';
import { isMeasurable } from './processor-time';

const goals = { page: 300, download: 2_000, kilobytes: 500, wait: 100, growth: 1.5 };

interface Row {
  readonly name: string;
  readonly figures: readonly string[];
  /** Rows are printed by this, the largest first. */
  readonly weight: number;
  readonly misses: readonly string[];
}

const whole = (value: number): string => value.toLocaleString('en', { maximumFractionDigits: 0 });

/** Gives the pages of an association to `use`, and removes it afterwards. */
async function withVisits(size: Size, use: (visits: Map<string, Visit>) => Promise<Row[]>): Promise<Row[]> {
  const server = await startAssociation(size);
  try {
    const year = firstYear + size.years - 1;
    const requiredPages = await addLastActions(server, size.members, year);
    return await use(await (await Visits.to(server, year)).findAll(requiredPages));
  } finally {
    await server.stop();
    rmSync(server.directory, { recursive: true });
  }
}

/** A figure above its goal may be chance, so it is then the median of three. */
async function confirmed(goal: number, measureOnce: () => Promise<number>): Promise<number> {
  const first = await measureOnce();
  return first > goal && first < 5_000 ? median([first, await measureOnce(), await measureOnce()]) : first;
}

async function measureLimits(name: string, visit: Visit): Promise<Row> {
  const timeGoal = visit.isFile ? goals.download : goals.page;
  let kilobytes = 0;
  const time = await confirmed(timeGoal, async () => {
    const measured = await visit.measure();
    ({ kilobytes } = measured);
    return measured.time;
  });
  // Nobody waits longer than a page takes.
  const wait = time < goals.wait ? time : await confirmed(goals.wait, () => visit.measureWait());
  const misses = [
    ...(time > timeGoal ? ['time'] : []),
    ...(!visit.isFile && kilobytes > goals.kilobytes ? ['size'] : []),
    ...(wait > goals.wait ? ['wait'] : []),
  ];
  return { name, figures: [time, visit.first, kilobytes, wait].map(whole), weight: time, misses };
}

/** Short times vary much. So a ratio above the goal is measured again, in seven interleaved rounds. */
async function measureGrowth(name: string, visits: readonly Visit[]): Promise<Row> {
  const turns = visits.map((visit) => async () => (await visit.measure()).time);
  const compare = async (rounds: number) => {
    const [early = NaN, late = NaN] = (await takeTurns(rounds, turns)).map(median);
    return { early, late, ratio: late / early };
  };
  const once = await compare(1);
  const { early, late, ratio } = once.ratio > goals.growth && once.late < 5_000 ? await compare(7) : once;
  const misses = ratio > goals.growth ? ['growth'] : [];
  return { name, figures: [whole(early), whole(late), ratio.toFixed(2)], weight: ratio, misses };
}

/** @param part only the pages whose name matches this pattern */
async function measureEach<Subject>(
  subjects: Iterable<readonly [string, Subject]>,
  part: string,
  measure: (name: string, subject: Subject) => Promise<Row>,
): Promise<Row[]> {
  const rows: Row[] = [];
  for (const [name, subject] of subjects) {
    if (!new RegExp(part).test(name)) continue;
    const row = await measure(name, subject);
    rows.push(row);
    // The table comes only after some minutes.
    console.error(`${name}: ${row.figures.join('; ')}`);
  }
  return rows;
}

const measureLarge = (members: number, part: string): Promise<Row[]> =>
  withVisits({ members, years: 1 }, (visits) => measureEach(visits, part, measureLimits));

/** Compares the pages that an association has in both years. */
const measureOld = (members: number, part: string): Promise<Row[]> =>
  withVisits({ members, years: 1 }, (early) =>
    withVisits({ members, years: 10 }, (late) => {
      const pairs = [...early].flatMap(([name, visit]) => {
        const laterVisit = late.get(name);
        return laterVisit ? [[name, [visit, laterVisit]] as const] : [];
      });
      return measureEach(pairs, part, measureGrowth);
    }),
  );

/** Takes each kind of measurement on one page. Two years include the closing of one. */
const measureOnePage = (members: number): Promise<Row[]> =>
  withVisits({ members, years: 2 }, async (visits) => {
    const [name, visit] = [...visits][0]!;
    await measureGrowth(name, [visit, visit]);
    return [await measureLimits(name, visit)];
  });

const limitHeadings = ['ms', 'first visit', 'kB', 'others wait'];
const growthHeadings = ['first year, ms', 'tenth year, ms', 'ratio'];

/** Prints a table, and returns the number of its rows that miss a goal. */
function report(title: string, headings: readonly string[], rows: readonly Row[]): Cost {
  console.log(`\n| ${[title, ...headings, 'goals'].join(' | ')} |`);
  console.log(`| --- |${' ---: |'.repeat(headings.length)} --- |`);
  for (const { name, figures, misses } of orderBy(rows, ['weight'], ['desc']))
    console.log(`| ${[name, ...figures, misses.length > 0 ? `missed: ${misses.join(', ')}` : 'met'].join(' | ')} |`);
  console.log();
  const missed = rows.filter(({ misses }) => misses.length > 0).length;
  return {
    name: `${title}: misses among ${rows.length} pages and downloads`,
    used: [missed],
    unit: 'pages',
    atMost: 0,
  };
}

export const bench: Bench = {
  tinySize: 12,
  onRequest: true,
  async run(size = 600, part = '') {
    if (!isMeasurable) return [];
    if (isTiny) return [report(`${size} members`, limitHeadings, await measureOnePage(size))];
    // Two thirds of a tenth of them order in each round.
    const members = 30 * Math.ceil(size / 30);
    const [, half, pattern = ''] = /^(?:(large|years)(?::|$))?(.*)/.exec(part)!;
    const costs: Cost[] = [];
    if (half !== 'years') costs.push(report(`${members} members`, limitHeadings, await measureLarge(members, pattern)));
    if (half !== 'large')
      costs.push(report(`${members / 10} members`, growthHeadings, await measureOld(members / 10, pattern)));
    return costs;
  },
};
