// The API’s queries on financial years.
import { ArgsType, ID, Int } from '@nestjs/graphql';
import type { Instant } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';

export const theBook = 'The book, by the id of a registered consortium. Absent for the association’s own.';

@ArgsType()
export class WholeBookArgs {
  @OptionalArg(ID, theBook)
  book?: string | null;
}

@ArgsType()
export class FinancialYearArgs extends WholeBookArgs {
  @OptionalArg(DateTime, 'The year, by the first moment after it. Absent for the present year.')
  yearEndsAt?: Instant | null;
}

@ArgsType()
export class AnnualStatementArgs extends FinancialYearArgs {
  @OptionalArg(Int, 'The number of a closing, also of one that was reopened. Absent for the year as it stands.')
  number?: number | null;
}
