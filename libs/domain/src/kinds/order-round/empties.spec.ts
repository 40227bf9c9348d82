import * as rounds from '.';
import { article, etb, memberId, price, RoundStory } from '../../testing';

const milk = article('MILK', '2', { deposit: price('0.25') });

/** The first member takes 12 bottles. */
const firstRound = (bottled = milk) =>
  new RoundStory().agreed([bottled]).opened().closedWith({ MILK: 12 }).ordered().received().billed();
const nextRound = (story: RoundStory) => story.opened().closedWith({ MILK: 3 }).ordered().received();

function returns(story: RoundStory, count: number, more: object = {}) {
  const empties = { enterpriseId: memberId(1), lines: [{ article: 'MILK', quantity: String(count) }] };
  return story.tries(rounds.RecordRoundEmpties, { ...empties, isFromEarlierRounds: true, ...more }).refusal;
}

describe('Returning empties', () => {
  it('is refused for a member that never got any', () => {
    expect(returns(firstRound(), 500, { enterpriseId: memberId(2) })?.code).toBe('MORE_EMPTIES_THAN_HELD');
  });

  it('is credited up to what the member got in this round and earlier ones, less what it returned', () => {
    const story = firstRound();
    returns(story, 5);
    expect(returns(nextRound(story), 11)?.message).toContain('can return 10 piece');
    expect(returns(story, 10)).toBeUndefined();
    const owed = story.owes(memberId(1));
    expect(story.billed().owes(memberId(1)) - owed).toBe(3 * 2_25 - 10 * 25);
  });

  it('is refused in an earlier round if the same empties came back in a later one', () => {
    const story = firstRound();
    const { roundId } = story.round;
    returns(nextRound(story), 13);
    expect([returns(story, 3, { roundId })?.code, returns(story, 2, { roundId })]).toEqual([
      'MORE_EMPTIES_THAN_HELD',
      undefined,
    ]);
  });

  it.each([
    ['with', milk, 15],
    ['without', article('MILK', '2'), 3],
  ])(
    'is limited to the deposits that the member was billed, for goods that an earlier price list had %s a deposit',
    (_how, bottled, most) => {
      const story = nextRound(firstRound(bottled).agreed([milk, article('RICE', '10')]));
      expect([returns(story, most + 1)?.code, returns(story, most)]).toEqual(['MORE_EMPTIES_THAN_HELD', undefined]);
    },
  );
});

describe('The tie of a round', () => {
  const first = memberId(1);
  const second = memberId(2);
  const findLastTie = (story: RoundStory) => story.facts('tie').at(-1);

  it('leaves out a member that only returned empties', () => {
    const story = firstRound().opened().closedWith({}, { MILK: 3 }).ordered().received();
    expect(returns(story, 5)).toBeUndefined();
    expect(story.billed().round.bills.has(first)).toBe(true);
    expect(findLastTie(story)).toMatchObject({ parties: [second] });
  });

  it('follows a later billing, if the goods went to another member', () => {
    const story = new RoundStory().agreed([milk]).opened().closedWith({ MILK: 2 }, { MILK: 3 }).ordered();
    expect(findLastTie(story.received().billed())).toMatchObject({ parties: [first, second] });
    story.handedOut(second, { MILK: 0 }).handedOut(first, { MILK: 5 }).billed();
    expect(findLastTie(story)).toMatchObject({ parties: [first], isCorrection: true });
  });
});

describe('Correcting a count of empties after the billing', () => {
  const listNewItems = (story: RoundStory, count: number, more?: object) => {
    const { length } = story.world.log;
    returns(story, count, more);
    const postings = story.billed().world.log.slice(length);
    return postings.filter(
      ({ type, data }) => type === 'ItemPosted' && data['kind'] === 'OBLIGATION' && !data['undoes'],
    );
  };

  it('lowers a refund that was too high, and makes no new bill', () => {
    const story = firstRound();
    returns(story, 10);
    expect(listNewItems(story.billed(), 4)).toEqual([]);
    expect(story.owes(memberId(1))).toBe(12 * 2_25 - 4 * 25);
  });

  it.each([
    ['lowers the bill that had too few', { isCorrection: true }, 0],
    ['differs from a further return, which is refunded', {}, 1],
  ])('%s', (_title, input, refundCount) => {
    const story = new RoundStory().agreed([milk]).opened().closedWith({ MILK: 12 }).ordered().received();
    returns(story, 2);
    expect(listNewItems(story.billed(), 4, input)).toHaveLength(refundCount);
    expect(story.owes(memberId(1))).toBe(12 * 2_25 - 4 * 25);
  });
});

describe('Taking back empties by their deposit', () => {
  const enterpriseId = memberId(1);
  const bottles = (quantity: number) => ({ byDeposit: { deposit: price('0.25'), quantity } });
  const recount = ({ round }: RoundStory, quantity: string) => ({
    lines: [{ article: round.extras!.last()!.code, quantity }],
    isCorrection: true,
  });

  /** Records the empties, and has them approved if they wait. */
  function needsApproval(story: RoundStory, input: object): boolean {
    const { length } = story.events;
    story.does(rounds.RecordRoundEmpties, { enterpriseId, ...input });
    return story.events.slice(length).some(({ type }) => type === 'ChangeApproved');
  }

  it('needs approval once all entries exceed the paid deposits, and the approver can bill them', () => {
    const story = firstRound();
    expect([6, 6, 1, 1].map((count) => needsApproval(story, bottles(count)))).toEqual([false, false, true, true]);
    expect(story.billed().owes(enterpriseId)).toBe(12 * 2_25 - 14 * 25);
  });

  it.each([
    [1, 16],
    [-1, 8],
  ])('counts a balance of %d in other rounds', (held, most) => {
    const waits = (count: number) => needsApproval(firstRound(), { ...bottles(count), heldElsewhere: etb(held) });
    expect([waits(most), waits(most + 1)]).toEqual([false, true]);
  });

  it('needs approval for the same bottles under their article, in either order', () => {
    const entries = [bottles(12), { lines: [{ article: 'MILK', quantity: '12' }] }];
    for (const inputs of [entries, entries.toReversed()]) {
      const story = firstRound();
      expect(inputs.map((input) => needsApproval(story, input))).toEqual([false, true]);
    }
  });

  it('does not set an approved excess against later deposits', () => {
    const story = firstRound();
    needsApproval(story, bottles(20));
    expect(needsApproval(story, { ...bottles(4), heldElsewhere: etb(1) })).toBe(false);
  });

  it('is undone by a count of zero, which also ends its approval', () => {
    const story = firstRound();
    needsApproval(story, bottles(20));
    expect(needsApproval(story.billed(), recount(story, '0'))).toBe(false);
    expect(story.billed().owes(enterpriseId)).toBe(12 * 2_25);
    expect(['12', '13'].map((count) => needsApproval(story, recount(story, count)))).toEqual([false, true]);
  });

  it('credits a member without a basket after the billing, free of fee and freight', () => {
    const story = new RoundStory().agreed([milk], { fee: '0.1', freight: etb(5) }).opened();
    story.closedWith({ MILK: 12 }).ordered().received().billed();
    const owed = story.owes(enterpriseId);
    expect(needsApproval(story, { ...bottles(6), enterpriseId: memberId(2), heldElsewhere: etb(2) })).toBe(false);
    expect([story.billed().owes(memberId(2)), story.owes(enterpriseId)]).toEqual([-6 * 25, owed]);
  });

  it('refuses the approval of bottles that came back in another round meanwhile', () => {
    const story = firstRound();
    needsApproval(story, bottles(1));
    story.approvesChanges = false;
    const waiting = story.does(rounds.RecordRoundEmpties, {
      enterpriseId,
      lines: [{ article: 'MILK', quantity: '12' }],
    });
    returns(nextRound(story), 15);
    expect(() => story.world.approved(waiting)).toThrow('No treasurer can approve');
  });

  it('refuses an entry without empties, and a later change of the deposit', () => {
    const story = firstRound();
    expect(story.tries(rounds.RecordRoundEmpties, { enterpriseId }).refusal?.message).toContain('must be given');
    needsApproval(story, bottles(1));
    const crate = { source: 'SHELF', name: 'Crate', unit: 'piece', deposit: price('50') } as const;
    const { refusal } = story.tries(rounds.RecordRoundExtra, { ...crate, corrects: story.round.extras!.last()!.code });
    expect(refusal?.code).toBe('ARTICLE_NOT_LISTED');
  });
});
