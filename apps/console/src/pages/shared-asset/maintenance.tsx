// Shows the maintenance plan of a shared asset, and a table of its scheduled work, finished work and reported damage.
import { sortBy } from 'es-toolkit';
import { Card, EmptyState, Facts, Table } from '../../components';
import { FormLinks, linksColumn, OpenedForm } from '../../parts/corrections/row-forms';
import type { MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { listDamageForms, listUpkeepForms, listWorkForms } from './maintenance-forms';
import { upkeepDocument, type Upkeep } from './maintenance.query';

const mostDamagesShown = 30;

/** Lists the maintenance work and the reports of damage as rows of one table, the latest first. */
function listEntries(visit: MemberVisit, asset: Asset, upkeep: Upkeep) {
  const { t } = visit;
  const work = upkeep.maintenance.nodes.map((entry) => ({
    id: entry.id,
    at: entry.completedAt ?? entry.start,
    name: entry.title ?? t('equipment.costs.MAINTENANCE'),
    note: entry.status === 'SCHEDULED' ? visit.format.span(entry) : entry.note,
    status: t(`equipment.work.${entry.status}`),
    isDue: entry.status === 'SCHEDULED',
    forms: listWorkForms(visit, asset, upkeep, entry),
  }));
  const damage = (upkeep.damages ?? []).slice(-mostDamagesShown).map(({ id, at, summary }) => {
    const status = t('equipment.conditions.DAMAGED');
    const name = summary ?? status;
    return { id, at, name, note: null, status, isDue: false, forms: listDamageForms(visit, asset, id, name) };
  });
  return sortBy([...work, ...damage], ['at']).toReversed();
}

export async function maintenanceSection(visit: MemberVisit, asset: Asset) {
  const { t, format } = visit;
  const upkeep = (await visit.query(upkeepDocument, { id: asset.id })).sharedAsset;
  if (!upkeep) return null;
  const { everyDays, everyUnits } = upkeep.maintenancePlan ?? {};
  const rows = listEntries(visit, asset, upkeep);
  const forms = listUpkeepForms(visit, asset, upkeep);
  return (
    <>
      <Card title={t('equipment.costs.MAINTENANCE')}>
        <Facts
          of={[
            [t('equipment.everyDays'), everyDays],
            [t('equipment.everyUnits'), everyUnits && `${format.number(everyUnits)} ${asset.meterUnit ?? ''}`],
          ]}
        />
        <FormLinks row={asset} forms={forms} />
      </Card>
      <OpenedForm rows={[{ id: asset.id, forms }, ...rows]} formsOf={(row) => row.forms} />
      <Table
        id="maintenance"
        name={t('equipment.costs.MAINTENANCE')}
        rows={rows}
        empty={<EmptyState icon="settings" title={t('equipment.noMaintenance')} />}
        columns={{
          name: { label: t('common.name'), value: 'name', note: ({ note }) => note },
          day: { label: t('common.date'), day: 'at', cell: ({ at }) => format.shortDay(at) },
          status: {
            label: t('funding.status'),
            value: 'status',
            tone: ({ isDue }) => (isDue ? 'wait' : undefined),
            place: 'key',
          },
          actions: linksColumn(visit, rows, (row) => row.forms),
        }}
      />
    </>
  );
}
