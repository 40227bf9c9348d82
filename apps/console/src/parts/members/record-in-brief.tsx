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
      goodRecord
      commitments {
        k
        n
      }
    }
    unpaidBills {
      overdue
      writtenOff
    }
  }
`);

type Member = ResultOf<typeof recordFields>;

/** Formats a reliability in whole percent. It rounds down, so that 89.6 % does not look like a good record's 90 %. */
export const reliabilityInWords = ({ format }: Visit, expected: string): string =>
  format.wholePercent(expected, 'floor');

/**
 * Returns for each commitment whether it was kept, the earliest first. Dues (OTHER_DEBT) and excused commitments are
 * left out, as they are in the figure “Kept on time”.
 */
export const listTicks = (latestFirst: readonly Record<'kind' | 'result', string>[]): boolean[] =>
  latestFirst
    .filter(({ kind, result }) => kind !== 'OTHER_DEBT' && result !== 'EXCUSED')
    .map(({ result }) => result === 'KEPT')
    .reverse();

interface BadgeProps {
  readonly overdueBills: number | undefined;
  readonly isGood: boolean;
}

export function RecordBadge({ overdueBills, isGood }: BadgeProps) {
  const { t } = useVisit();
  if (overdueBills) return <Badge tone="bad">{t('memberRecord.overdue', { count: overdueBills })}</Badge>;
  return isGood ? <Badge tone="good">{t('memberRecord.good')}</Badge> : null;
}

/**
 * A link to the member's record, with its reliability. Viewers who may not see it, such as other members, get nothing.
 */
export function RecordInBrief({ of: member }: { readonly of: Member | null }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const reliability = unlessWithheld(() => member?.reliability);
  if (!member || !reliability) return null;
  const { commitments, expected, goodRecord } = reliability;
  const { overdue, writtenOff = 0 } = member.unpaidBills ?? {};
  return (
    <p>
      <a href={`${linkTo('members', member.id)}#record`}>{t('memberRecord.title', commitments)}</a>
      {expected && ` · ${t('memberRecord.reliabilityIs', { figure: reliabilityInWords(visit, expected) })}`}
      {writtenOff > 0 && ` · ${t('memberRecord.writtenOff', { count: writtenOff })}`}{' '}
      <RecordBadge overdueBills={overdue} isGood={goodRecord} />
    </p>
  );
}
