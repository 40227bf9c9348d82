import { associationStream, EndMembership, enterpriseStream, RegisterSupplier } from '@jointly/domain';
import * as cast from '@jointly/domain/testing';
import { coordinator, delegateOf, hawi, memberId, Story, stranger, testAssociation } from '@jointly/domain/testing';
import { days, later, systemActor, type EventMetadata, type RecordedEvent } from '@jointly/kernel';
import { hideEntry } from '../..';
import { asOfEarlierRelease, entriesOf, exported, purchase, verified } from '../../testing/story-log';

type Log = readonly RecordedEvent[];
const bought = cast.withGivenCommands(purchase().world.log);

/** Changes the metadata of the last command that wrote this type of event. */
function forge(log: Log, type: string, changes: Partial<EventMetadata>): Log {
  const { commandId } = log.findLast((event) => event.type === type)?.metadata ?? {};
  return log.map((event) =>
    event.metadata.commandId === commandId ? { ...event, metadata: { ...event.metadata, ...changes } } : event,
  );
}

const listFaults = async (log: Log) => (await verified(exported(entriesOf(log)))).faults.map(({ says }) => says);
const saying = (words: string): unknown => expect.stringContaining(words);

describe('The audit of a log that was changed and signed again', () => {
  const purchaseId = bought.find(({ type }) => type === 'CommitmentMade')?.data['purchaseId'] ?? '';
  const competitor = { actor: delegateOf(memberId(1)), onBehalfOf: memberId(1) };
  const ofCompetitor = { ...competitor, lookups: { sent: { purchaseId, enterpriseId: memberId(1) } } };
  const refusal = { code: 'NOT_FOUND', message: 'No.', remedy: 'REFRESH' } as const;
  const authority = [{ stream: associationStream(testAssociation), revision: 0 }];

  it.each<[string, string, Partial<EventMetadata>, string]>([
    ['a stranger', 'InvoiceRecorded', { actor: stranger }, 'was not allowed'],
    ['a plain member', 'AwardApproved', { actor: competitor.actor }, 'was not allowed'],
    ['the proposer as approver', 'AwardApproved', { actor: coordinator }, 'was not allowed'],
    ['the system in place of a person', 'InvoiceRecorded', { actor: systemActor, lookups: {} }, 'was not allowed'],
    ['a person in place of the system', 'ItemPosted', { actor: coordinator }, 'done by the system'],
    ['a posting without a cause', 'ItemPosted', { causationId: bought[0]?.eventId ?? '' }, 'no earlier event'],
    ['a command that can’t write the event', 'RoleGranted', { command: 'LinkIdentity' }, 'can’t write RoleGranted'],
    ['a stranger whose command claims a refusal', 'InvoiceRecorded', { actor: stranger, refusal }, 'was not allowed'],
    ['a stranger who cites an old revision', 'InvoiceRecorded', { actor: stranger, authority }, 'was not allowed'],
    ['ids that name the forger’s own firm', 'CommitmentMade', ofCompetitor, 'another enterpriseId'],
    ['another party', 'CommitmentMade', { onBehalfOf: memberId(1) }, 'another party'],
    ['a missing id', 'CommitmentMade', { lookups: { sent: { purchaseId } } }, 'lacks the enterpriseId'],
    ['a competitor who removed the ids', 'CommitmentMade', { ...competitor, lookups: {} }, 'was not allowed'],
  ])('finds %s', async (_title, type, changes, words) => {
    expect(await listFaults(forge(bought, type, changes))).toContainEqual(saying(words));
  });

  it('finds a wrong actor if all ids were removed', async () => {
    const forged = forge(asOfEarlierRelease(bought), 'CommitmentMade', competitor);
    expect(await listFaults(forged)).toEqual([saying('was not allowed')]);
  });

  it('finds a wrong actor in a later event of a command', async () => {
    const last = bought.findLast(({ type }) => type === 'MemberCostAllocated');
    const forged = bought.map((event) =>
      event === last ? { ...event, metadata: { ...event.metadata, actor: stranger } } : event,
    );
    expect(await listFaults(forged)).toEqual([saying('differ in their actor')]);
  });

  it.each(['with', 'without'])('finds a command %s ids that skipped its second person', async (ids) => {
    const { world } = new Story();
    const enterpriseId = memberId(1);
    world.tell(enterpriseStream(testAssociation, enterpriseId), {
      type: 'MembershipEnded',
      data: { enterpriseId, reason: 'It left.' },
    });
    const forged = forge(world.log, 'MembershipEnded', {
      command: EndMembership.type,
      lookups: ids === 'with' ? { sent: { enterpriseId } } : {},
    });
    expect(await listFaults(forged)).toEqual([saying('had to wait')]);
  });

  it.each([
    [0, []],
    [1, [saying('was not allowed')]],
  ])('judges an officer who cites a role that ended %i days before', async (dayCount, faults) => {
    const story = new Story();
    story.grant(hawi, 'COORDINATOR');
    const cited = [{ stream: story.stream, revision: story.events.length - 1 }];
    story.world.tell(story.stream, { type: 'RoleRevoked', data: { personId: hawi, role: 'COORDINATOR' } });
    story.world.now = later(story.world.now, days(dayCount));
    story.does(RegisterSupplier, { name: 'Seed Union' });
    expect(await listFaults(forge(story.world.log, 'SupplierRegistered', { actor: hawi, authority: cited }))).toEqual(
      faults,
    );
  });
});

describe('The audit of an honest log', () => {
  it.each([
    [1, []],
    [8, [saying('lack their ids')]],
  ])('accepts a command without ids %i days after an upgrade', async (dayCount, notes) => {
    const story = new Story();
    const before = asOfEarlierRelease(story.world.log);
    const upgraded = story.does(RegisterSupplier, { name: 'Seed Union' }).events;
    story.world.now = later(story.world.now, days(dayCount));
    const byOlderServer = asOfEarlierRelease(story.does(RegisterSupplier, { name: 'Sack Works' }).events);
    const { faults, remarks } = await verified(exported(entriesOf([...before, ...upgraded, ...byOlderServer])));
    expect([faults, remarks.map(({ says }) => says)]).toEqual([[], notes]);
  });

  it('says which rights were not checked because a member is hidden', async () => {
    const hidden = enterpriseStream(testAssociation, memberId(1));
    const entries = entriesOf(bought).map((entry) => (entry.place.stream === hidden ? hideEntry(entry) : entry));
    const { remarks } = await verified(exported(entries));
    expect(remarks.map(({ says }) => says)).toEqual([expect.stringMatching(/not checked.*CommitmentMade/)]);
  });

  it('gets only ids from the metadata of a commitment, and no quantity or price', () => {
    const { data, metadata } = bought.find(({ type }) => type === 'CommitmentMade') ?? {};
    expect(metadata?.lookups).toEqual({ sent: { purchaseId: data?.['purchaseId'], enterpriseId: memberId(1) } });
  });
});
