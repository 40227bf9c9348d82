import { EmptyState, loadPage, Table } from '../../components';
import { FormLinks, isOpened, linksColumn, OpenedForm } from '../../parts/corrections/row-forms';
import type { MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { findOwnPart, listMemberRunForms, listOfficerRunForms, buildScheduleRunForm } from './run-forms';
import { runsDocument, type Run } from './runs.query';
import { loadSuppliersForOfficer } from './set-up';

const tones = { JOINING: 'wait', READY: 'good', COMPLETED: undefined, CANCELLED: undefined } as const;

/**
 * Renders the tab of an asset's joint runs. In a run, several members use the asset together and share the cost. A
 * viewer who acts for a member (`firm`) gets the members' forms, and anybody else gets the officers' forms.
 */
export async function runsTab(visit: MemberVisit, asset: Asset) {
  const { t, format, firm } = visit;
  const { id } = asset;
  const rows = await loadPage(
    visit,
    async ({ first, after }) => (await visit.query(runsDocument, { id, first, after })).sharedAsset?.runs,
  );
  const suppliers =
    isOpened(visit, 'completeRun') || isOpened(visit, 'correctCompletedRun')
      ? await loadSuppliersForOfficer(visit)
      : undefined;
  const scheduleForms = [buildScheduleRunForm(visit, asset)];
  const listRunForms = (run: Run) =>
    firm ? listMemberRunForms(visit, asset, run) : listOfficerRunForms(visit, asset, run, suppliers?.nodes);
  return (
    <>
      <OpenedForm rows={[asset]} formsOf={() => scheduleForms} />
      <OpenedForm rows={rows.nodes} formsOf={listRunForms} />
      <Table
        title={t('equipment.tabs.runs')}
        action={<FormLinks row={asset} forms={scheduleForms} />}
        rows={rows}
        empty={
          <EmptyState icon="people" title={t('equipment.runs.none')}>
            {t('equipment.runs.help')}
          </EmptyState>
        }
        columns={{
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
          actions: linksColumn(visit, rows.nodes, listRunForms),
        }}
      />
    </>
  );
}
