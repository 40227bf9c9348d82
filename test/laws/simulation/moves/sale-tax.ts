// The tax that a sale adds to the buyer's prices.
import * as domain from '@jointly/domain';
import { testAssociation } from '@jointly/domain/testing';
import type { Play } from '../play';
import { saleOf } from './sale-state';

/** The association's rate, which the pages preset. */
export const findSalesTax = ({ world }: Play) =>
  world.state<domain.ActiveAssociation>(domain.associationStream(testAssociation)).rules.salesTax;

export function correctTaxRate(play: Play, saleId: string): void {
  const { terms, item } = saleOf(play, saleId);
  const grades = terms.grades.map((name) => ({ name, formerName: name }));
  const taxRate = play.dice.pick(['0.075', '0.21', '0']);
  play.officer(domain.CorrectSaleTerms, { saleId, ...terms, unitDecimals: item.unitDecimals, grades, taxRate });
}
