import { days, later } from '@jointly/kernel';
import * as rounds from '.';
import { allCommands } from '../../catalogue/catalogue';
import { enterpriseStream } from '../../framework/streams';
import { EndMembership } from '../../parties/enterprise/commands';
import {
  article,
  basketLines,
  delegateAppointed,
  delegateOf,
  etb,
  idIn,
  memberId,
  price,
  RoundStory,
  testAssociation,
  treasurer,
} from '../../testing';

const ama = memberId(1);
const bekele = memberId(2);
const chaltu = memberId(3);
const tiers = [
  { from: '0', unitPrice: price('10') },
  { from: '20', unitPrice: price('9') },
];
const list = [
  article('SOAP', '10', { caseSize: '10', tiers }),
  article('RICE', '2', { unit: 'kg', unitDecimals: 3, step: '2.5', caseSize: '25' }),
];
const open = (terms: Partial<rounds.SupplyTerms> = {}, rules = {}) =>
  new RoundStory({ rules }).agreed(list, terms).opened();
const allotted = ({ round, members }: RoundStory) =>
  members.map((member) => Number(rounds.plannedFor(round, member, 'SOAP')));
const command = (type: string) => allCommands.find((definition) => definition.type === type)!;

describe('a member’s basket in an order round', () => {
  it.each<[string, Parameters<RoundStory['fill']>[1], string]>([
    ['an article that is not listed', { SUGAR: 1 }, 'ARTICLE_NOT_LISTED'],
    ['a quantity between two steps', { RICE: 4 }, 'NOT_WHOLE_STEPS'],
    ['a most below its quantity', { SOAP: [3, 2] }, 'MOST_BELOW_QUANTITY'],
    ['a quantity that no member can take', { SOAP: 60_000_000 }, 'QUANTITY_TOO_LARGE'],
  ])('is refused with %s', (_what, wanted, code) => expect(open().fill(ama, wanted).refusal?.code).toBe(code));

  it('needs a mandate that covers its maximum quantities, the whole freight and the fee', () => {
    const story = open({ freight: etb(20) }, { purchaseFee: '0.1' });
    const leader = delegateOf(memberId(9));
    const limited = delegateAppointed(leader, { enterpriseId: ama, scopes: ['COMMIT'] });
    story.world.tell(enterpriseStream(testAssociation, ama), { ...limited, data: { ...limited.data, most: etb(55) } });
    const fill = (most: number) =>
      story.tries(rounds.SetBasket, { enterpriseId: ama, lines: basketLines({ SOAP: [1, most] }) }, leader);
    expect([fill(3).refusal?.code, fill(4).refusal?.code]).toEqual([undefined, 'ABOVE_MANDATE']);
  });

  it('keeps its place in the sequence of baskets when it is emptied and filled again', () => {
    const story = open();
    story.fill(chaltu, {});
    for (const [member, wanted] of [
      [bekele, { SOAP: 1 }],
      [ama, { SOAP: 2 }],
      [bekele, { SOAP: 0 }],
      [bekele, { SOAP: 3 }],
    ] as const)
      story.fill(member, wanted);
    expect(rounds.listCountingBaskets(story.round).map(({ enterpriseId }) => enterpriseId)).toEqual([bekele, ama]);
    const commitments = story.facts('committed').map(({ enterprise, binding, value }) => [enterprise, binding, value]);
    expect(commitments).toEqual([
      [bekele, true, etb(10)],
      [ama, true, etb(20)],
      [bekele, false, etb(0)],
      [bekele, true, etb(30)],
    ]);
  });

  it('can’t change after the deadline, unless a coordinator moves it', () => {
    const story = open().closedWith({ SOAP: 10 });
    expect(story.fill(ama, {}).refusal?.code).toBe('BASKETS_CLOSED');
    story.does(rounds.ChangeRoundDeadline, { closesAt: later(story.world.now, days(1)) });
    expect(story.fill(ama, {}).refusal).toBeUndefined();
    expect(story.tries(rounds.PlaceRoundOrder, {}).refusal?.code).toBe('BASKETS_STILL_OPEN');
  });

  it('that an officer entered from a paper form blocks the order until another person confirms it', () => {
    const story = open();
    const paper = story.does(rounds.SetBasket, {
      enterpriseId: ama,
      lines: basketLines({ SOAP: 10 }),
      evidence: story.paper,
    });
    story.does(rounds.ChangeRoundDeadline, {});
    expect(story.tries(rounds.PlaceRoundOrder, {}).refusal?.code).toBe('PAPER_BASKETS_WAIT');
    const confirmation = { enterpriseId: ama, wordId: idIn(paper, 'wordId') };
    expect(story.tries(command('ConfirmOrderRoundWord'), confirmation).refusal?.code).toBe('SAME_PERSON');
    story.does(command('ConfirmOrderRoundWord'), confirmation, treasurer);
    expect(allotted(story.ordered())).toEqual([10, 0, 0]);
  });

  it('is emptied if its member leaves before the deadline, and binds a member that leaves after it', () => {
    const story = open();
    const leaves = (enterpriseId: typeof ama) => story.does(EndMembership, { enterpriseId, reason: 'Moved away.' });
    story.fill(chaltu, { SOAP: 10 });
    leaves(chaltu);
    story.closedWith({ SOAP: 10 }, { SOAP: 10 });
    story.world.now = later(story.world.now, days(1));
    leaves(bekele);
    expect(allotted(story.ordered())).toEqual([10, 10, 0]);
    expect(story.world.startOver()).toEqual([]);
  });
});

describe('the order of a round', () => {
  it.each<[string, string, Parameters<RoundStory['closedWith']>, number[], string]>([
    ['shares full cases by quantities', '1', [{ SOAP: 9 }, { SOAP: 6 }], [6, 4, 0], '0'],
    [
      'fills a case from what members accept beyond their quantities',
      '1',
      [{ SOAP: [7, 13] }, { SOAP: [0, 3] }],
      [9, 1, 0],
      '0',
    ],
    ['orders no case that nobody wants, whatever members accept', '1', [{ SOAP: [10, 30] }], [10, 0, 0], '0'],
    ['leaves a rest if the terms allow it', '0.7', [{ SOAP: [4, 5] }, { SOAP: 2 }], [5, 2, 0], '3'],
  ])('%s', (_what, fillFrom, baskets, shares, rest) => {
    const story = open({ fillFrom })
      .closedWith(...baskets)
      .ordered();
    expect([allotted(story), story.round.order!.lines.get('SOAP')]).toMatchObject([shares, { quantity: '10', rest }]);
  });

  it('uses the price tier of the total quantity, and has no freight once it reaches the value for free delivery', () => {
    const order = (pieces: number) =>
      open({ freight: etb(15), freeFrom: etb(180) })
        .closedWith({ SOAP: pieces })
        .ordered().round.order;
    expect([order(10), order(20)]).toMatchObject([
      { goods: etb(100), freight: etb(15) },
      { goods: etb(180), freight: etb(0) },
    ]);
  });

  it('is refused below the minimum order, which baskets that are left out don’t count towards', () => {
    const story = open({ minimumOrder: etb(150) }).closedWith({ SOAP: 10 }, { SOAP: 10 }, { SOAP: 10 });
    const without = (...members: (typeof ama)[]) =>
      story.tries(rounds.PlaceRoundOrder, {
        leftOut: members.map((enterpriseId) => ({ enterpriseId, reason: 'Not paid.' })),
      });
    expect(without(ama, bekele)).toMatchObject({ refusal: { code: 'BELOW_MINIMUM_ORDER' }, events: [] });
    without(bekele);
    expect(allotted(story)).toEqual([10, 0, 10]);
    expect(story.facts('committed').at(-1)).toMatchObject({ enterprise: bekele, binding: false });
  });

  it('fails if nobody places it within 14 days', () => {
    const story = open().closedWith({ SOAP: 10 });
    story.world.now = later(story.world.now, days(14));
    expect(story.tries(rounds.PlaceRoundOrder, {}).refusal?.code).toBe('ROUND_CALLED_OFF');
    expect(story.round.status).toBe('FAILED');
  });

  it('publishes progress towards the minimum order only a day after three members changed their baskets', () => {
    const story = open({ minimumOrder: etb(100) });
    const aDayAfter = (member: typeof ama): number => {
      story.fill(member, { SOAP: 2 });
      story.world.now = later(story.world.now, days(1) - 1);
      story.world.tick(story.stream);
      return story.round.progress.told;
    };
    story.does(rounds.ChangeRoundDeadline, { closesAt: later(story.world.now, days(9)) });
    expect([ama, bekele, chaltu, ama].map(aDayAfter)).toEqual([0, 0, 0, 50]);
  });

  it('rules out a new deadline, since timers no longer watch an ordered round', () => {
    const story = open().closedWith({ SOAP: 20 }).ordered();
    const reopen = () => story.tries(rounds.ChangeRoundDeadline, { closesAt: later(story.world.now, days(1)) });
    expect(reopen().refusal?.code).toBe('ROUND_ORDERED');
    story.does(rounds.CancelOrderRound, { reason: 'The supplier has closed.' });
    expect(reopen().refusal).toBeDefined();
  });

  it('shares a short delivery among members anew with each receipt, until the first hand-out is recorded', () => {
    const story = open().closedWith({ SOAP: 15 }, { SOAP: 5 }).ordered();
    expect(allotted(story.received({ SOAP: 8 }))).toEqual([6, 2, 0]);
    expect(allotted(story.received({ SOAP: 23 }))).toEqual([15, 5, 0]);
    expect(allotted(story.handedOut(bekele, { SOAP: 4 }).received({ SOAP: 19 }))).toEqual([15, 5, 0]);
    expect(story.tries(rounds.CancelOrderRound, { reason: 'Too late.' }).refusal?.code).toBe('ROUND_RECEIVED');
  });
});
