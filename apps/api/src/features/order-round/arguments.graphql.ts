// The arguments of queries on price lists and order rounds.
import { ArgsType, Field, ID } from '@nestjs/graphql';
import { ArrayMaxSize, ArrayMinSize, IsOptional, Matches } from 'class-validator';
import { basketLineSchema } from '@jointly/domain';
import { roundPhaseSchema } from '@jointly/read-models';
import { enumOf, IdField, TextField } from '../../core/graphql/fields';
import { inputPartOf } from '../../core/graphql/input';
import { PageArgs } from '../../core/queries/arguments.graphql';
import { basketStatusSchema, type BasketStatus } from './basket.shapes';
import { changeKindSchema, type ChangeKind } from './comparison.queries';

const BasketLineInput = inputPartOf(basketLineSchema, 'lines');
const AreIds = () => Matches(/^[A-Za-z0-9_-]{1,80}$/, { each: true, message: 'must be ids as this API gave them' });
const AtMost = (most: number) => ArrayMaxSize(most, { message: `must have ${most} entries at most` });

@ArgsType()
export class ArticlesArgs extends PageArgs {
  @TextField('Only those with all these words in their code, name or section, whatever the case and the accents.')
  search?: string | null;

  @TextField('Only those of this section.')
  section?: string | null;
}

@ArgsType()
export class PriceListsArgs extends PageArgs {
  @IdField('Only those of this supplier.', { optional: true })
  supplierId?: string | null;
}

@ArgsType()
export class ChangesArgs extends PageArgs {
  @Field(() => enumOf(changeKindSchema), { nullable: true, description: 'Only changes of this kind.' })
  kind?: ChangeKind | null;
}

@ArgsType()
export class ComparisonArgs {
  @Field(() => [ID], { description: 'The lists, 5 at most.' })
  @ArrayMinSize(1, { message: 'must name a list' })
  @AtMost(5)
  @AreIds()
  priceListIds!: string[];

  @Field(() => [BasketLineInput], { nullable: true, description: 'The quantities to price, 200 at most.' })
  @IsOptional()
  @AtMost(200)
  lines?: object[] | null;

  @IdField('In place of `lines`: the round whose order is priced.', { optional: true })
  roundId?: string | null;
}

@ArgsType()
export class RoundsArgs extends PageArgs {
  @IdField('Only those of this supply agreement.', { optional: true })
  agreementId?: string | null;

  @Field(() => [enumOf(roundPhaseSchema)], { nullable: true, description: 'Only those in one of these phases.' })
  phases?: string[] | null;
}

@ArgsType()
export class MemberArgs {
  @IdField('The member. Absent for the one that the viewer acts for.', { optional: true })
  enterpriseId?: string | null;
}

@ArgsType()
export class BasketsArgs extends PageArgs {
  @Field(() => enumOf(basketStatusSchema), {
    nullable: true,
    description:
      'Only those with this status. NO_ANSWER lists the members of the round’s cluster that have not answered.',
  })
  status?: BasketStatus | null;

  @Field(() => Boolean, { nullable: true, description: 'Only those for which a hand-out was recorded.' })
  withHandOut?: boolean | null;
}

@ArgsType()
export class LinesArgs {
  @Field(() => [BasketLineInput], { description: 'The lines, 200 at most.' })
  @AtMost(200)
  lines!: object[];
}

@ArgsType()
export class OrderArgs {
  @Field(() => [ID], {
    nullable: true,
    description: 'Before the order: as if the baskets of these members were left out.',
  })
  @IsOptional()
  @AtMost(300)
  @AreIds()
  without?: string[] | null;
}
