import { idIn, memberId, oilCluster, paper, Story, stranger } from '../../testing';
import { later } from '@jointly/kernel';
import { CorrectTraining, RecordTraining, RemoveTraining } from '..';

const came = { clusterId: oilCluster, topic: 'Oil content', place: 'University', enterpriseIds: [memberId(1)] };

describe('A training', () => {
  const story = new Story();
  const training = { ...came, heldAt: story.world.now, evidence: paper };
  const trainingId = idIn(story.does(RecordTraining, training), 'trainingId');

  it('is refused with a future date, from a person without a role, or with a member listed twice', () => {
    const ahead = { ...training, heldAt: later(story.world.now, 1) };
    expect(story.tries(RecordTraining, ahead).refusal).toMatchObject({ code: 'OCCURRED_IN_THE_FUTURE' });
    expect(story.tries(RecordTraining, training, stranger).refusal).toMatchObject({ code: 'NOT_PERMITTED' });
    const twice = { ...training, enterpriseIds: [memberId(1), memberId(1)] };
    expect(story.tries(RecordTraining, twice).refusal).toMatchObject({ field: 'enterpriseIds' });
  });

  it('can be corrected only until it is removed', () => {
    const { evidence: _, ...record } = training;
    const corrected = { ...record, trainingId, activity: 'Teach members' };
    expect(story.does(CorrectTraining, corrected).events).toMatchObject([{ data: corrected }]);
    const wrong = { clusterId: oilCluster, trainingId, reason: 'It was cancelled.' };
    story.does(RemoveTraining, wrong);
    expect(story.tries(RemoveTraining, wrong).refusal).toMatchObject({ code: 'NOT_FOUND', field: 'trainingId' });
    expect(story.tries(CorrectTraining, corrected).refusal).toMatchObject({ code: 'NOT_FOUND', field: 'trainingId' });
  });
});
