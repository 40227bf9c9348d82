import { compact } from 'es-toolkit';
import { neutral } from '@jointly/kernel';
import {
  coordinator,
  etb,
  exporter,
  inspector,
  kg,
  memberId,
  paper,
  secondTreasurer,
  treasurer,
} from '../../../testing';
import { listSaleSteps, MoveSalePromise, RecordSaleCost } from '..';
import { KnownBuyerStory } from '../known-buyer.fixture';

let story: KnownBuyerStory;
beforeEach(() => {
  story = new KnownBuyerStory().contracted();
});

const listOutcomes = () =>
  [1, 2, 3].map(
    (member) =>
      story.facts('obligationDischarged').findLast(({ enterprise }) => enterprise === memberId(member))?.outcome,
  );

describe('A weighing sheet', () => {
  it('counts once another person confirms it, and its proceeds are shared when the last part is paid', () => {
    story.sheet({ 1: 100, 2: 100, 4: 200 }, { costs: [{ what: 'Sacks', amount: etb(40) }] });
    expect(story.sale.deliveries.size).toBe(0);
    expect(story.accepts(300, coordinator).refusal?.code).toBe('SAME_PERSON');
    expect(story.accepts(401).refusal).toMatchObject({
      code: 'MORE_THAN_DELIVERED',
      field: 'buyerResult.lots.0.accepted',
    });
    story.accepts(300);
    expect(story.owes(exporter)).toBe(78_000);
    expect(story.buyerPays(50_000).credits).toEqual([0, 0, 0, 0, 0]);
    expect(story.buyerPays().credits).toEqual([185, 185, 0, 370, 0]);
  });

  it('breaks a promise with a row of 0, but not with a forgotten row, which can be added later', () => {
    const weighedAt = story.world.now;
    story.sheet({ 1: 100, 2: 0 });
    story.accepts(100);
    expect(listOutcomes()).toEqual(['1', '0', neutral]);
    story.buyerPays().wait(40).sheet({ 3: 100 }, { weighedAt });
    story.accepts(100);
    expect(listOutcomes()).toEqual(['1', '0', '1']);
    expect(story.buyerPays().credits).toEqual([260, 0, 260, 0, 0]);
  });

  it('binds the right member once a promise is moved to it', () => {
    story.sheet({ 1: 60, 2: 100, 3: 100 });
    story.accepts(260);
    const move = { fromEnterpriseId: memberId(1), enterpriseId: memberId(4), evidence: paper };
    story.confirms(story.does(MoveSalePromise, move));
    const outcome = story.facts('obligationDischarged').findLast(({ enterprise }) => enterprise === memberId(4));
    expect(outcome).toMatchObject({ outcome: '0.6' });
  });

  it('is still asked for after the deadline, and harms nobody by being typed late', () => {
    const weighedAt = story.world.now;
    story.actsFor(1, treasurer).wait(40);
    expect(listOutcomes()).toEqual([neutral, neutral, neutral]);
    expect(compact(listSaleSteps(story.sale, story.world.now))).toEqual(['recordSaleDeliveries']);
    story.sheet({ 1: 100, 2: 100, 3: 0 }, { weighedAt });
    expect(story.accepts(200).refusal).toBeUndefined();
    expect(listOutcomes()).toEqual(['1', '1', '0']);
  });

  it('replaces its sender’s waiting sheet, and is refused beside another person’s', () => {
    story.sheet({ 1: 1000 });
    expect(story.sheet({ 1: 100 }, {}, inspector).refusal?.code).toBe('SHEET_WAITS');
    expect(story.sheet({ 1: 100 }).events.map(({ type }) => type)).toEqual(['ChangeRejected', 'ChangeProposed']);
  });

  it('is not confirmed by a person who acts for the same seller as its sender', () => {
    story.actsFor(1, coordinator, treasurer).sheet({ 1: 100 });
    expect(story.accepts(100).refusal?.code).toBe('SAME_ENTERPRISE');
    expect(story.accepts(100, secondTreasurer).refusal).toBeUndefined();
  });

  it('forms a lot of each grade, whose result its sender can’t record', () => {
    const deliveries = ['ordinary', 'fermented'].map((grade) => ({
      enterpriseId: memberId(1),
      grade,
      quantity: kg(50),
    }));
    story.sheet({}, { deliveries, isLast: false });
    story.decides('CHANGE', treasurer);
    expect([...story.sale.lots.keys()].map((id) => story.judges(id, 50).refusal?.code)).toEqual([
      'SAME_PERSON',
      'SAME_PERSON',
    ]);
    expect(story.sale.ended).toBe(false);
  });

  const row = { enterpriseId: memberId(1), grade: 'ordinary', quantity: kg(1) };
  it.each([
    [{ deliveries: [row, row] }, 'deliveries.1.enterpriseId'],
    [{ deliveries: [{ ...row, enterpriseId: memberId(9) }] }, 'deliveries.0.enterpriseId'],
    [{ deliveries: [{ ...row, grade: 'best' }] }, 'deliveries.0.grade'],
    [{ deliveries: [{ ...row, weighedAt: '2099-01-01T00:00:00.000Z' }] }, 'deliveries.0.weighedAt'],
    [{ costs: [{ what: 'Lorry', amount: etb(5), supplierId: 'supplier_nobody' }] }, 'costs.0.supplierId'],
  ])('is refused at its wrong field (%#)', (wrong, field) => {
    expect(story.sheet({ 1: 1 }, wrong).refusal?.field).toBe(field);
  });
});

describe('After the sharing', () => {
  it('a corrected weight is shared by itself', () => {
    const corrects = story.sells().sale.deliveries.findKey(({ enterpriseId }) => enterpriseId === memberId(1));
    story.confirms(story.weighs(1, 200, { corrects }));
    expect(story.credits).toEqual([390, 195, 195, 0, 0]);
  });

  it('a large cost that one person recorded waits until another person shares it', () => {
    story = new KnownBuyerStory({ knownBuyer: {}, rules: { costLimit: etb(50) } }).contracted().sells();
    story.does(RecordSaleCost, { what: 'Lorry', amount: etb(60), borneBy: 'ALL' });
    expect(story.credits[0]).toBe(260);
    story.shares();
    expect(story.credits[0]).toBe(240);
  });
});
