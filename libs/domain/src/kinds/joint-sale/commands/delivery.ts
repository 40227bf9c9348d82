// Members hand over their goods, which are weighed, sent to the buyer in lots, and judged there.
import { Type } from '@sinclair/typebox';
import {
  accept,
  days,
  Decimal,
  later,
  money,
  moneyToDecimal,
  named,
  newId,
  newIdOf,
  optional,
  quantitySchema,
  quantityToDecimal,
  roundMoney,
  described,
  subtractMoney,
  recordAs,
  type EnterpriseId,
  type Quantity,
} from '@jointly/kernel';
import {
  enterpriseRefusal,
  isNotClusterAgent,
  requiresMembership,
  requiresRole,
  type MemberLookups,
} from '../../../authority';
import { secondPersonRefusal } from '../../../framework/approval';
import { requireExisting } from '../../../framework/existing';
import { firstRefusalIn } from '../../../framework/first-refusal';
import { getOrThrow } from '../../../framework/get-or-throw';
import { amountAt } from '../../../framework/price';
import { noSuch } from '../../../framework/refusals';
import { idSchema, nameSchema, objectSchema } from '../../../framework/schemas';
import { amountRefusal, inMinor, moneyRefusal } from '../../../parts/amounts';
import { isNoDelegate, notInOwnMatter } from '../../../parts/another-person';
import { isPast } from '../../../parts/baseline';
import { evidenceSchema } from '../../../parts/evidence';
import { toBookCurrency } from '../../../parts/exchange';
import { quantityRefusal, largeQuantityRefusal } from '../../../parts/item';
import { lotResultFields, saleDeliveryFields, SalePromiseExcused, type LotResult } from '../events';
import { refusal } from '../refusals';
import {
  currencyOf,
  gradesRefusal,
  hasRoomForMember,
  isContracted,
  membersOf,
  priceOf,
  totalOf,
  type SaleRule,
} from '../rules';
import type { Lot, Sale } from '../state';
import { memberSaleCommand, saleCommand } from './sale-command';

interface Weighed {
  readonly enterpriseId: EnterpriseId;
  readonly grade: string;
  readonly quantity: Quantity;
  readonly corrects?: string;
}

/** The price in the contract. It is zero for a grade that the buyer does not take. */
const priceIn = ({ contract }: Sale, grade: string): Decimal => priceOf(contract!, grade) ?? new Decimal(0);

/** A former member still hands over what it promised, and its deliveries can still be corrected. */
const takesPart: SaleRule<Weighed, MemberLookups> = (sale, command, known) =>
  membersOf(sale).has(command.data.enterpriseId)
    ? enterpriseRefusal(known.enterprise.state)
    : requiresMembership(command, sale, known);

/**
 * The grade must be in the contract, and the value of everything that was delivered a valid amount. A delivery of a
 * grade that only an earlier contract had can be removed.
 */
const isValidDelivery: SaleRule<Weighed> = (sale, { data: { grade, quantity, corrects } }) => {
  const isRemoved = quantity.value === '0';
  const grades = isRemoved ? sale.terms.grades : sale.contract!.prices.map((price) => price.grade);
  const worth = () =>
    totalOf([...sale.deliveries.values()])
      .plus(quantity.value)
      .times(priceIn(sale, grade));
  return (
    gradesRefusal(grades, [{ grade }], { field: 'grade' }) ??
    quantityRefusal(sale, quantity, 'quantity', { zero: corrects !== undefined }) ??
    largeQuantityRefusal(quantity, 'quantity') ??
    amountRefusal(inMinor(worth(), sale.currency), 'quantity')
  );
};

const isSent = ({ lots }: Sale, id: string, exceptLot?: string): boolean =>
  lots.some(({ deliveries }, lotId) => lotId !== exceptLot && deliveries.some(({ deliveryId }) => deliveryId === id));

const canBeCorrected: SaleRule<Weighed> = (sale, { data: { corrects, enterpriseId } }) => {
  if (corrects === undefined) return undefined;
  if (sale.deliveries.get(corrects)?.enterpriseId !== enterpriseId) return noSuch('delivery', 'corrects');
  return isSent(sale, corrects) ? refusal('IN_A_LOT', { field: 'corrects' }) : undefined;
};

/** What the member is credited once the delivery is confirmed. */
export const advanceFor = (sale: Sale, { grade, quantity }: Pick<Weighed, 'grade' | 'quantity'>) =>
  roundMoney(
    priceIn(sale, grade)
      .times(quantity.value)
      .times(sale.terms.advance ?? 0),
    sale.currency,
  );

export const RecordSaleDelivery = memberSaleCommand({
  type: 'RecordSaleDelivery',
  description:
    'An inspector or a coordinator weighs and grades what a member hands over, with the weighing slip as evidence. Once the member or another person has confirmed it, it counts and the advance is credited.',
  fields: {
    ...saleDeliveryFields,
    corrects: optional(
      idSchema,
      'The earlier delivery of the member that this one replaces. A quantity of 0 removes it.',
    ),
  },
  mandate: 'COMMIT',
  // The member can't weigh its own goods. One of these roles does, and the member or another person confirms it.
  binds: true,
  witnesses: ['INSPECTOR', 'COORDINATOR'],
  rules: [isContracted, takesPart, hasRoomForMember, isPast('weighedAt'), isValidDelivery, canBeCorrected],
  decide: ({ id, data }, sale) => {
    const advance = advanceFor(sale, data);
    const { advance: before = money(0, sale.currency), plots } = sale.deliveries.get(data.corrects ?? '') ?? {};
    const credited = { amount: subtractMoney(advance, before), creditId: newId('credit', id) };
    // A corrected weight keeps the plots, unless the correction names others.
    const origin = plots && { plots: [...plots] };
    return accept({
      type: 'SaleDelivered',
      data: { ...origin, ...data, deliveryId: newId('delivery', id), ...credited },
    });
  },
});

const { isExcused, cause } = SalePromiseExcused.schema.properties;

const isNotShared: SaleRule<unknown> = ({ shared }) =>
  shared?.isFinal ? refusal('ALREADY_DECIDED', { status: 'shared out', field: 'enterpriseId' }) : undefined;

export const ExcuseSalePromise = memberSaleCommand({
  type: 'ExcuseSalePromise',
  description:
    'A coordinator or a mediator excuses what a member can’t hand over because its harvest was lost. Once another person who does not act for the member has confirmed it, this has no effect on reliability.',
  fields: {
    cause,
    isExcused: { ...described(isExcused, 'Whether it is excused. False withdraws an earlier excuse.'), default: true },
  },
  mandate: 'COMMIT',
  binds: true,
  witnesses: ['COORDINATOR', 'MEDIATOR'],
  rules: [notInOwnMatter, isContracted, isNotShared],
  decide: recordAs('SalePromiseExcused'),
});

/** The id of the lot that this command sends. */
export const newLotId = newIdOf('lot');

const inLot = named(
  'LotDelivery',
  'A delivery in a lot.',
  objectSchema({
    deliveryId: described(idSchema, 'The delivery, by the id that it got when it was recorded.'),
    quantity: optional(quantitySchema, 'The second weight. Absent if it was not weighed again.'),
  }),
);

interface Sending {
  readonly lotId?: string;
  readonly deliveries: readonly { readonly deliveryId: string; readonly quantity?: Quantity }[];
}

const lotRefusal = (lot: Lot | undefined) => {
  if (!lot) return noSuch('lot', 'lotId');
  return lot.result ? refusal('LOT_JUDGED') : undefined;
};

const canBeSent: SaleRule<Sending> = (sale, { data: { lotId, deliveries } }) => {
  // Without deliveries, a lot is dissolved. So it must exist.
  const isNewLot = lotId === undefined && deliveries.length > 0;
  const unfit = isNewLot ? undefined : lotRefusal(sale.lots.get(lotId ?? ''));
  const seen = new Set<string>();
  const { grade } = sale.deliveries.get(deliveries[0]?.deliveryId ?? '') ?? {};
  return (
    unfit ??
    firstRefusalIn(deliveries, ({ deliveryId, quantity }, place) => {
      const field = `deliveries.${place}`;
      const delivery = sale.deliveries.get(deliveryId);
      if (!delivery) return noSuch('delivery', field);
      if (delivery.grade !== grade) return refusal('WRONG_GRADES', { grades: grade!, field });
      if (seen.has(deliveryId) || isSent(sale, deliveryId, lotId)) return refusal('IN_A_LOT', { field });
      seen.add(deliveryId);
      return (
        quantityRefusal(sale, quantity, `${field}.quantity`) ?? largeQuantityRefusal(quantity, `${field}.quantity`)
      );
    })
  );
};

/**
 * If the second weighing counts, a gain for one member is a loss for the others in the lot. So none of them may do it.
 */
const isWeighedByOthers: SaleRule<Sending> = (sale, command, known) =>
  sale.terms.countedWeight === 'SECOND' && command.data.deliveries.some(({ quantity }) => quantity)
    ? isNoDelegate(sale, command, known)
    : undefined;

export const SendSaleLot = saleCommand({
  type: 'SendSaleLot',
  description:
    'An inspector or a coordinator sends deliveries of one grade to the buyer as a lot, which keeps their origin traceable, or changes a lot that the buyer has not judged yet.',
  fields: {
    lotId: optional(idSchema, 'The lot to change. Absent for a new one.'),
    reference: described(nameSchema, 'The number of its waybill.'),
    deliveries: described(Type.Array(inLot, { maxItems: 500 }), 'All deliveries in the lot. Empty to dissolve it.'),
  },
  allowed: [requiresRole('INSPECTOR', 'COORDINATOR')],
  rules: [canBeSent, isWeighedByOthers],
  decide: ({ id, data }, sale) => {
    const { lotId = newLotId(id) } = data;
    const deliveries = data.deliveries.map(({ deliveryId, quantity }) => ({
      deliveryId,
      quantity: quantity ?? getOrThrow(sale.deliveries, deliveryId).quantity,
    }));
    return accept({ type: 'SaleLotSent', data: { ...data, lotId, deliveries } });
  },
});

type Judged = LotResult & { readonly lotId: string };

const isSentByAnother: SaleRule<Judged> = ({ lots, delegates }, { actor, data }) => {
  const lot = lots.get(data.lotId);
  return lot ? secondPersonRefusal(actor, { by: lot.sentBy, delegates }) : noSuch('lot', 'lotId');
};

/**
 * What the buyer pays for a lot: `worth` is the price in the buyer's currency, and `owed` is what is left of it after
 * the deduction, in the sale's currency.
 */
function billOf(sale: Sale, { lotId, accepted, deduction, exchange: rate }: Judged) {
  const { grade, contract = sale.contract! } = getOrThrow(sale.lots, lotId);
  const price = contract.prices.find((one) => one.grade === grade)?.unitPrice;
  const nothing = money(0, currencyOf(sale, contract));
  const worth = price && accepted ? amountAt(price, accepted) : nothing;
  const exchange = contract.exchange && (rate ?? contract.exchange);
  const owed = toBookCurrency(moneyToDecimal(worth).minus(moneyToDecimal(deduction ?? nothing)), exchange);
  return { worth, owed, buyerId: contract.buyerId };
}

const addsUp: SaleRule<Judged> = (sale, { data }) => {
  const { lotId, accepted, deduction } = data;
  const lot = getOrThrow(sale.lots, lotId);
  const { worth, owed } = billOf(sale, data);
  return (
    quantityRefusal(sale, accepted, 'accepted', { zero: true }) ??
    moneyRefusal(worth, deduction, 'deduction') ??
    (accepted && quantityToDecimal(accepted).gt(totalOf(lot.deliveries))
      ? refusal('MORE_THAN_DELIVERED')
      : undefined) ??
    ((deduction?.minor ?? 0) > worth.minor ? refusal('ABOVE_WORTH') : undefined) ??
    amountRefusal(inMinor(owed, sale.currency), 'exchange')
  );
};

export const RecordSaleLotResult = saleCommand({
  type: 'RecordSaleLotResult',
  description:
    'A person who did not send the lot records the buyer’s result: accepted, rejected, or accepted with a deduction. The buyer then owes the price. Recording it again replaces the earlier result.',
  fields: {
    lotId: described(idSchema, 'The lot, by the id that it got when it was sent.'),
    ...lotResultFields,
    evidence: described(evidenceSchema, 'The buyer’s document.'),
  },
  allowed: [requiresRole('TREASURER', 'COORDINATOR', 'INSPECTOR'), isNotClusterAgent],
  rules: [isSentByAnother, addsUp],
  decide: ({ id, now, data }, sale, { association }) => {
    const lot = getOrThrow(sale.lots, data.lotId);
    const { owed, buyerId } = billOf(sale, data);
    const amount = roundMoney(owed, sale.currency);
    const { paymentDueDays } = requireExisting(association.state).rules;
    const charge = {
      buyerId,
      amount,
      chargeId: newId('charge', id),
      difference: subtractMoney(amount, lot.result?.amount ?? money(0, sale.currency)),
      dueAt: later(now, days(paymentDueDays)),
    };
    return accept({ type: 'SaleLotJudged', data: { ...data, ...charge } });
  },
});
