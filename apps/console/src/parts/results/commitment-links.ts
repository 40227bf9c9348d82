// Links from a figure such as "15 of 16 kept" to the list of those commitments.
import { noFirm } from '../../address/no-firm';
import { withQuery } from '../../address/with-query';
import { lastMomentBefore } from '../../texts/moments';
import type { MemberVisit } from '../../visit';
import type { Period } from './months';

/** What a figure of the results is about. */
export type Counted = Period &
  Readonly<Partial<Record<'clusterId' | 'kind' | 'actionId' | 'enterpriseId', string | null | undefined>>>;

export function linkToCommitments({ format, linkAs }: MemberVisit, counted: Counted): string {
  const { start, end, clusterId, kind, actionId, enterpriseId } = counted;
  return withQuery(linkAs(noFirm, 'results', 'commitments'), {
    from: format.field(start),
    until: format.field(lastMomentBefore(end)),
    cluster: clusterId ?? undefined,
    kind: kind ?? undefined,
    action: actionId ?? undefined,
    member: enterpriseId ?? undefined,
  });
}
