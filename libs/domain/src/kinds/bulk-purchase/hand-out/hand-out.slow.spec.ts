import type { PersonId } from '@jointly/kernel';
import { sum } from 'es-toolkit';
import * as fc from 'fast-check';
import { findMemberInvoice } from '../../../invoices/content';
import { coordinator, delegateOf, Disputes, etb, idIn, inspector, memberId, treasurer } from '../../../testing';
import { supplierId } from '../../../testing/cast';
import { AbsorbExcessCost, InspectDelivery, WithdrawInspection } from '../commands';
import { CheeseStory } from './cheese.fixture';
import { ApproveHandOut, RejectHandOut } from './commands';
import { handOutEffects, quantitiesBefore } from './rules';

const ana = memberId(1);
const ben = memberId(2);
const cem = memberId(3);

const dropRepeats = (values: number[]) => values.filter((value, index) => value !== values[index - 1]);

const weighed = { [ana]: '4.7', [ben]: '5.3' };

describe('Recording the quantities that were handed out to members', () => {
  it('bills two cheeses of 4.7 and 5.3 kg at 47.00 and 53.00', () => {
    const story = new CheeseStory().handsOut(weighed);
    story.bill();
    expect(story.owed).toEqual([47_00, 53_00]);
    expect(story.bills.map(({ lines }) => lines)).toEqual([
      [{ kind: 'GOODS', name: 'Niger seed', quantity: '4.7', unit: 'kg', unitPrice: '10', minor: 47_00 }],
      [{ kind: 'GOODS', name: 'Niger seed', quantity: '5.3', unit: 'kg', unitPrice: '10', minor: 53_00 }],
    ]);
  });

  it('keeps the reduction that a mediator granted on a member’s bill, however often the quantity changes', async () => {
    const property = fc.property(fc.array(fc.integer({ min: 0, max: 14 }), { maxLength: 4 }), (quantities) => {
      const story = new CheeseStory({ wants: ['10', '10'] });
      story.bill();
      const disputes = new Disputes(story);
      const lineId = Object.keys(story.openOn(ana))[0]!;
      const action = { kind: 'bulkPurchase', id: story.id } as const;
      disputes.decides(disputes.opens({ enterpriseId: ana, lineId, action }), { amount: etb(70) });
      const invoiced = () =>
        story
          .of(/./)
          .flatMap((event) => findMemberInvoice(event) ?? [])
          .filter(({ enterpriseId }) => enterpriseId === ana)
          .map(({ total }) => total.minor);
      expect(invoiced()).toEqual([100_00, -30_00]);
      for (const taken of dropRepeats([10, ...quantities, 10]).slice(1)) {
        story.handsOut({ [ana]: `${taken}`, [ben]: `${20 - taken}` });
        const owed = (Math.min(taken, 7) + Math.max(0, taken - 10)) * 10_00;
        expect([story.owes(ana), sum(invoiced()), story.balance(/^action:/)]).toEqual([owed, owed, 0]);
      }
      expect(story.world.startOver()).toEqual([]);
    });
    await fc.assert(property, { numRuns: 15, seed: 65, examples: [[[8]], [[5]]] });
  });

  it('corrects the bills and the savings of members whose quantity changed after the billing', () => {
    const story = new CheeseStory({ wants: ['5', '5', '5'] });
    story.bill();
    story.handsOut(weighed);
    const corrects = story.bills[0]!.billingId;
    expect(story.bills.slice(3)).toMatchObject([
      { enterpriseId: ana, corrects, total: { minor: -3_00 }, lines: [{ quantity: '-0.3', unitPrice: '10' }] },
      { enterpriseId: ben, corrects, total: { minor: 3_00 }, lines: [{ quantity: '0.3' }], lastOf: 2 },
    ]);
    expect(story.owed).toEqual([47_00, 53_00, 50_00]);
    expect(story.facts('saving').findLast(({ enterprise }) => enterprise === ana)).toMatchObject({
      stage: 'REALISED',
      quantity: story.kg('4.7'),
      baselineCost: { minor: 470_00 },
      jointCost: { minor: 47_00 },
    });
  });

  it('shows the approver all quantities and bills that change, and what the association bears', () => {
    const story = new CheeseStory();
    story.bill();
    const recorded = { members: [{ enterpriseId: ana, quantity: story.kg('4.5') }] };
    const { purchase } = story.handsOut(weighed);
    expect(quantitiesBefore(recorded, purchase)).toMatchObject({
      members: ['4.7', '5.3'].map((value) => ({ quantity: { value } })),
    });
    expect(handOutEffects(recorded, purchase)).toEqual({
      members: [
        { enterpriseId: ana, quantity: story.kg('4.5'), difference: story.money(-2_00) },
        { enterpriseId: ben, quantity: story.kg(5), difference: story.money(-3_00) },
      ],
      surplus: story.kg('0.5'),
      borneByAssociation: story.money(5_00),
    });
  });

  it('is undone by recording an empty hand-out', () => {
    const story = new CheeseStory();
    story.bill();
    expect(story.handsOut(weighed).handsOut({}).owed).toEqual([50_00, 50_00]);
  });

  it('charges uncollected goods to the association, until a member takes them', () => {
    const story = new CheeseStory();
    story.bill();
    story.handsOut({ [ana]: '0' });
    expect([...story.owed, story.balance('loss')]).toEqual([0, 50_00, 50_00]);
    story.handsOut({ [ana]: '0', [ben]: '10' });
    expect([...story.owed, story.balance('loss')]).toEqual([0, 100_00, 0]);
  });

  it('reopens a closed purchase until the difference is paid', () => {
    const story = new CheeseStory();
    story.bill();
    for (const [party, minor] of [
      [ana, 50_00],
      [ben, 50_00],
      [supplierId, 100_00],
    ] as const)
      story.pay(party, minor);
    expect(story.purchase.status).toBe('CLOSED');
    expect([...story.handsOut(weighed).owed, story.purchase.status]).toEqual([-3_00, 3_00, 'UNDERWAY']);
    story.pay(ben, 3_00);
    expect(story.purchase.status).toBe('CLOSED');
  });

  it('holds back the first bills until the record is approved or rejected', () => {
    const story = new CheeseStory();
    const handOutId = idIn(story.records(weighed), 'handOutId');
    story.bill();
    expect(story.bills).toEqual([]);
    expect(story.tries(AbsorbExcessCost, { asLoss: true }, coordinator).refusal?.code).toBe('HAND_OUT_WAITS');
    story.does(RejectHandOut, { handOutId, reason: 'The scales were wrong.' }, treasurer);
    expect(story.owed).toEqual([50_00, 50_00]);
  });

  it('still decides the bills after a repeated inspection, unless that accepts another quantity', () => {
    const story = new CheeseStory().handsOut(weighed);
    story.bill();
    const deliveryId = story.purchase.deliveries.keySeq().first()!;
    const inspectAgain = (accepted: number) => {
      story.does(WithdrawInspection, { deliveryId, reason: 'Look again.' }, inspector);
      const result = {
        accepted: story.kg(accepted),
        rejected: story.kg(10 - accepted),
        rejectionReason: 'QUALITY' as const,
      };
      story.does(InspectDelivery, { deliveryId, ...result }, inspector);
      return story.owed;
    };
    expect(inspectAgain(10)).toEqual([47_00, 53_00]);
    expect(inspectAgain(8)).toEqual([50_00, 50_00]);
  });

  it('can be approved only by a second officer who does not act for a member in the record', () => {
    const story = new CheeseStory();
    story.grant(delegateOf(ana), 'TREASURER');
    const replaced = idIn(story.records({ [ana]: '4' }), 'handOutId');
    const handOutId = idIn(story.records(weighed, coordinator), 'handOutId');
    const code = (id: string, actor: PersonId) => story.tries(ApproveHandOut, { handOutId: id }, actor).refusal?.code;
    expect(code(replaced, treasurer)).toBe('NOT_FOUND');
    expect(code(handOutId, coordinator)).toBe('SAME_PERSON');
    expect(code(handOutId, delegateOf(ana))).toBe('OWN_MATTER');
    expect(code(handOutId, delegateOf(ben))).toBe('NOT_PERMITTED');
    expect([code(handOutId, treasurer), code(handOutId, treasurer)]).toEqual([undefined, 'NOT_FOUND']);
  });

  it.each([{}, { [ana]: '5' }])('needs no approval if all took their planned parts: %j', (taken) => {
    const { events } = new CheeseStory().records(taken);
    expect(events.map(({ type }) => type)).toEqual(['HandedOutAsPlanned']);
  });

  it('is refused for more than was accepted, for a member without an order, and if it changes nothing', () => {
    const story = new CheeseStory();
    const refused = (taken: Record<string, string>, of = story) => {
      const { code, field } = of.records(taken).refusal ?? {};
      return code && `${code} ${field}`;
    };
    expect(refused({ [ben]: '5.5' })).toBeUndefined();
    expect(refused({ [ben]: '5.501' })).toBe('ABOVE_ACCEPTED members');
    expect(refused({ [ben]: '5.0001' })).toBe('QUANTITY_TOO_FINE members.0.quantity');
    expect(refused({ [cem]: '1' })).toBe('INVALID_INPUT members.0.enterpriseId');
    expect(refused(weighed, new CheeseStory().handsOut(weighed))).toBe('INVALID_INPUT members');
    const pieces = new CheeseStory({ wants: ['50', '50'], item: { unitDecimals: 0 } });
    expect(refused({ [ben]: '51' }, pieces)).toBe('ABOVE_ACCEPTED members');
  });
});
