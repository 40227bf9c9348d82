import { Field, InputType, ObjectType } from '@nestjs/graphql';
import { DecimalText } from './scalars';

@ObjectType('Money', { description: 'An exact amount. Never a floating-point number.' })
export class MoneyObject {
  @Field(() => DecimalText, {
    description: 'In major units, with the decimals of the currency: "1250.50", "1250" for XOF.',
  })
  amount!: string;

  @Field(() => String, { description: 'ISO 4217: ETB, XOF, TND.' })
  currency!: string;
}

@InputType({ description: 'An exact amount.' })
export class MoneyInput {
  @Field(() => DecimalText, {
    description: 'In major units, as text: "1250.50". No more decimals than the currency has.',
  })
  amount!: string;

  @Field(() => String, { description: 'ISO 4217: ETB, XOF, TND.' })
  currency!: string;
}
