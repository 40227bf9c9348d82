import { Field, InputType, ObjectType } from '@nestjs/graphql';
import { DecimalText } from './scalars';

@ObjectType('UnitPrice', { description: 'Money per unit; may be finer than the currency’s smallest coin.' })
export class UnitPriceObject {
  @Field(() => DecimalText, { description: 'In major units per unit of the item, at most 6 decimals: "84.5".' })
  amount!: string;

  @Field(() => String, { description: 'ISO 4217: ETB, XOF, TND.' })
  currency!: string;
}

@InputType({ description: 'Money per unit.' })
export class UnitPriceInput {
  @Field(() => DecimalText, {
    description: 'In major units per unit of the item, above zero, at most 6 decimals: "84.5".',
  })
  amount!: string;

  @Field(() => String, { description: 'ISO 4217: ETB, XOF, TND.' })
  currency!: string;
}
