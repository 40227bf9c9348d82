// Records the goods that members hand over, as they were weighed and graded, and credits an advance for them. The same
// command corrects a wrong delivery, or removes it with a quantity of 0.
import {
  accept,
  Decimal,
  ifSet,
  money,
  newId,
  optional,
  partId,
  negateMoney,
  subtractMoney,
  type Command,
  type StreamState,
  type EnterpriseId,
  type Quantity,
} from '@jointly/kernel';
import {
  enterpriseRefusal,
  requiresMembership,
  requiresOffice,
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
import { requireContract, type Delivery, type Sale } from '../state';
import { memberSaleCommand, saleCommand } from './sale-command';

interface Weighed {
  readonly enterpriseId: EnterpriseId;
  readonly grade: string;
  readonly quantity: Quantity;
  readonly corrects?: string;
}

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

/** The corrected delivery must exist. A correction can move it to another member, but a removal must name its own. */
const correctsADelivery: SaleRule<Weighed> = ({ deliveries }, { data }) => {
  if (data.corrects === undefined) return undefined;
  const wrong = deliveries.get(data.corrects);
  const isFound = wrong && (wrong.enterpriseId === data.enterpriseId || data.quantity.value !== '0');
  return isFound ? undefined : noSuch('delivery', 'corrects');
};

/**
 * Once the buyer has judged a lot, a correction must keep its grade, and at least the quantity that the buyer accepted.
 */
const fitsTheResult: SaleRule<Weighed> = (sale, { data }) => {
  const sent = data.corrects ? findLotWithDelivery(sale, data.corrects) : undefined;
  if (!sent) return undefined;
  const { lotId, lot } = sent;
  if (!lot.result) return undefined;
  const corrected = lotsAfterCorrection(sale, { ...data, deliveryId: 'corrected' }).get(lotId);
  if (!corrected || data.grade !== lot.grade) return refusal('LOT_JUDGED', { field: 'corrects' });
  const { accepted } = lot.result;
  return sumGradedQuantities(corrected.deliveries).lt(accepted.value)
    ? refusal('BELOW_ACCEPTED', { accepted })
    : undefined;
};

/** The member of the corrected delivery. It is looked up only when the correction is recorded. */
type WrongMemberLookups = { readonly wrongMember?: StreamState<EnterpriseState> };

/** Whether a correction moves a delivery to this member, or raises its part of what the buyer pays for a lot. */
function takesFromOthers(sale: Sale, { corrects = '', enterpriseId, quantity }: Weighed): boolean {
  const wrong = sale.deliveries.get(corrects);
  if (!wrong) return false;
  const isJudged = findLotWithDelivery(sale, corrects)?.lot.result !== undefined;
  return wrong.enterpriseId !== enterpriseId || (isJudged && new Decimal(quantity.value).gt(wrong.quantity.value));
}

/** The member that gains can't confirm what others lose, and the member that loses a delivery can't record that. */
const isImpartialCorrection: SaleRule<Weighed & OnBehalf, MemberLookups> = (sale, command, known) => {
  if (!takesFromOthers(sale, command.data)) return undefined;
  if (command.data.confirmed) {
    const refused = requiresOffice(command, sale, known) ?? notInOwnMatter(sale, command, known);
    return refused ? refusal('OFFICER_NEEDED') : undefined;
  }
  const { wrongMember } = known as WrongMemberLookups;
  return wrongMember && everMandated(wrongMember.state, command.actor) ? refusal('OWN_MATTER') : undefined;
};

const ownerMayAdvance: SaleRule<Weighed, MemberLookups> = (sale, { data }, known) => {
  if (!ownerRisksAdvances(sale)) return undefined;
  const replaced = sale.deliveries.get(data.corrects ?? '')?.advance.minor ?? 0;
  return saleSpendingRefusal(sale, advanceFor(sale, data).minor - replaced, known);
};

type Weighing = Omit<SaleData<'SaleDelivered'>, 'deliveryId' | 'amount' | 'creditId'>;

/**
 * Builds the event of a delivery. For a correction, its amount is only the change of the advance.
 * @param part makes the ids distinct if one command records several deliveries
 */
export function deliveredEvent(sale: Sale, { id }: Pick<Command, 'id'>, weighing: Weighing, part = ''): JointSaleEvent {
  const wrong = sale.deliveries.get(weighing.corrects ?? '');
  const earlierAdvance = wrong?.advance ?? money(0, sale.currency);
  const amount = subtractMoney(advanceFor(sale, weighing), earlierAdvance);
  const undone = amount.minor < 0 && ifSet({ undoes: wrong?.creditId });
  const credited = { amount, creditId: newId('credit', id, part), ...undone };
  // A corrected weight keeps the plots, unless the correction names others.
  const origin = wrong?.plots && { plots: [...wrong.plots] };
  return {
    type: 'SaleDelivered',
    data: { ...origin, ...weighing, deliveryId: newId('delivery', id, part), ...credited },
  };
}

/** Takes a delivery and its advance away from the member for which it was recorded by mistake. */
export function removedEvent(corrects: string, wrong: Delivery, { saleId, consent }: Weighing): JointSaleEvent {
  const { enterpriseId, grade, weighedAt, advance, creditId: undoes } = wrong;
  const ids = { deliveryId: partId('delivery', corrects, 'removal'), creditId: partId('credit', corrects, 'removal') };
  const reversal = { quantity: { ...wrong.quantity, value: '0' }, amount: negateMoney(advance), ...ifSet({ undoes }) };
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
    const wrong = deliveries.get(data?.['corrects'] as string);
    return wrong ? { wrongMember: enterpriseStream(association, wrong.enterpriseId) } : {};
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
    const wrong = sale.deliveries.get(corrects);
    if (!wrong || wrong.enterpriseId === weighing.enterpriseId)
      return accept(deliveredEvent(sale, command, command.data));
    return accept(
      deliveredEvent(sale, command, { ...weighing, movedFrom: corrects }),
      removedEvent(corrects, wrong, weighing),
    );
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
