// A member's record in one line, for lists and for approvals that give the member credit.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Badge } from '../../components';
import { useVisit, useMemberVisit, type Visit } from '../../visit';

export const recordFields = graphql(`
  fragment RecordFields on Enterprise {
    id
    reliability {
      expected
      overdue
      goodRecord
      commitments {
        k
        n
      }
    }
  }
`);

type Member = ResultOf<typeof recordFields>;

/** Rounded down, so that 89.6 % does not read as a good record. */
export const reliabilityInWords = ({ format }: Visit, expected: string): string =>
  format.wholePercent(expected, 'floor');

/** Whether each commitment was kept, the earliest first. As in “Kept on time”, dues and what was excused are left out. */
export const listTicks = (latestFirst: readonly Record<'kind' | 'result', string>[]): boolean[] =>
  latestFirst
    .filter(({ kind, result }) => kind !== 'OTHER_DEBT' && result !== 'EXCUSED')
    .map(({ result }) => result === 'KEPT')
    .reverse();

export function RecordBadge({ of }: { readonly of: { readonly overdue: number; readonly goodRecord: boolean } }) {
  const { t } = useVisit();
  if (of.overdue > 0) return <Badge tone="bad">{t('memberRecord.overdue', { count: of.overdue })}</Badge>;
  return of.goodRecord ? <Badge tone="good">{t('memberRecord.good')}</Badge> : null;
}

/**
 * A link to the member's record, with its reliability. Viewers who may not see it, such as other members, get nothing.
 */
export function RecordInBrief({ of }: { readonly of: Member | null }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const reliability = unlessWithheld(() => of?.reliability);
  if (!of || !reliability) return null;
  const { commitments, expected } = reliability;
  return (
    <p>
      <a href={`${linkTo('members', of.id)}#record`}>{t('memberRecord.title', commitments)}</a>
      {expected && ` · ${t('memberRecord.reliabilityIs', { figure: reliabilityInWords(visit, expected) })}`}{' '}
      <RecordBadge of={reliability} />
    </p>
  );
}
