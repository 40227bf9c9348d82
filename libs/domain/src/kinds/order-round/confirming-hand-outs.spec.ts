import { article, coordinator, memberId, price, RoundStory, secondTreasurer, treasurer } from '../../testing';
import { BillRound, ConfirmRoundHandOuts, entriesToConfirm, RecordRoundEmpties } from '.';

const first = memberId(1);
const second = memberId(2);
const entries = [
  { enterpriseId: first, article: 'MILK', quantity: '3' },
  { enterpriseId: first, article: 'MILK', quantity: '2', isEmpties: true },
];

/** The coordinator recorded one hand-out, and the treasurer another one and empties. */
function recordedByBoth() {
  const story = new RoundStory().agreed([article('MILK', '10', { deposit: price('1') })]).opened();
  story.closedWith({ MILK: 4 }, { MILK: 4 }).ordered().received().invoice();
  story.grant(treasurer, 'INSPECTOR');
  story.handedOut(second, { MILK: 5 }).handedOut(first, { MILK: 3 }, treasurer);
  story.does(RecordRoundEmpties, { enterpriseId: first, lines: [{ article: 'MILK', quantity: '2' }] }, treasurer);
  return story;
}

const billing = (story: RoundStory, biller = treasurer) => story.tries(BillRound, {}, biller).refusal?.code;

describe('Hand-outs and empties that a treasurer recorded', () => {
  it('are billed by that treasurer once another person has confirmed all of them', () => {
    const story = recordedByBoth();
    story.does(ConfirmRoundHandOuts, { entries: entries.slice(0, 1) });
    expect(billing(story)).toBe('SAME_PERSON');
    story.does(ConfirmRoundHandOuts, { entries: entries.slice(1) });
    story.grant(coordinator, 'TREASURER');
    expect([billing(story, coordinator), billing(story)]).toEqual(['SAME_PERSON', undefined]);
  });

  it('can’t be confirmed by the treasurer who recorded them, or if they have changed since they were shown', () => {
    const story = recordedByBoth();
    expect(story.tries(ConfirmRoundHandOuts, { entries }, treasurer).refusal?.code).toBe('SAME_PERSON');
    story.handedOut(first, { MILK: 1 }, treasurer);
    expect(story.tries(ConfirmRoundHandOuts, { entries }).refusal?.code).toBe('HAND_OUT_CHANGED');
  });

  it('are listed for confirmation only if no other treasurer can bill them', () => {
    const { round } = recordedByBoth();
    expect(entriesToConfirm(round, new Set([treasurer, secondTreasurer]))).toEqual([]);
    expect(entriesToConfirm(round, new Set([treasurer]))).toMatchObject(entries);
  });
});
