import { Field, InputType, ObjectType } from '@nestjs/graphql';
import { DecimalText } from './scalars';

@ObjectType('Quantity', { description: 'An exact quantity in a unit.' })
export class QuantityObject {
  @Field(() => DecimalText, { description: 'Decimal text with at most 6 decimals: "1200.5".' })
  value!: string;

  @Field(() => String, { description: 'The unit, as the joint action names it: kg, l, piece.' })
  unit!: string;
}

@InputType({ description: 'An exact quantity in a unit.' })
export class QuantityInput {
  @Field(() => DecimalText, { description: 'Decimal text with at most 6 decimals, not negative: "1200.5".' })
  value!: string;

  @Field(() => String, { description: 'The unit of the joint action: kg, l, piece.' })
  unit!: string;
}
