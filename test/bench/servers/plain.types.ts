import { Field, ID, InputType, Int, ObjectType } from '@nestjs/graphql';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  IsInt,
  IsISO8601,
  IsOptional,
  IsString,
  Length,
  Matches,
  Min,
  ValidateNested,
} from 'class-validator';

@ObjectType()
export class Quantity {
  @Field() value!: string;
  @Field() unit!: string;
}

const decimal = /^\d{1,12}(\.\d{1,6})?$/;

@InputType()
class QuantityInput {
  @Field() @Matches(decimal) value!: string;
  @Field() @Length(1, 10) unit!: string;
}

@InputType()
export class RegisterDemandInput {
  @Field() @Length(1, 100) idempotencyKey!: string;
  @Field(() => ID) @IsString() purchaseId!: string;
  @Field(() => ID) @IsString() enterpriseId!: string;
  @Field(() => QuantityInput) @ValidateNested() @Type(() => QuantityInput) quantity!: QuantityInput;
  @Field(() => Int) @IsInt() @Min(1) termsVersion!: number;
}

@ObjectType()
class UserError {
  @Field() code!: string;
  @Field() message!: string;
}

@ObjectType()
export class Payload {
  @Field(() => String, { nullable: true }) consistencyToken!: string | null;
  @Field(() => [UserError]) userErrors!: UserError[];
}

@InputType()
export class RequestBookingInput {
  @Field() @Length(1, 100) idempotencyKey!: string;
  @Field(() => ID) @IsString() assetId!: string;
  @Field(() => ID) @IsString() enterpriseId!: string;
  @Field() @IsISO8601({ strict: true }) start!: string;
  @Field() @IsISO8601({ strict: true }) end!: string;
}

@InputType()
class BasketLineInput {
  @Field() @Length(1, 40) article!: string;
  @Field() @Matches(decimal) quantity!: string;
  @Field({ nullable: true }) @IsOptional() @Matches(decimal) most?: string;
}

@InputType()
export class SetBasketInput {
  @Field() @Length(1, 100) idempotencyKey!: string;
  @Field(() => ID) @IsString() roundId!: string;
  @Field(() => ID) @IsString() enterpriseId!: string;
  @Field(() => [BasketLineInput])
  @ArrayMaxSize(200)
  @ValidateNested()
  @Type(() => BasketLineInput)
  lines!: BasketLineInput[];
}

@ObjectType()
class Money {
  @Field() amount!: string;
  @Field() currency!: string;
}

@ObjectType()
export class LandedPrice {
  @Field() total!: Money;
  @Field() unitPrice!: Money;
}

@ObjectType()
export class Quote {
  @Field() quantity!: Quantity;
  @Field() present!: LandedPrice;
  @Field() alone!: LandedPrice;
  @Field() saving!: Money;
}

@ObjectType()
class Item {
  @Field() name!: string;
  @Field() unit!: string;
  @Field(() => Int) unitDecimals!: number;
}

@ObjectType()
class Committed {
  @Field() quantity!: Quantity;
  @Field(() => Int) members!: number;
}

@ObjectType()
export class BulkPurchase {
  @Field(() => ID) id!: string;
  @Field() title!: string;
  @Field() phase!: string;
  @Field() item!: Item;
  @Field() currency!: string;
  @Field(() => Int) termsVersion!: number;
  @Field() demandClosesAt!: string;
  @Field(() => Boolean, { nullable: true }) thresholdMet!: boolean | null;
  @Field(() => Committed, { nullable: true }) committed!: Committed | null;
}

@ObjectType()
class PageInfo {
  @Field() hasNextPage!: boolean;
  @Field(() => String, { nullable: true }) endCursor!: string | null;
}

@ObjectType()
export class BulkPurchases {
  @Field(() => [BulkPurchase]) nodes!: BulkPurchase[];
  @Field() pageInfo!: PageInfo;
}

@ObjectType()
class Enterprise {
  @Field(() => ID) id!: string;
  @Field() name!: string;
}

@ObjectType()
class Demand {
  @Field() quantity!: Quantity;
}

@ObjectType()
class Participant {
  @Field() enterprise!: Enterprise;
  @Field() response!: string;
  @Field(() => Demand, { nullable: true }) demand!: Demand | null;
}

@ObjectType()
export class Participants {
  @Field(() => [Participant]) nodes!: Participant[];
}

@ObjectType()
class Subject {
  @Field(() => ID) id!: string;
}

@ObjectType()
class ToDo {
  @Field() command!: string;
  @Field() dueAt!: string;
  @Field() enterprise!: Enterprise;
  @Field() subject!: Subject;
}

@ObjectType()
export class Me {
  @Field(() => [ToDo]) toDo!: ToDo[];
}
