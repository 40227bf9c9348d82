// The arguments of queries on price lists and order rounds.
import { ID } from '@nestjs/graphql';
import { ArrayMaxSize, ArrayMinSize, Matches } from 'class-validator';
import { basketLineSchema } from '@jointly/domain';
import { roundPhaseSchema } from '@jointly/read-models';
import { Arg, OptionalArg, SearchArg } from '../../core/fields/arg-decorators';
import { nestedInputType } from '../../core/graphql/types/input';
import { OnlyBookArg, MemberPageArgs, PageArgs } from '../../core/fields/general.args';
import { basketStatusSchema, type BasketStatus } from './basket-shapes';

const BasketLineInput = nestedInputType(basketLineSchema, 'lines');
const AreIds = () => Matches(/^[A-Za-z0-9_-]{1,80}$/, { each: true, message: 'must be ids as this API gave them' });
const AtMost = (most: number) => ArrayMaxSize(most, { message: `must have ${most} entries at most` });

export class ArticlesArgs extends PageArgs {
  @SearchArg('Only those with all these words in their code, name or section, whatever the case and the accents.')
  search?: string | null;

  @SearchArg('Only those of this section.')
  section?: string | null;

  @OptionalArg([String], 'Only those with one of these codes, 100 at most.')
  @AtMost(100)
  codes?: string[] | null;
}

export class CodeArgs {
  @Arg(String, 'As the supplier writes it, such as "F1".')
  code!: string;
}

export class OfBookPageArgs extends PageArgs {
  @OnlyBookArg()
  book?: string | null;
}

export class PriceListsArgs extends OfBookPageArgs {
  @OptionalArg(ID, 'Only those of this supplier.')
  supplierId?: string | null;
}

export class ComparisonArgs {
  @Arg([ID], 'The lists, 5 at most.')
  @ArrayMinSize(1, { message: 'must name a list' })
  @AtMost(5)
  @AreIds()
  priceListIds!: string[];

  @OptionalArg([BasketLineInput], 'The quantities to price, 200 at most.')
  @AtMost(200)
  lines?: object[] | null;

  @OptionalArg(ID, 'In place of `lines`: the round whose order is priced.')
  roundId?: string | null;
}

/** The arguments of `invoiceDraft`, which fills in a supplier's invoice or credit note beforehand. */
export class DraftArgs {
  @OptionalArg(ID, 'For a credit note: the invoice that it reduces.')
  credits?: string | null;
}

/**
 * The arguments of `billingRefusal`. Some prices and differences must be accepted by a second officer before a round is
 * billed. With `isAccepting`, the billing is checked as if the viewer accepted them in the same command.
 */
export class BillingArgs {
  @OptionalArg(Boolean, 'True to judge it as if the viewer accepted all `figuresToAccept` with it.')
  isAccepting?: boolean | null;
}

export class RoundsArgs extends PageArgs {
  /** No argument of the API: `jointActions` passes its filter on. */
  declare clusterId?: string;

  @OptionalArg(ID, 'Only those of this supply agreement.')
  agreementId?: string | null;

  @OptionalArg([roundPhaseSchema], 'Only those in one of these phases.')
  phases?: string[] | null;
}

export class BasketsArgs extends MemberPageArgs {
  @OptionalArg(
    basketStatusSchema,
    'Only those with this status. NO_ANSWER lists the members of the round’s cluster that have not answered.',
  )
  status?: BasketStatus | null;

  @OptionalArg(Boolean, 'Only those for which a hand-out was recorded.')
  withHandOut?: boolean | null;

  @OptionalArg(ID, 'Only those that are collected at this one of the round’s `places`.')
  placeId?: string | null;

  @OptionalArg(Boolean, 'Only those whose member has not chosen a place.')
  withoutPlace?: boolean | null;

  @OptionalArg(Boolean, 'Lists them place by place, and last those without a place. `orderBy` overrides it.')
  byPlace?: boolean | null;
}

export class LinesArgs {
  @Arg([BasketLineInput], 'The lines, 200 at most.')
  @AtMost(200)
  lines!: object[];
}

/** The arguments of a round's `order`. They preview how the order would change before it is placed. */
export class OrderArgs {
  @OptionalArg([ID], 'Before the order: as if the baskets of these members were left out.')
  @AtMost(300)
  @AreIds()
  without?: string[] | null;

  @OptionalArg([String], 'Before the order: as if the articles with these codes were rounded up to a full case.')
  @AtMost(200)
  roundUp?: string[] | null;
}
