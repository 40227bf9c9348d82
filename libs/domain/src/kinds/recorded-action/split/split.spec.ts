import { pick } from 'es-toolkit';
import { daysAfter, daysBefore } from '@jointly/kernel';
import { findFreeSplitNumber, ObjectToRecordedAction, RecordJointAction, type SplitInput } from '..';
import {
  committee,
  coordinator,
  delegateOf,
  etb,
  memberId,
  paper,
  secondTreasurer,
  SplitStory,
  treasurer,
} from '../../../testing';
import { findCountedVersion } from '../counted-parts';

const row = (member: number, figures = {}) => ({ enterpriseId: memberId(member), ...figures });
const listCounted = ({ record }: SplitStory) => findCountedVersion(record)?.parts.map((part) => part.enterpriseId);
const shopPrice = etb(150);

function approved(changes: Partial<SplitInput> = {}, story = new SplitStory()): SplitStory {
  expect(story.splits(changes).refusal ?? story.approves().refusal).toBeUndefined();
  return story;
}

describe('A split', () => {
  it.each([
    [{}, [40, 40, 40]],
    [{ tax: etb(20) }, [40, 40, 40]],
    [{ rows: [row(2, { quantity: '3' }), row(3)] }, [90, 30]],
    [{ tax: etb(19), rows: [row(1, { amount: etb(70) }), row(2), row(3)] }, [70, 25, 25]],
  ])('shares what was paid, and posts nothing: %j', (changes, shares) => {
    const { parts, postings } = approved(changes).record.current!;
    expect([parts.map(({ amount, tax }) => (amount.minor + tax.minor) / 100), postings]).toEqual([shares, []]);
  });

  it.each([
    ['paid', { paid: etb(1_001) }],
    ['paid', { paid: etb(0) }],
    ['tax', { tax: etb(120) }],
    ['rows', { rows: [row(1)] }],
    ['rows', { rows: [row(1, { amount: etb(120) }), row(2)] }],
    ['rows', { rows: [row(1, { amount: etb(70) }), row(2, { amount: etb(70) })] }],
    ['rows.1.enterpriseId', { rows: [row(2), row(2)] }],
    ['rows.0.quantity', { rows: [row(2, { quantity: '0' })] }],
    ['happenedAt', { happenedAt: daysBefore(new SplitStory().world.now, 92) }],
  ])('is refused at %s', (field, changes) => {
    expect(new SplitStory().splits(changes).refusal?.field).toBe(field);
  });

  it('needs the rule, and the payer’s own delegate', () => {
    expect(new SplitStory({ membersMayStart: false }).splits().refusal?.code).toBe('NOT_PERMITTED');
    expect(new SplitStory().splits({}, coordinator).refusal?.code).toBe('NO_MANDATE');
  });

  it('is approved by one officer who never acted for the payer', () => {
    const story = new SplitStory().owns(coordinator, 1).owns(treasurer, 2);
    story.splits({ rows: [row(1), row(2, { amount: etb(1) })] });
    const answers = [coordinator, committee, treasurer].map((person) => story.approves(person).refusal?.code);
    expect([answers, story.record.versionCount]).toEqual([['OWN_MATTER', 'NOT_PERMITTED', undefined], 1]);
  });

  it('takes two officers for a shop price, who may have rows', () => {
    const story = approved({ shopPrice }, new SplitStory().owns(coordinator, 2).owns(treasurer, 3));
    expect([story.record.versionCount, story.approves().refusal?.code]).toEqual([0, 'ALREADY_APPROVED']);
    story.approves(coordinator);
    expect(story.record.current).toMatchObject({ isHard: false, parts: Array(3).fill({ saved: etb(10) }) });
  });

  it.each([
    [50, 80, 10],
    [100, 130, 10],
    [20, 50, 10],
    [50, 200, 50],
    [50, 20, -10],
  ])('gives equal shares of %i equal savings against %i', (paid, price, saved) => {
    const { happenedAt } = approved().record.current!;
    const story = approved({ happenedAt, paid: etb(paid), shopPrice: etb(price) });
    story.approves(coordinator);
    expect(story.record.current?.parts).toMatchObject(Array(3).fill({ saved: etb(saved) }));
  });

  it('counts an author who is an officer, and waits for no officer who does not exist', () => {
    const story = new SplitStory().dismisses(secondTreasurer).owns(coordinator, 1);
    expect(story.splits({ shopPrice }).refusal?.field).toBe('shopPrice');
    story.splits({ shopPrice }, coordinator);
    story.approves();
    expect(story.record.versionCount).toBe(1);
  });

  it('lets no delegate stand in for a shop price after the second officer has left', () => {
    const story = new SplitStory().dismisses(secondTreasurer).owns(coordinator, 1);
    story.splits({ shopPrice }, coordinator);
    story.world.now = daysAfter(story.world.now, 1);
    const answer = story.dismisses(treasurer).approves(delegateOf(memberId(4)), { memberId: memberId(4) });
    expect(answer.refusal?.field).toBe('shopPrice');
  });

  it('goes to another member’s delegate if all officers act for the payer', () => {
    const story = new SplitStory().dismisses(secondTreasurer).owns(coordinator, 1).owns(treasurer, 1);
    story.splits();
    story.approves(delegateOf(memberId(4)), { memberId: memberId(4) });
    expect(story.record.versionCount).toBe(1);
  });

  it('counts confirmed rows, while two firms without a common delegate agree', () => {
    const story = approved({ rows: [1, 2, 3, 4].map((member) => row(member)) }).owns(delegateOf(memberId(1)), 2);
    story.confirms(2);
    expect(listCounted(story)).toEqual([]);
    story.confirms(3);
    expect(listCounted(story)).toEqual([1, 2, 3].map(memberId));
    story.does(ObjectToRecordedAction, { ...row(3), reason: 'Not us.' }, delegateOf(memberId(3)));
    expect(listCounted(story)).toEqual([]);
  });

  it('stays a split when officers correct it, until they bill it', () => {
    const story = approved();
    expect(story.enters({ corrects: story.id, upholds: [memberId(2)] }).refusal?.field).toBe('upholds');
    expect(listCounted(story.corrects({}))).toEqual([]);
    expect(story.splits({ corrects: story.id }).refusal?.code).toBe('NOT_PERMITTED');
    expect(listCounted(story.corrects({ settlement: 'BILLED' }))).toHaveLength(3);
    expect(story.splits({ corrects: story.id }).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('keeps each share to the cent when officers correct or bill it, unless they change an amount', () => {
    const story = approved({ tax: etb(20) });
    for (const member of [2, 3]) story.confirms(member);
    const kept = pick(story.record.current!, [
      'clusterId',
      'title',
      'kind',
      'happenedAt',
      'settlement',
      'amount',
      'tax',
      'rows',
      'paidBy',
    ]);
    const correct = (changes: object) => {
      const { refusal } = story.world.ask(RecordJointAction, { ...kept, ...changes, corrects: story.id }, coordinator);
      expect(refusal ?? story.approves().refusal).toBeUndefined();
      return story.record.current!.parts.map(({ amount, tax }) => (amount.minor + tax.minor) / 100);
    };
    expect(correct({ rows: kept.rows.toReversed() })).toEqual([40, 40, 40]);
    expect(listCounted(story)).toHaveLength(3);
    expect(correct({ settlement: 'BILLED', evidence: paper })).toEqual([40, 40, 40]);
    expect(correct({ tax: etb(30), paidBy: [] })).toContain(43.33);
  });

  it('is corrected only by its author, and five times at most', () => {
    const story = new SplitStory().records();
    const officersRecord = story.id;
    const { id } = approved({}, story);
    const correctAsRival = (corrects: string) => story.splits({ ...row(2), corrects }).refusal;
    expect([id, officersRecord].map((shownId) => correctAsRival(shownId)?.message)).toEqual([
      'This has to be done by the member that entered it, or by an officer.',
      'This has to be done by somebody with the role coordinator or treasurer.',
    ]);
    const answers = [1, 2, 3, 4, 5, 6].map((paid) => story.splits({ corrects: id, paid: etb(paid) }).refusal?.code);
    expect(answers.indexOf('NOT_PERMITTED')).toBe(5);
  });

  it('is not held up by two old ones that wait', () => {
    const story = new SplitStory();
    const waitsById = new Map<string, boolean>();
    const send = () => story.splits({ splitNumber: findFreeSplitNumber(memberId(1), (id) => waitsById.get(id)) });
    for (const staysWaiting of [true, false, false, false, true, false, false, false, true]) {
      expect(send().refusal).toBeUndefined();
      waitsById.set(story.id, staysWaiting);
      if (!staysWaiting) story.approves();
    }
    expect(send().refusal?.code).toBe('TOO_MANY_SPLITS');
  });

  it('waits with two others at most, whichever number it takes', () => {
    const story = new SplitStory();
    const listAccepted = () =>
      [0, 1, 2, 3, 4, 5, 6, 7, 8].filter((splitNumber) => !story.splits({ splitNumber }).refusal);
    expect(listAccepted()).toEqual([0, 1, 2]);
    story.approves();
    expect(listAccepted()).toEqual([5]);
  });
});
