import { ID, Int } from '@nestjs/graphql';
import { Max, Min } from 'class-validator';
import {
  jointActionKindSchema,
  oldestResultsFormulaVersion,
  resultsFormulaVersion,
  type JointActionKind,
} from '@jointly/indicators';
import type { Instant } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';

export const maxYears = 20;

export class ResultsArgs {
  @OptionalArg(
    DateTime,
    'Only what happened from then on: a delivery, a use, a due date. Absent for 12 calendar months, up to that of the period’s end.',
  )
  periodStartsAt?: Instant | null;

  @OptionalArg(
    DateTime,
    `Only what happened before then, at most ${maxYears} years after the start. Absent for the end of today, or of the day of \`asOf\`.`,
  )
  periodEndsAt?: Instant | null;

  @OptionalArg(DateTime, 'Only what had been recorded by then. Absent for all that is known now.')
  asOf?: Instant | null;

  @OptionalArg(ID, 'The cluster whose joint actions and members count. Absent for all clusters.')
  clusterId?: string | null;

  @OptionalArg(
    ID,
    'A consortium: only the joint actions in its book count, and the consortium itself. Absent for all books.',
  )
  book?: string | null;

  @OptionalArg(jointActionKindSchema, 'Only joint actions of this kind.')
  kind?: JointActionKind | null;

  @OptionalArg(ID, 'Only this joint action.')
  actionId?: string | null;

  @OptionalArg(ID, 'Only this member. A member’s delegate has to name its own enterprise.')
  enterpriseId?: string | null;

  @OptionalArg(
    DateTime,
    'With `end`, in place of the other three times: the beginning of a period as it was known at its end.',
  )
  start?: Instant | null;

  @OptionalArg(DateTime, 'The end of that period, exclusive. What was recorded later does not count.')
  end?: Instant | null;

  @OptionalArg(
    Int,
    'The version of the formula for savings. Absent for the present one. Version 3 leaves out the association’s gains and the wear of machines. Participation and kept commitments always follow the present rules.',
  )
  @Min(oldestResultsFormulaVersion, { message: 'must be $constraint1 or more' })
  @Max(resultsFormulaVersion, { message: 'must be $constraint1 or less' })
  formulaVersion?: number | null;
}
