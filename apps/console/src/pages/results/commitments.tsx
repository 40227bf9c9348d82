// The pages that list the commitments behind a figure such as "15 of 16 kept", in which `kept.n` is 16. A commitment is
// something that a member had to do by a deadline, such as to pay a bill. A card below says which bills don't count.
import { readChoice, readParameter, readWholeNumber } from '../../address/parameters';
import { isAnyUnknown } from '../../address/unknown-ids';
import { Card, Table } from '../../components';
import { rowsPerPage } from '../../components/table/state';
import type { Page } from '../../page';
import { folders } from '../../parts/joint-actions/folders';
import { nameColumn } from '../../parts/members/member-column';
import { timeCommitmentKinds } from '../../parts/members/record';
import { withHeader } from '../../parts/page-content';
import { readPeriod } from '../../parts/pickers/period';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { memberDocument, periodDocument, type Commitment } from './commitments.query';
import { describeDays, kinds } from './period';

const countRowsToLoad = (visit: MemberVisit) => rowsPerPage * (readWholeNumber(visit, 'page', 1, 99_999) ?? 1);

/** `/results/commitments`, with the period and the filters of a figure in the results. */
export const commitmentsOfPeriod: Page = async (visit) => {
  const { t } = visit;
  const [cluster = null, action = null, member = null] = ['cluster', 'action', 'member'].map(
    (name) => readParameter(visit, name) || null,
  );
  if (await isAnyUnknown(visit, cluster, action, member)) return undefined;
  const kind = readChoice(visit, 'kind', kinds) ?? null;
  const variables = { ...readPeriod(visit), cluster, kind, action, member, first: countRowsToLoad(visit) };
  const { results } = await visit.query(periodDocument, variables);
  if (!results) return undefined;
  const { periodStartsAt: start, periodEndsAt: end, total, commitments } = results;
  const note = joinWithDots(kind && t(`results.kinds.${kind}`), describeDays(visit, { start, end }));
  return withHeader(
    { title: total.kept.n > 0 ? t('results.trust.title', total.kept) : t('results.trust.kept'), note },
    <Commitments rows={commitments} count={total.kept.n} hasNames />,
  );
};

/** `/records/<member>/commitments`, for the figure in a member's record. */
export async function commitmentsOfMember(visit: MemberVisit, id: string) {
  const { t, format } = visit;
  const { enterprise } = await visit.query(memberDocument, { id, first: countRowsToLoad(visit) });
  if (!enterprise?.record || !enterprise.commitments) return undefined;
  const { kept } = enterprise.record;
  const title = kept.n > 0 ? t('memberRecord.title', kept) : t('results.trust.kept');
  return withHeader(
    { title, note: joinWithDots(format.name(enterprise), t('results.periods.all')) },
    <Commitments rows={enterprise.commitments} count={kept.n} />,
  );
}

interface Props {
  /** The first rows of the list, up to the page that is shown. */
  readonly rows: readonly Commitment[];
  readonly count: number;
  readonly hasNames?: boolean;
}

const exemptions = ['dues', 'recorded', 'cancelled', 'open', 'noFault', 'setOff'] as const;

function Commitments({ rows, count, hasNames }: Props) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  return (
    <>
      <Table
        name={t('results.trust.kept')}
        rows={rows}
        laterCount={count - rows.length}
        columns={{
          action: {
            label: t('memberRecord.commitment'),
            value: ({ action, kind }) => action?.title ?? t(`memberRecord.kind.${kind}`),
            href: ({ action }) => action && linkTo(folders[action.__typename], action.id),
            note: ({ kind }) => t(`memberRecord.kind.${kind}`),
          },
          member: hasNames && { ...nameColumn(visit), place: 'brief' },
          due: {
            label: t('memberRecord.due'),
            value: ({ dueAt }) => ({ at: lastMomentBefore(dueAt) }),
            place: 'brief',
          },
          amount: {
            label: t('common.amount'),
            value: ({ kind, value }) => (timeCommitmentKinds.has(kind) ? null : value),
            place: 'brief',
          },
          result: {
            label: t('memberRecord.result'),
            cell: ({ result, kind }) => t(`memberRecord.results.${result}`, { days: 0, kind }),
            tone: ({ result }) => (result === 'KEPT' ? undefined : 'bad'),
            place: 'key',
          },
        }}
      />
      <Card title={t('commitments.exempt.title')}>
        {exemptions.map((name) => (
          <p>{t(`commitments.exempt.${name}`)}</p>
        ))}
      </Card>
    </>
  );
}
