import * as fc from 'fast-check';
import { days, later, money, parseStreamId, systemActor, type RecordedEvent } from '@jointly/kernel';
import { allValues, PackedMap, unpackedOf } from '../../framework/packed-map';
import { defaultRules } from '../../party-states/association/rules';
import { etb, idIn, memberId, morning, Story, World, isLongRun, type Answer } from '../../testing';
import { account, PostObligation } from '..';
import { computeWaiver } from '../member-record/waivers';
import { Histories, step } from '../any-history.fixture';
import { totalAdvanced, freeReserve, hasDocument } from './balances';
import { allItems } from './items';
import { computeAccountFigures } from '../lender-record';
import { withPackedItems } from './packing';
import { listObligations } from '../member-record/payment-record';
import { beginnings, history, stepsOf } from '../settlement/any-history.fixture';
import type { OpenAccount } from './account';
import { calculateNetReceived } from './takings';
import { getCounting } from '../member-record/counting';

const isOfAccount = ({ stream }: RecordedEvent): boolean => parseStreamId(stream).category === account.category;

/** A world that notes every answer, including refusals. */
class Watched extends World {
  readonly answers: Answer[] = [];

  override decide(...asked: Parameters<World['decide']>): Answer {
    this.answers.push(super.decide(...asked));
    return this.answers.at(-1)!;
  }
}

/** After every event, it packs items of any age, even open ones: all of them, or every second or third. */
const packingEvery = (nth: number): Watched =>
  new Watched(morning, (state, event) => {
    if (!isOfAccount(event)) return state;
    const unpacked = [...unpackedOf((state as OpenAccount).items).values()];
    const chosen = unpacked.filter((item) => (item.nth + event.revision) % nth === 0);
    return withPackedItems(state as OpenAccount, chosen);
  });

/** What others can ask of an account. */
function answersOf(state: OpenAccount, { now }: World) {
  const { items, matches, ...rest } = state;
  const all = allItems(items);
  const actions = all.flatMap(({ action }) => action ?? []);
  return {
    ...rest,
    items: [items.size, all],
    matches: [
      matches.size,
      allValues(matches)
        .map((match) => JSON.stringify(match))
        .sort(),
    ],
    obligations: listObligations(state, getCounting('Africa/Addis_Ababa')),
    waiver: computeWaiver(
      { state, revision: 0 },
      etb(1e9),
      'another',
      now,
      { ...defaultRules('ETB'), version: 1 },
      getCounting('Africa/Addis_Ababa'),
    ),
    forLender: computeAccountFigures(state, 'ETB', now, getCounting('Africa/Addis_Ababa')),
    reserve: freeReserve(state),
    documents: all.map(({ document = '' }) => hasDocument(state, document)),
    advances: actions.map((action) => [totalAdvanced(state, action), calculateNetReceived(state, action, 'advance')]),
  };
}

function outcomeOf(world: Watched) {
  const added = world.startOver();
  const streams = new Set(world.log.filter(isOfAccount).map(({ stream }) => stream));
  const accounts = [...streams].map((stream) => answersOf(world.state(stream), world));
  return { added, answers: world.answers, log: world.log, facts: world.facts(), accounts };
}

/** Plays the same history without packing and with it. */
function expectSameOutcome(nth: number, play: (world: World) => void): void {
  const plain = new Watched();
  const packing = packingEvery(nth);
  for (const world of [plain, packing]) play(world);
  expect(outcomeOf(packing)).toEqual(outcomeOf(plain));
}

const nth = fc.integer({ min: 1, max: 3 });

describe('Accounts whose old settled items are packed to save memory give the same events, refusals, facts and figures as unpacked ones', () => {
  it('for any debts, payments, advances, write-offs and reversals', async () => {
    const property = fc.property(nth, fc.array(step, { maxLength: 30, size: 'max' }), (every, steps) =>
      expectSameOutcome(every, (world) => {
        const histories = new Histories(world);
        for (const take of steps) take(histories);
      }),
    );
    await fc.assert(property, { numRuns: isLongRun ? 60 : 15 });
  });

  /** Random steps rarely get as far as a decision on a dispute, and never fill the reserve. */
  const reduced = (maxima: string[], world?: World) => {
    const story = beginnings.charged(maxima, world).saves(1_000_00);
    const steps = stepsOf(story);
    steps.dispute(0);
    steps.decide(2);
    expect(story.types()).toContain('DisputeDecided');
    return story;
  };

  it.each(Object.entries({ ...beginnings, 'reduced by a dispute': reduced }))(
    'for any invoices and disputes of a purchase that was %s',
    async (_, begin) => {
      const property = fc.property(nth, history, (every, taken) =>
        expectSameOutcome(every, (world) => {
          const steps = stepsOf(begin([], world));
          for (const [name, n] of taken) {
            world.now = later(world.now, days(1));
            steps[name](n);
          }
        }),
      );
      await fc.assert(property, { numRuns: isLongRun ? 20 : 5 });
    },
  );
});

describe('An account with a bill and a payment every four days', () => {
  const member = memberId(1);
  const story = new Story(
    { members: 1 },
    new World(morning, (state, event) =>
      isOfAccount(event) ? account.compact!(state as OpenAccount, event.recordedAt) : state,
    ),
  );
  const bills = (itemId: string, minor: number): Answer => {
    const bill = { itemId, action: { kind: 'campaign', id: itemId } as const, amount: money(minor, 'ETB') };
    return story.does(PostObligation, { party: { kind: 'MEMBER', id: member }, ...bill }, systemActor);
  };
  const payments: string[] = [];
  const unpackedCounts: number[] = [];
  beforeAll(() => {
    bills('unpaid', 7);
    for (let n = 0; n < 365; n++) {
      story.world.now = later(story.world.now, days(4));
      bills(`bill_${n}`, 100);
      payments.push(idIn(story.pay(member, 100, { obligationId: `bill_${n}` }), 'itemId'));
      unpackedCounts.push(unpackedOf(story.account(member).items).size);
    }
  });

  it('packs old settled items, and leaves open items and those of the last year unpacked', () => {
    const { items } = story.account(member);
    expect([items instanceof PackedMap, items.size, unpackedOf(items).has('unpaid')]).toEqual([true, 731, true]);
    expect(Math.max(...unpackedCounts)).toBeLessThanOrEqual(1 + 2 * 92 + 64);
  });

  it('does not post a bill a second time after that bill was settled and packed', () => {
    expect(unpackedOf(story.account(member).items).has('bill_1')).toBe(false);
    expect(bills('bill_1', 100).events).toEqual([]);
  });

  it('opens a packed bill again when its payment is taken back, and does so only once', () => {
    story.reverse(member, payments[0]!);
    expect(story.openOn(member)).toEqual({ unpaid: 7, bill_0: 100 });
    expect(story.entersReversal(member, payments[0]!).refusal?.code).toBe('ALREADY_REVERSED');
  });
});
