import { allEvents, DeclineInvitation, factTable } from '@jointly/domain';
import { delegateOf, etb, memberId, PurchaseStory, testAssociation, Story } from '@jointly/domain/testing';
import { days, instant, later, LogRestored, type Fact } from '@jointly/kernel';
import { participation, foldFacts, folds, type Fold } from '@jointly/indicators';
import * as fc from 'fast-check';
import { assetLife } from '../testing/asset-life';
import { lookAt } from '../testing/look-at';
import { NothingRecorded, type IndicatorQueries, type Scope } from './queries';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const rules = { reliability: { halfLifeDays: 365, minimumObservations: 1 }, disclosure: 'OPEN' } as const;

/** The first two buy 300 kg together and the third says no. */
function bought(earlier?: PurchaseStory): PurchaseStory {
  const story = new PurchaseStory({ wants: ['100', '200'], rules }, earlier?.world).demand();
  story.does(DeclineInvitation, { enterpriseId: third, reason: 'TRUST' }, delegateOf(third));
  return story.charge();
}

/** The first pays when it is due, the second half of its grace later. */
function settled(story = bought()): PurchaseStory {
  story.wait(30).pay(first, 9_500_00);
  story.wait(15).pay(second, 19_000_00);
  return story;
}

async function factsIn(indicators: IndicatorQueries, scope: Scope = {}) {
  const pages: (readonly (Fact & { readonly since: number })[])[] = [];
  for await (const page of indicators.facts(scope)) pages.push(page);
  return pages.flat();
}

describe('The facts from which indicators are computed', () => {
  it('are declared in factTable for every event type, even for a type that yields no facts', () => {
    expect(Object.keys(factTable).sort()).toEqual([...allEvents, LogRestored].map(({ type }) => type).sort());
  });

  it('are kept in order with their sequence, and can be read by enterprise and by action', async () => {
    const story = settled();
    await lookAt(story, async ({ indicators }) => {
      const allFacts = await factsIn(indicators);
      const own = await factsIn(indicators, { enterprise: third, action: story.id });
      expect(allFacts.map(({ since }) => since)).toEqual(allFacts.map(({ since }) => since).sort((a, b) => a - b));
      expect(new Set(allFacts.map(({ id }) => id)).size).toBe(allFacts.length);
      expect(allFacts.map(({ fact }) => fact).filter((fact) => fact === 'membership')).toHaveLength(3);
      expect(own.map(({ fact }) => fact)).toEqual(['invited', 'responded']);
      expect(allFacts.filter((fact) => fact.fact === 'saving' && fact.stage === 'CONTRACTED')).toHaveLength(2);
    });
  });
});

describe('The indicators of an association', () => {
  const story = settled();

  it('give the participation funnel of the association and of one member', async () => {
    await lookAt(story, async ({ indicators }) => {
      const { figure, sequence, asOf } = await indicators.participation();
      expect(figure.funnel).toMatchObject({
        invited: 3,
        responded: { k: 3, n: 3 },
        committed: { k: 2, n: 3 },
        fulfilled: { k: 2, n: 2 },
      });
      expect(figure.declined).toEqual([{ reason: 'TRUST', count: 1 }]);
      const own = await indicators.participation({ enterprise: third });
      expect(own.figure.funnel).toMatchObject({ invited: 1, committed: { k: 0, n: 1 } });
      expect([asOf, sequence]).toEqual([story.world.now, story.world.log.length]);
    });
  });

  it('show the savings of all members and of one', async () => {
    await lookAt(story, async ({ indicators }) => {
      const [total] = (await indicators.savings()).figure;
      const [own] = (await indicators.savings({ enterprise: first })).figure;
      expect(total!.realised).toMatchObject({ n: 2, saving: etb(1_500), rate: '0.050000' });
      expect(own!.realised).toMatchObject({ n: 1, saving: etb(500) });
      expect((await indicators.savings({ action: story.id })).figure).toEqual([total]);
    });
  });

  it('can be read as of any earlier moment', async () => {
    const purchase = bought();
    const then = purchase.world.now;
    const kept = await lookAt(purchase, ({ indicators }) => indicators.participation());
    await lookAt(settled(purchase), async ({ indicators }) => {
      const past = await indicators.participation({}, then);
      expect(past.figure).toEqual(kept.figure);
      const start = later(story.world.now, 1);
      expect((await indicators.participation({ start })).figure.actions).toBe(0);
      expect((await indicators.participation()).figure).not.toEqual(kept.figure);
      expect((await indicators.savings({ enterprise: first }, instant('2020-01-01'))).figure).toEqual([]);
    });
  });

  it('name the events that they come from', async () => {
    await lookAt(story, async ({ indicators }) => {
      const { entries, hasNextPage } = await indicators.sources(['saving'], { enterprise: first }, { first: 2 });
      const types = entries.map((sequence) => story.world.log[sequence - 1]!.type);
      expect([types, hasNextPage]).toEqual([['CommitmentMade', 'MemberShareConfirmed'], true]);
    });
  });

  it('show how reliably members keep their commitments', async () => {
    await lookAt(story, async ({ indicators }) => {
      const punctual = (await indicators.reliability(first)).figure;
      const late = (await indicators.reliability(second)).figure;
      const unknown = (await indicators.reliability(third)).figure;
      expect(punctual).toMatchObject({ status: 'PUBLISHED', n: 1, broken: '0.000000', rulesVersion: 1 });
      expect(Number(late.broken)).toBeGreaterThan(0.4);
      expect(Number(punctual.expected)).toBeGreaterThan(Number(late.expected));
      expect(unknown).toMatchObject({ status: 'INSUFFICIENT_EVIDENCE', n: 0 });
    });
  });

  it('give the participation rate among those who were members long enough', async () => {
    const period = { from: instant('2026-01-01'), until: later(instant('2026-01-01'), days(90)) };
    const figure = await lookAt(story, ({ periods }) => periods.participationRate(period));
    expect(figure).toMatchObject({ k: 2, n: 3 });
  });

  it('have a time series that matches the figures of each moment', async () => {
    const moments = [10, 40, 60].map((count) => later(instant('2026-01-01'), days(count)));
    await lookAt(story, async ({ indicators }) => {
      const grown = await indicators.overTime({}, moments);
      expect(new Set(grown.map(({ participation }) => participation.funnel.fulfilled.k)).size).toBeGreaterThan(1);
      for (const [index, asOf] of moments.entries()) {
        const { figure: taking, sequence } = await indicators.participation({}, asOf);
        const { figure: saved } = await indicators.savings({}, asOf);
        expect(grown[index]).toEqual({ participation: taking, savings: saved, asOf, sequence });
      }
    });
  });

  it('are refused with NothingRecorded for an association without events', async () => {
    const nowhere = lookAt(story, (_, files) => files.of('samara' as typeof testAssociation).indicators.savings());
    await expect(nowhere).rejects.toBeInstanceOf(NothingRecorded);
  });
});

describe('The stored participation figures of a shared asset', () => {
  it('equal the figures that are recomputed from the history of its bookings', async () => {
    const story = assetLife(new Story({ rules }).world);
    await lookAt(story, async ({ indicators }) => {
      const entries = await factsIn(indicators, { action: story.id });
      const kept = await indicators.participation({ action: story.id });
      const trusted = await Promise.all(story.members.map((member) => indicators.reliability(member)));
      expect(new Set(entries.map(({ action }) => action.part)).size).toBeGreaterThan(3);
      expect(kept.figure).toEqual(participation.view(foldFacts(folds.participation, entries), kept.asOf));
      expect(kept.figure.actions).toBe(1);
      expect(trusted.reduce((sum, { figure }) => sum + figure.n, 0)).toBeGreaterThan(0);
    });
  });
});

describe('The running totals of indicators', () => {
  it('equal the figures computed from the facts, in any grouping', async () => {
    const story = bought();
    for (const _ of [2, 3]) bought(story);
    settled(story);
    const { entries, participated, saved } = await lookAt(story, async ({ indicators }) => ({
      entries: await factsIn(indicators),
      participated: (await indicators.participation()).figure,
      saved: (await indicators.savings()).figure,
    }));
    const involvements = foldFacts(folds.participation, entries);
    const lines = foldFacts(folds.savings, entries);
    expect(Object.keys(involvements)).toHaveLength(participated.members.reduce((sum, { invited }) => sum + invited, 0));
    expect(Object.keys(lines)).toHaveLength(3 * 2 * 3);
    expect(saved[0]!.realised!.n).toBe(6);
    const cut = fc.array(fc.nat(entries.length), { maxLength: 3 });
    await fc.assert(
      fc.property(cut, (cuts) => {
        const upTo = Math.max(0, ...cuts);
        const facts = entries.slice(0, upTo);
        for (const fold of Object.values(folds) as Fold<unknown>[]) {
          const parts = new Map<string, Fact[]>();
          for (const fact of facts.filter((candidate) => 'enterprise' in candidate)) {
            const key = `${fact.action.id}/${fact.action.part ?? ''}/${fact.enterprise}`;
            parts.set(key, [...(parts.get(key) ?? []), fact]);
          }
          expect(fold.merge([...parts.values()].map((own) => foldFacts(fold, own)))).toEqual(foldFacts(fold, facts));
        }
      }),
    );
  });
});
