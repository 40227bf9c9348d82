// The query `knownPriceDeal` calculates the price that members would be offered in a bulk purchase, and what they would
// pay alone. The form that opens a purchase shows this while a coordinator is still typing. The "price
// alone" is what a member would pay by itself.
import { Value } from '@sinclair/typebox/value';
import {
  associationStream,
  BuyAtKnownPrice,
  dealShape,
  knownPriceFiguresSchema,
  previewDeal,
  type AssociationState,
} from '@jointly/domain';
import { Arg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { domainData, nestedInputType } from '../../core/graphql/types/input';
import { draftCommand } from '../../core/queries/refusal';

class KnownPriceDealArgs {
  @Arg(nestedInputType(knownPriceFiguresSchema, 'figures'), 'The goods, their prices and the least quantity.')
  figures!: object;
}

export const knownPriceDeal = defineField('Query', 'knownPriceDeal', {
  description:
    'The `deal` of a purchase that the association would open with these figures, if the price alone is proven. It saves nothing. Null if `buyAtKnownPrice` would refuse the figures.',
  type: dealShape,
  nullable: true,
  args: KnownPriceDealArgs,
  cost: 20,
  waitsFor: [],
  async answer(viewer, args, { association, load, clock }) {
    const figures: unknown = domainData(knownPriceFiguresSchema, args.figures);
    if (!Value.Check(knownPriceFiguresSchema, figures)) return null;
    const draft = { ...draftCommand(BuyAtKnownPrice, figures, viewer, clock.now()), data: figures };
    return previewDeal(draft, { association: await load<AssociationState>(associationStream(association)) });
  },
});
