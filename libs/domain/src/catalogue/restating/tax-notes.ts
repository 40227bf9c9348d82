// These commands replace a sale's terms or the seller's details. If they leave out the invoices' note on tax, as older
// programs do, the earlier note stays.
import { SetSellerDetails } from '../../invoices/billing-details';
import { CorrectSaleTerms } from '../../kinds/joint-sale';
import { ifExisting, keeps } from './keeping';

export const ofTaxNotes = [
  keeps(CorrectSaleTerms, { fields: ['taxNote'], findEarlier: (sale) => ifExisting(sale)?.terms }),
  keeps(SetSellerDetails, { fields: ['taxNote'], findEarlier: (details) => details }),
];
