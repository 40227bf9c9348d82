import { pick } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { coordinator, delegateOf, etb, memberId, SplitStory } from '@jointly/domain/testing';
import { daysAfter } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const alder = memberId(1);
const cedar = memberId(2);

/** Cedar's share of Alder's split is 40. Each change comes a day after the last. */
class CedarStory extends SplitStory {
  constructor(answer: 'silent' | 'confirmed') {
    super();
    this.splits();
    this.approves();
    if (answer === 'confirmed') this.confirms(2);
  }

  objects(): this {
    this.does(domain.ObjectToRecordedAction, { enterpriseId: cedar, reason: 'Too much.' }, delegateOf(cedar));
    return this;
  }

  marks(...totals: number[]): this {
    for (const total of totals) {
      this.world.now = daysAfter(this.world.now, 1);
      const repayments = [{ debtorId: cedar, total: etb(total) }];
      this.does(domain.MarkRepaid, { enterpriseId: alder, repayments }, delegateOf(alder));
    }
    return this;
  }

  authorCorrects(changes: Partial<domain.SplitInput>): this {
    return this.approvesNextDay(this.splits({ ...changes, corrects: this.id }));
  }

  officersCorrect(changes: Partial<domain.RecordInput>): this {
    const fields = ['clusterId', 'title', 'kind', 'happenedAt', 'settlement', 'amount', 'rows', 'paidBy'] as const;
    const input = { ...pick(this.record.current!, fields), ...changes, corrects: this.id };
    return this.approvesNextDay(this.world.ask(domain.RecordJointAction, input, coordinator));
  }

  withdraws(): this {
    return this.approvesNextDay(this.tries(domain.WithdrawRecordedAction, { reason: 'Returned.' }));
  }

  private approvesNextDay({ refusal }: { readonly refusal?: unknown }): this {
    this.world.now = daysAfter(this.world.now, 1);
    expect(refusal ?? this.approves().refusal).toBeUndefined();
    return this;
  }
}

const silent = () => new CedarStory('silent');
const confirmed = () => new CedarStory('confirmed');

const describeCedar = (story: CedarStory) =>
  lookAt(story, async ({ recordedActions }) => ({
    answer: story.record.current?.parts[1]?.answer,
    counts: domain.findCountedVersion(story.record)?.parts.some(({ enterpriseId }) => enterpriseId === cedar),
    told: (await recordedActions.partChangesFrom('2000-01-01', cedar)).slice(1).map(({ change }) => change),
    tasks: (await recordedActions.withObjections()).length,
    ...(await recordedActions.debtsOfMember(cedar)).find(({ debtorId }) => debtorId === cedar),
  }));

const lower = { paid: etb(90) };
const upheld = { upholds: [cedar] };
const withoutCedar = { rows: [alder, memberId(3)].map((enterpriseId) => ({ enterpriseId })) };
const centLess = {
  rows: [40, 39.99, 40.01].map((amount, index) => ({ enterpriseId: memberId(index + 1), amount: etb(amount) })),
};
const askedAgain = { answer: 'NONE', told: ['CORRECTED'], tasks: 0, counts: false };

describe('A member of a split', () => {
  it.each<[string, () => CedarStory, object]>([
    [
      'is asked again if the cost that it objects to changes',
      () => silent().objects().authorCorrects(lower),
      askedAgain,
    ],
    [
      'is asked again if its row returns',
      () => silent().objects().authorCorrects(withoutCedar).authorCorrects(lower),
      { answer: 'NONE', told: ['ENTERED'] },
    ],
    [
      'is left alone if that cost stays',
      () => silent().objects().authorCorrects({ title: 'Crates' }),
      { answer: 'OBJECTED', told: [], tasks: 0 },
    ],
    ['is asked again if officers take a cent off', () => confirmed().objects().officersCorrect(centLess), askedAgain],
    [
      'gives officers a task by objecting to a confirmed debt, and hears of corrections',
      () => confirmed().objects().authorCorrects({ payTo: 'Account 2' }),
      { tasks: 1, open: 40_00, told: ['CORRECTED'] },
    ],
    ['gives them none if its share was only ticked', () => silent().marks(40).objects(), { tasks: 0 }],
    [
      'hears of a withdrawal while it objects',
      () => confirmed().objects().withdraws(),
      { told: ['REMOVED'], tasks: 0 },
    ],
    [
      'hears of the changes after its repayment',
      () => silent().authorCorrects({ title: 'Crates' }).marks(40).authorCorrects(lower).withdraws(),
      { told: ['CORRECTED', 'REMOVED'] },
    ],
    [
      'does not count once it is upheld',
      () => confirmed().objects().officersCorrect(upheld),
      { answer: 'UPHELD', told: ['UPHELD'], tasks: 0, counts: false, open: 40_00 },
    ],
    [
      'does not count after a further correction',
      () => confirmed().objects().officersCorrect(upheld).officersCorrect(centLess),
      { counts: false, open: 39_99 },
    ],
    [
      'owes only what it confirmed if a rise is upheld',
      () =>
        confirmed()
          .authorCorrects({ paid: etb(150) })
          .objects()
          .officersCorrect(upheld),
      { answer: 'UPHELD', open: 40_00, unconfirmed: 10_00 },
    ],
  ])('%s', async (_name, play, expected) => expect(await describeCedar(play())).toMatchObject(expected));
});

test('An undone mark has the day of its last lowering', async () => {
  const story = confirmed().marks(30, 29.99, 0);
  const { now } = story.world;
  const { undone } = await describeCedar(story.marks(10));
  expect(undone).toMatchObject({ total: etb(30), undoneAt: now, reopenedAt: now });
});
