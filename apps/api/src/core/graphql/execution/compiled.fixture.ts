// A small API with every kind of value, and with fields that fail in every way.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Args, Field, ID, InputType, Int, Mutation, ObjectType, Query, ResolveField, Resolver } from '@nestjs/graphql';
import { Fault } from '../../http/fault';
import { enumType } from '../types/enums';
import { DateTime, DecimalText } from '../types/scalars';

const Grade = enumType('Grade', 'How good the seed is.', { FINE: 'Fine.', POOR: 'Poor.' });

@InputType()
class Order {
  @Field(() => Int) size?: number;
  @Field(() => Int, { nullable: true, defaultValue: 14 }) days?: number;
  @Field(() => DateTime, { nullable: true }) since?: string;
  @Field(() => [Grade], { nullable: true }) grades?: string[];
  @Field(() => String, { nullable: true }) note?: string;
}

@ObjectType()
class Sack {
  @Field(() => ID, { nullable: true }) id: unknown;
  @Field(() => String, { nullable: true }) text: unknown;
  @Field(() => Int, { nullable: true }) count: unknown;
  @Field(() => Boolean, { nullable: true }) isFull: unknown;
  @Field(() => Grade, { nullable: true }) grade: unknown;
  @Field(() => DecimalText, { nullable: true }) weight: unknown;
  @Field(() => DateTime, { nullable: true }) filledAt: unknown;
  @Field(() => [String], { nullable: true }) marks: unknown;
  @Field(() => String) label: unknown;
}

export const valueFields = ['id', 'text', 'count', 'isFull', 'grade', 'weight', 'filledAt', 'marks', 'label'];

/** What a resolver may return for a field, rightly or not. */
export const values = ['FINE', '3', '', 3, 0, 2.5, 2 ** 31, NaN, true, false, null, undefined, {}, [3, 'A'], [null]];

const fillSack = (value: unknown): object => Object.fromEntries(valueFields.map((name) => [name, value]));

@Resolver(() => Sack)
export class SackResolver {
  /** How often the mutation was carried out. */
  fillings = 0;

  @Query(() => String)
  echo(@Args('order') order: Order): string {
    return JSON.stringify(order);
  }

  @Query(() => Sack, { nullable: true })
  sack(@Args('value', { type: () => Int, defaultValue: 0 }) index: number): object {
    return fillSack(values[index]);
  }

  @Mutation(() => Sack, { nullable: true })
  fill(): object {
    this.fillings++;
    return fillSack('FINE');
  }

  @ResolveField(() => Sack, { nullable: true })
  async next(): Promise<object> {
    await nextTurn();
    return fillSack(3);
  }

  @ResolveField(() => [Sack])
  others(): object[] {
    // In the other order, graphql would leave a rejection unhandled (see abandoned-rows.ts), which fails a test.
    return [null, 'FINE'].map(fillSack);
  }

  @ResolveField(() => String, { nullable: true })
  price(): never {
    throw new Fault('FORBIDDEN', 'You may not see the price.', 403);
  }

  @ResolveField(() => String)
  async owner(): Promise<never> {
    await nextTurn();
    throw new Fault('NOT_FOUND', 'The owner is unknown.', 404);
  }
}
