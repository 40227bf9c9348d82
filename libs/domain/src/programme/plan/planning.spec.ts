import { coordinator, idIn, oilCluster, paper, testAssociation, Story, stranger } from '../../testing';
import { clusterStream } from '../../framework/streams';
import { AdoptClusterPlan, MarkClusterActivity, RecordClusterStudy, ReportClusterFigure, VoidClusterFigure } from '..';

const endsAt = '2027-01-01T00:00:00.000Z' as never;
const plan = {
  clusterId: oilCluster,
  vision: 'Every presser has seed in spring.',
  endsAt,
  objectives: ['Buy seed together'],
  activities: [{ name: 'Buy seed', responsible: 'Almaz', dueAt: endsAt, actionIds: ['purchase_1'] }],
  targets: [{ name: 'Jobs', level: 'IMPACT', value: '120' }],
} as const;

const jobs = { clusterId: oilCluster, name: 'Jobs', value: '90', method: 'Survey', evidence: paper };

describe('A cluster’s plan', () => {
  it('gets the next version number each time it is adopted', () => {
    const story = new Story();
    const first = story.does(AdoptClusterPlan, plan as never);
    expect(first.events).toMatchObject([{ data: { ...plan, version: 1, startsAt: story.world.now } }]);
    const second = story.does(AdoptClusterPlan, { ...plan, startsAt: endsAt } as never);
    expect(second.events).toMatchObject([{ data: { version: 2, startsAt: endsAt } }]);
  });

  it('can’t be adopted by a person without a role, or for an unknown cluster', () => {
    const story = new Story();
    expect(story.tries(AdoptClusterPlan, plan as never, stranger).refusal).toMatchObject({ code: 'NOT_PERMITTED' });
    const elsewhere = { ...plan, clusterId: 'cluster_none' } as never;
    expect(story.tries(AdoptClusterPlan, elsewhere).refusal).toMatchObject({ code: 'NOT_FOUND', field: 'clusterId' });
  });

  it('is refused if an activity gives a joint action’s name instead of its id', () => {
    const activities = [{ ...plan.activities[0], actionIds: ['Seed for spring'] }];
    const { refusal } = new Story().tries(AdoptClusterPlan, { ...plan, activities } as never);
    expect(refusal).toMatchObject({ code: 'INVALID_INPUT', field: 'activities.0.actionIds.0' });
  });
});

describe('An activity of a plan', () => {
  it('is marked only by a planner, under its name in the plan, and not for the future', () => {
    const story = new Story();
    story.does(AdoptClusterPlan, plan as never);
    const done = { clusterId: oilCluster, activity: 'Buy seed', status: 'DONE' } as const;
    expect(story.does(MarkClusterActivity, done).events).toMatchObject([{ data: { happenedAt: story.world.now } }]);
    const attempts = [
      story.tries(MarkClusterActivity, done, stranger),
      story.tries(MarkClusterActivity, { ...done, activity: 'Sell oil' }),
      story.tries(MarkClusterActivity, { ...done, happenedAt: endsAt }),
    ];
    expect(attempts.map(({ refusal }) => refusal?.code)).toEqual([
      'NOT_PERMITTED',
      'NOT_FOUND',
      'OCCURRED_IN_THE_FUTURE',
    ]);
  });
});

describe('A figure that was reported for a cluster', () => {
  it('can be voided only once', () => {
    const story = new Story();
    const figureId = idIn(story.does(ReportClusterFigure, { ...jobs, countedAt: story.world.now }), 'figureId');
    const wrong = { clusterId: oilCluster, figureId, reason: 'Counted twice.' };
    story.does(VoidClusterFigure, wrong, coordinator);
    expect(story.tries(VoidClusterFigure, wrong).refusal).toMatchObject({ code: 'NOT_FOUND', field: 'figureId' });
    expect(story.world.state(clusterStream(testAssociation, oilCluster))).toMatchObject({ plans: 0 });
  });
});

describe('A study of a cluster', () => {
  it('is refused if it lists the same hindrance twice', () => {
    const found = { clusterId: oilCluster, hindrances: ['TRUST'], strengths: ['Old trade'] };
    const nothing = { weaknesses: [], opportunities: [], threats: [] };
    const story = new Story();
    const study = { ...found, ...nothing, evidence: paper } as never;
    expect(story.does(RecordClusterStudy, study).events).toMatchObject([{ type: 'ClusterStudied', data: found }]);
    const twice = { ...found, ...nothing, hindrances: ['TRUST', 'TRUST'], evidence: paper } as never;
    expect(story.tries(RecordClusterStudy, twice).refusal).toMatchObject({ field: 'hindrances' });
  });
});
