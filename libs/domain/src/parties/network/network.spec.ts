import { Set } from 'immutable';
import { days, later, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { InviteEnterprises, MakeCommitment, RegisterDemand } from '../../kinds/bulk-purchase';
import { PromiseToSell } from '../../kinds/joint-sale';
import { enterpriseStream, networkStream, personStream } from '../../framework/streams';
import {
  cda,
  coordinator,
  delegateOf,
  etb,
  idIn,
  identityOf,
  kg,
  memberId,
  paper,
  personRegistered,
  price,
  PurchaseStory,
  testAssociation,
  SaleStory,
  Story,
  treasurer,
} from '../../testing';
import { mandateFor, type RegisteredEnterprise } from '../../party-states/enterprise/state';
import { ConfirmNetwork, DismissLeader, ElectLeader, FormNetwork, JoinNetwork, LeaveNetwork, type Network } from '.';

const leader = 'person_leader' as PersonId;
const first = memberId(1);
const second = memberId(2);

const knows = (story: Story, person: PersonId) =>
  story.world.tell(personStream(testAssociation, person), personRegistered(person));

const formed = (story: Story, name: string, parentId?: string): string =>
  idIn(story.does(FormNetwork, { name, ...(parentId !== undefined && { parentId }) }), 'networkId');

const proposed = (story: Story, networkId: string, personId = leader, more: object = {}) =>
  story.tries(ElectLeader, {
    networkId,
    personId,
    scopes: ['COMMIT'],
    end: later(story.world.now, days(365)),
    evidence: paper,
    ...more,
  });

/** By minutes that a coordinator recorded and a treasurer confirmed. */
function elected(...election: Parameters<typeof proposed>) {
  const [story, networkId, personId = leader] = election;
  const answer = proposed(...election);
  if (!answer.refusal) story.does(ConfirmNetwork, { networkId, personId, identity: identityOf(personId) }, treasurer);
  return answer;
}

const joins = (story: Story, networkId: string, enterpriseId: EnterpriseId) =>
  story.tries(JoinNetwork, { networkId, enterpriseId }, delegateOf(enterpriseId));

const mandate = (story: Story, enterpriseId: EnterpriseId, person = leader) => {
  const enterprise = story.world.state<RegisteredEnterprise>(enterpriseStream(testAssociation, enterpriseId));
  return mandateFor(enterprise, person, 'COMMIT', story.world.now);
};

describe('A network of members', () => {
  it('gives its elected leader a mandate to act for each member, for as long as that member is in the network', () => {
    const story = new Story();
    knows(story, leader);
    const networkId = formed(story, 'Bonanza');
    joins(story, networkId, first);
    expect(elected(story, networkId).refusal).toBeUndefined();
    joins(story, networkId, second);
    expect([first, second].map((member) => mandate(story, member)?.scopes)).toEqual([['COMMIT'], ['COMMIT']]);
    expect(mandate(story, memberId(3))).toBeUndefined();
    story.does(LeaveNetwork, { networkId, enterpriseId: first }, delegateOf(first));
    expect([first, second].map((member) => mandate(story, member) !== undefined)).toEqual([false, true]);
    story.world.now = later(story.world.now, days(365));
    expect(mandate(story, second)).toBeUndefined();
  });

  it('needs a second person to confirm its leader, and the members that joined by a signed form', () => {
    const story = new Story();
    knows(story, leader);
    const networkId = formed(story, 'Bonanza');
    const onPaper = (enterpriseId: EnterpriseId) =>
      story.does(JoinNetwork, { networkId, enterpriseId, evidence: paper });
    const led = () => [first, second].map((member) => mandate(story, member) !== undefined);
    onPaper(first);
    proposed(story, networkId);
    const confirms = (by: PersonId, personId?: PersonId, identity = identityOf(leader)) =>
      story.tries(ConfirmNetwork, { networkId, identity, ...(personId && { personId }) }, by).refusal?.code;
    expect([coordinator, leader].map((by) => confirms(by, leader))).toEqual(['SAME_PERSON', 'NOT_PERMITTED']);
    expect(confirms(treasurer, leader, identityOf(coordinator))).toBe('SIGNS_IN_OTHERWISE');
    expect(led()).toEqual([false, false]);
    expect([confirms(treasurer, leader), led()]).toEqual([undefined, [true, false]]);
    onPaper(second);
    expect(led()).toEqual([true, false]);
    expect([confirms(treasurer), led()]).toEqual([undefined, [true, true]]);
    expect(confirms(treasurer)).toBe('NOT_FOUND');
  });

  it('ends its leader’s mandates when another is elected or the leader is dismissed', () => {
    const story = new Story();
    const other = 'person_other' as PersonId;
    for (const person of [leader, other]) knows(story, person);
    const networkId = formed(story, 'Bonanza');
    joins(story, networkId, first);
    elected(story, networkId);
    elected(story, networkId, other);
    expect([leader, other].map((person) => mandate(story, first, person) !== undefined)).toEqual([false, true]);
    story.does(DismissLeader, { networkId });
    expect(mandate(story, first, other)).toBeUndefined();
    expect(story.tries(DismissLeader, { networkId }).refusal?.code).toBe('NO_LEADER');
  });

  it.each<[string, (story: Story, networkId: string) => ReturnType<typeof elected>, string]>([
    ['who enters the paper', (story, id) => elected(story, id, coordinator), 'SAME_PERSON'],
    ['a broker', (story, id) => elected(story, id, cda), 'CDA_IS_IMPARTIAL'],
    [
      'for a time that is over',
      (story, id) => elected(story, id, leader, { end: story.world.now }),
      'ENDS_IN_THE_PAST',
    ],
    ['somebody unknown', (story, id) => elected(story, id, 'person_nobody' as PersonId), 'NOT_FOUND'],
    ['nowhere', (story) => elected(story, 'network_nowhere'), 'NOT_FOUND'],
    [
      'for amounts in another currency',
      (story, id) => elected(story, id, leader, { most: { minor: 1, currency: 'XOF' } }),
      'WRONG_CURRENCY',
    ],
  ])('does not elect %s', (_whom, elects, code) => {
    const story = new Story();
    for (const person of [leader, coordinator, cda]) knows(story, person);
    expect(elects(story, formed(story, 'Bonanza')).refusal?.code).toBe(code);
  });

  it('refuses to admit an enterprise that is already in it, or is not a member of the association', () => {
    const story = new Story();
    const networkId = formed(story, 'Bonanza');
    expect(story.tries(LeaveNetwork, { networkId, enterpriseId: first }, delegateOf(first)).refusal?.code).toBe(
      'NOT_IN_NETWORK',
    );
    joins(story, networkId, first);
    expect(joins(story, networkId, first).refusal?.code).toBe('IN_NETWORK_ALREADY');
    story.admit(memberId(9));
    expect(joins(story, networkId, memberId(9)).refusal?.code).toBe('NOT_A_MEMBER');
  });
});

it('A leader can’t commit an enterprise above the mandate’s limit', () => {
  const story = new PurchaseStory().award();
  knows(story, leader);
  const networkId = formed(story, 'Bonanza');
  joins(story, networkId, first);
  elected(story, networkId, leader, { most: etb(1_000) });
  const commits = (quantity: number) => {
    const { termsVersion } = story.purchase;
    const bid = { enterpriseId: first, quantity: kg(quantity), maximumLandedUnitPrice: price('100'), termsVersion };
    return story.tries(MakeCommitment, bid, leader);
  };
  expect(commits(11).refusal).toMatchObject({ code: 'ABOVE_MANDATE', message: expect.stringContaining('1000.00 ETB') });
  const { refusal, events } = commits(10);
  expect(refusal).toBeUndefined();
  expect(events[0]!.metadata).toMatchObject({ actor: leader, onBehalfOf: first });
});

it.each([
  [1_000, 2_000],
  [2_000, 1_000],
])('A leader with mandates up to %i and %i can commit up to the higher limit', (...limits) => {
  const story = new PurchaseStory().award();
  knows(story, leader);
  for (const [place, limit] of limits.entries()) {
    const networkId = formed(story, `Network ${place + 1}`);
    joins(story, networkId, first);
    elected(story, networkId, leader, { most: etb(limit) });
  }
  const commits = (quantity: number) => {
    const { termsVersion } = story.purchase;
    const bid = { enterpriseId: first, quantity: kg(quantity), maximumLandedUnitPrice: price('100'), termsVersion };
    return story.tries(MakeCommitment, bid, leader).refusal?.code;
  };
  expect([commits(21), commits(20)]).toEqual(['ABOVE_MANDATE', undefined]);
});

it('A leader’s promise to sell a member’s goods is refused if their value at the traders’ price exceeds the mandate’s limit', () => {
  const story = new SaleStory();
  knows(story, leader);
  const networkId = formed(story, 'Bonanza');
  joins(story, networkId, first);
  elected(story, networkId, leader, { most: etb(1_000) });
  const promises = (quantity: number) => {
    const promised = [{ grade: 'ordinary', quantity: kg(quantity), leastPrice: price('0.01') }];
    return story.tries(PromiseToSell, { enterpriseId: first, promised }, leader).refusal?.code;
  };
  expect(promises(1)).toBe('ABOVE_MANDATE');
  story.gate('1.6');
  expect([promises(626), promises(625)]).toEqual(['ABOVE_MANDATE', undefined]);
});

describe('The leader of a network that contains smaller networks', () => {
  const upper = 'person_upper' as PersonId;

  /** A country with a region, in which two families have a leader of their own. */
  function region(terms: object = {}) {
    const story = new SaleStory();
    for (const person of [leader, upper]) knows(story, person);
    const country = formed(story, 'Atlantic coast');
    const regional = formed(story, 'Bonanza', country);
    const local = formed(story, 'Waspuk', regional);
    joins(story, local, first);
    elected(story, local, leader, { scopes: ['COMMIT', 'VOTE'], most: etb(1_000), ...terms });
    return { story, country, regional, local };
  }
  const led = (story: Story, by = upper) => [first, second].map((member) => mandate(story, member, by) !== undefined);

  it.each(['country', 'regional'] as const)(
    'can promise goods for a family only within the mandate limit of the family’s own leader (%s network)',
    (where) => {
      const { story, [where]: networkId } = region();
      const promises = (quantity: number) => {
        const promised = [{ grade: 'ordinary', quantity: kg(quantity) }];
        return story.tries(PromiseToSell, { enterpriseId: first, promised }, upper).refusal?.code;
      };
      story.gate('1');
      expect(promises(10)).toBe('NO_MANDATE');
      elected(story, networkId, upper, { scopes: ['COMMIT', 'PLEDGE'], most: etb(5_000) });
      expect([promises(1_001), promises(1_000)]).toEqual(['ABOVE_MANDATE', undefined]);
      expect(mandate(story, first, upper)?.scopes).toEqual(['COMMIT']);
    },
  );

  it('acts for members of smaller networks until they leave, or until either leader is dismissed', () => {
    const { story, country, local } = region();
    elected(story, country, upper);
    joins(story, local, second);
    expect(led(story)).toEqual([true, true]);
    story.does(LeaveNetwork, { networkId: local, enterpriseId: first }, delegateOf(first));
    expect(led(story)).toEqual([false, true]);
    story.does(DismissLeader, { networkId: local });
    expect(led(story)).toEqual([false, false]);
    elected(story, local);
    expect(led(story)).toEqual([false, true]);
    story.does(DismissLeader, { networkId: country });
    expect([led(story), led(story, leader)]).toEqual([
      [false, false],
      [false, true],
    ]);
  });

  it('can’t commit families whose mandates allow only voting', () => {
    const { story, regional } = region({ scopes: ['VOTE'] });
    elected(story, regional, upper);
    expect(led(story)).toEqual([false, false]);
  });
});

describe('266 families in 18 networks under two levels of leaders', () => {
  const story = new PurchaseStory({ members: 266, terms: { minimumMembers: 2 } });
  const territories = ['Bonanza', 'Siuna', 'Rosita'].map((name) => formed(story, name));
  const networks = Array.from({ length: 18 }, (_, place) =>
    formed(story, `Network ${place + 1}`, territories[place % 3]),
  );
  const leaders = networks.map((_, place) => `person_leader_${place + 1}` as PersonId);
  const familiesOf = (place: number) => story.members.filter((_, index) => index % 18 === place);

  beforeAll(() => {
    for (const [place, networkId] of networks.entries()) {
      for (const family of familiesOf(place)) joins(story, networkId, family);
      knows(story, leaders[place]!);
      elected(story, networkId, leaders[place]);
    }
    story.open();
    for (let start = 0; start < 266; start += 50)
      story.does(InviteEnterprises, { enterpriseIds: story.members.slice(start, start + 50) });
  });

  it('each state their demand through a leader or a signed list, and are each counted once', () => {
    const { termsVersion } = story.purchase;
    const wants = (enterpriseId: EnterpriseId, quantity: number, by: PersonId, more: object = {}) =>
      story.does(RegisterDemand, { enterpriseId, quantity: story.kg(quantity), termsVersion, ...more }, by);
    for (const [place, by] of leaders.entries())
      for (const [index, family] of familiesOf(place).entries())
        if (place === 0) wants(family, index + 1, coordinator, { evidence: paper });
        else wants(family, index + 1, by);
    const { demands } = story.purchase;
    expect(demands.size).toBe(266);
    const demandEvents = story.events.filter(({ type }) => type === 'DemandRegistered');
    expect(Set(demandEvents.map(({ metadata }) => metadata.onBehalfOf)).size).toBe(266);
    expect(Set(demandEvents.map(({ metadata }) => metadata.actor)).size).toBe(18);
    const families = networks.map((id) => story.world.state<Network>(networkStream(testAssociation, id)).enterprises);
    expect(Set.union(families).size).toBe(266);
  });
});
