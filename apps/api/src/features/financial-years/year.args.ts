import { Int } from '@nestjs/graphql';
import type { Instant } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import { BookArgs } from '../accounts/book.args';

export class FinancialYearArgs extends BookArgs {
  @OptionalArg(DateTime, 'The year, by the first moment after it. Absent for the present year.')
  yearEndsAt?: Instant | null;
}

export class AnnualStatementArgs extends FinancialYearArgs {
  @OptionalArg(Int, 'The number of a closing, also of one that was reopened. Absent for the year as it stands.')
  number?: number | null;
}
