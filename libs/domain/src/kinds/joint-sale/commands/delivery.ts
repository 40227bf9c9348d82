// Records the goods that members hand over, as they were weighed and graded, and credits an advance for them. The same
// command corrects a wrong delivery, or removes it with a quantity of 0.
import {
  accept,
  Decimal,
  ifSet,
  isAllowed,
  money,
  negateMoney,
  newId,
  optional,
  partId,
  subtractMoney,
  type Command,
  type StreamState,
  type EnterpriseId,
  type Quantity,
} from '@jointly/kernel';
import { dateTrade } from '../../../accounts/settlement/trade-day';
import {
  enterpriseRefusal,
  requiresMembership,
  requiresRole,
  type MemberLookups,
  type OnBehalf,
} from '../../../authority';
import { notInOwnMatter } from '../../../joint-action/another-person';
import { noSuch } from '../../../framework/refusals';
import { idSchema } from '../../../framework/schemas';
import { amountRefusal, inMinor } from '../../../joint-action/amounts';
import { enterpriseStream } from '../../../framework/streams';
import { everMandated, type EnterpriseState } from '../../../party-states/enterprise/state';
import { isPast } from '../../../joint-action/baseline';
import { quantityRefusal, largeQuantityRefusal } from '../../../parts/item';
import { advanceFor, contractPrice } from '../advances';
import { findLotWithDelivery, lotsAfterCorrection } from '../corrected-lots';
import { saleDeliveryFields, type JointSaleEvent, type SaleData } from '../events';
import { refusal } from '../refusals';
import {
  findShortMembers,
  gradesRefusal,
  hasRoomForMember,
  isContracted,
  participants,
  sumGradedQuantities,
  type SaleRule,
} from '../rules';
import { ownerRisksAdvances, saleSpendingRefusal } from '../spending';
import { awaitsWeights, requireContract, type Delivery, type Sale } from '../state';
import { memberSaleCommand, saleCommand } from './sale-command';
import { followWeighing } from '../moved-days';

interface Weighed {
  readonly enterpriseId: EnterpriseId;
  readonly grade: string;
  readonly quantity: Quantity;
  readonly corrects?: string;
}

/** Requires a member of the association. An enterprise that has promised or delivered already may have left since. */
const takesPart: SaleRule<Weighed, MemberLookups> = (sale, command, known) =>
  participants(sale).has(command.data.enterpriseId)
    ? enterpriseRefusal(known.enterprise.state)
    : requiresMembership(command, sale, known);

/**
 * Checks the grade and the quantity. The grade must be in the contract. A removal may name any grade of the sale, since
 * the delivery may date from an earlier contract. All deliveries together must not be worth too large an amount.
 */
const isValidDelivery: SaleRule<Weighed> = (sale, { data: { grade, quantity, corrects } }) => {
  const isRemoved = quantity.value === '0';
  const grades = isRemoved ? sale.terms.grades : requireContract(sale).prices.map((price) => price.grade);
  const worth = () =>
    sumGradedQuantities([...sale.deliveries.values()])
      .plus(quantity.value)
      .times(contractPrice(sale, grade));
  return (
    gradesRefusal(grades, [{ grade }], { field: 'grade' }) ??
    quantityRefusal(sale, quantity, 'quantity', { zero: corrects !== undefined }) ??
    largeQuantityRefusal(quantity, 'quantity') ??
    amountRefusal(inMinor(worth(), sale.currency), 'quantity')
  );
};

/** The wrong delivery must exist. A correction may name another member, but a removal must name the same member. */
const correctsADelivery: SaleRule<Weighed> = ({ deliveries }, { data }) => {
  if (data.corrects === undefined) return undefined;
  const wrongDelivery = deliveries.get(data.corrects);
  if (!wrongDelivery) return noSuch('delivery', 'corrects');
  const isRemoval = data.quantity.value === '0';
  const namesOtherMember = wrongDelivery.enterpriseId !== data.enterpriseId;
  return isRemoval && namesOtherMember ? noSuch('delivery', 'corrects') : undefined;
};

/**
 * Once the buyer has judged a lot, a correction must keep its grade, and at least the quantity that the buyer accepted.
 */
const fitsTheResult: SaleRule<Weighed> = (sale, { data }) => {
  const containingLot = data.corrects ? findLotWithDelivery(sale, data.corrects) : undefined;
  if (!containingLot) return undefined;
  const { lotId, lot } = containingLot;
  if (!lot.result) return undefined;
  const correctedLot = lotsAfterCorrection(sale, { ...data, deliveryId: 'corrected' }).get(lotId);
  if (!correctedLot || data.grade !== lot.grade) return refusal('LOT_JUDGED', { field: 'corrects' });
  const { accepted } = lot.result;
  return sumGradedQuantities(correctedLot.deliveries).lt(accepted.value)
    ? refusal('BELOW_ACCEPTED', { accepted })
    : undefined;
};

/** The member for which the wrong delivery was recorded. It is looked up for the recording, not the confirmation. */
type WrongMemberLookups = { readonly wrongMember?: StreamState<EnterpriseState> };

/** Whether a correction moves a delivery to this member, or raises its part of what the buyer pays for a lot. */
function takesFromOthers(sale: Sale, { corrects = '', enterpriseId, quantity }: Weighed): boolean {
  const wrongDelivery = sale.deliveries.get(corrects);
  if (!wrongDelivery) return false;
  const movesToThisMember = wrongDelivery.enterpriseId !== enterpriseId;
  if (movesToThisMember) return true;
  const isJudged = findLotWithDelivery(sale, corrects)?.lot.result !== undefined;
  return isJudged && new Decimal(quantity.value).gt(wrongDelivery.quantity.value);
}

/**
 * Checks who handles a correction that costs other members something. This rule runs twice. The person who records the
 * correction must never have acted for the member of the wrong delivery. The person who confirms it (`confirmed` is
 * then set) must not act for the member that gains. That leaves an officer or, if none can, a stand-in.
 */
const isImpartialCorrection: SaleRule<Weighed & OnBehalf, MemberLookups> = (sale, command, known) => {
  if (!takesFromOthers(sale, command.data)) return undefined;
  if (command.data.confirmed)
    return isAllowed(notInOwnMatter(sale, command, known)) ? undefined : refusal('OFFICER_NEEDED');
  const { wrongMember } = known as WrongMemberLookups;
  return wrongMember && everMandated(wrongMember.state, command.actor) ? refusal('OWN_MATTER') : undefined;
};

/** If a consortium owns the sale and bears the risk of advances, they count against its limit on spending. */
const ownerMayAdvance: SaleRule<Weighed, MemberLookups> = (sale, { data }, known) => {
  if (!ownerRisksAdvances(sale)) return undefined;
  const replacedAdvance = sale.deliveries.get(data.corrects ?? '')?.advance.minor ?? 0;
  return saleSpendingRefusal(sale, advanceFor(sale, data).minor - replacedAdvance, known);
};

type Weighing = Omit<SaleData<'SaleDelivered'>, 'deliveryId' | 'amount' | 'creditId'>;

/**
 * Builds the event of a delivery. For a correction, its amount is only the change of the advance.
 * @param idSuffix makes the ids distinct if one command records several deliveries
 */
export function deliveredEvent(
  sale: Sale,
  { id }: Pick<Command, 'id'>,
  weighing: Weighing,
  idSuffix = '',
): JointSaleEvent {
  const wrongDelivery = sale.deliveries.get(weighing.corrects ?? '');
  const earlierAdvance = wrongDelivery?.advance ?? money(0, sale.currency);
  const amount = subtractMoney(advanceFor(sale, weighing), earlierAdvance);
  const undoneCredit = amount.minor < 0 && ifSet({ undoes: wrongDelivery?.creditId });
  // The advance counts on the day of the weighing. A correction keeps the wrong delivery's day, unless it changes the
  // time of weighing. `followWeighing` then moves all that was dated by that time.
  const date = { ...dateTrade([weighing.weighedAt], wrongDelivery), ...followWeighing(sale, weighing) };
  const advanceCredit = { amount, creditId: newId('credit', id, idSuffix), ...undoneCredit, ...date };
  // A corrected weight keeps the plots, unless the correction names others.
  const origin = wrongDelivery?.plots && { plots: [...wrongDelivery.plots] };
  return {
    type: 'SaleDelivered',
    data: { ...origin, ...weighing, deliveryId: newId('delivery', id, idSuffix), ...advanceCredit },
  };
}

/** Takes a delivery and its advance away from the member for which it was recorded by mistake. */
export function removedEvent(corrects: string, wrongDelivery: Delivery, { saleId, consent }: Weighing): JointSaleEvent {
  const { enterpriseId, grade, weighedAt, tradedAt, advance, creditId: undoes } = wrongDelivery;
  const ids = { deliveryId: partId('delivery', corrects, 'removal'), creditId: partId('credit', corrects, 'removal') };
  const reversal = {
    quantity: { ...wrongDelivery.quantity, value: '0' },
    amount: negateMoney(advance),
    ...ifSet({ undoes, tradedAt }),
  };
  return {
    type: 'SaleDelivered',
    data: { saleId, enterpriseId, grade, weighedAt, corrects, consent, ...ids, ...reversal },
  };
}

export const RecordSaleDelivery = memberSaleCommand({
  type: 'RecordSaleDelivery',
  description:
    'An inspector or a coordinator weighs and grades what a member hands over, with the weighing slip as evidence. Once the member or another person has confirmed it, it counts and the advance is credited. It takes two people.',
  fields: {
    ...saleDeliveryFields,
    corrects: optional(
      idSchema,
      'The earlier delivery that this one replaces, also in its lot. It can be that of another member. A quantity of 0 removes it.',
    ),
  },
  mandate: 'COMMIT',
  // The member can't weigh its own goods. One of these roles does, and the member or another person confirms it.
  binds: true,
  witnesses: ['INSPECTOR', 'COORDINATOR'],
  lookupsOf: ({ deliveries }, association, data) => {
    const wrongDelivery = deliveries.get(data?.['corrects'] as string);
    return wrongDelivery ? { wrongMember: enterpriseStream(association, wrongDelivery.enterpriseId) } : {};
  },
  rules: [
    isContracted,
    takesPart,
    hasRoomForMember,
    isPast('weighedAt'),
    isValidDelivery,
    correctsADelivery,
    fitsTheResult,
    isImpartialCorrection,
    ownerMayAdvance,
  ],
  decide: (command, sale) => {
    const { corrects = '', ...weighing } = command.data;
    const wrongDelivery = sale.deliveries.get(corrects);
    const movesToOtherMember = wrongDelivery !== undefined && wrongDelivery.enterpriseId !== weighing.enterpriseId;
    if (!movesToOtherMember) return accept(deliveredEvent(sale, command, command.data));
    return accept(
      deliveredEvent(sale, command, { ...weighing, movedFrom: corrects }),
      removedEvent(corrects, wrongDelivery, weighing),
    );
  },
});

const allHaveDelivered: SaleRule = (sale) => {
  const lacksOnlyLastSheet = sale.ended && awaitsWeights(sale);
  return findShortMembers(sale).length > 0 && !lacksOnlyLastSheet ? refusal('DELIVERIES_MISSING') : undefined;
};

export const CloseSaleDeliveries = saleCommand({
  type: 'CloseSaleDeliveries',
  description:
    'A coordinator ends the time for deliveries before its last day, so that the sale can be completed. One person is enough: every member has delivered or is excused, and a later delivery still counts.',
  allowed: [requiresRole('COORDINATOR')],
  rules: [isContracted, allHaveDelivered],
  decide: ({ data }, sale) => {
    const events: JointSaleEvent[] = [];
    // One person can't state that a member's goods are missing, so nobody is listed.
    if (awaitsWeights(sale)) events.push({ type: 'SaleWeighingClosed', data: { ...data, enterpriseIds: [] } });
    if (!sale.ended) events.push({ type: 'SaleHandOverEnded', data });
    return accept(...events);
  },
});
