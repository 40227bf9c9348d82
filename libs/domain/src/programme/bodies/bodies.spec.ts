import { idIn, oilCluster as clusterId, paper, Story, stranger } from '../../testing';
import { RecordClusterMinutes, SeatClusterBody, VoidClusterMinutes } from '..';

const body = 'COMMISSION' as const;

describe('A governing body of a cluster', () => {
  it('can have its seats assigned by an officer, and not by a person without a role', () => {
    const story = new Story();
    const seated = { clusterId, body, seats: [{ stakeholder: 'FINANCE' as const, name: 'Awash Bank' }] };
    expect(story.does(SeatClusterBody, seated).events).toMatchObject([{ type: 'ClusterBodySeated', data: seated }]);
    expect(story.tries(SeatClusterBody, seated, stranger).refusal).toMatchObject({ code: 'NOT_PERMITTED' });
  });

  it('can have its minutes voided, but only once', () => {
    const story = new Story();
    const met = { clusterId, body, heldAt: story.world.now, decided: 'Buy seed in May.', evidence: paper };
    const minutesId = idIn(story.does(RecordClusterMinutes, met), 'minutesId');
    const wrong = { clusterId, minutesId, reason: 'From another year.' };
    story.does(VoidClusterMinutes, wrong);
    expect(story.tries(VoidClusterMinutes, wrong).refusal).toMatchObject({ code: 'NOT_FOUND', field: 'minutesId' });
  });
});
