import { days, later, type PersonId } from '@jointly/kernel';
import { enterpriseStream, personStream } from '../../framework/streams';
import {
  delegateOf,
  idIn,
  identityOf,
  memberId,
  paper,
  personRegistered,
  Story,
  testAssociation,
  treasurer,
} from '../../testing';
import { actsFor } from '../../party-states/enterprise/state';
import { ConfirmNetwork, DismissLeader, ElectLeader, FormNetwork, JoinNetwork } from '.';

const [present, next, local] = ['person_present', 'person_next', 'person_local'] as PersonId[];
const enterpriseId = memberId(1);

/** A country with one region, which has a leader and a member. */
function country() {
  const story = new Story();
  for (const person of [present!, next!, local!])
    story.world.tell(personStream(testAssociation, person), personRegistered(person));
  const networkId = idIn(story.does(FormNetwork, { name: 'Coast' }), 'networkId');
  const region = idIn(story.does(FormNetwork, { name: 'Bonanza', parentId: networkId }), 'networkId');
  story.does(JoinNetwork, { networkId: region, enterpriseId }, delegateOf(enterpriseId));
  const elects = (personId = next!, of = networkId): string => {
    const terms = { personId, scopes: ['COMMIT' as const], end: later(story.world.now, days(365)), evidence: paper };
    const { leadership } = story.does(ElectLeader, { networkId: of, ...terms }).events.at(-1)!.data;
    return (leadership as unknown as { readonly electionId: string }).electionId;
  };
  const confirms = (personId = next!, of = networkId) =>
    story.does(ConfirmNetwork, { networkId: of, personId, identity: identityOf(personId) }, treasurer);
  /** Who of the present and the next leader can act for the member. */
  const leads = () => {
    const enterprise = story.world.state<Parameters<typeof actsFor>[0]>(
      enterpriseStream(testAssociation, enterpriseId),
    );
    return [present!, next!].map((person) => actsFor(enterprise, person, story.world.now));
  };
  elects(local, region);
  confirms(local, region);
  return { story, networkId, region, elects, confirms, leads };
}

describe.each(['networkId', 'region'] as const)('The leader of a network (%s)', (which) => {
  const led = () => {
    const { [which]: networkId, elects, confirms, ...others } = country();
    elects(present, networkId);
    confirms(present, networkId);
    return { ...others, networkId, elects: () => elects(next, networkId), confirms: () => confirms(next, networkId) };
  };

  it('stays in office until another person has confirmed the election of the next one', () => {
    const { elects, confirms, leads } = led();
    elects();
    expect(leads()).toEqual([true, false]);
    confirms();
    expect(leads()).toEqual([false, true]);
  });

  it('stays in office if the election of the next leader is rejected', () => {
    const { story, networkId, elects, leads } = led();
    const electionId = elects();
    story.does(DismissLeader, { networkId, electionId });
    expect(leads()).toEqual([true, false]);
    expect(story.tries(DismissLeader, { networkId, electionId }).refusal?.code).toBe('NOT_FOUND');
  });

  it('stays in office if a treasurer rejects the election of a successor', () => {
    const { story, networkId, elects, leads } = led();
    const electionId = elects();
    story.does(DismissLeader, { networkId, electionId }, treasurer);
    expect(leads()).toEqual([true, false]);
    expect(story.tries(DismissLeader, { networkId }, treasurer).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('can be dismissed while an election waits, which also ends that election', () => {
    const { story, networkId, elects, leads } = led();
    elects();
    const { events } = story.does(DismissLeader, { networkId });
    expect(events[0]!.metadata).toMatchObject({ command: 'ApproveDismissLeader', actor: treasurer });
    expect(leads()).toEqual([false, false]);
    expect(story.tries(DismissLeader, { networkId }).refusal?.code).toBe('NO_LEADER');
  });
});
