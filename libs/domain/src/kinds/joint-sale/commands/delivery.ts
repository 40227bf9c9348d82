// Members hand over their goods, which are weighed, or are excused from their promise.
import {
  accept,
  Decimal,
  money,
  newId,
  optional,
  roundMoney,
  described,
  subtractMoney,
  recordAs,
  type EnterpriseId,
  type Quantity,
} from '@jointly/kernel';
import { enterpriseRefusal, requiresMembership, requiresRole, type MemberLookups } from '../../../authority';
import { noSuch } from '../../../framework/refusals';
import { idSchema } from '../../../framework/schemas';
import { amountRefusal, inMinor } from '../../../parts/amounts';
import { notInOwnMatter } from '../../../parts/another-person';
import { isPast } from '../../../parts/baseline';
import { quantityRefusal, largeQuantityRefusal } from '../../../parts/item';
import { saleDeliveryFields, SalePromiseExcused } from '../events';
import { refusal } from '../refusals';
import {
  findShortMembers,
  gradesRefusal,
  hasRoomForMember,
  isContracted,
  participants,
  priceOf,
  totalOf,
  isSent,
  type SaleRule,
} from '../rules';
import type { Sale } from '../state';
import { memberSaleCommand, saleCommand } from './sale-command';

interface Weighed {
  readonly enterpriseId: EnterpriseId;
  readonly grade: string;
  readonly quantity: Quantity;
  readonly corrects?: string;
}

/** The price in the contract. It is zero for a grade that the buyer does not take. */
const contractPrice = ({ contract }: Sale, grade: string): Decimal => priceOf(contract!, grade) ?? new Decimal(0);

/** A former member still hands over what it promised, and its deliveries can still be corrected. */
const takesPart: SaleRule<Weighed, MemberLookups> = (sale, command, known) =>
  participants(sale).has(command.data.enterpriseId)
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
      .times(contractPrice(sale, grade));
  return (
    gradesRefusal(grades, [{ grade }], { field: 'grade' }) ??
    quantityRefusal(sale, quantity, 'quantity', { zero: corrects !== undefined }) ??
    largeQuantityRefusal(quantity, 'quantity') ??
    amountRefusal(inMinor(worth(), sale.currency), 'quantity')
  );
};

const canBeCorrected: SaleRule<Weighed> = (sale, { data: { corrects, enterpriseId } }) => {
  if (corrects === undefined) return undefined;
  if (sale.deliveries.get(corrects)?.enterpriseId !== enterpriseId) return noSuch('delivery', 'corrects');
  return isSent(sale, corrects) ? refusal('IN_A_LOT', { field: 'corrects' }) : undefined;
};

/** What the member is credited once the delivery is confirmed. */
export const advanceFor = (sale: Sale, { grade, quantity }: Pick<Weighed, 'grade' | 'quantity'>) =>
  roundMoney(
    contractPrice(sale, grade)
      .times(quantity.value)
      .times(sale.terms.advance ?? 0),
    sale.currency,
  );

export const RecordSaleDelivery = memberSaleCommand({
  type: 'RecordSaleDelivery',
  description:
    'An inspector or a coordinator weighs and grades what a member hands over, with the weighing slip as evidence. Once the member or another person has confirmed it, it counts and the advance is credited. It takes two people.',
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

const allHaveDelivered: SaleRule = (sale) =>
  findShortMembers(sale).length > 0 ? refusal('DELIVERIES_MISSING') : undefined;

export const CloseSaleDeliveries = saleCommand({
  type: 'CloseSaleDeliveries',
  description:
    'A coordinator ends the time for deliveries before its last day, so that the sale can be completed. One person is enough: every member has delivered or is excused, and a later delivery still counts.',
  allowed: [requiresRole('COORDINATOR')],
  rules: [isContracted, allHaveDelivered],
  decide: ({ data }, { ended }) => (ended ? accept() : accept({ type: 'SaleHandOverEnded', data })),
});

const { isExcused, cause } = SalePromiseExcused.schema.properties;

const isNotShared: SaleRule = ({ shared }) =>
  shared?.isFinal ? refusal('ALREADY_DECIDED', { status: 'shared out', field: 'enterpriseId' }) : undefined;

export const ExcuseSalePromise = memberSaleCommand({
  type: 'ExcuseSalePromise',
  description:
    'A coordinator or a mediator excuses what a member can’t hand over for a cause beyond its control, such as a lost harvest. Once another person who does not act for the member has confirmed it, this has no effect on reliability.',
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
