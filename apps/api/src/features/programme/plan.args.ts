// Chooses the version of a cluster's plan that a query is about.
import { Int } from '@nestjs/graphql';
import { later, type Instant } from '@jointly/kernel';
import type { ClusterDocument } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import type { Plan } from './reporting-periods';

export class PlanArgs {
  @OptionalArg(DateTime, 'The end of a period, exclusive, to get the state at that time. Absent for now.')
  periodEndsAt?: Instant | null;

  @OptionalArg(Int, 'The version of the plan. Absent for the latest, or the latest before the end of the period.')
  version?: number | null;
}

/** The requested version, or else the latest one that was adopted before the end of the period. */
export const findPlan = ({ plans }: ClusterDocument, version?: number | null, end?: Instant | null): Plan | undefined =>
  plans.findLast((plan) => (version ? plan.version === version : !end || plan.adoptedAt < end));

/**
 * Until when reported figures count at the end of a period. One that is dated 1 April belongs to the second quarter.
 * One that is dated on the plan's first day is the baseline.
 */
export const lastCountedAt = (end: Instant, { startsAt }: Plan): Instant => (end === startsAt ? end : later(end, -1));
