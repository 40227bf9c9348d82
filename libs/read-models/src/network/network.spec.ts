import { ConfirmNetwork, DismissLeader, ElectLeader, FormNetwork, personStream } from '@jointly/domain';
import {
  etb,
  idIn,
  identityOf,
  paper,
  personRegistered,
  Story,
  testAssociation,
  treasurer,
} from '@jointly/domain/testing';
import { days, later, type Money, type PersonId } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

it('A network no longer shows a leader’s spending limit once that leader is replaced or dismissed', async () => {
  const story = new Story();
  const people = ['person_first', 'person_second'] as PersonId[];
  for (const person of people) story.world.tell(personStream(testAssociation, person), personRegistered(person));
  const networkId = idIn(story.does(FormNetwork, { name: 'Bonanza' }), 'networkId');
  const records = (personId: PersonId, limit: { most?: Money } = {}) => {
    const term = { scopes: ['COMMIT' as const], end: later(story.world.now, days(365)) };
    story.does(ElectLeader, { networkId, personId, ...term, ...limit, evidence: paper });
  };
  const elects = (personId: PersonId, limit?: { most?: Money }) => {
    records(personId, limit);
    story.does(ConfirmNetwork, { networkId, personId, identity: identityOf(personId) }, treasurer);
  };
  const limit = () => lookAt(story, async ({ networks }) => (await networks.networks()).map(({ most }) => most));
  elects(people[0]!, { most: etb(1_000) });
  expect(await limit()).toEqual([etb(1_000)]);
  records(people[1]!);
  expect(await limit()).toEqual([etb(1_000)]);
  elects(people[1]!);
  expect(await limit()).toEqual([undefined]);
  elects(people[0]!, { most: etb(500) });
  story.does(DismissLeader, { networkId });
  expect(await limit()).toEqual([undefined]);
});
