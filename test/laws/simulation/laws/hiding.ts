// Law 18. Members and the agency get no figure about one or two members. What is left out for that reason must never
// make a saving look larger than it is.
import 'reflect-metadata';
import { memoize } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { daysAfter, Decimal, idsOf, moneyToDecimal, type Instant, type Money } from '@jointly/kernel';
import type { Viewer } from '../../../../apps/api/src/core/rights/viewer';
import { limitFigures } from '../../../../apps/api/src/features/programme/agency';
import { groupResults } from '../../../../apps/api/src/features/programme/group.fields';
import { readSavedForMembers } from '../../../../apps/api/src/features/programme/member-targets';
import { quarters } from '../../../../apps/api/src/features/programme/quarter.fields';
import { quarterOf } from '../../../../apps/api/src/features/programme/quarters';
import { addUpResultLines } from '../figures';
import { foundedAt, members, resultsStartAt } from '../founding';
import { requireThat, type Law, type Played } from './law';

const clusterId = 'cluster_only';

/** A member, somebody who acts for two firms, and the agency, which has none. */
const firmsOfReaders = [members.slice(0, 1), members.slice(0, 2), []];

const createReader = (firms: readonly string[]) =>
  ({
    seesTotals: false,
    holds: (role: string) => role === 'PROGRAMME' && firms.length === 0,
    ownEnterprises: async () => firms,
    once: (_purpose: unknown, _key: string, read: () => unknown) => read(),
  }) as unknown as Viewer;

/** The real results, with stand-ins for the register. All joint actions are in one cluster. */
function createModels({ play, figures }: Played, now: () => Instant): ReadModels {
  const answers = new Map<string, Promise<object>>();
  const answer = (_model: string, question: string, read: () => Promise<object>) =>
    answers.get(question) ?? answers.set(question, read()).get(question);
  const outlines = async () => idsOf(await figures.results.actions()).map((owner) => ({ owner, at: foundedAt }));
  const directory = {
    association: async () => ({ foundedAt, currency: 'ETB', timeZone: play.world.timeZone }),
    clusters: async () => ({ total: 1, entries: [{ id: clusterId }] }),
    enterprises: async () => ({ entries: [] }),
    enterprisesById: async (ids: string[]) => ids.map(() => ({ memberships: [{}] })),
  };
  const standIns = { directory, history: { events: { outlines } }, status: { position: () => 0n } };
  return { ...figures, ...standIns, cache: { answer }, clock: { now } } as unknown as ReadModels;
}

type Measure = 'saved' | 'softSaved';
type RequireNoMore = (what: string, shown: Decimal | null, from: Instant, until: Instant, measure?: Measure) => unknown;

/** Returns a check that a figure is withheld, or at most what the officers' figure gained in a period. */
function compareWithOfficers({ figures: { results } }: Played): RequireNoMore {
  const readKnownAt = memoize(async (asOf: Instant) => {
    const version = await results.versionOfQuarter({ from: resultsStartAt, until: asOf }, asOf);
    return addUpResultLines(await results.lines({}, { asOf, version }));
  });
  return async (what, shown, from, until, measure = 'saved') => {
    const before = await readKnownAt(from);
    const after = await readKnownAt(until);
    const gained = moneyToDecimal(after[measure]).minus(moneyToDecimal(before[measure]));
    requireThat(
      !shown?.gt(gained),
      `${what} is ${shown?.toFixed()} from ${from} until ${until}. The officers’ figure gained ${gained.toFixed()}.`,
    );
  };
}

const toDecimal = (amount: Money | null) => amount && moneyToDecimal(amount);

async function checkHome(reader: Viewer, models: ReadModels, requireNoMore: RequireNoMore): Promise<void> {
  const group = await groupResults.answer(reader, {}, models);
  if (!group) return;
  for (const measure of ['saved', 'softSaved'] as const)
    await requireNoMore(`The group’s ${measure}`, toDecimal(group[measure]), group.startsAt, group.endsAt, measure);
}

async function checkPlan(reader: Viewer, models: ReadModels, requireNoMore: RequireNoMore): Promise<void> {
  const saved = await readSavedForMembers(reader, {}, models);
  await requireNoMore('A member’s running total', toDecimal(saved), resultsStartAt, models.clock.now());
}

async function checkAgency(models: ReadModels, requireNoMore: RequireNoMore): Promise<void> {
  const agency = createReader([]);
  const limit = await limitFigures(agency, clusterId, {}, models);
  for (const { start, end, saved } of (await quarters.answer(agency, { id: clusterId, last: 40 }, models)) ?? []) {
    await requireNoMore('The agency’s quarter', toDecimal(saved), start, end);
    const total = limit('SAVED', end, null).value;
    await requireNoMore('The agency’s running total', total ? new Decimal(total) : null, resultsStartAt, end);
  }
}

export const hidingFlattersNobody: Law = {
  title: 'Law 18, hiding flatters nobody',
  async check(played) {
    const { world } = played.play;
    const requireNoMore = compareWithOfficers(played);
    let now = foundedAt;
    const models = createModels(played, () => now);
    // Home covers four quarters, so the last entry is read until it has left them.
    const lastReadingAt = daysAfter(world.now, 460);
    while (now < lastReadingAt) {
      now = quarterOf(now, world.timeZone).until;
      for (const reader of firmsOfReaders.map(createReader)) {
        await checkHome(reader, models, requireNoMore);
        await checkPlan(reader, models, requireNoMore);
      }
    }
    await checkAgency(models, requireNoMore);
  },
};
