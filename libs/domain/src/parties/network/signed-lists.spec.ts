import { days, later, type PersonId } from '@jointly/kernel';
import { enterpriseStream, personStream } from '../../framework/streams';
import {
  coordinator,
  delegateOf,
  idIn,
  identityOf,
  memberId,
  paper,
  personRegistered,
  secondTreasurer,
  Story,
  testAssociation,
} from '../../testing';
import { actsFor, type EnterpriseState } from '../../party-states/enterprise/state';
import { ConfirmNetwork, ElectLeader, FormNetwork, JoinNetwork, LeaveNetwork } from '.';

it('Two people who each recorded members of a network from a signed list can confirm each other’s lists', () => {
  const story = new Story();
  const personId = 'person_leader' as PersonId;
  story.world.tell(personStream(testAssociation, personId), personRegistered(personId));
  story.grant(secondTreasurer, 'COORDINATOR');
  const networkId = idIn(story.does(FormNetwork, { name: 'Bonanza' }), 'networkId');
  for (const [place, by] of [coordinator, secondTreasurer].entries())
    story.does(JoinNetwork, { networkId, enterpriseId: memberId(place + 1), evidence: paper }, by);
  const end = later(story.world.now, days(365));
  story.does(ElectLeader, { networkId, personId, scopes: ['COMMIT'], end, evidence: paper });

  const confirms = (by: PersonId, more: object = {}) =>
    story.tries(ConfirmNetwork, { networkId, identity: identityOf(personId), ...more }, by);
  const led = () =>
    [1, 2].map((place) =>
      actsFor(story.world.state(enterpriseStream(testAssociation, memberId(place))), personId, story.world.now),
    );
  expect(confirms(coordinator, { personId }).refusal?.code).toBe('SAME_PERSON');
  expect(confirms(secondTreasurer, { personId }).events[0]?.data).toMatchObject({ othersWait: true });
  expect([led(), confirms(secondTreasurer).refusal?.code]).toEqual([[true, false], 'SAME_PERSON']);
  expect(confirms(coordinator).events[0]?.data).not.toHaveProperty('othersWait');
  expect(led()).toEqual([true, true]);
});

it('Confirming a network’s leader does not also confirm members that were recorded after the election', () => {
  const story = new Story();
  const personId = 'person_leader' as PersonId;
  story.world.tell(personStream(testAssociation, personId), personRegistered(personId));
  const networkId = idIn(story.does(FormNetwork, { name: 'Bonanza' }), 'networkId');
  const joins = (place: number) =>
    story.does(JoinNetwork, { networkId, enterpriseId: memberId(place), evidence: paper }, coordinator);
  const confirms = (more: object) =>
    story.tries(ConfirmNetwork, { networkId, identity: identityOf(personId), ...more }, secondTreasurer).events[0]
      ?.data;
  joins(1);
  const end = later(story.world.now, days(365));
  story.does(ElectLeader, { networkId, personId, scopes: ['COMMIT'], end, evidence: paper });
  joins(2);

  expect(confirms({ personId })).toMatchObject({ enterpriseIds: [memberId(1)], othersWait: true });
  expect(confirms({})).toMatchObject({ enterpriseIds: [memberId(2)], leadership: { personId } });
});

it('A member that left a network and rejoined it is still represented by its leader after a restore', () => {
  const story = new Story();
  const personId = 'person_leader' as PersonId;
  story.world.tell(personStream(testAssociation, personId), personRegistered(personId));
  const networkId = idIn(story.does(FormNetwork, { name: 'Bonanza' }), 'networkId');
  const end = later(story.world.now, days(365));
  story.does(ElectLeader, { networkId, personId, scopes: ['COMMIT'], end, evidence: paper });
  story.does(ConfirmNetwork, { networkId, personId, identity: identityOf(personId) }, secondTreasurer);

  const enterpriseId = memberId(1);
  story.does(JoinNetwork, { networkId, enterpriseId, evidence: paper }, coordinator);
  story.does(LeaveNetwork, { networkId, enterpriseId }, delegateOf(enterpriseId));
  story.does(JoinNetwork, { networkId, enterpriseId }, delegateOf(enterpriseId));
  expect(story.world.startOver()).toEqual([]);
  const enterprise = story.world.state<EnterpriseState>(enterpriseStream(testAssociation, enterpriseId));
  expect(actsFor(enterprise, personId, story.world.now)).toBe(true);
});
