// Weighed goods, slips, leftovers and full cases.
import * as fc from 'fast-check';
import { sum, sumBy } from 'es-toolkit';
import { days, Decimal, later, type EnterpriseId } from '@jointly/kernel';
import * as rounds from '.';
import { listObligations } from '../../accounts/member-record/payment-record';
import { accountStream } from '../../framework/streams';
import { article, etb, memberId, RoundStory, testAssociation, type Quantities } from '../../testing';
import { getCounting } from '../../accounts/member-record/counting';

const ama = memberId(1);
const bekele = memberId(2);
const chaltu = memberId(3);
const weighed = (code: string, step = '1', unitDecimals = 3) =>
  article(code, '10', { unit: 'kg', unitDecimals, step, caseSize: step });
const list = [weighed('LEEK'), article('SALT', '5'), article('OIL', '4', { caseSize: '6' })];

/** The quantities of the members when this much arrives of what they ordered. */
function planOf(goods: rounds.Article, wanted: readonly number[], arrived: number): number[] {
  const story = new RoundStory({ members: wanted.length }).agreed([goods]).opened();
  story.closedWith(...wanted.map((quantity) => ({ [goods.code]: quantity }))).ordered();
  const { round } = story.received({ [goods.code]: arrived });
  return story.members.map((member) => Number(rounds.plannedFor(round, member, goods.code)));
}

describe('the plan for sharing weighed goods among members', () => {
  it.each([
    ['1', [1], 0.98, [0.98]],
    ['1', [6, 3], 8.94, [5.96, 2.98]],
    ['0.7', [0.7, 0.7], 1.372, [0.686, 0.686]],
    ['0.5', [3, 2], 4.2, [2.625, 1.575]],
    ['1', [1, 1], 1.4, [0.7, 0.7]],
    ['1', [1], 1.2, [1.1]],
    ['1', [1], 0.2, [0.2]],
    ['1', [1], 0, [0]],
  ])('in steps of %s, with %j ordered and %d received, is %j', (step, wanted, arrived, plan) => {
    expect(planOf(weighed('HAM', step), wanted, arrived)).toEqual(plan);
  });

  it('shares out all that arrived, up to 110 % of what each member ordered', async () => {
    const orders = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 3 });
    const holds = (steps: number[], percent: number): void => {
      const wanted = steps.map((count) => count / 4);
      const partOf = (share: number) =>
        Decimal.sum(...wanted)
          .times(share)
          .floor()
          .div(100)
          .toNumber();
      const plan = planOf(weighed('HAM', '0.25', 2), wanted, partOf(percent));
      expect(Decimal.sum(...plan).toNumber()).toBe(partOf(Math.min(percent, 110)));
      plan.forEach((quantity, at) => expect(quantity).toBeLessThan(wanted[at]! * 1.1 + 0.01));
    };
    await fc.assert(fc.property(orders, fc.nat(130), holds), { seed: 65, numRuns: 30 });
  });

  it('does not change if the receipt is corrected after the billing', () => {
    const story = delivered().billed().received({ LEEK: 1.9 });
    expect(rounds.plannedFor(story.round, ama, 'LEEK')).toBe('1');
  });
});

/** Ama and Bekele each get 1 kg of leeks and two of salt. Six more of salt have arrived. Chaltu has no basket. */
const delivered = (terms: Partial<rounds.SupplyTerms> = {}) =>
  new RoundStory({ members: 3 })
    .agreed(list, terms)
    .opened()
    .closedWith({ LEEK: 1, SALT: 2 }, { LEEK: 1, SALT: 2 })
    .ordered()
    .received({ SALT: 10 });

const takes = (enterpriseId: EnterpriseId, taken: Quantities) => ({
  enterpriseId,
  lines: Object.entries(taken).map(([code, quantity]) => ({ article: code, quantity: String(quantity) })),
});

/** The code of the refusal for a hand-out without a slip. */
const unsigned = (story: RoundStory, member: EnterpriseId, taken: Quantities, more = {}) =>
  story.tries(rounds.RecordRoundHandOut, { members: [takes(member, taken)], ...more }).refusal?.code;

describe('a slip that a member signs for taking more than it ordered', () => {
  it('is not needed for 10 % more of weighed goods, however many entries it takes', () => {
    const story = delivered();
    const answers = [{ LEEK: 1.1 }, { LEEK: 1.101 }, { SALT: 3 }].map((taken) => unsigned(story, ama, taken));
    expect(answers).toEqual([undefined, 'SLIP_NEEDED', 'SLIP_NEEDED']);
  });

  it('is needed once the value of a member’s excess in the round reaches the limit, over all articles and billings', () => {
    const story = delivered({ slipFrom: etb(6) });
    expect([unsigned(story, ama, { SALT: 3 }), unsigned(story, bekele, { SALT: 3 })]).toEqual([undefined, undefined]);
    story.billed();
    expect([1.2, 1.19].map((LEEK) => unsigned(story, ama, { LEEK }))).toEqual(['SLIP_NEEDED', undefined]);
    expect(unsigned(story.handedOut(ama, { SALT: 3 }), ama, { LEEK: 1.5 })).toBeUndefined();
  });

  it('is not needed to lower or repeat a line that was signed for', () => {
    const story = delivered().handedOut(ama, { SALT: 6 });
    expect([6, 4, 5].map((SALT) => unsigned(story, ama, { SALT }))).toEqual([undefined, undefined, 'SLIP_NEEDED']);
  });

  it('is asked for only from the member that took too much, in a hand-out to several members', () => {
    const story = delivered();
    const members = [takes(ama, { LEEK: 1.05 }), takes(bekele, { LEEK: 1, SALT: 3 })];
    expect(story.tries(rounds.RecordRoundHandOut, { members }).refusal?.field).toBe('members.1.lines.1.quantity');
    const { events } = story.does(rounds.RecordRoundHandOut, { members, evidence: story.paper });
    expect(events.map(({ data }) => data['unsigned'])).toEqual([[{ article: 'LEEK', quantity: '0.05' }], undefined]);
  });
});

describe('goods beyond its order that a member did not sign for', () => {
  /** What counts against Ama when its bills have lapsed after this payment, in minor units. */
  function brokenAfter(story: RoundStory, paid: number) {
    if (paid > 0) story.pay(ama, paid);
    story.world.now = later(story.world.now, days(200));
    story.world.tick(accountStream(testAssociation, ama));
    const debts = Object.values(
      listObligations(story.world.state(accountStream(testAssociation, ama)), getCounting('Africa/Addis_Ababa')),
    );
    const missed = debts.flatMap(({ discharges, value }) =>
      discharges.map(({ outcome, share }) => (outcome === '0' ? Math.round(Number(share) * value!.minor) : 0)),
    );
    return { unpaid: sumBy(debts, ({ unpaid }) => unpaid), missed: sum(missed) };
  }

  const withExcess = (story = delivered({ slipFrom: etb(20) })) => {
    story.does(rounds.RecordRoundHandOut, { members: [takes(ama, { SALT: 4, LEEK: 1.1 })] });
    return story.billed();
  };

  it.each([
    [20_00, 0],
    [25_00, 0],
    [15_00, 5_00],
    [0, 20_00],
  ])(
    'do not count against its reliability if unpaid, unlike its order of 2000: paying %d leaves %d counted as unpaid',
    (paid, broken) => {
      const atOnce = withExcess();
      const afterwards = withExcess(delivered({ slipFrom: etb(20) }).billed());
      for (const story of [atOnce, afterwards]) {
        expect(story.owes(ama)).toBe(31_00);
        expect(brokenAfter(story, paid)).toEqual({ unpaid: broken, missed: broken });
      }
    },
  );

  it('count as a broken obligation if they stay unpaid, once the member has signed for them', () => {
    expect(brokenAfter(delivered().handedOut(ama, { SALT: 4 }).billed(), 20_00)).toEqual({
      unpaid: 10_00,
      missed: 10_00,
    });
  });
});

describe('leftover goods of a round', () => {
  it('go to a member without a basket after the billing, and change nobody else’s bill', () => {
    const story = delivered({ freight: etb(10) }).billed();
    expect([unsigned(story, chaltu, { SALT: 2 }), story.round.billing!.borne]).toEqual(['SLIP_NEEDED', etb(30)]);
    story.handedOut(chaltu, { SALT: 2 }).billed();
    expect(story.members.map((member) => story.owes(member))).toEqual([25_00, 25_00, 10_00]);
    expect([story.round.billing!.borne, story.world.startOver()]).toEqual([etb(20), []]);
  });

  it('can be added to what a member takes, but not beyond what was received', () => {
    const story = delivered({ slipFrom: etb(100) });
    const answers = [4, 3, 2].map((SALT) => unsigned(story, ama, { SALT }, { isAdded: true }));
    expect(answers).toEqual([undefined, 'MORE_THAN_RECEIVED', undefined]);
    expect(rounds.getTakenQuantity(story.round, ama, 'SALT')).toBe('8');
  });

  it('are refused to a non-member, and to a member left out of the order unless it signs a slip', () => {
    const story = new RoundStory().agreed(list).opened().closedWith({ SALT: 2 }, { SALT: 2 });
    story.does(rounds.PlaceRoundOrder, { leftOut: [{ enterpriseId: ama, reason: 'Not paid.' }] });
    story.received({ SALT: 3 });
    const answers = [memberId(99), ama].map((member) => unsigned(story, member, { SALT: 1 }));
    expect(answers).toEqual(['NOT_A_MEMBER', 'SLIP_NEEDED']);
    expect(story.handedOut(ama, { SALT: 1 }).billed().owes(ama)).toBe(5_00);
  });
});

it('Placing an order rounds an article up to a full case, and gives no member more than it accepts', () => {
  const story = new RoundStory()
    .agreed(list)
    .opened()
    .closedWith({ OIL: [7, 8] }, { OIL: 2, SALT: 1 });
  expect(story.tries(rounds.PlaceRoundOrder, { roundUp: ['RICE'] }).refusal?.code).toBe('ARTICLE_NOT_LISTED');
  story.does(rounds.PlaceRoundOrder, { roundUp: ['OIL', 'SALT', 'LEEK'] });
  expect(story.round.order!.lines.toJS()).toEqual({
    OIL: expect.objectContaining({ quantity: '12', rest: '2' }),
    SALT: expect.objectContaining({ quantity: '1', rest: '0' }),
  });
  expect([story.received().billed().owes(ama), story.round.billing!.borne]).toEqual([32_00, etb(8)]);
});

it.each([
  { first: 18.4, inAll: 20, takes: ['10', '10'] },
  { first: 0, inAll: 21, takes: ['10.5', '10.5'] },
  { first: 0, inAll: 30, takes: ['11', '11'] },
  { first: 9.7, handedOut: [9.7, 0], inAll: 19.6, takes: ['9.7', '9.9'] },
])('Weighed goods that come after the billing go to those who lack them: %j', ({ first, handedOut, inAll, takes }) => {
  const story = new RoundStory({ members: 2 }).agreed([article('HAM', '10', { unit: 'kg', unitDecimals: 3 })]).opened();
  story.closedWith({ HAM: 10 }, { HAM: 10 }).ordered().received({ HAM: first });
  handedOut?.forEach((HAM, at) => story.handedOut(story.members[at]!, { HAM }));
  const { round } = story.billed().received({ HAM: inAll });
  expect(story.members.map((member) => rounds.getTakenQuantity(round, member, 'HAM'))).toEqual(takes);
});

it.each([0, 4])('Late goods don’t go to a member that took only %d of the goods that were there for it', (takes) => {
  const story = new RoundStory({ members: 3 }).agreed([article('RICE', '10')]).opened();
  story.closedWith({ RICE: 30 }, { RICE: 20 }, { RICE: 10 }).ordered().received({ RICE: 58 });
  story.billed().handedOut(memberId(3), { RICE: takes }).billed().received().billed();
  expect(story.members.map((member) => story.owes(member))).toEqual([300_00, 200_00, takes * 10_00]);
});

it.each([0, 4])(
  'Goods from a second late delivery don’t go to a member that took only %d of the goods that were there for it',
  (takes) => {
    const story = new RoundStory({ members: 3 }).agreed([article('RICE', '10')]).opened();
    story.closedWith({ RICE: 30 }, { RICE: 20 }, { RICE: 10 }).ordered().received({ RICE: 54 });
    story.billed().handedOut(memberId(3), { RICE: takes }).billed();
    story.received({ RICE: 56 }).billed().received({ RICE: 58 }).billed().received().billed();
    expect(story.members.map((member) => story.owes(member))).toEqual([300_00, 200_00, takes * 10_00]);
  },
);
