import * as fc from 'fast-check';
import { sum } from 'es-toolkit';
import { daysAfter, money, type Money, type PersonId } from '@jointly/kernel';
import { recordedActionStream } from '../../../framework/streams';
import {
  coordinator,
  delegateOf,
  etb,
  memberId,
  SplitStory,
  testAssociation,
  treasurer,
  type Answer,
} from '../../../testing';
import * as records from '..';

const ana = memberId(1);
const ben = memberId(2);
const cem = memberId(3);
const reason = 'It was a mistake.';
const typesOf = ({ events, refusal }: Answer) => refusal?.code ?? events.map(({ type }) => type);

class AtOnce extends SplitStory {
  constructor() {
    super({ splitsAtOnce: true });
  }

  get state() {
    return this.world.state<records.RecordedAction>(recordedActionStream(testAssociation, this.id));
  }

  get counted() {
    return records.findCountedVersion(this.state)?.parts.map(({ saved }) => saved?.minor ?? 'no saving');
  }

  get debts() {
    const debts = records.listMemberDebts(this.state.current, this.state.repayments);
    return debts.flatMap(({ debtorId, open }) => (open > 0 ? `${debtorId} ${open}` : []));
  }

  checks(officer: PersonId, mayCount = true, version = this.state.versionCount) {
    return this.tries(records.CheckSplit, { version, mayCount }, officer);
  }

  correctsFigures(changes: Partial<records.SplitInput>) {
    return this.splits({ corrects: this.id, keepsTextsOf: this.state.versionCount, ...changes });
  }

  marks(repayment: { total: Money; givenUp?: Money }) {
    return this.tries(
      records.MarkRepaid,
      { enterpriseId: ana, repayments: [{ debtorId: ben, ...repayment }] },
      delegateOf(ana),
    );
  }
}

function confirmed(changes: Partial<records.SplitInput> = {}): AtOnce {
  const story = new AtOnce();
  story.splits(changes);
  story.confirms(2);
  story.confirms(3);
  return story;
}

describe('Under the rule `splitsAtOnce`, a split', () => {
  it.each([
    [undefined, ['SplitEntered', 'JointActionRecorded']],
    ['DE89 3704 0044 0532 0130 00', ['SplitEntered', 'JointActionRecorded']],
    ['+251 91 122-3344', ['SplitEntered', 'JointActionRecorded']],
    ['DE89 3704 0044 0532 0130 01', ['ChangeProposed']],
    ['0911223344, or pay.example.org', ['ChangeProposed']],
    ['GO81 pay at www.evil-shop.com now', ['ChangeProposed']],
    ['10.20.30.40', ['ChangeProposed']],
  ])('to be repaid at %s leads to %j', (payTo, types) => {
    expect(typesOf(new AtOnce().splits(payTo ? { payTo } : {}))).toEqual(types);
  });

  it('is owed once it is confirmed, counts after one check, and saves after two', () => {
    const story = confirmed({ shopPrice: etb(150) });
    expect([story.debts, story.counted]).toEqual([[`${ben} 4000`, `${cem} 4000`], []]);
    story.checks(treasurer);
    story.checks(treasurer);
    expect(story.counted).toEqual(Array(3).fill('no saving'));
    story.checks(coordinator);
    expect(story.counted).toEqual([10_00, 10_00, 10_00]);
    story.checks(coordinator, false);
    expect(story.counted).toEqual(Array(3).fill('no saving'));
  });

  it('is checked by no member and no officer of the payer, and only as the officer saw it', () => {
    const story = confirmed().owns(coordinator, 1);
    expect([delegateOf(ben), coordinator].map((who) => typesOf(story.checks(who)))).toEqual([
      'NOT_PERMITTED',
      'OWN_MATTER',
    ]);
    story.correctsFigures({ paid: etb(90) });
    expect(typesOf(story.checks(treasurer, true, 1))).toBe('FIGURES_CHANGED');
  });

  it('changes only with an officer once it is checked', () => {
    const story = confirmed();
    story.checks(treasurer);
    const withdrawal = story.tries(records.WithdrawSplit, { enterpriseId: ana, reason }, delegateOf(ana));
    expect([withdrawal, story.correctsFigures({ paid: etb(90) })].map(typesOf)).toEqual([
      'NOT_PERMITTED',
      ['ChangeProposed'],
    ]);
  });

  it.each([
    [[90, 120], 'NONE'],
    [[150, 90], 'CONFIRMED'],
  ])('whose 120 are corrected to %j then has the answer %s', (amounts, answer) => {
    const story = confirmed();
    for (const paid of amounts) story.correctsFigures({ paid: etb(paid) });
    expect(story.state.current?.parts[1]?.answer).toBe(answer);
  });

  it('lets its author undo a wrong mark after a withdrawal, unless that member has confirmed', () => {
    const outcomes = [false, true].map((hasConfirmed) => {
      const story = new AtOnce();
      story.splits();
      if (hasConfirmed) story.confirms(2);
      story.marks({ total: etb(40) });
      story.does(records.WithdrawSplit, { enterpriseId: ana, reason }, delegateOf(ana));
      return typesOf(story.marks({ total: etb(0) }));
    });
    expect(outcomes).toEqual([['RepaymentMarked'], 'OWN_MATTER']);
  });

  it('asks again only those whose share rose, and everybody if a text has changed', () => {
    const story = confirmed();
    const answers = () => story.state.current?.parts.map(({ answer }) => answer);
    story.correctsFigures({
      rows: [{ enterpriseId: ana }, { enterpriseId: ben, extra: etb(9) }, { enterpriseId: cem }],
    });
    expect(answers()).toEqual(['CONFIRMED', 'NONE', 'CONFIRMED']);
    story.splits({ corrects: story.id, paid: etb(30) });
    expect(answers()).toEqual(['CONFIRMED', 'NONE', 'NONE']);
  });

  it.each([
    [30, [`${ana} 1000`, `${cem} 3000`]],
    [120, [`${ana} 4000`]],
  ])('with a refund of %i, after one member has repaid its 40, leaves the debts %j', (refund, debts) => {
    const story = confirmed();
    story.marks({ total: etb(40) });
    story.correctsFigures({ refund: etb(refund) });
    expect(story.debts).toEqual(debts);
    expect(story.correctsFigures({ refund: etb(121) }).refusal?.field).toBe('refund');
  });

  it('can be withdrawn by its author alone, and by no other member', () => {
    const story = confirmed();
    const withdraw = (enterpriseId: typeof ana) =>
      story.tries(records.WithdrawSplit, { enterpriseId, reason }, delegateOf(enterpriseId));
    expect([ben, ana].map((id) => typesOf(withdraw(id)))).toEqual(['NOT_PERMITTED', ['RecordedActionWithdrawn']]);
    expect(story.debts).toEqual([]);
  });
});

describe('A member can’t pester another, since it', () => {
  it('has three splits that nobody has answered, and sends ten a day', () => {
    const story = new AtOnce();
    story.splits();
    expect(typesOf(story.splits({ splitNumber: 3 }))).toBe('TOO_MANY_SPLITS');
    story.confirms(2);
    expect(typesOf(story.splits({ splitNumber: 3, sentToday: 10 }))).toBe('TOO_MANY_SPLITS');
    expect(story.splits({ splitNumber: 3, sentToday: 9 }).refusal).toBeUndefined();
  });

  it('can be refused', () => {
    const story = new AtOnce();
    const refuse = (isRefused: boolean) =>
      story.world.ask(records.RefuseSplits, { enterpriseId: ben, payerId: ana, isRefused }, delegateOf(ben));
    refuse(true);
    expect(story.splits().refusal?.field).toBe('rows.1.enterpriseId');
    refuse(false);
    expect(story.splits().refusal).toBeUndefined();
  });

  it('reminds only a debtor, once a week', () => {
    const story = confirmed();
    const remind = (debtorId: typeof ana) =>
      typesOf(
        story.world.ask(records.RemindDebtor, { enterpriseId: ana, debtorId, recordId: story.id }, delegateOf(ana)),
      );
    expect([memberId(4), ben, ben].map(remind)).toEqual(['NOT_FOUND', ['DebtorReminded'], 'INVALID_INPUT']);
    story.world.now = daysAfter(story.world.now, 7);
    expect(remind(ben)).toEqual(['DebtorReminded']);
  });
});

it('A debt that was given up is closed, and can be claimed again or repaid after all', () => {
  const story = confirmed();
  expect(typesOf(story.marks({ total: etb(0), givenUp: etb(41) }))).toBe('ABOVE_MEMBER_DEBT');
  expect(typesOf(story.marks({ total: etb(0), givenUp: etb(40) }))).toEqual(['DebtGivenUp']);
  expect(typesOf(story.marks({ total: etb(15) }))).toEqual(['RepaymentMarked', 'DebtGivenUp']);
  expect(story.debts).toEqual([`${cem} 4000`]);
  story.marks({ total: etb(15), givenUp: etb(0) });
  expect(story.debts).toEqual([`${ben} 2500`, `${cem} 4000`]);
});

describe('The shares of a split', () => {
  const listShares = (split: records.SplitInput) =>
    records
      .calculateRecordShares(records.toSplitStatement(split), 'ETB')
      .map(({ amount, tax }) => amount.minor + tax.minor);
  const { boxes } = new AtOnce();
  const withExtra = (minor: number) => boxes.rows.with(1, { enterpriseId: ben, extra: money(minor, 'ETB') });

  it('are 30, 40 and 30 for 100 with an extra of 10', () => {
    expect(listShares({ ...boxes, paid: etb(100), rows: withExtra(10_00) })).toEqual([30_00, 40_00, 30_00]);
  });

  it('add up to what was paid less the refund, and no refund raises one by more than an odd cent', async () => {
    const amounts = fc.array(fc.integer({ min: 1, max: 50_000 }), { minLength: 4, maxLength: 4 });
    const property = fc.property(amounts, fc.boolean(), ([rest, extra, tax, refund], hasExtra) => {
      const paid = rest! + extra! + 3;
      const split = {
        ...boxes,
        paid: money(paid, 'ETB'),
        tax: money(tax! % paid, 'ETB'),
        ...(hasExtra && { rows: withExtra(extra!) }),
      };
      const kept = Math.max(0, paid - refund!);
      const before = listShares(split);
      const after = listShares({ ...split, refund: money(paid - kept, 'ETB') });
      expect([sum(before), sum(after)]).toEqual([paid, kept]);
      expect(after.filter((share, index) => share > before[index]! + 1)).toEqual([]);
    });
    await fc.assert(property, { seed: 143, numRuns: 300 });
  });
});
