// The part of `OpenJointSale` that names the buyer, its prices and the traders' prices.
import { Type, type Static } from '@sinclair/typebox';
import {
  described,
  firstRefusal,
  ifSet,
  inputRefusal,
  lookUpFurther,
  named,
  optional,
  type Command,
  type Instant,
  type Refusal,
} from '@jointly/kernel';
import { coordinatorsOnly, supplierIsActive, type AssociationLookups, type SupplierLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { objectSchema } from '../../framework/schemas';
import { supplierStream } from '../../framework/streams';
import { hasProofOfSaving } from '../../joint-action/proof-of-saving';
import { evidenceSchema } from '../../parts/evidence';
import { gatePriceFields, promisesDueAt, saleOfferFields, type JointSaleEvent, type SaleTerms } from './events';
import { refusal } from './refusals';
import { pricesRefusal } from './rules';

export const knownBuyerSchema = named(
  'KnownBuyer',
  'The buyer of a sale with its prices, and the traders’ prices that they are compared with.',
  objectSchema({
    ...saleOfferFields,
    evidence: described(evidenceSchema, 'The buyer’s offer.'),
    promisesDueAt,
    gatePrices: gatePriceFields.prices,
    comparedAt: described(gatePriceFields.notedAt, 'The date of the traders’ prices.'),
    comparisonEvidence: optional(evidenceSchema, 'The paper with the traders’ prices. Without it, the gain is soft.'),
    hasSeveralLots: optional(Type.Boolean(), 'Set if the goods go to the buyer in several shipments.'),
  }),
);
type KnownBuyer = Static<typeof knownBuyerSchema>;
type Opening = Command<{ readonly terms: SaleTerms; readonly knownBuyer?: KnownBuyer }>;

/** Promises must end in the future, and leave time to approve the contract and to deliver. */
export function promisesDueRefusal(dueAt: Instant, deliveryDueAt: Instant | undefined, now: Instant) {
  if (dueAt <= now) return refusal('DEADLINE_PASSED', { field: 'promisesDueAt' });
  return deliveryDueAt && deliveryDueAt <= dueAt ? refusal('PROMISES_END_TOO_LATE') : undefined;
}

function buyerRefusal(command: Opening, { buyerId }: KnownBuyer, known: AssociationLookups): Refusal | undefined {
  const lookups = lookUpFurther(known, { supplier: supplierStream(command.association, buyerId) });
  const supplierRefusal = supplierIsActive(command, undefined, lookups as SupplierLookups);
  return supplierRefusal && { ...supplierRefusal, field: 'buyerId' };
}

function figuresRefusal({ data, now }: Opening, buyer: KnownBuyer, { association }: AssociationLookups) {
  const sale = { terms: data.terms, currency: requireExisting(association.state).currency };
  if (buyer.prices.length === 0) return inputRefusal('prices', 'must have the price of at least one grade');
  if (buyer.comparedAt > now) return refusal('OCCURRED_IN_THE_FUTURE', { field: 'comparedAt' });
  return (
    pricesRefusal(sale, buyer, { field: 'prices' }) ??
    pricesRefusal(sale, { prices: buyer.gatePrices }, { field: 'gatePrices', needsEveryGrade: true }) ??
    promisesDueRefusal(buyer.promisesDueAt, buyer.deliveryDueAt, now)
  );
}

/** The sender becomes the proposer of the contract, and so has to be a coordinator. */
export function isValidKnownBuyer(command: Opening, state: unknown, known: AssociationLookups): Refusal | undefined {
  const { knownBuyer } = command.data;
  if (!knownBuyer) return undefined;
  const roleRefusal = firstRefusal(coordinatorsOnly, command, state, known);
  if (roleRefusal) return roleRefusal;
  const invalid = buyerRefusal(command, knownBuyer, known) ?? figuresRefusal(command, knownBuyer, known);
  return invalid && { ...invalid, field: `knownBuyer.${invalid.field}` };
}

/** The events that follow the opening: the traders' prices, and the offer, which holds until the goods are due. */
export function statePrices(
  saleId: string,
  buyer: KnownBuyer,
  now: Instant,
  known: AssociationLookups,
): JointSaleEvent[] {
  const { currency, timeZone } = requireExisting(known.association.state);
  const { buyerId, prices, exchange, deliveryDueAt, evidence } = buyer;
  const proofMark = !hasProofOfSaving({ ...buyer, happenedAt: now }, timeZone) && { lacksProof: true as const };
  const stated = {
    prices: buyer.gatePrices,
    notedAt: buyer.comparedAt,
    ...ifSet({ evidence: buyer.comparisonEvidence }),
  };
  const rate = exchange && prices[0]?.unitPrice.currency !== currency && { exchange };
  const offer = { buyerId, prices, ...rate, deliveryDueAt, expiresAt: deliveryDueAt, evidence };
  return [
    { type: 'GatePricesStated', data: { saleId, ...stated, ...proofMark } },
    { type: 'SaleOfferRecorded', data: { saleId, ...offer } },
  ];
}
