// A coordinator can open a purchase with a supplier's price that is already known. While the form is still being filled
// in, this file calculates the deal that members will see. It decides the command in memory, with stand-ins for the
// fields that don't affect the price, and records nothing.
import type { Static } from '@sinclair/typebox';
import { pick } from 'es-toolkit';
import { daysAfter, named, type Command } from '@jointly/kernel';
import { getRules, type AssociationLookups } from '../../../authority';
import { objectSchema } from '../../../framework/schemas';
import { priceOffer, type Deal } from '../rules/deal';
import { findOutputTax } from '../rules/tax';
import { withEvents } from '../state/evolve';
import { draftId, isValidStatement } from './checks';
import { statementFields, toStatedOffer, type Statement } from './statement';
import { termsEvents } from './stating';

export const knownPriceFiguresSchema = named(
  'KnownPriceFigures',
  'The fields of `buyAtKnownPrice` from which the price for members follows.',
  objectSchema(
    pick(statementFields, ['item', 'tiers', 'charges', 'taxRate', 'freightTaxRate', 'priceAlone', 'minimumQuantity']),
  ),
);
type Figures = Static<typeof knownPriceFiguresSchema>;

/**
 * Returns null for figures that `BuyAtKnownPrice` would refuse. `priceAlone`, which is what a member would pay by
 * itself, is taken as proven.
 */
export function previewDeal(draft: Command<Figures>, known: AssociationLookups): Deal | null {
  const { data: figures, now } = draft;
  const standIns = { clusterId: '', supplierId: '', evidence: { uri: '', sha256: '' } };
  const limits = { maximumQuantity: figures.minimumQuantity, commitmentsCloseAt: daysAfter(now, 1) };
  const command: Command<Statement> = { ...draft, id: draftId, data: { ...figures, ...standIns, ...limits } };
  const absent = { status: 'ABSENT' } as const;
  const statementRefusal = isValidStatement(command, absent, known);
  if (statementRefusal) return null;
  const purchase = withEvents(absent, termsEvents(command, absent, known), command);
  const schedule = figures.priceAlone && [{ from: '0', unitPrice: figures.priceAlone }];
  const salesTax = findOutputTax(purchase, getRules(known.association)) ?? null;
  return priceOffer(purchase, { offer: toStatedOffer(command.data), schedule }, salesTax);
}
