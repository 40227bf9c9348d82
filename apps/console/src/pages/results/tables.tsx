// The tables of the results page: by joint action, by member, by kind and by month.
import { EmptyState, Table, type TableColumns } from '../../components';
import {
  chooseSort,
  estimatedAndProvenColumns,
  hasEstimate,
  isOnlyEstimated,
  sortByEstimate,
} from '../../parts/results/estimate';
import { lastMomentBefore } from '../../texts/moments';
import { noteRecorded } from '../../parts/results/recorded';
import { noteOpenSale } from '../../parts/results/open-sale';
import { joinWithDots } from '../../texts/join';
import { folders } from '../../parts/joint-actions/folders';
import { memberColumn } from '../../parts/members/member-column';
import { unlessZero } from '../../parts/money/amounts';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import type { Results } from './query';
import { associationColumns } from '../../parts/results/associations-part';

interface Props {
  readonly of: Results;
}

/** A page is long enough for most associations to print all their rows at once. */
const pageSize = 300;

const mostRowsWithoutSearch = 20;

/** The column of commitments, of which `k` out of `n` were kept. It appears if any were due. */
const keptColumn = ({ t }: Visit, rows: readonly Pick<Results['total'], 'kept'>[]) =>
  rows.some(({ kept }) => kept.n > 0) && {
    label: t('results.trust.kept'),
    value: ({ kept }: Pick<Results['total'], 'kept'>) => (kept.n ? kept.k / kept.n : null),
    cell: ({ kept }: Pick<Results['total'], 'kept'>) => (kept.n ? t('results.share', kept) : '–'),
    place: 'brief' as const,
  };

function actionColumns(visit: MemberVisit, rows: Results['byAction']): TableColumns<Results['byAction'][number]> {
  const { t, linkTo } = visit;
  const hasUnpaid = rows.some(({ account }) => unlessZero(account?.unpaid));
  const { membersSaved, ...ofAssociation } = associationColumns(t, rows, { total: true });
  return {
    action: {
      label: t('results.action'),
      value: ({ action }) => action?.title,
      href: ({ action }) => action && linkTo(folders[action.__typename], action.id),
      note: ({ kind, action }) =>
        joinWithDots(kind && t(`results.kinds.${kind}`), noteRecorded(visit, action), noteOpenSale(t, action)),
    },
    members: { label: t('common.members'), value: ({ participants }) => participants.k, place: 'brief' },
    kept: keptColumn(visit, rows),
    open: hasUnpaid && {
      total: true,
      place: 'brief',
      label: t('results.unpaid'),
      value: (row) => unlessZero(row.account?.unpaid),
    },
    membersSaved: rows.some((row) => unlessZero(row.membersSaved)) &&
      membersSaved && { ...membersSaved, value: (row) => (isOnlyEstimated(row) ? null : row.membersSaved) },
    ...ofAssociation,
    ...estimatedAndProvenColumns(visit, rows),
  };
}

export function ByAction({ of: { byAction } }: Props) {
  const visit = useMemberVisit();
  const { t } = visit;
  const columns = actionColumns(visit, byAction);
  return (
    <Table
      id="actions"
      title={t('common.jointActions')}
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

export function ByMember({ of: { byMember, byAction } }: Props) {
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
        kept: keptColumn(visit, byMember),
        estimated,
        saving: saving && membersSaved ? { ...saving, label: membersSaved.label } : saving,
      }}
      empty={false}
    />
  );
}

type Figures = Pick<Results['total'], 'participants' | 'saved' | 'softSaved'>;

const hasFigures = ({ participants, saved, softSaved }: Figures): boolean =>
  participants.k > 0 || Boolean(unlessZero(saved) ?? unlessZero(softSaved));

/** The headline's chart has room for one kind of saving. So these tables appear where some savings are estimated. */
export function ByKindAndMonth({ of: { byAction, byKind, byMonth } }: Props) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  if (!byAction.some(hasEstimate)) return null;
  const renderTable = (id: 'kinds' | 'months', label: string, rows: readonly (Figures & { name: string | null })[]) => (
    <Table
      id={id}
      title={t(`results.tables.${id}`)}
      rows={rows.filter(hasFigures)}
      pageSize={pageSize}
      columns={{
        name: { label, value: 'name' },
        members: { label: t('common.members'), value: ({ participants }) => participants.k, place: 'brief' },
        ...estimatedAndProvenColumns(visit, rows),
      }}
      empty={false}
    />
  );
  const kinds = byKind.map((row) => ({ ...row, name: row.kind && t(`results.kinds.${row.kind}`) }));
  const months = byMonth.map((row) => ({
    ...row,
    name: row.endsAt && format.monthAndYear(lastMomentBefore(row.endsAt)),
  }));
  return (
    <>
      {renderTable('kinds', t('common.type'), kinds)}
      {renderTable('months', t('results.month'), months)}
    </>
  );
}
