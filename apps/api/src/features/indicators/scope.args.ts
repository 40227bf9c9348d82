// What a figure is about, and for which time.
import { ID } from '@nestjs/graphql';
import type { Instant } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';

export class SubjectArgs {
  @OptionalArg(ID, 'The enterprise. Absent for all enterprises together.')
  enterpriseId?: string | null;

  @OptionalArg(ID, 'The joint action. Absent for all joint actions.')
  actionId?: string | null;

  @OptionalArg(ID, 'The cluster, if no joint action is named. Absent for all clusters.')
  clusterId?: string | null;
}

export class ScopeArgs extends SubjectArgs {
  @OptionalArg(DateTime, 'The time for which the figure is computed, such as the end of a month. Absent for now.')
  asOf?: Instant | null;
}
