import {
  coordinator,
  delegateOf,
  etb,
  exporter,
  idIn,
  memberId,
  paper,
  SaleStory,
  committee,
  verifier,
} from '../../testing';
import { ApproveSaleContract, MoveSalePromise, VerifySaleGain } from './commands';
import { describeMovedPromise } from './moved-promise';

const other = 1;
const wrong = 2;
const right = 3;
const move = { fromEnterpriseId: memberId(wrong), enterpriseId: memberId(right), evidence: paper };
const moves = (story: SaleStory) => story.confirms(story.does(MoveSalePromise, move));

/** A whole sale, in which the second promise is entered for this member. It is moved after the stage with this name. */
function play(entered: number, mendedAfter?: string): SaleStory {
  const story = new SaleStory({ terms: { advance: '0.5' } });
  let seller = entered;
  let contractId = '';
  const stages = {
    promises: () => [story.promises(other, 100), story.promises(seller, 60)],
    offer: () => story.gate().offers(),
    proposal: () => (contractId = idIn(story.proposes(), 'contractId')),
    contract: () => story.does(ApproveSaleContract, { contractId }, committee),
    deliveries: () => [story.delivers(other, 100), story.delivers(seller, 40), story.delivers(seller, 20)],
    lot: () => story.judges(story.sends(...story.sale.deliveries.keys()), 150),
    payment: () => story.ends().buyerPays(),
    sharing: () => story.shares(),
  };
  for (const [name, stage] of Object.entries(stages)) {
    stage();
    if (name !== mendedAfter) continue;
    expect(moves(story).refusal).toBeUndefined();
    seller = right;
  }
  return story;
}

const figures = (story: SaleStory) => ({
  promises: story.sale.promises.toJS(),
  owed: [other, wrong, right].map((member) => story.owes(memberId(member))),
  isShared: story.sale.shared?.isFinal,
});

describe('A promise that was entered for the wrong member', () => {
  it.each(['promises', 'proposal', 'contract', 'deliveries', 'lot', 'payment', 'sharing'])(
    'gives the same figures as a right entry if it is moved after the %s',
    (stage) => expect(figures(play(wrong, stage))).toEqual(figures(play(right))),
  );

  it('makes the sale’s gain unverified again when it is moved to the right member', () => {
    const story = play(wrong);
    story.does(VerifySaleGain, { shareId: story.sale.shared?.shareId ?? '' }, verifier);
    moves(story);
    expect(story.sale.shared).toMatchObject({ isFinal: true, isVerified: false });
  });

  it('is moved without sharing the proceeds again if other changes wait to be shared', () => {
    const story = play(wrong);
    story.delivers(other, 5);
    expect(moves(story).events.map(({ type }) => type)).not.toContain('SaleProceedsShared');
  });

  it('passes its proceeds on only once the buyer has paid again, if that payment was reversed', () => {
    const story = play(wrong);
    story.reverse(
      exporter,
      story.world.log.findLast(({ data }) => data['kind'] === 'PAYMENT')!.data['itemId'] as string,
    );
    expect(describeMovedPromise(move, story.sale)).not.toHaveProperty('movedProceeds');
    expect(moves(story).events.map(({ type }) => type)).not.toContain('SaleProceedsShared');
    story.buyerPays().shares();
    expect(figures(story)).toEqual(figures(play(right)));
  });

  it('can’t have its move confirmed by the person who recorded the move, or by either of the two members', () => {
    const story = play(wrong);
    const recorded = story.does(MoveSalePromise, move);
    const people = [coordinator, delegateOf(memberId(right)), delegateOf(memberId(wrong))];
    const codes = people.map((person) => story.confirms(recorded, person).refusal?.code);
    expect(codes).toEqual(['SAME_PERSON', 'OWN_MATTER', 'NOT_PERMITTED']);
  });

  it('can’t be moved to a member that has a promise of its own', () => {
    const answer = play(wrong).tries(MoveSalePromise, { ...move, enterpriseId: memberId(other) });
    expect(answer.refusal?.code).toBe('HAS_OWN_PROMISE');
  });

  it('shows the approver of its move the deliveries and the proceeds', () => {
    const shown = describeMovedPromise(move, play(wrong).sale);
    expect(shown).toMatchObject({ deliveries: [expect.anything(), expect.anything()], movedProceeds: etb(146.25) });
  });
});
