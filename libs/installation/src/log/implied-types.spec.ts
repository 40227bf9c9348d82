import { AllowArchive, ChangeRules, CloseAssociation } from '@jointly/domain';
import { CampaignStory, coordinator, etb, january, memberId, RecordStory, SplitStory } from '@jointly/domain/testing';
import { listImpliedTypes } from './implied-types';

function listForRecord(changes: Parameters<RecordStory['enters']>[0]): string[] {
  const { events } = new RecordStory().enters({ amount: etb(90), costs: undefined, ...changes });
  expect(events).toHaveLength(1);
  return events.flatMap(listImpliedTypes);
}

it('A split and a record with payers wait until no server of 0.6 runs', () => {
  expect(new SplitStory().splits().events.flatMap(listImpliedTypes)).toEqual(['RepaymentMarked.v1']);
  expect(listForRecord({ paidBy: [{ enterpriseId: memberId(1), amount: etb(90) }] })).toEqual(['RepaymentMarked.v1']);
});

it('A fair waits, and another campaign does not', () => {
  const fair = { place: 'Quito', heldAt: january(25, '00:00'), closesAt: january(20, '00:00'), minimumMembers: 4 };
  const listWaiting = ({ world }: CampaignStory) =>
    world.log.filter((event) => event.type.startsWith('Campaign') && listImpliedTypes(event).length > 0);
  expect(listWaiting(new CampaignStory(undefined, fair))).toHaveLength(3);
  expect(listWaiting(new CampaignStory().budgets(900))).toEqual([]);
});

it('A record without payers does not wait', () => {
  expect(listForRecord({})).toEqual([]);
  expect(listForRecord({ paidBy: [] })).toEqual([]);
});

it.each([
  [true, ['RepaymentMarked.v1']],
  [false, []],
])('A change of the rules waits only if it turns membersMayStart on: %s', (membersMayStart, types) => {
  const { events } = new RecordStory().world.ask(ChangeRules, { membersMayStart }, coordinator);
  expect(events).toHaveLength(1);
  expect(events.flatMap(listImpliedTypes)).toEqual(types);
});

it.each([AllowArchive, CloseAssociation])('The proposal $type waits', (definition) => {
  const { events } = new RecordStory().world.ask(definition, {}, coordinator);
  expect(events.flatMap(listImpliedTypes)).toEqual(['AssociationClosed.v1']);
});
