// Shows the maintenance plan of a shared asset, and a table of its scheduled work, finished work and reported damage.
import { sortBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { EmptyState, Table } from '../../components';
import { joinWithDots } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { MaintenanceButtons, MarkWorkDone, UpkeepEntries, WithdrawDamage, WorkEntries } from './maintenance-forms';
import { upkeepDocument, type Upkeep, type Work } from './maintenance.query';

const mostDamagesShown = 30;

/** Lists the maintenance work and the reports of damage as rows of one table, the latest first. */
function listEntries(visit: MemberVisit, asset: Asset, upkeep: Upkeep) {
  const { t } = visit;
  const mayMarkDone = ({ status, start }: Work) =>
    status === 'SCHEDULED' && start <= visit.format.now && maySend(asset, 'scheduleMaintenance');
  const work = upkeep.maintenance.nodes.map((entry) => ({
    id: entry.id,
    at: entry.completedAt ?? entry.start,
    name: entry.title ?? t('equipment.costs.MAINTENANCE'),
    note: entry.status === 'SCHEDULED' ? visit.format.span(entry) : entry.note,
    status: t(`equipment.work.${entry.status}`),
    isDue: entry.status === 'SCHEDULED',
    step: mayMarkDone(entry) && <MarkWorkDone asset={asset} work={entry} />,
    menu: <WorkEntries asset={asset} upkeep={upkeep} work={entry} />,
  }));
  const damage = (upkeep.damages ?? []).slice(-mostDamagesShown).map(({ id, at, summary }) => {
    const status = t('equipment.conditions.DAMAGED');
    const name = summary ?? status;
    return {
      id,
      at,
      name,
      note: null,
      status,
      isDue: false,
      step: false,
      menu: <WithdrawDamage asset={asset} damageId={id} />,
    };
  });
  return sortBy([...work, ...damage], ['at']).toReversed();
}

export async function maintenanceSection(visit: MemberVisit, asset: Asset) {
  const { t, format } = visit;
  const upkeep = (await visit.query(upkeepDocument, { id: asset.id })).sharedAsset;
  if (!upkeep) return null;
  const { everyDays, everyUnits } = upkeep.maintenancePlan ?? {};
  const rows = listEntries(visit, asset, upkeep);
  const plan = joinWithDots(
    everyDays ? `${t('equipment.everyDays')}: ${format.number(everyDays)}` : undefined,
    everyUnits && `${t('equipment.everyUnits')}: ${format.number(everyUnits)} ${asset.meterUnit ?? ''}`,
  );
  return (
    <>
      <UpkeepEntries asset={asset} upkeep={upkeep} />
      <Table
        id="maintenance"
        title={t('equipment.costs.MAINTENANCE')}
        note={plan}
        action={<MaintenanceButtons asset={asset} />}
        menu={(maySend(asset, 'scheduleMaintenance') || maySend(asset, 'reportDamage')) && (({ menu }) => menu)}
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
          step: rows.some(({ step }) => step) && {
            label: t('common.nextStep'),
            cell: ({ step }) => step,
            place: 'end',
          },
        }}
      />
    </>
  );
}
