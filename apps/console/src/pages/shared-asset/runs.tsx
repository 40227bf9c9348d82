// Lists an asset's joint runs. In a run, several members use the asset together and share the cost. A viewer who acts
// for a member (`firm`) gets the members' forms, and anybody else gets the officers' forms.
import { EmptyState, isOpened, loadPage, Table, Task, TaskCard, type TableColumns } from '../../components';
import type { TableProps } from '../../components/table/list';
import { WithSupplierSearch } from '../../parts/pickers/find-supplier';
import type { MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { CompleteRun, MendRun, ScheduleRun } from './run-forms';
import { findOwnPart, JoinRun, MendPart } from './run-part';
import { runsDocument, type Run } from './runs.query';
import { loadSuppliersForOfficer } from './set-up';

const tones = { JOINING: 'wait', READY: 'good', COMPLETED: undefined, CANCELLED: undefined } as const;

const isComing = ({ status }: Run): boolean => status === 'JOINING' || status === 'READY';

const loadRuns = (visit: MemberVisit, { id }: Asset, tableId?: string) =>
  loadPage(
    visit,
    async ({ first, after }) => (await visit.query(runsDocument, { id, first, after })).sharedAsset?.runs,
    tableId,
  );

function listColumns(visit: MemberVisit): TableColumns<Run> {
  const { t, format, firm } = visit;
  return {
    title: {
      label: t('common.name'),
      value: 'title',
      note: (run) => `${format.shortDay(run.start)}, ${format.span(run)}`,
    },
    status: {
      label: t('funding.status'),
      cell: ({ status }) => t(`equipment.runs.${status}`),
      tone: ({ status }) => tones[status],
      place: 'key',
    },
    own: firm && { label: firm.name, value: (run) => findOwnPart(visit, run)?.quantity },
    joined: !firm && { label: t('equipment.runs.joined'), value: 'joined' },
    capacity: { label: t('equipment.runs.capacity'), value: 'capacity' },
    cost: {
      label: t('funding.cost'),
      value: ({ cost, estimatedCost }) => cost ?? estimatedCost,
      note: ({ cost, supplier }) => (cost ? supplier?.name : t('equipment.runs.estimate')),
    },
  };
}

async function runsTable(
  visit: MemberVisit,
  asset: Asset,
  table: Pick<TableProps<Run>, 'id' | 'rows' | 'action' | 'empty' | 'outcome'>,
) {
  const { t, firm } = visit;
  const formsWithSuppliers = ['completeRun', 'correctCompletedRun'] as const;
  const suppliers = formsWithSuppliers.some((form) => isOpened(visit, form))
    ? await loadSuppliersForOfficer(visit)
    : undefined;
  const props = { asset, suppliers: suppliers?.nodes };
  const renderStep = (run: Run) => (firm ? <JoinRun asset={asset} run={run} /> : <CompleteRun {...props} run={run} />);
  return (
    <WithSupplierSearch of={suppliers} forms={formsWithSuppliers}>
      <Table
        {...table}
        title={t('equipment.tabs.runs')}
        columns={{ ...listColumns(visit), step: { label: t('common.nextStep'), cell: renderStep, place: 'end' } }}
        menu={(run) => (firm ? <MendPart asset={asset} run={run} /> : <MendRun {...props} run={run} />)}
      />
    </WithSupplierSearch>
  );
}

/** The runs alone. Tasks and the first tab lead here. */
export async function runsPage(visit: MemberVisit, asset: Asset) {
  const { t } = visit;
  return runsTable(visit, asset, {
    rows: await loadRuns(visit, asset),
    action: <ScheduleRun asset={asset} button="plain" />,
    empty: (
      <EmptyState icon="people" title={t('equipment.runs.none')}>
        {t('equipment.runs.help')}
      </EmptyState>
    ),
  });
}

/** The runs on the tab of uses. They are folded if all of them are over. */
export async function runsSection(visit: MemberVisit, asset: Asset) {
  const id = 'runs';
  const rows = await loadRuns(visit, asset, id);
  const outcome = !rows.nodes.some(isComing) && visit.t('equipment.comingRuns', { count: 0 });
  return [<ScheduleRun asset={asset} />, await runsTable(visit, asset, { id, rows, outcome, empty: false })];
}

/** A line that leads to the runs, if any are still to come. */
export async function comingRuns(visit: MemberVisit, asset: Asset) {
  const { t, linkTo } = visit;
  if (asset.runs.nodes.length === 0) return null;
  const count = (await loadRuns(visit, asset, 'runs')).nodes.filter(isComing).length;
  if (count === 0) return null;
  return (
    <TaskCard>
      <Task icon="people" title={t('equipment.comingRuns', { count })} href={linkTo('equipment', asset.id, 'runs')} />
    </TaskCard>
  );
}
