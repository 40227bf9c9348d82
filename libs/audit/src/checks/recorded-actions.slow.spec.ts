import { ObjectToRecordedAction, WithdrawRecordedAction, type RecordVersion } from '@jointly/domain';
import {
  committee,
  coordinator,
  delegateOf,
  etb,
  inspector,
  memberId,
  price,
  RecordStory,
  secondTreasurer,
  SplitStory,
  treasurer,
} from '@jointly/domain/testing';
import type { RecordedEvent } from '@jointly/kernel';
import { entriesOf, exported, verified } from '../testing/story-log';

const faultsIn = async (log: readonly RecordedEvent[]) =>
  (await verified(exported(entriesOf(log)))).faults.map(({ says }) => says);

const billed = { settlement: 'BILLED', purchaseFee: '0.05', salesTax: '0.19', tax: etb(51) } as const;

/** A purchase with the approvals of an award, from its first entry to its withdrawal, and a sale of both officers. */
function playRecords(): readonly RecordedEvent[] {
  const story = new RecordStory({ members: 4, rules: { awardApprovals: 2, salesTax: '0.19' } });
  story.owns(coordinator, 1).owns(treasurer, 2).owns(secondTreasurer, 2).enters(billed);
  story.records(billed).approves(committee);
  story.does(ObjectToRecordedAction, { enterpriseId: memberId(3), reason: 'Too much.' }, delegateOf(memberId(3)));
  story.corrects({ ...billed, upholds: [memberId(3)] }).approves(committee);
  story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
  story.approves();
  story
    .records({ kind: 'SALE', priceAlone: price('0.5') })
    .approves(delegateOf(memberId(4)), { memberId: memberId(4) });
  return story.world.log;
}

const log = playRecords();
const recordEvents = log.filter(({ stream }) => stream.startsWith('recordedAction-'));
const withChanged = (target: RecordedEvent, data: object) =>
  log.map((event) => (event === target ? { ...event, data: { ...event.data, ...data } } : event));

describe('The audit of recorded actions', () => {
  it('accepts replaced entries, part approvals, corrections, withdrawals and a delegate who stands in', async () => {
    expect(recordEvents.filter(({ type }) => type === 'ChangeApproved')).toHaveLength(4);
    expect(await faultsIn(log)).toEqual([]);
  });

  it('reports each command whose actor is replaced by somebody without the right', async () => {
    for (const commandId of new Set(recordEvents.map(({ metadata }) => metadata.commandId))) {
      const forged = log.map((event) =>
        event.metadata.commandId === commandId
          ? { ...event, metadata: { ...event.metadata, actor: inspector } }
          : event,
      );
      expect(await faultsIn(forged)).toContainEqual(expect.stringContaining(`${inspector} was not allowed`));
    }
  });

  const recorded = log.find(({ type }) => type === 'JointActionRecorded')!;
  const { parts, postings } = recorded.data as RecordVersion;

  it.each([
    ['members’ parts', { parts: parts.map((part) => ({ ...part, saved: etb(900) })) }],
    ['members’ parts', { parts: parts.map((part) => ({ ...part, answer: 'CONFIRMED' })) }],
    ['postings', { postings: postings.slice(1) }],
    ['fees or taxes', { transfers: [] }],
    ['people', { approvedBy: [committee] }],
    ['details', { title: 'Sugar' }],
    ['totals', { total: etb(1) }],
  ])('reports a record with other %s than were approved', async (name, changes) => {
    expect(await faultsIn(withChanged(recorded, changes))).toContainEqual(expect.stringContaining(`other ${name}`));
  });

  it('accepts payers, and reports an outlay that is posted as a share or does not fit the total', async () => {
    const paidBy = [{ enterpriseId: memberId(1), amount: etb(510) }];
    const story = new RecordStory().records({ settlement: 'BILLED', paidBy });
    const version = story.events.at(-1)!.data as RecordVersion;
    story.corrects({ settlement: 'BILLED' });
    expect(await faultsIn(story.world.log)).toEqual([]);
    Reflect.deleteProperty(version.postings.at(-1)!, 'isOutlay');
    expect(await faultsIn(story.world.log)).toContainEqual(expect.stringContaining('other postings'));
    Object.assign(version, { paidBy: [{ ...paidBy[0], amount: etb(900) }] });
    expect(await faultsIn(story.world.log)).toContainEqual(expect.stringContaining('other payers’ amounts'));
  });

  it('reports an estimate that is stated as proven', async () => {
    const { world } = new RecordStory().records({ comparisonEvidence: undefined });
    Object.assign(world.log.at(-1)!.data, { isHard: true });
    expect(await faultsIn(world.log)).toEqual([expect.stringContaining('other proofs')]);
  });

  it.each([
    ['accepts an estimate of two sellers', {}, false],
    ['reports it without its mark', { isEstimate: false }, true],
    ['reports it with bills', { settlement: 'BILLED' }, true],
  ])('%s', async (_title, forged, isReported) => {
    const story = new RecordStory().owns(coordinator, 1).owns(treasurer, 2);
    story.records({ kind: 'SALE', evidence: undefined, comparisonEvidence: undefined, isEstimate: true });
    expect(story.record.current).toBeDefined();
    for (const { data } of story.events) Object.assign(data['said'] ?? {}, forged);
    expect(await faultsIn(story.world.log)).toEqual(isReported ? [expect.stringContaining('lacks an approval')] : []);
  });

  it('reports a record that took effect without the impartial approval', async () => {
    const story = new RecordStory().owns(coordinator, 1).owns(treasurer, 2);
    story.enters({ kind: 'SALE' });
    const { events } = story.approves(secondTreasurer);
    for (const { metadata } of events) Object.assign(metadata, { actor: treasurer });
    Object.assign(events.at(-1)!.data, { approvedBy: [treasurer] });
    expect(await faultsIn(story.world.log)).toEqual([expect.stringContaining('lacks an approval')]);
  });
});

describe('The audit of splits', () => {
  const story = new SplitStory().owns(delegateOf(memberId(1)), 2);
  for (const splitNumber of [0, 3]) {
    story.splits({ splitNumber, tax: etb(20), shopPrice: etb(150) });
    story.approves();
    story.approves(coordinator);
  }
  story.confirms(2);
  story.splits({ corrects: story.id, paid: etb(90) });
  story.approves();
  const { log: splitLog } = story.corrects({}).world;

  it('accepts their approvals, confirmations and corrections', async () => {
    expect(await faultsIn(splitLog)).toEqual([]);
  });

  it.each([
    ['RecordedActionConfirmed', { linkedFirms: [] }, 'common delegate'],
    ['JointActionRecorded', { splitBy: memberId(4) }, 'other authors'],
    ['JointActionRecorded', { approvedBy: [coordinator] }, 'other people'],
  ])('reports %s with %j', async (type, data, words) => {
    const forged = splitLog.map((event) =>
      event.type === type ? { ...event, data: { ...event.data, ...data } } : event,
    );
    expect(await faultsIn(forged)).toContainEqual(expect.stringContaining(words));
  });
});
