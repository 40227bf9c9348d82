import * as fc from 'fast-check';
import { bulkPurchaseStream } from '../../framework/streams';
import {
  committee,
  coordinator,
  delegateOf,
  inspector,
  memberId,
  paper,
  PurchaseStory,
  testAssociation,
  supplierId,
  secondTreasurer,
  treasurer,
} from '../../testing';
import { later, days, type AnyCommandDefinition } from '@jointly/kernel';
import * as commands from './commands';
import { quote, quoteRefusal } from './rules/quote';

const first = memberId(1);
const second = memberId(2);
const huge = '999999999999';

const demands = (story: PurchaseStory, member: typeof first, value: string) => {
  const demand = { enterpriseId: member, quantity: story.kg(value), termsVersion: 1 };
  return story.tries(commands.RegisterDemand, demand, delegateOf(member)).refusal?.code;
};

const commits = (story: PurchaseStory, member: typeof first, value: string, maximum: string) => {
  const bid = { quantity: story.kg(value), maximumLandedUnitPrice: story.price(maximum), termsVersion: 1 };
  return story.tries(commands.MakeCommitment, { enterpriseId: member, ...bid }, delegateOf(member)).refusal?.code;
};

describe('a bulk purchase', () => {
  it('refuses a member’s demand above 50,000,000 kg', () => {
    const story = new PurchaseStory().invite();
    expect(demands(story, first, huge)).toBe('QUANTITY_TOO_LARGE');
    expect(demands(story, first, '50000001')).toBe('QUANTITY_TOO_LARGE');
    expect(demands(story, first, '50000000')).toBeUndefined();
    expect(demands(story, second, '50000000')).toBeUndefined();
  });

  it('refuses a commitment whose value at its maximum price is too large', () => {
    expect(commits(new PurchaseStory().award(), first, '100000', '999999999')).toBe('AMOUNT_TOO_LARGE');
  });

  it('refuses an offer whose value at its most expensive tier is too large', () => {
    const story = new PurchaseStory().close().baseline();
    const tiers = [
      { from: '1', unitPrice: story.price(huge) },
      { from: '500', unitPrice: story.price('1') },
    ];
    const offer = { supplierId, tiers, charges: [], expiresAt: later(story.world.now, days(9)), evidence: paper };
    expect(story.tries(commands.RecordOffer, offer).refusal?.code).toBe('AMOUNT_TOO_LARGE');
  });

  it('refuses to invite more than 2,000 enterprises', () => {
    const story = new PurchaseStory().open();
    const purchaseId = story.id;
    const invited = Array.from({ length: 2_000 }, (_, index) => ({
      type: 'EnterpriseInvited',
      data: { purchaseId, enterpriseId: `enterprise_of_many_${index}` },
    }));
    story.world.tell(bulkPurchaseStream(testAssociation, purchaseId), ...invited);
    expect(story.tries(commands.InviteEnterprises, { enterpriseIds: [first] }).refusal?.code).toBe('TOO_MANY_INVITED');
  });

  it('refuses an invoice that makes the total of its invoices too large', () => {
    const story = new PurchaseStory().order();
    story.invoice([{ kind: 'GOODS', minor: 6e13 }]);
    expect(() => story.invoice([{ kind: 'FREIGHT', minor: 6e13 }], 'A-2')).toThrow('AMOUNT_TOO_LARGE');
  });

  it('refuses a price quote for a quantity that is too large', () => {
    const story = new PurchaseStory().award();
    expect(quoteRefusal(story.purchase, story.kg(huge))?.code).toBe('QUANTITY_TOO_LARGE');
  });
});

/** Numbers at the edges of what the schemas let pass. */
const quantities = fc.constantFrom('0.001', '1', '99999.999', '49999999', '50000000', '50000001', huge);
const prices = fc.constantFrom('0.000001', '1', '9999.999999', '999999999', huge);
const amounts = fc.constantFrom(1, 999, 1e9, 4e13, 1e14, Number.MAX_SAFE_INTEGER);

const scenarios = fc.record({
  currency: fc.constantFrom('XOF', 'ETB', 'TND'),
  demanded: fc.tuple(quantities, quantities, quantities),
  committed: fc.tuple(quantities, quantities, quantities),
  maxima: fc.tuple(prices, prices, prices),
  alone: fc.tuple(prices, prices),
  tiers: fc.tuple(prices, prices),
  freight: amounts,
  rejected: fc.constantFrom(0, 0.5, 1),
  invoiced: fc.tuple(amounts, amounts),
});
type Scenario = typeof scenarios extends fc.Arbitrary<infer T> ? T : never;

/** Alone it costs more than can be kept: there was a price for it, and no answer. */
const dearAlone: Scenario = {
  currency: 'XOF',
  demanded: ['0.001', '0.001', '0.001'],
  committed: ['0.001', '0.001', '49999999'],
  maxima: ['0.000001', '0.000001', '0.000001'],
  alone: ['0.000001', '999999999999'],
  tiers: ['0.000001', '0.000001'],
  freight: 1,
  rejected: 0,
  invoiced: [1, 1],
};

/** Comes to its end, so that the last steps are tried in every run. */
const toTheEnd: Scenario = {
  currency: 'XOF',
  demanded: ['99999.999', '1', '1'],
  committed: ['99999.999', '1', '1'],
  maxima: ['9999.999999', '9999.999999', '9999.999999'],
  alone: ['1', '1'],
  tiers: ['1', '1'],
  freight: 999,
  rejected: 0,
  invoiced: [1, 999],
};

/** Tries everything in order; what is refused is passed over, and what is accepted may never make later steps throw. */
function play(scenario: Scenario): PurchaseStory {
  const { currency, demanded, committed, maxima, alone, tiers, freight, rejected, invoiced } = scenario;
  const terms = { minimumQuantity: { value: '0.001', unit: 'kg' }, minimumMembers: 1, deliveryTolerance: '0.9999' };
  const story = new PurchaseStory({ currency, terms }).invite();
  const asks = (definition: AnyCommandDefinition, data: object, actor = coordinator): string | undefined => {
    const { refusal, events } = story.tries(definition, data as never, actor);
    return refusal
      ? undefined
      : (Object.entries(events.at(-1)?.data ?? {}).find(([name]) => /^(?!purchase).*Id$/.test(name))?.[1] as string);
  };
  const list = (unitPrices: readonly string[]) =>
    unitPrices.map((amount, index) => ({ from: index === 0 ? '0' : '1000', unitPrice: story.price(amount) }));
  story.members.forEach((member, index) => demands(story, member, demanded[index]!));
  asks(commands.CloseDemand, {});
  try {
    story.baseline(list(alone));
  } catch {
    return story;
  }
  const charges = [{ kind: 'FREIGHT', amount: story.money(freight) }];
  const expiresAt = later(story.world.now, days(9));
  asks(commands.RecordOffer, { supplierId, tiers: list(tiers), charges, expiresAt, evidence: paper });
  const offerId = story.purchase.offers.keySeq().first();
  asks(commands.AwardDirectly, { offerId, reason: 'The only one.' });
  asks(commands.ApproveAward, {}, committee);
  story.members.forEach((member, index) => {
    commits(story, member, committed[index]!, maxima[index]!);
    const wanted = story.kg(committed[index]!);
    if (!quoteRefusal(story.purchase, wanted)) quote(story.purchase, member, wanted, { banded: false });
  });
  asks(commands.ConfirmPurchase, {});
  const { confirmation } = story.purchase;
  if (confirmation) {
    for (const part of [1, 0.999]) {
      const quantity = story.kg((Number(confirmation.quantity.value) * part).toFixed(3).replace(/\.?0+$/, ''));
      const deliveryId = asks(commands.RecordDelivery, { quantity });
      const nothing = story.kg(0);
      const [accepted, refused] = rejected === 1 ? [nothing, quantity] : [quantity, nothing];
      const why = rejected === 1 ? { rejectionReason: 'QUALITY' } : {};
      asks(commands.InspectDelivery, { deliveryId, accepted, rejected: refused, ...why }, inspector);
    }
    asks(commands.DeclareDeliveryComplete, {});
    for (const [index, minor] of invoiced.entries()) {
      const lines = [{ kind: index === 0 ? 'GOODS' : 'FREIGHT', amount: story.money(minor) }];
      asks(commands.RecordInvoice, { supplierId, number: `A-${index}`, lines, evidence: paper }, treasurer);
      asks(commands.AbsorbExcessCost, {}, secondTreasurer);
    }
  }
  story.wait(400).world.tick(bulkPurchaseStream(testAssociation, story.id));
  return story;
}

it('no input that a bulk purchase accepts causes a numeric overflow in a later decision, deadline or fact', async () => {
  const reached = { confirmed: 0, allocated: 0 };
  await fc.assert(
    fc.property(scenarios, (scenario) => {
      const story = play(scenario);
      expect(() => story.world.facts()).not.toThrow();
      if (story.purchase.confirmation) reached.confirmed++;
      if (!story.purchase.memberCosts.isEmpty()) reached.allocated++;
    }),
    { numRuns: 250, examples: [[dearAlone], [toTheEnd]] },
  );
  expect(reached.confirmed).toBeGreaterThan(0);
  expect(reached.allocated).toBeGreaterThan(0);
});
