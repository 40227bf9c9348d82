// What corrected prices of a contract would change. It is calculated from the sale's present state.
import { ArrayMaxSize, Matches } from 'class-validator';
import { previewCorrectedContract } from '@jointly/domain';
import { described, moneySchema, nullable } from '@jointly/kernel';
import { defineDocument, jointSales, jointSaleShape } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { loadSale } from './sale.fields';

const message = 'must be a decimal, such as "12.50"';

class PricesArgs {
  @Arg([String], 'The right price of each grade in major units, in the order of the terms. "" for a grade without one.')
  @ArrayMaxSize(20)
  @Matches(/^(\d{1,9}(\.\d{1,6})?)?$/, { each: true, message })
  prices!: string[];

  @OptionalArg(String, 'The right rate of a contract in another currency. Absent to keep it.')
  @Matches(/^\d{1,9}(\.\d{1,6})?$/, { message })
  rate?: string | null;
}

const totalShape = defineDocument('CorrectedTotal', 'A total that a correction would change.', {
  before: described(moneySchema, 'As it is now.'),
  after: described(moneySchema, 'As it would be.'),
});

const previewShape = defineDocument('ContractCorrection', 'What corrected prices of a sale’s contract would change.', {
  billed: nullable(totalShape, 'What the buyer is charged for all lots. Null if no lot would change.'),
  advances: nullable(totalShape, 'The advances that would be calculated again. Null if there are none.'),
});

export const contractCorrection = defineField(jointSaleShape, 'contractCorrection', {
  description:
    'What `recordSaleOffer` with `corrects` would change once it is approved. Null without a contract, and for people who may not see all members’ figures.',
  type: previewShape,
  nullable: true,
  args: PricesArgs,
  cost: 300,
  waitsFor: [jointSales],
  async answer({ seesMembers }, { id, prices: amounts, rate }, models) {
    const sale = await loadSale(id, models);
    const { contract, terms } = sale;
    if (!seesMembers || !contract) return null;
    const currency = contract.prices[0]?.unitPrice.currency ?? sale.currency;
    const prices = terms.grades.flatMap((grade, index) => {
      const amount = amounts[index];
      return amount ? [{ grade, unitPrice: { amount, currency } }] : [];
    });
    const exchange = contract.exchange && rate ? { exchange: { ...contract.exchange, rate } } : {};
    const { billed = null, advances = null } = previewCorrectedContract(sale, { ...contract, prices, ...exchange });
    return { billed, advances };
  },
});
