import { Decimal, orThrow } from '@jointly/kernel';
import { paper } from '../evidence';
import { requireMember } from '../founding';
import { payByBank, schedulePayments, buildFullPayment } from './payments';
import { readContract, isFullyBilled, itemsOf, owedByMembers, readOpenItems, type Owed } from './questions';
import { birr, kilograms, type PurchaseInPlay } from './purchase';

/**
 * Plays a purchase from its order to the members' bills: ordered, delivered, inspected, invoiced and shared. The
 * payments follow as the clock moves on, and the last one closes the purchase.
 */
export async function settle(play: PurchaseInPlay): Promise<void> {
  const { cast, clock, plan, purchaseId } = play;
  await cast.by.coordinator.do('confirmPurchase', { purchaseId });
  if (plan.advance) await payAhead(play, plan.advance);
  const contract = await readContract(play);
  const accepted = await receive(play, new Decimal(contract.quantity));
  await clock.pass(2);
  const invoiceId = await recordInvoice(play, accepted, contract.unitPrice);
  if (plan.credited) await recordCreditNote(play, invoiceId, plan.credited);
  // A credit note reaches the members' bills a moment after the invoice. So the wait below ends only when the bills add
  // up to this price, from which the credit note (`plan.credited`) is deducted.
  const price = accepted
    .times(contract.unitPrice)
    .toDecimalPlaces(2)
    .plus(plan.freight)
    .minus(plan.credited ?? 0);
  const openItems = await readOpenItems(
    cast,
    { actionId: purchaseId },
    (items) => isFullyBilled(items, plan.advance) && owedByMembers(items).eq(price),
  );
  schedulePayments(cast, clock, plan.title, openItems);
  // `paidTwice` is the index of a member.
  if (plan.paidTwice !== undefined) {
    const [bill] = itemsOf(openItems, requireMember(cast, plan.paidTwice).enterpriseId);
    payTwice(play, orThrow(bill, 'the bill that is paid twice'));
  }
}

function payAhead({ cast, clock, plan, purchaseId }: PurchaseInPlay, amount: string): Promise<void> {
  const party = { kind: 'SUPPLIER', id: cast.suppliers[plan.supplier] };
  const advanceFor = { kind: 'bulkPurchase', id: purchaseId };
  return payByBank(cast, clock, [{ party, direction: 'OUT', amount: birr(amount), reference: plan.title, advanceFor }]);
}

/** Records one delivery after another, a week apart. Returns the accepted quantity in kg. */
async function receive({ plan, cast, clock, purchaseId }: PurchaseInPlay, orderedKilograms: Decimal): Promise<Decimal> {
  const { coordinator, inspector } = cast.by;
  let accepted = new Decimal(0);
  for (const { share, rejected, remark } of plan.deliveries) {
    await clock.pass(7);
    const quantity = orderedKilograms.times(share).toDecimalPlaces(0);
    const note = `Delivery note of ${cast.plan.suppliers[plan.supplier]}`;
    const evidence = paper(note, clock.now.slice(0, 10), `${plan.item}: ${quantity.toFixed()} kg`);
    const delivery = { purchaseId, quantity: kilograms(quantity.toFixed()), evidence };
    const deliveryId = await coordinator.create('recordDelivery', delivery, 'deliveryId');
    const goodQuantity = quantity.minus(rejected);
    accepted = accepted.plus(goodQuantity);
    await inspector.do('inspectDelivery', {
      deliveryId,
      accepted: kilograms(goodQuantity.toFixed()),
      rejected: kilograms(String(rejected)),
      ...(remark && { rejectionReason: 'DAMAGED', remark }),
    });
  }
  return accepted;
}

/**
 * Records the supplier's invoice for the accepted goods and the freight. Each member is charged its part. Returns the
 * invoice's id.
 */
function recordInvoice({ plan, cast, clock, purchaseId }: PurchaseInPlay, kg: Decimal, price: string): Promise<string> {
  const goods = kg.times(price);
  const number = `${plan.supplier.toUpperCase()}-${clock.now.slice(0, 10)}`;
  const lines = [
    `${plan.item}: ${kg.toFixed()} kg at ${price} birr = ${goods.toFixed(2)} birr`,
    `Freight: ${plan.freight} birr`,
    `Total: ${goods.plus(plan.freight).toFixed(2)} birr`,
  ];
  return cast.by.treasurer.create(
    'recordInvoice',
    {
      purchaseId,
      supplierId: cast.suppliers[plan.supplier],
      number,
      lines: [
        { kind: 'GOODS', amount: birr(goods.toFixed(2)) },
        { kind: 'FREIGHT', amount: birr(plan.freight) },
      ],
      evidence: paper(`Invoice ${number}`, cast.plan.suppliers[plan.supplier], ...lines),
    },
    'invoiceId',
  );
}

/** The supplier reduces its invoice, which reduces what each member owes. */
async function recordCreditNote(
  { plan, cast, purchaseId }: PurchaseInPlay,
  invoiceId: string,
  amount: string,
): Promise<void> {
  await cast.by.treasurer.do('recordInvoice', {
    purchaseId,
    credits: invoiceId,
    supplierId: cast.suppliers[plan.supplier],
    number: `CREDIT-${plan.supplier.toUpperCase()}`,
    lines: [{ kind: 'FREIGHT', amount: birr(amount) }],
    evidence: paper('Credit note', cast.plan.suppliers[plan.supplier], `Freight: ${amount} birr less`),
  });
}

/** A member pays its bill a second time by mistake, and gets the money back. */
function payTwice({ cast, clock, plan }: PurchaseInPlay, bill: Owed): void {
  const { party, amount, reference } = buildFullPayment(bill, 'MEMBER', `${plan.title}, paid twice`);
  clock.at(clock.in(23), () => payByBank(cast, clock, [{ party, amount, reference, direction: 'IN' }]));
  clock.at(clock.in(25), () => payByBank(cast, clock, [{ party, amount, reference, direction: 'OUT' }]));
}
