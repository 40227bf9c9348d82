// The tables of the results page: by joint action, by member, by kind and by month.
import { Card, EmptyState, Facts, Table, type TableColumns } from '../../components';
import { isCompared } from '../../parts/results/calculation';
import { linkToCommitments, type Counted } from '../../parts/results/commitment-links';
import { chooseSort, estimatedAndProvenColumns, hasEstimate, sortByEstimate } from '../../parts/results/estimate';
import { lastMomentBefore } from '../../texts/moments';
import { describeRatio, hasResults } from '../../parts/results/headline';
import { noteOpenSale } from '../../parts/results/open-sale';
import { joinWithDots } from '../../texts/join';
import { folders } from '../../parts/joint-actions/folders';
import { memberColumn } from '../../parts/members/member-column';
import { sum } from '../../parts/money/amounts';
import { useMemberVisit, type MemberVisit } from '../../visit';
import type { Results } from './query';
import { associationColumns, listAssociationLines } from '../../parts/results/associations-part';

export interface BreakdownProps {
  readonly of: Results;
  readonly counted: Counted;
  readonly periodName: string;
}

/** A page is long enough for most associations to print all their rows at once. */
const pageSize = 300;

const mostRowsWithoutSearch = 20;

type WithKept = Pick<Results['total'], 'kept'>;

/** The column of commitments, of which `k` out of `n` were kept. It appears if any were due. */
const keptColumn = <Row extends WithKept>(
  visit: MemberVisit,
  rows: readonly Row[],
  findCounted: (row: Row) => Counted,
) =>
  rows.some(({ kept }) => kept.n > 0) && {
    label: visit.t('results.trust.kept'),
    value: ({ kept }: WithKept) => (kept.n ? kept.k / kept.n : null),
    cell: ({ kept }: WithKept) => describeRatio(visit, kept),
    href: (row: Row) => (row.kept.n ? linkToCommitments(visit, findCounted(row)) : undefined),
    place: 'brief' as const,
  };

type ActionRow = Results['byAction'][number];

/** Many recorded actions have the same title, so their days tell them apart. */
export const actionColumn = ({ t, format, linkTo }: MemberVisit) => ({
  label: t('results.action'),
  value: ({ action }: ActionRow) => action?.title,
  href: ({ action }: ActionRow) => action && linkTo(folders[action.__typename], action.id),
  note: ({ kind, action, ...savings }: ActionRow) =>
    joinWithDots(
      kind && t(`results.kinds.${kind}`),
      action?.__typename === 'RecordedAction' && format.dayAndYear(action.happenedAt, 'short'),
      noteOpenSale(t, action, savings) ?? (!isCompared(savings) && !hasEstimate(savings) && t('benefits.notCompared')),
    ),
});

/** A phone shows only the name and the saving of each joint action. */
function actionColumns(visit: MemberVisit, rows: readonly ActionRow[], counted: Counted): TableColumns<ActionRow> {
  const { t } = visit;
  const kept = keptColumn(visit, rows, ({ action }) => ({ ...counted, actionId: action?.id }));
  const { estimated, saving } = estimatedAndProvenColumns(visit, rows);
  return {
    action: actionColumn(visit),
    members: { label: t('common.members'), value: ({ participants }) => participants.k, place: 'wide-only' },
    kept: kept && { ...kept, place: 'wide-only' },
    estimated: estimated && { ...estimated, label: t('chart.estimated'), place: 'key' },
    saving,
  };
}

export function ByAction({ of: { byAction }, counted, periodName }: BreakdownProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const columns = actionColumns(visit, byAction, counted);
  return (
    <Table
      id="actions"
      title={t('common.jointActions')}
      note={periodName}
      rows={sortByEstimate(byAction)}
      sort={chooseSort(byAction)}
      sortable={Object.keys(columns)}
      hasSearch={byAction.length > mostRowsWithoutSearch}
      pageSize={pageSize}
      columns={columns}
      empty={
        <EmptyState icon="chart" title={t('results.empty')}>
          {t('results.emptyHelp')}
        </EmptyState>
      }
    />
  );
}

export function ByMember({ of: { byMember, byAction }, counted, periodName }: BreakdownProps) {
  const visit = useMemberVisit();
  const { t, linkTo, address } = visit;
  // A member's name leads to the page with all its benefits. A viewer whose role is limited to a cluster may not see
  // all of those. So while a cluster is chosen, the name leads to the member's general page.
  const page = address.searchParams.get('cluster') ? 'members' : 'benefits';
  const { estimated, saving } = estimatedAndProvenColumns(visit, byMember);
  // If the association has a part in the saving, this table adds up to the members' part only.
  const { membersSaved } = associationColumns(t, byAction);
  return (
    <Table
      id="members"
      title={t('common.members')}
      note={periodName}
      rows={byMember}
      sort={chooseSort(byMember)}
      sortable={['member', 'actions', 'kept', 'estimated', 'saving']}
      hasSearch={byMember.length > mostRowsWithoutSearch}
      pageSize={pageSize}
      download="memberResults"
      fileCells={{
        kept: ({ kept }) => kept.k,
        due: ({ kept }) => kept.n,
        saving: ({ saved }) => saved,
        estimated: ({ softSaved }) => softSaved,
      }}
      columns={{
        member: { ...memberColumn(visit), href: ({ enterprise }) => enterprise && linkTo(page, enterprise.id) },
        actions: { label: t('common.jointActions'), value: 'actions', place: 'brief' },
        kept: keptColumn(visit, byMember, ({ enterprise }) => ({ ...counted, enterpriseId: enterprise?.id })),
        estimated,
        saving: saving && membersSaved ? { ...saving, label: membersSaved.label } : saving,
      }}
    />
  );
}

/** Leads from the total of the members' table to the saving at the top of the page, if the two differ. */
export function AssociationsPart({ of: { total, byAction } }: BreakdownProps) {
  const { t } = useMemberVisit();
  const borneByAssociation = sum(byAction.map((row) => row.borneByAssociation));
  const uncounted = sum(byAction.map((row) => row.uncounted));
  const lines = borneByAssociation && uncounted ? listAssociationLines(t, { borneByAssociation, uncounted }) : [];
  if (lines.length === 0) return null;
  return (
    <Card>
      <Facts
        of={[[t('saving.membersSaved'), total.membersSaved], ...lines]}
        total={[t('results.saved'), total.saved]}
      />
    </Card>
  );
}

interface GroupsProps extends Pick<BreakdownProps, 'periodName'> {
  readonly id: 'kinds' | 'months';
  readonly label: string;
  readonly rows: readonly (Omit<Results['byKind'][number], 'kind'> & {
    readonly name: string | null;
    readonly counted: Counted;
  })[];
}

function Groups({ id, label, rows, periodName }: GroupsProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  return (
    <Table
      id={id}
      title={t(`results.tables.${id}`)}
      note={periodName}
      rows={rows.filter(hasResults)}
      pageSize={pageSize}
      columns={{
        name: { label, value: 'name' },
        members: { label: t('common.members'), value: ({ participants }) => participants.k, place: 'brief' },
        kept: keptColumn(visit, rows, (row) => row.counted),
        ...estimatedAndProvenColumns(visit, rows),
      }}
    />
  );
}

export function ByKind({ of: { byKind }, counted, periodName }: BreakdownProps) {
  const { t } = useMemberVisit();
  const rows = byKind.map((row) => ({
    ...row,
    name: row.kind && t(`results.kinds.${row.kind}`),
    counted: { ...counted, kind: row.kind },
  }));
  return <Groups id="kinds" label={t('common.type')} rows={rows} periodName={periodName} />;
}

export function ByMonth({ of: { byMonth }, counted, periodName }: BreakdownProps) {
  const { t, format } = useMemberVisit();
  const rows = byMonth.map((row, index) => ({
    ...row,
    counted: { ...counted, start: byMonth[index - 1]?.endsAt ?? counted.start, end: row.endsAt ?? counted.end },
    name: row.endsAt && format.monthAndYear(lastMomentBefore(row.endsAt)),
  }));
  return <Groups id="months" label={t('results.month')} rows={rows} periodName={periodName} />;
}
