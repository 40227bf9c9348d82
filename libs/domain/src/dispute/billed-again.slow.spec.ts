import * as fc from 'fast-check';
import { RecordRoundEmpties } from '../kinds/order-round';
import { CorrectMeterReading } from '../kinds/shared-asset/commands';
import { article, AssetStory, custodian, Disputes, etb, memberId, price, RoundStory, tomorrow } from '../testing';
import { billAccepting, honey, takeExtra } from '../testing';

const ama = memberId(1);

it('After a disputed round is billed again, a member owes the decided amount plus any later rise of its bill', async () => {
  const property = fc.property(fc.array(fc.integer({ min: 1, max: 16 }), { maxLength: 5 }), (corrections) => {
    const story = new RoundStory()
      .agreed([article('SALT', '10')])
      .opened()
      .closedWith({ SALT: [10, 20] }, { SALT: 10 })
      .ordered()
      .received()
      .billed();
    const disputes = new Disputes(story);
    const [lineId] = Object.keys(story.openOn(ama));
    const action = { kind: 'orderRound', id: story.round.roundId } as const;
    disputes.decides(disputes.opens({ enterpriseId: ama, lineId: lineId!, action }), { amount: etb(60) });
    for (const taken of corrections) {
      story
        .handedOut(ama, { SALT: taken })
        .handedOut(memberId(2), { SALT: 20 - taken })
        .billed();
      const bill = taken * 10;
      const owed = Math.min(bill, 60) + Math.max(0, bill - 100);
      expect([story.owes(ama), story.balance('loss'), story.balance(/^action:/)]).toEqual([
        owed * 100,
        (bill - owed) * 100,
        0,
      ]);
    }
    expect(story.world.startOver()).toEqual([]);
  });
  await fc.assert(property, { numRuns: 40, seed: 48 });
});

it('A member whose bill mediators lowered still gets the deposit back for returned containers', () => {
  const story = new RoundStory().agreed([article('MILK', '9', { deposit: price('1') })]).opened();
  story.closedWith({ MILK: 10 }).ordered().received().billed();
  const disputes = new Disputes(story);
  const lineId = Object.keys(story.openOn(ama))[0]!;
  const action = { kind: 'orderRound', id: story.round.roundId } as const;
  disputes.decides(disputes.opens({ enterpriseId: ama, lineId, action }), { amount: etb(70) });
  const returns = (quantity: string) => {
    story.does(RecordRoundEmpties, { enterpriseId: ama, lines: [{ article: 'MILK', quantity }] });
    return story.billed().owes(ama) / 100;
  };
  const takes = (MILK: number) => story.handedOut(ama, { MILK }).billed().owes(ama) / 100;
  expect([returns('5'), takes(9), takes(5), takes(10), returns('2'), returns('0')]).toEqual([65, 65, 45, 65, 68, 70]);
});

it('A member whose bill mediators lowered gets its container deposit back even if it also takes extra goods', () => {
  const story = new RoundStory().agreed([article('MILK', '9', { deposit: price('3') })]).opened();
  story.closedWith({ MILK: 10 }).ordered().received().billed();
  const disputes = new Disputes(story);
  const [lineId = ''] = Object.keys(story.openOn(ama));
  const action = { kind: 'orderRound', id: story.round.roundId } as const;
  disputes.decides(disputes.opens({ enterpriseId: ama, lineId, action }), { amount: etb(70) });
  story.does(RecordRoundEmpties, { enterpriseId: ama, lines: [{ article: 'MILK', quantity: '10' }] });
  takeExtra(story, ama, honey);
  billAccepting(story);
  expect(story.owes(ama)).toBe(70_00 - 30_00 + 11_00);
});

it('A member owes the mediators’ amount again after a meter reading is lowered and then restored', () => {
  const story = new AssetStory({
    meterUnit: 'h',
    tariff: { member: price('5000'), nonMember: price('6000'), basis: 'METER' },
  });
  const part = story.uses(1, tomorrow(8), tomorrow(12), ['100', '104']);
  const disputes = new Disputes(story);
  const lineId = Object.keys(story.openOn(ama))[0]!;
  const action = { kind: 'sharedAsset', id: story.id, part } as const;
  disputes.decides(disputes.opens({ enterpriseId: ama, lineId, action }), { amount: etb(14_000) });
  const owed = ['103', '104', '101', '104'].map((reading) => {
    const readingId = story.booking(part)!.usage!.inReadingId!;
    story.does(CorrectMeterReading, { readingId, reading, reason: 'Misread.' }, custodian);
    return story.owes(ama) / 100;
  });
  expect(owed).toEqual([14_000, 14_000, 5_000, 14_000]);
});

it('Mediators’ decision on a bill still applies after a later, undisputed increase of the bill is taken back', () => {
  const story = new RoundStory().agreed([article('SALT', '10')]).opened();
  story
    .closedWith({ SALT: [10, 20] }, { SALT: 10 })
    .ordered()
    .received()
    .billed();
  const takes = (SALT: number) =>
    story
      .handedOut(ama, { SALT })
      .handedOut(memberId(2), { SALT: 20 - SALT })
      .billed()
      .owes(ama) / 100;
  const [lineId = ''] = Object.keys(story.openOn(ama));
  const disputes = new Disputes(story);
  const action = { kind: 'orderRound', id: story.round.roundId } as const;
  const dispute = disputes.opens({ enterpriseId: ama, lineId, action });
  takes(14);
  disputes.decides(dispute, { amount: etb(60) });
  expect([story.owes(ama) / 100, takes(10)]).toEqual([100, 60]);
});
