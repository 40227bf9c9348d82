// What a coordinator states about a purchase at a known price, and the terms and the offer that follow from it.
import { pick } from 'es-toolkit';
import { described, ifSet, optional, type Instant, quantityToDecimal } from '@jointly/kernel';
import { pricePerUnit, type UnitPrice, unitPriceSchema } from '../../../framework/price';
import { estimateBill } from '../rules/pricing';
import type { Purchase } from '../state/purchase';
import { bookField } from '../../../framework/lookups';
import {
  actionFields,
  idSchema,
  instantSchema,
  nameSchema,
  type FieldValues,
  suggestionField,
} from '../../../framework/schemas';
import { evidenceSchema } from '../../../parts/evidence';
import { itemSchema } from '../../../parts/item';
import { knownPriceFields, offerFields } from '../events';
import { termsSchema, type Terms } from '../events/schemas';

const termFields = termsSchema.properties;

export const statementFields = {
  purchaseId: optional(idSchema, 'A purchase at a known price that is corrected. Its cluster and its book stay.'),
  clusterId: actionFields.clusterId,
  ...bookField,
  ...suggestionField,
  title: optional(nameSchema, 'The title. Absent for the name of the goods.'),
  item: described(itemSchema, 'What is bought.'),
  supplierId: offerFields.supplierId,
  tiers: described(offerFields.tiers, 'The price without tax. A single price is one tier from "0".'),
  charges: optional(offerFields.charges, 'Charges for the whole order, such as freight.'),
  taxRate: termFields.taxRate,
  freightTaxRate: termFields.freightTaxRate,
  payment: offerFields.payment,
  evidence: described(evidenceSchema, 'The supplier’s offer or price list.'),
  priceAlone: optional(unitPriceSchema, 'What a member pays alone, without tax. Without it, no saving is counted.'),
  comparedAt: optional(instantSchema, 'The date of the price alone.'),
  comparisonEvidence: optional(
    evidenceSchema,
    'A separate paper with the price alone. The saving is hard only with one that is at most 30 days old.',
  ),
  minimumQuantity: termFields.minimumQuantity,
  minimumMembers: optional(termFields.minimumMembers, 'How many members have to order. Absent for one.'),
  ...knownPriceFields,
  commitmentsCloseAt: termFields.commitmentsCloseAt,
  packSize: termFields.packSize,
  prepayment: termFields.prepayment,
};
export type Statement = FieldValues<typeof statementFields>;
export type Figures = Omit<Statement, 'clusterId' | 'evidence'>;

/** All costs are shared by quantity, so that every member pays the same price for a unit. */
const usualTerms = {
  confirmationDays: 14,
  deliveryTolerance: '0.02',
  shortageRule: 'PRO_RATA',
  surplusRule: 'TO_ASSOCIATION',
  buyerOfRecord: 'ASSOCIATION_AS_PRINCIPAL',
  allocation: {
    GOODS: 'UNIFORM_PRICE',
    FREIGHT: 'PROPORTIONAL',
    DUTY: 'PROPORTIONAL',
    INSURANCE: 'PROPORTIONAL',
    FEE: 'PROPORTIONAL',
    OTHER: 'PROPORTIONAL',
  },
} as const;

/** Nobody states a demand, so the demand closes when the purchase opens. */
export function toStatedTerms(statement: Figures, openedAt: Instant): Terms {
  const { minimumQuantity, minimumMembers = 1, commitmentsCloseAt } = statement;
  const deadlines = { demandClosesAt: openedAt, commitmentsCloseAt };
  const optionalTerms = ifSet(pick(statement, ['packSize', 'prepayment', 'taxRate', 'freightTaxRate']));
  return { ...usualTerms, minimumQuantity, minimumMembers, ...deadlines, ...optionalTerms };
}

/** The offer can be approved only while members could still order. */
export const toStatedOffer = ({ supplierId, tiers, charges = [], payment, commitmentsCloseAt }: Figures) => ({
  supplierId,
  tiers,
  charges,
  expiresAt: commitmentsCloseAt,
  ...ifSet({ payment }),
});

/** What a unit costs a member if only the smallest quantity is ordered. */
export function priceSmallestOrder(figures: Figures, purchase: Purchase): UnitPrice {
  const quantity = quantityToDecimal(figures.minimumQuantity);
  const stated = { ...purchase, terms: toStatedTerms(figures, purchase.openedAt) };
  const { landed } = estimateBill(toStatedOffer(figures), stated, { quantity, members: 1 }, quantity);
  return pricePerUnit(landed, quantity, purchase.currency);
}
