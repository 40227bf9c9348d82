import { days, later, type PersonId } from '@jointly/kernel';
import { endOfDueDay } from '../../accounts/due-day';
import { allCommands } from '../../catalogue/catalogue';
import { committee, coordinator, delegateOf, memberId, paper, SaleStory, treasurer } from '../../testing';
import { AnswerSaleDate, MoveSaleDate, MoveSalePromise } from './commands';

/** Proposes a deadline in so many days. The result approves it, and returns the code of a refusal. */
function moves(story: SaleStory, dayCount: number) {
  const { events } = story.world.ask(
    MoveSaleDate,
    { saleId: story.id, deliveryDueAt: later(story.world.now, days(dayCount)) },
    coordinator,
  );
  const { changeId, said } = events.at(-1)?.data ?? {};
  const [approval] = allCommands.filter(({ type }) => type === 'ApproveMoveSaleDate');
  return (actor: PersonId = committee) =>
    approval && story.world.ask(approval, { changeId, said }, actor).refusal?.code;
}

function answers(story: SaleStory, member: number, keepsPromise: boolean) {
  const enterpriseId = memberId(member);
  return story.tries(AnswerSaleDate, { enterpriseId, keepsPromise }, delegateOf(enterpriseId)).refusal?.code;
}

const outcomes = (story: SaleStory) =>
  [1, 2].map(
    (member) =>
      story.facts('obligationDischarged').findLast(({ enterprise }) => enterprise === memberId(member))?.outcome,
  );

describe('The last day for deliveries', () => {
  it('is moved by those who approve contracts', () => {
    const story = new SaleStory().contracts(100, 100);
    const approve = moves(story, 40);
    expect([approve(coordinator), approve(treasurer), approve()]).toEqual(['SAME_PERSON', 'NOT_PERMITTED', undefined]);
    expect(story.wait(35).sale.ended).toBe(false);
  });

  it('is over for a weighing that is dated the next day', () => {
    const story = new SaleStory().contracts(100, 100);
    const midnight = later(endOfDueDay(story.world.now, 'Africa/Addis_Ababa'), 1);
    story.world.now = midnight;
    moves(story, 40)();
    story.wait(41);
    for (const member of [1, 2]) story.delivers(member, 100, { weighedAt: later(midnight, days(38 + member)) });
    expect(outcomes(story)).toEqual(['1', '0']);
  });

  it('lets members withdraw without a penalty if it is moved later', () => {
    const story = new SaleStory().contracts(100, 100);
    expect(answers(story, 1, false)).toBe('DATE_NOT_MOVED');
    moves(story, 40)();
    answers(story, 1, false);
    expect([outcomes(story.ends()), answers(story, 2, false)]).toEqual([['NEUTRAL', '0'], 'DEADLINE_PASSED']);
  });

  it('binds only the members that agree if it is moved earlier', () => {
    const story = new SaleStory().contracts(100, 100);
    moves(story, 20)();
    answers(story, 2, true);
    expect([answers(story, 2, false), outcomes(story.ends())]).toEqual(['DATE_NOT_MOVED', ['NEUTRAL', '0']]);
  });

  it.each([
    ['earlier', 20, 'NEUTRAL'],
    ['later', 40, '0'],
  ])('that was moved %s asks the right member once a promise is moved to it', (_title, dayCount, outcome) => {
    const story = new SaleStory().contracts(100);
    moves(story, dayCount)();
    const move = { fromEnterpriseId: memberId(1), enterpriseId: memberId(2), evidence: paper };
    story.confirms(story.does(MoveSalePromise, move));
    expect(outcomes(story.ends())).toEqual(['NEUTRAL', outcome]);
    expect(story.sale.dateStandings?.keySeq().toArray()).toEqual([memberId(2)]);
  });

  it('can be extended after it has passed, so that a member can still deliver and keep its promise', () => {
    const story = new SaleStory().contracts(100, 100).ends();
    moves(story, 5)();
    story.wait(1).delivers(1, 100);
    expect([answers(story, 2, false), outcomes(story.ends())]).toEqual(['DATE_NOT_MOVED', ['1', '0']]);
  });
});
