// The gain of a sale is proven (hard) only if a person who sells nothing has noted or checked the traders' prices.
// Otherwise it is an estimate (soft). In a sale to a known buyer, those prices are chosen with the buyer's prices in
// view. They then always need a second person's check, and a recent paper of their own.
import type { Static } from '@sinclair/typebox';
import { enumSchema, type PersonId } from '@jointly/kernel';
import { isDelegate } from '../../authority/delegates';
import type { Sale } from './state';

export const gainProofSchema = enumSchema('GainProof', 'Whether the gain of a sale is proven, or only an estimate.', {
  PROVEN: 'A person who sells nothing has noted or checked the traders’ prices.',
  UNCHECKED: 'It is an estimate until a person who sells nothing has checked it.',
  LACKS_PAPERS: 'It is an estimate. The traders’ prices have no paper of their own, or were over 30 days old.',
  REJECTED: 'It is an estimate, since the check of its prices ended with a rejection.',
});

/** Whether the sale's own events show that the person acts for a selling member. */
export const isKnownSeller = (sale: Sale, person: PersonId): boolean =>
  isDelegate(sale, person) || (sale.interestedIds?.includes(person) ?? false);

export function judgeGainProof(sale: Sale): Static<typeof gainProofSchema> {
  const { gatePrices, priceCheck, knownBuyer } = sale;
  if (gatePrices.some(({ lacksProof }) => lacksProof)) return 'LACKS_PAPERS';
  if (priceCheck?.isRejected) return 'REJECTED';
  if (priceCheck?.approvedBy && !isKnownSeller(sale, priceCheck.approvedBy)) return 'PROVEN';
  if (knownBuyer || gatePrices.length === 0) return 'UNCHECKED';
  return gatePrices.some(({ notedBy }) => isKnownSeller(sale, notedBy)) ? 'UNCHECKED' : 'PROVEN';
}

export const isGainProven = (sale: Sale): boolean => judgeGainProof(sale) === 'PROVEN';

/** A gain that is calculated from checked prices and confirmed weights needs no verifier. */
export const isGainVerified = (sale: Sale): boolean =>
  sale.knownBuyer ? isGainProven(sale) : sale.shared?.isVerified === true;
