import { flatMapAsync } from 'es-toolkit';
import { days, later, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { FundingDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';

/** What became of a joint action, of its funding or of a vote, for an enterprise that took part. */
export interface Outcome {
  /** The joint action or the meeting. */
  readonly subjectId: string;
  readonly enterpriseId: EnterpriseId;
  readonly title: string;
  /** `COUNTED`: in a vote on several items, some passed and others did not. */
  readonly became:
    | 'GOES_AHEAD'
    | 'CONTRACTED'
    | 'FAILED'
    | 'CANCELLED'
    | 'LEFT_OUT'
    | 'PASSED'
    | 'REJECTED'
    | 'COUNTED'
    | 'CREDIT_WRITTEN_OFF';
}

/** Outcomes are reported to people for a week. */
export const isRecent = (at: Instant | null, { clock }: ReadModels): boolean =>
  at !== null && at > later(clock.now(), -days(7)) && at <= clock.now();

const became: Readonly<Record<NonNullable<FundingDocument['outcome']>, Outcome['became'] | undefined>> = {
  REACHED: 'GOES_AHEAD',
  FAILED: 'FAILED',
  CANCELLED: 'CANCELLED',
  // The plan was carried out. Those who pledged were told that it goes ahead when the target was reached.
  SPENT: undefined,
};

/** How the latest funding of each joint action ended, for those of a person's `own` enterprises that pledged money. */
export function outcomesOfFunding(
  actions: readonly { readonly id: string; readonly title: string }[],
  own: readonly EnterpriseId[],
  models: ReadModels,
): Promise<Outcome[]> {
  return flatMapAsync(actions, async ({ id: subjectId, title }) => {
    const funding = (await models.fundings.ofAction(subjectId)).at(-1);
    const outcome = funding?.outcome && isRecent(funding.closedAt, models) && became[funding.outcome];
    if (!outcome) return [];
    const pledged = funding.pledges.filter((one) => one.status !== 'WITHDRAWN' && own.includes(one.enterpriseId));
    return pledged.map(({ enterpriseId }) => ({ subjectId, enterpriseId, title, became: outcome }));
  });
}
