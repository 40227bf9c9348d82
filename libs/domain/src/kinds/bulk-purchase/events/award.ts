// Events about baselines, offers and the award of a purchase.
import { defineEvent, moneySchema, optional, personal, quantitySchema, described } from '@jointly/kernel';
import { evidenceAbout } from '../../../parts/evidence';
import { exchangeSchema } from '../../../parts/exchange';
import {
  countSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  nameSchema,
  nonEmptyListSchema,
  personIdSchema,
  positiveIntegerSchema,
  reasonSchema,
  optionalFlag,
} from '../../../framework/schemas';
import { baselineBasisSchema } from '../../../joint-action/baseline';
import { paymentTimeSchema, scheduleSchema } from '../../../parts/tiers';
import { memberPriceSchema, offerChargeSchema, termsVersionSchema } from './schemas';

/** The fields of a baseline, in the command, the event and the purchase. */
export const baselineFields = {
  basis: described(baselineBasisSchema, 'The kind of price.'),
  schedule: optional(scheduleSchema, 'The price list without tax, if the basis is a price list.'),
  source: described(nameSchema, 'Who quoted it, or where it is published.'),
  quotedAt: described(instantSchema, 'When it was quoted or paid.'),
};

export const BaselineDeclared = defineEvent(
  'BaselineDeclared',
  'A coordinator or a cluster development agent declared what members would pay alone, with source and evidence: one price list, or one price for each member.',
  {
    purchaseId: idSchema,
    baselineId: idSchema,
    ...baselineFields,
    memberPrices: optional(nonEmptyListSchema(memberPriceSchema, 1000)),
    corrects: optional(idSchema, 'The verified baseline that it replaces once it is verified itself.'),
    isAfterOffer: optionalFlag('Set for a correction that was declared when an offer was known already.'),
    isWithOffer: optionalFlag('Set if it was stated together with a known price. It is approved with the award.'),
    declaredBy: optional(personIdSchema, 'Who stated it with a known price.'),
    evidence: evidenceAbout('purchaseId'),
  },
);

export const BaselineVerified = defineEvent(
  'BaselineVerified',
  'A verifier who did not declare the baseline confirmed that the evidence supports it. This fixed the baseline, and offers can be recorded.',
  {
    purchaseId: idSchema,
    baselineId: idSchema,
    basis: baselineBasisSchema,
    corrects: optional(idSchema, 'The baseline that it replaces. Members’ savings are measured against the new one.'),
  },
);

export const BaselineRejected = defineEvent(
  'BaselineRejected',
  'A verifier rejected a baseline that the evidence does not support, or withdrew its verification before any offer was recorded. A correction also ends a baseline that still waited.',
  { purchaseId: idSchema, baselineId: idSchema, reason: personal(reasonSchema, 'purchaseId') },
);

/** The fields of a supplier's offer, in the command, the event and the purchase. */
export const offerFields = {
  supplierId: described(idSchema, 'The supplier, as the register lists it.'),
  tiers: described(scheduleSchema, 'The price per unit at each quantity.'),
  charges: described(listSchema(offerChargeSchema, 20), 'Charges for the whole order, on top of the price list.'),
  minimumOrder: optional(quantitySchema, 'The smallest quantity that the supplier delivers.'),
  expiresAt: described(instantSchema, 'Until when its prices are binding.'),
  deliveryDays: optional(integerBetween(1, 365), 'The number of days from the order to the delivery.'),
  pack: optional(quantitySchema, 'The quantity in one pack, such as a bag.'),
  payment: optional(paymentTimeSchema, 'When the money is due.'),
  exchange: optional(exchangeSchema, 'The rate, if the offer is in another currency than the purchase.'),
};

/** When a sealed bid came in, in the event and the purchase. */
export const bidTimes = {
  receivedAt: optional(
    instantSchema,
    'When the supplier sent it as a sealed bid, or when its envelope was opened. Absent for other offers.',
  ),
  lateAt: optional(instantSchema, 'When the supplier tried to change it after the deadline, which had no effect.'),
};

const recordedOffer = {
  purchaseId: idSchema,
  offerId: idSchema,
  ...offerFields,
  ...bidTimes,
  evidence: evidenceAbout('supplierId'),
  /** The signed offer, if the supplier attached one to a sealed bid. */
  paper: optional(evidenceAbout('supplierId')),
  /** The version of the terms at that time. When the terms change, the offer becomes invalid. */
  termsVersion: termsVersionSchema,
};

export const OfferRecorded = defineEvent(
  'OfferRecorded',
  'A supplier’s offer for the pooled quantity was recorded, with its price tiers, charges and expiry date.',
  { ...recordedOffer, corrects: optional(idSchema, 'The offer that it replaces. An award of that offer ends.') },
);

export const PaperBidEntered = defineEvent(
  'PaperBidEntered',
  'After the deadline for sealed bids, an officer entered what a bid on paper says. It is an offer once another person has confirmed it.',
  { ...recordedOffer, corrects: optional(idSchema, 'The bid on paper that it replaces once it is confirmed.') },
);

const offerIds = { purchaseId: idSchema, offerId: idSchema, supplierId: idSchema };
const offerWithReason = { ...offerIds, reason: personal(reasonSchema, 'supplierId') };

export const PaperBidConfirmed = defineEvent(
  'PaperBidConfirmed',
  'Another person confirmed what a bid on paper says.',
  { ...offerIds, corrects: optional(idSchema, 'The bid that it replaces. An award of that bid ends.') },
);

export const PaperBidRejected = defineEvent(
  'PaperBidRejected',
  'Another person found that the paper says something else. The bid can be entered again.',
  offerWithReason,
);

export const OfferExpired = defineEvent('OfferExpired', 'An offer expired before it was awarded.', {
  purchaseId: idSchema,
  offerId: idSchema,
});

export const AwardProposed = defineEvent(
  'AwardProposed',
  'A coordinator proposed which offer to award, with a reason. The award takes effect once it is approved.',
  {
    ...offerWithReason,
    /** The price with all costs, for the quantity that members demanded. */
    estimatedValue: moneySchema,
    /** If one approval is enough: the largest amount that may be bought under this award. */
    limit: optional(moneySchema),
    approvalsNeeded: positiveIntegerSchema,
    proposedBy: optional(personIdSchema, 'Who proposed it, since another person’s approval may have recorded this.'),
    evidence: optional(evidenceAbout('supplierId'), 'At a known price: the offer.'),
    comparisonEvidence: optional(evidenceAbout('purchaseId'), 'At a known price: the paper with the price alone.'),
  },
);

export const AwardApproved = defineEvent(
  'AwardApproved',
  'A person other than the proposer approved the award. After the last approval, members can commit.',
  { purchaseId: idSchema, offerId: idSchema, approvalsOutstanding: countSchema },
);

export const AwardRejected = defineEvent(
  'AwardRejected',
  'A person other than the proposer rejected the award. Another one can be proposed.',
  offerWithReason,
);

export const AwardWithdrawn = defineEvent(
  'AwardWithdrawn',
  'The supplier with the approved award will not deliver as offered. Its offer is no longer valid, and the next best one is proposed if there is one. Members’ commitments stay.',
  offerWithReason,
);

const conflict = { purchaseId: idSchema, personId: personIdSchema, reason: personal(reasonSchema, 'personId') };

export const ConflictOfInterestStated = defineEvent(
  'ConflictOfInterestStated',
  'An officer stated a personal interest in a supplier. From then on, this person has no part in the choice of the offer.',
  conflict,
);

export const ConflictOfInterestEnded = defineEvent(
  'ConflictOfInterestEnded',
  'Another officer found that a stated interest does not exist, or not any more.',
  conflict,
);
