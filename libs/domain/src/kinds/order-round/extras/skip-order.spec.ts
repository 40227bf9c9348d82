import { daysBefore } from '@jointly/kernel';
import * as rounds from '..';
import {
  article,
  basketLines,
  billAccepting,
  coordinator,
  honey,
  memberId,
  RoundStory,
  takeExtra,
} from '../../../testing';

const ama = memberId(1);
const bekele = memberId(2);

const opened = () => new RoundStory().agreed([article('MILK', '10')]).opened();

function failed(story: RoundStory) {
  story.world.now = rounds.orderDueAt(story.round);
  story.world.tick(story.stream);
  expect(story.round.status).toBe('FAILED');
  return story;
}

const skips = (story: RoundStory) => story.tries(rounds.SkipRoundOrder, {}).refusal?.code;

describe('A round that failed', () => {
  it('can continue without an order to the supplier, so that goods from the shelf can be billed', () => {
    const story = failed(opened().closedWith());
    expect(skips(story)).toBeUndefined();
    takeExtra(story, bekele, honey);
    billAccepting(story);
    expect([story.owes(bekele), story.round.status]).toEqual([11_00, 'BILLED']);
  });

  it('can continue without an order although a basket on paper was never confirmed', () => {
    const story = opened();
    story.does(rounds.SetBasket, { enterpriseId: ama, lines: basketLines({ MILK: 1 }), evidence: story.paper });
    expect(skips(story.closedWith())).toBe('PAPER_BASKETS_WAIT');
    expect([skips(failed(story)), story.round.words.size]).toEqual([undefined, 0]);
  });
});

it('A cancelled round can’t go on without an order', () => {
  const story = opened().closedWith();
  story.does(rounds.CancelOrderRound, { reason: 'The mill is closed.' });
  expect(skips(story)).toBe('ROUND_CALLED_OFF');
});

describe('A basket in a round without an order', () => {
  function skipped() {
    const story = opened().closedWith({ MILK: 5 });
    story.does(rounds.SkipRoundOrder, {});
    return story;
  }

  it('does not let its member take goods without signing a slip', () => {
    const members = [{ enterpriseId: ama, lines: basketLines({ MILK: 5 }) }];
    expect(skipped().tries(rounds.RecordRoundHandOut, { members }).refusal?.code).toBe('SLIP_NEEDED');
  });

  it('can’t be changed with CorrectBasket, since nothing was ordered', () => {
    const story = skipped();
    const correction = { enterpriseId: ama, lines: basketLines({ MILK: 6 }), evidence: story.paper };
    expect(story.tries(rounds.CorrectBasket, correction).refusal?.code).toBe('NO_BASKET');
  });
});

describe('The day of a round without an order', () => {
  const skipDaysAgo = (story: RoundStory, days: number) =>
    story.tries(rounds.SkipRoundOrder, {}, coordinator, daysBefore(story.world.now, days)).refusal?.code;

  it('can be weeks before its deadline, but not a year', () => {
    const story = opened().closedWith();
    expect([skipDaysAgo(story, 365), skipDaysAgo(story, 45)]).toEqual(['TOLD_OUT_OF_ORDER', undefined]);
  });

  it('keeps no amount once the goods are corrected to zero', () => {
    const story = opened().closedWith();
    skipDaysAgo(story, 45);
    takeExtra(story, bekele, honey);
    billAccepting(story);
    billAccepting(story.handedOut(bekele, { [story.round.extras!.last()!.code]: 0 }));
    const days = story.world.log.filter(({ type }) => type === 'ItemPosted').map(({ data }) => data['datedAt']);
    expect(new Set(days)).toEqual(new Set([story.round.receipt?.receivedAt]));
    expect([story.owes(bekele), story.balance('reserve')]).toEqual([0, 0]);
  });
});
