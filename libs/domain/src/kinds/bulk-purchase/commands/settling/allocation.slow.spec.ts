import * as fc from 'fast-check';
import { Decimal, quantityToDecimal, systemActor, type EventOf, type JsonObject } from '@jointly/kernel';
import {
  coordinator,
  idIn,
  memberId,
  paper,
  PurchaseStory,
  secondTreasurer,
  supplierId,
  treasurer,
  type PurchaseSetting,
} from '../../../../testing';
import { AbsorbExcessCost, DeclareDeliveryComplete, RecordInvoice, RecordSettlement, VoidInvoice } from '..';
import { derivePurchasePhase } from '../../state/phase';
import type { CostsAllocated, MemberCostAllocated } from '../../events';

type Header = EventOf<typeof CostsAllocated>['data'];
type Member = EventOf<typeof MemberCostAllocated>['data'];

const delivered = (setting?: PurchaseSetting) => new PurchaseStory(setting).order().deliver('600');

/** What was shared last. */
function shared({ events }: PurchaseStory): { header: Header; members: Member[] } {
  const header = events.findLast(({ type }) => type === 'CostsAllocated')!.data as Header;
  const members = events
    .filter(({ type, data }) => type === 'MemberCostAllocated' && data['allocationId'] === header.allocationId)
    .map(({ data }) => data as Member);
  return { header, members };
}

const bears = (story: PurchaseStory, actor = secondTreasurer) =>
  story.tries(AbsorbExcessCost, { asLoss: true }, actor).refusal?.code;

describe('a supplier’s invoice for a purchase', () => {
  const records = (story: PurchaseStory, change: JsonObject = {}, actor = treasurer) => {
    const lines = [{ kind: 'GOODS' as const, amount: story.money(54_000_00) }];
    return story.tries(RecordInvoice, { supplierId, number: 'A-1', lines, evidence: paper, ...change }, actor);
  };

  it('is recorded by a treasurer once something was ordered', () => {
    expect(records(new PurchaseStory().commit()).refusal?.code).toBe('NOT_ORDERED');
    expect(records(new PurchaseStory().order(), {}, coordinator).refusal?.code).toBe('NOT_PERMITTED');
    expect(records(new PurchaseStory().order()).events).toMatchObject([{ data: { total: { minor: 54_000_00 } } }]);
  });

  it('is recorded only once for each supplier and number', () => {
    const story = new PurchaseStory().order();
    records(story);
    expect(records(story).refusal?.code).toBe('INVOICE_RECORDED');
  });

  it.each<[string, JsonObject, string]>([
    [
      'a negative amount',
      { lines: [{ kind: 'GOODS', amount: { minor: -1, currency: 'ETB' } }] },
      'AMOUNT_NOT_POSITIVE',
    ],
    ['another currency', { lines: [{ kind: 'GOODS', amount: { minor: 1, currency: 'USD' } }] }, 'WRONG_CURRENCY'],
    ['half a coin', { lines: [{ kind: 'GOODS', amount: { minor: 0.5, currency: 'ETB' } }] }, 'INVALID_INPUT'],
    ['an unknown supplier', { supplierId: 'supplier_none' }, 'NOT_FOUND'],
  ])('is refused for %s', (_what, change, code) => {
    expect(records(new PurchaseStory().order(), change).refusal?.code).toBe(code);
  });

  it('is refused if its amount is too large to be exact', () => {
    const most = { kind: 'GOODS', amount: { minor: Number.MAX_SAFE_INTEGER, currency: 'ETB' } };
    expect(records(new PurchaseStory().order(), { lines: [most, most] }).refusal?.code).toBe('AMOUNT_TOO_LARGE');
  });

  it('becomes what the association owes the supplier', () => {
    const story = new PurchaseStory().order();
    records(story);
    expect(story.owes(supplierId)).toBe(-54_000_00);
  });
});

describe('allocating the costs of a purchase to members', () => {
  it('explains each member’s share line by line', () => {
    const story = delivered();
    const invoiceId = story.invoice([
      { kind: 'GOODS', minor: 54_000_00 },
      { kind: 'FEE', minor: 100 },
    ]);
    const { members } = shared(story);
    expect(members.find(({ enterpriseId }) => enterpriseId === memberId(2))).toMatchObject({
      acceptedQuantity: story.kg(200),
      lines: [
        {
          invoiceId,
          lineId: 'line_1',
          kind: 'GOODS',
          method: 'UNIFORM_PRICE',
          driver: 'ACCEPTED_QUANTITY',
          weight: '200',
          totalWeight: '600',
          amount: { minor: 18_000_00 },
        },
        { invoiceId, lineId: 'line_2', kind: 'FEE', method: 'EQUAL', driver: 'MEMBER', weight: '1', totalWeight: '3' },
      ],
      dueAt: '2026-02-04T08:00:00.000Z',
    });
  });

  it('happens once both the invoice and the delivery are recorded', () => {
    const story = new PurchaseStory().order();
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    expect([story.purchase.charges.size, bears(story)]).toEqual([0, 'DELIVERY_INCOMPLETE']);
    story.deliver('600');
    expect([story.purchase.charges.size, bears(story)]).toEqual([3, 'NOTHING_TO_ALLOCATE']);
  });

  it('never charges a member above its maximum price, over all invoices together', () => {
    const story = new PurchaseStory().order(undefined, ['90', '91', '1000']).deliver('600');
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    story.invoice([{ kind: 'FREIGHT', minor: 1_200_00 }], 'F-1');
    expect(story.purchase.charges.size).toBe(3);
    expect([bears(story, treasurer), bears(story)]).toEqual(['SAME_PERSON', undefined]);
    const { header, members } = shared(story);
    const amounts = Object.fromEntries(members.map(({ enterpriseId, amount }) => [enterpriseId, amount.minor]));
    expect(amounts).toEqual({ [memberId(1)]: 0, [memberId(2)]: 200_00, [memberId(3)]: 600_00 });
    expect(header.borneByAssociation.minor).toBe(400_00);
    expect(story.balance('loss')).toBe(400_00);
  });
});

describe('a wrong invoice', () => {
  const voids = (story: PurchaseStory, invoiceId: string, actor = treasurer) =>
    story.tries(VoidInvoice, { invoiceId, reason: 'The freight is in it twice.' }, actor).refusal?.code;

  it('is voided by a treasurer, which cancels all debts from it, and can be recorded again', () => {
    const story = delivered();
    const invoiceId = story.invoice([{ kind: 'GOODS', minor: 99_000_00 }]);
    expect(voids(story, invoiceId, coordinator)).toBe('NOT_PERMITTED');
    expect(voids(story, 'invoice_none')).toBe('NOT_FOUND');
    expect(voids(story, invoiceId)).toBeUndefined();
    expect(voids(story, invoiceId)).toBe('INVOICE_VOIDED');
    const owed = () => [supplierId, ...story.members].map((id) => story.owes(id));
    expect(owed()).toEqual([0, 0, 0, 0]);
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    expect(owed()).toEqual([-54_000_00, 9_000_00, 18_000_00, 27_000_00]);
  });
});

describe('a delivery of which nothing was accepted', () => {
  it('lets the association bear the costs, and the purchase closes when they are paid', () => {
    const story = new PurchaseStory().order().deliver('600', '0');
    story.invoice([{ kind: 'FREIGHT', minor: 700_00 }]);
    story.bear();
    const { header, members } = shared(story);
    expect(members).toEqual([]);
    expect(header).toMatchObject({ members: 0, borneByAssociation: { minor: 700_00 } });
    story.pay(supplierId, 700_00);
    expect(derivePurchasePhase(story.state)).toBe('CLOSED');
  });
});

describe('a delivery of more than was ordered', () => {
  it('charges the excess to the association, and no member gets or pays more than it committed to', () => {
    const story = new PurchaseStory().order().deliver('630');
    story.invoice([
      { kind: 'GOODS', minor: 63_000_00 },
      { kind: 'FEE', minor: 300 },
    ]);
    const { header, members } = shared(story);
    expect(story.purchase.surplus).toEqual(story.kg(30));
    expect(members.map(({ acceptedQuantity, amount }) => [acceptedQuantity.value, amount.minor])).toEqual([
      ['100', 10_001_00],
      ['200', 20_001_00],
      ['300', 30_001_00],
    ]);
    expect(header.borneByAssociation.minor).toBe(3_000_00);
  });
});

describe('closing a purchase', () => {
  it('happens when members and supplier are paid, and is undone if a payment bounces', () => {
    const story = delivered();
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    for (const [index, member] of story.members.entries()) story.pay(member, (index + 1) * 9_000_00);
    expect(derivePurchasePhase(story.state)).toBe('SETTLING');
    const itemId = idIn(story.pay(supplierId, 54_000_00), 'itemId');
    expect(derivePurchasePhase(story.state)).toBe('CLOSED');
    story.reverse(supplierId, itemId);
    expect(derivePurchasePhase(story.state)).toBe('SETTLING');
    story.pay(supplierId, 54_000_00);
    expect(derivePurchasePhase(story.state)).toBe('CLOSED');
  });

  it('does not let a treasurer mark a member’s charge as paid by hand', () => {
    const story = delivered();
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    const { chargeId } = shared(story).members[0]!;
    const paid = { itemId: chargeId, settled: true };
    expect(story.tries(RecordSettlement, paid, treasurer).refusal?.code).toBe('NOT_PERMITTED');
    const unknown = story.tries(RecordSettlement, { ...paid, itemId: 'charge_none' }, systemActor);
    expect(unknown).toEqual({ refusal: undefined, events: [] });
  });
});

describe('for any members, quantities, currencies and invoices,', () => {
  const kinds = ['GOODS', 'FREIGHT', 'DUTY', 'INSURANCE', 'FEE', 'OTHER'] as const;
  const stories = fc.record({
    currency: fc.constantFrom('XOF', 'ETB', 'TND'),
    // Enough that a share rounded up to a whole franc stays within the maximum, and nobody is released.
    wants: fc.array(fc.integer({ min: 100, max: 5_000_000 }), { minLength: 2, maxLength: 9 }),
    acceptedShare: fc.integer({ min: 1, max: 1050 }),
    maximum: fc.integer({ min: 100, max: 400 }),
    lines: fc.array(fc.record({ kind: fc.constantFrom(...kinds), minor: fc.integer({ min: 1, max: 1e9 }) }), {
      minLength: 1,
      maxLength: 4,
    }),
    later: fc.array(fc.record({ kind: fc.constantFrom(...kinds), minor: fc.integer({ min: 1, max: 1e6 }) }), {
      minLength: 1,
      maxLength: 2,
    }),
  });
  type Scenario = typeof stories extends fc.Arbitrary<infer T> ? T : never;

  /** Quantities in grams; what is accepted in thousandths of the order. */
  function tell({ currency, wants, acceptedShare, maximum, lines, later }: Scenario) {
    const minimum = { minimumQuantity: { value: '0.001', unit: 'kg' }, minimumMembers: 1 };
    const tiers = [{ from: '0', unitPrice: { amount: '90', currency } }];
    const story = new PurchaseStory({ members: wants.length, currency, tiers, terms: minimum });
    story.order(
      wants.map((grams) => new Decimal(grams).div(1000).toFixed()),
      wants.map(() => String(maximum)),
    );
    const ordered = quantityToDecimal(story.purchase.confirmation!.quantity);
    const accepted = ordered.times(acceptedShare).div(1000).toDecimalPlaces(3, Decimal.ROUND_DOWN);
    if (accepted.isZero()) return undefined;
    story.deliver(accepted.toFixed());
    if (!story.purchase.accepted) story.does(DeclareDeliveryComplete, {});
    const allocations = [lines, later].map((invoiced, index) => {
      story.invoice(invoiced, `B-${index}`);
      bears(story);
      return shared(story);
    });
    return { story, ordered, accepted, allocations };
  }

  it('allocations add up to the invoices and to the accepted quantity, and nobody pays above their maximum', async () => {
    await fc.assert(
      fc.property(stories, (scenario) => {
        const result = tell(scenario);
        if (!result) return;
        const { story, ordered, accepted, allocations } = result;
        for (const { header, members } of allocations) {
          const sum = (valueOfMember: (member: Member) => number): number =>
            members.reduce((total, member) => total + valueOfMember(member), 0);
          expect(sum(({ amount }) => amount.minor) + header.borneByAssociation.minor).toBe(header.total.minor);
          const relief = sum((member) => member.relief.minor);
          expect(header.borneByAssociation.minor).toBeGreaterThanOrEqual(relief);
          if (accepted.lte(ordered)) expect(header.borneByAssociation.minor).toBe(relief);
          const quantities = members.map(({ acceptedQuantity }) => quantityToDecimal(acceptedQuantity));
          expect(Decimal.sum(0, ...quantities).eq(Decimal.min(accepted, ordered))).toBe(true);
        }
        for (const { enterpriseId, acceptedQuantity } of allocations[1]!.members) {
          const charged = story.purchase.memberCosts.get(enterpriseId)!.charged.minor;
          const digits = { XOF: 0, ETB: 2, TND: 3 }[scenario.currency];
          const most = quantityToDecimal(acceptedQuantity)
            .times(scenario.maximum)
            .times(10 ** digits);
          expect(charged).toBeLessThanOrEqual(most.toNumber());
          expect(charged).toBeGreaterThanOrEqual(0);
        }
      }),
      { numRuns: 60 },
    );
  });
});
