import { DeclineInvitation } from '@jointly/domain';
import { delegateOf, memberId, PurchaseStory, Story, testAssociation, type World } from '@jointly/domain/testing';
import { findPeriodParticipants, savingsFigures } from '@jointly/indicators';
import { days, later, type Instant } from '@jointly/kernel';
import { AnswerCache, openReadModel, rebuildProjections } from '@jointly/projections';
import { uniq } from 'es-toolkit';
import { Reader } from '../reader';
import { assetLife } from '../testing/asset-life';
import { logOf, lookAt, registry, temporaryDirectory } from '../testing/look-at';
import { PastFigures, type RecordedFact } from './past';
import { facts } from './projection';
import { IndicatorQueries } from './queries';
import { ResultQueries } from './results';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const rules = { reliability: { halfLifeDays: 365, minimumObservations: 1 } };

/** Two members decline, and one of them takes part after all. The first pays in time, and the second late. */
function purchase(): PurchaseStory {
  const story = new PurchaseStory({ wants: ['100', '200'], rules }).invite();
  story.does(DeclineInvitation, { enterpriseId: third, reason: 'TRUST' }, delegateOf(third));
  story.wait(0.1).does(DeclineInvitation, { enterpriseId: second, reason: 'COST' }, delegateOf(second));
  story.wait(0.1).demandOf(first, '100');
  story.demandOf(second, '200');
  story.charge();
  story.wait(30).pay(first, 9_500_00);
  story.wait(15).pay(second, 19_000_00);
  return story;
}

/** The time of each event, the moment before it, and a day on which nothing need have happened. */
const momentsIn = ({ log }: World): Instant[] =>
  uniq(log.flatMap(({ recordedAt }) => [later(recordedAt, -1), recordedAt, later(recordedAt, days(40))])).sort();

async function foldedAt(asOf: Instant, indicators: IndicatorQueries) {
  const past = new PastFigures();
  const recorded: RecordedFact[] = [];
  for await (const page of indicators.facts()) recorded.push(...page);
  for (const fact of recorded) if (fact.recordedAt <= asOf) past.take(fact);
  return past.at(asOf);
}

describe.each([
  ['a purchase', purchase],
  ['a shared asset with corrections', () => assetLife(new Story({ rules }).world)],
])('In the history of %s', (_title, play) => {
  const story = play();
  const moments = momentsIn(story.world);

  it('the stored indicator totals of every moment equal those recomputed from the facts', () =>
    lookAt(story, async ({ indicators }) => {
      for (const figures of await indicators.overTime({}, moments))
        expect(figures).toEqual(await foldedAt(figures.asOf, indicators));
    }));

  it('the query for a period’s participants gives the same members as the full participation state', () =>
    lookAt(story, async ({ indicators, periods }) => {
      const state = await indicators.state('participation', {});
      for (const period of moments.map((from) => ({ from, until: later(from, days(10)) })))
        expect(await periods.participants(period)).toEqual(findPeriodParticipants(state, period));
    }));

  it('the stored savings of the joint action equal the savings that a query recomputes for it', () =>
    lookAt(story, async ({ indicators }) => {
      const stored = (await indicators.savingsByAction()).map(({ actionId, sums }) => [actionId, savingsFigures(sums)]);
      expect(stored).toEqual([[story.id, (await indicators.savings({ action: story.id })).figure]]);
    }));

  it('the query for all members’ reliability gives the same figures as the full indicators', () =>
    lookAt(story, async ({ indicators }) => {
      const { reliability } = (await indicators.all()).figure;
      const figures = Object.fromEntries(reliability.map(({ enterpriseId, expected }) => [enterpriseId, expected]));
      expect(await indicators.expectedOfAll()).toEqual(figures);
    }));
});

describe('After one member’s payment, the cached figures of members', () => {
  /** The figures of two members, and how many parts and facts were parsed for them. */
  async function readMembers({ world }: PurchaseStory, cache?: AnswerCache) {
    const directory = temporaryDirectory();
    await rebuildProjections({ feed: await logOf(world), registry, directory, projections: [facts] });
    const database = openReadModel(directory, facts);
    const reader = new Reader(facts, database, testAssociation, cache);
    const parse = jest.spyOn(JSON, 'parse');
    const figures = [];
    for (const enterprise of [first, second])
      figures.push(
        await new ResultQueries(reader).lines({ enterprise }),
        await new IndicatorQueries(reader).reliability(enterprise),
      );
    const parsed = parse.mock.calls.map(([text]) => text);
    parse.mockRestore();
    await database.destroy();
    return { figures, membersRead: [first, second].filter((member) => parsed.some((text) => text.includes(member))) };
  }

  it('are reloaded for the payer only, and still equal freshly computed figures for everybody', async () => {
    const story = new PurchaseStory({ wants: ['100', '200'], rules }).demand().charge();
    const cache = new AnswerCache({ position: () => BigInt(story.world.log.length) });
    const before = await readMembers(story, cache);
    story.wait(35).pay(first, 9_500_00);
    const after = await readMembers(story, cache);
    expect(after).toEqual({ figures: (await readMembers(story)).figures, membersRead: [first] });
    expect(after.figures[2]).not.toEqual(before.figures[2]);
  });
});
