// Members' deliveries are sent to the buyer in lots of one grade. The buyer judges each lot, and owes what it accepts.
import { isEqual } from 'es-toolkit';
import {
  daysAfter,
  defineIdKind,
  named,
  described,
  optional,
  quantitySchema,
  accept,
  quantityToDecimal,
  newId,
  type Command,
  type Quantity,
} from '@jointly/kernel';
import { requiresRole, getRules, type AssociationLookups } from '../../../authority';
import { secondPersonRefusal } from '../../../framework/approval';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { getOrThrow } from '../../../framework/get-or-throw';
import { noSuch } from '../../../framework/refusals';
import { listSchema, objectSchema, idSchema, nameSchema } from '../../../framework/schemas';
import { withSameFigures } from '../../../framework/replacing';
import { moneyRefusal, amountRefusal, inMinor } from '../../../joint-action/amounts';
import { isNoDelegate } from '../../../joint-action/another-person';
import { evidenceSchema, type Evidence } from '../../../parts/evidence';
import { quantityRefusal, largeQuantityRefusal } from '../../../parts/item';
import { calculateLotBill, chargeBuyer, takeBackFromWrongBuyer } from '../bills';
import { lotResultFields, type JointSaleEvent, type LotResult } from '../events';
import { refusal } from '../refusals';
import { isSent, sumGradedQuantities, type SaleRule } from '../rules';
import { requireContract, type Sale } from '../state';
import { mayRecordResults, saleCommand } from './sale-command';

/** The id of the lot that this command sends. */
export const newLotId = defineIdKind('lot');

const lotDeliverySchema = named(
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

/** The deliveries with their latest weights. */
const listLatestWeights = (sale: Sale, { deliveries }: Sending) =>
  deliveries.map(({ deliveryId, quantity }) => ({
    deliveryId,
    quantity: quantity ?? getOrThrow(sale.deliveries, deliveryId).quantity,
  }));

/** The lot to change must exist. Once the buyer has judged it, only its waybill number can change. */
function lotRefusal(sale: Sale, sending: Sending) {
  const lot = sale.lots.get(sending.lotId ?? '');
  if (!lot) return noSuch('lot', 'lotId');
  if (!lot.result) return undefined;
  const areKnown = sending.deliveries.every(({ deliveryId }) => sale.deliveries.has(deliveryId));
  return areKnown && isEqual(listLatestWeights(sale, sending), lot.deliveries) ? undefined : refusal('LOT_JUDGED');
}

const canBeSent: SaleRule<Sending> = (sale, { data }) => {
  const { lotId, deliveries } = data;
  // An empty list of deliveries dissolves a lot, so such a command must name an existing lot.
  const isNewLot = lotId === undefined && deliveries.length > 0;
  const invalidLot = isNewLot ? undefined : lotRefusal(sale, data);
  if (invalidLot) return invalidLot;
  const seenDeliveryIds = new Set<string>();
  // The first delivery sets the grade of the lot.
  let grade: string | undefined;
  return findFirstRefusal(deliveries, ({ deliveryId, quantity }, index) => {
    const field = `deliveries.${index}`;
    const delivery = sale.deliveries.get(deliveryId);
    if (!delivery) return noSuch('delivery', field);
    grade ??= delivery.grade;
    if (delivery.grade !== grade) return refusal('WRONG_GRADES', { grades: grade, field });
    if (seenDeliveryIds.has(deliveryId) || isSent(sale, deliveryId, lotId)) return refusal('IN_A_LOT', { field });
    seenDeliveryIds.add(deliveryId);
    return quantityRefusal(sale, quantity, `${field}.quantity`) ?? largeQuantityRefusal(quantity, `${field}.quantity`);
  });
};

/**
 * Refuses second weights from a person who acts for a selling member, if the terms share the proceeds by those weights.
 * A higher weight for one member is then a loss for the others in the lot.
 */
const isWeighedByOthers: SaleRule<Sending> = (sale, command, known) => {
  if (sale.terms.countedWeight !== 'SECOND') return undefined;
  const hasSecondWeights = command.data.deliveries.some(({ quantity }) => quantity !== undefined);
  return hasSecondWeights ? isNoDelegate(sale, command, known) : undefined;
};

export const SendSaleLot = saleCommand({
  type: 'SendSaleLot',
  description:
    'An inspector or a coordinator sends deliveries of one grade to the buyer as a lot, which keeps their origin traceable, or changes a lot. Once the buyer has judged it, only its waybill number can change. It takes two people.',
  fields: {
    lotId: optional(idSchema, 'The lot to change. Absent for a new one.'),
    reference: described(nameSchema, 'The number of its waybill.'),
    deliveries: described(listSchema(lotDeliverySchema, 500), 'All deliveries in the lot. Empty to dissolve it.'),
  },
  allowed: [requiresRole('INSPECTOR', 'COORDINATOR')],
  rules: [canBeSent, isWeighedByOthers],
  decide: ({ id, data }, sale) => {
    const { saleId, lotId = newLotId(id), reference } = data;
    const isJudged = sale.lots.get(lotId)?.result !== undefined;
    return isJudged
      ? accept({ type: 'SaleWaybillCorrected', data: { saleId, lotId, reference } })
      : accept({ type: 'SaleLotSent', data: { ...data, lotId, deliveries: listLatestWeights(sale, data) } });
  },
});

type Judged = LotResult & { readonly lotId: string };

const isSentByAnother: SaleRule<Judged> = ({ lots, delegates }, { actor, data }) => {
  const lot = lots.get(data.lotId);
  return lot ? secondPersonRefusal(actor, { by: lot.sentBy, delegates }) : noSuch('lot', 'lotId');
};

function calculateBill(sale: Sale, lotResult: Judged) {
  const { grade, correctedContract, contract } = getOrThrow(sale.lots, lotResult.lotId);
  return calculateLotBill(sale, grade, correctedContract ?? contract ?? requireContract(sale), lotResult);
}

export const resultFitsTheLot: SaleRule<Judged> = (sale, { data }) => {
  const { lotId, accepted, deduction } = data;
  const lot = getOrThrow(sale.lots, lotId);
  const { worth, owed } = calculateBill(sale, data);
  const invalidFigure =
    quantityRefusal(sale, accepted, 'accepted', { zero: true }) ?? moneyRefusal(worth, deduction, 'deduction');
  if (invalidFigure) return invalidFigure;
  if (accepted && quantityToDecimal(accepted).gt(sumGradedQuantities(lot.deliveries)))
    return refusal('MORE_THAN_DELIVERED');
  if ((deduction?.minor ?? 0) > worth.minor) return refusal('ABOVE_WORTH');
  return amountRefusal(inMinor(owed, sale.currency), 'exchange');
};

/** Records the buyer's result for a lot, and charges the difference to what the buyer was billed for it. */
export function judgeLot(
  sale: Sale,
  { id, now, data }: Command<Judged & { readonly evidence: Evidence }>,
  chargeId: string,
  { association }: AssociationLookups,
): JointSaleEvent[] {
  const lot = getOrThrow(sale.lots, data.lotId);
  const dueAt = daysAfter(now, getRules(association).paymentDueDays);
  const reversalEvents = takeBackFromWrongBuyer(sale, { id, dueAt }, data.lotId, lot);
  const charge = chargeBuyer(sale, lot, data, { chargeId, dueAt });
  return [...reversalEvents, { type: 'SaleLotJudged', data: { saleId: sale.saleId, ...data, ...charge } }];
}

export const RecordSaleLotResult = saleCommand({
  type: 'RecordSaleLotResult',
  description:
    'A person who did not send the lot records the buyer’s result: accepted, rejected, or accepted with a deduction. The buyer then owes the price. Recording it again replaces the earlier result. It takes two people.',
  fields: {
    lotId: described(idSchema, 'The lot, by the id that it got when it was sent.'),
    ...lotResultFields,
    evidence: described(evidenceSchema, 'The buyer’s document.'),
  },
  allowed: [mayRecordResults],
  rules: [isSentByAnother, resultFitsTheLot],
  replacesWaiting: withSameFigures,
  decide: (command, sale, known) => accept(...judgeLot(sale, command, newId('charge', command.id), known)),
});
