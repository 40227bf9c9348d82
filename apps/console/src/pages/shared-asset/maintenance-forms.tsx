// The forms that plan, record and correct the maintenance of a shared asset.
import { maySend } from '../../api/mutations';
import { Input, MenuForm, Row } from '../../components';
import { hasRightTo } from '../../parts/funding/rights';
import { useVisit } from '../../visit';
import type { AssetProps } from './asset.query';
import { EditTitle } from './edit-title';
import { WhenField } from './exchanges';
import type { Upkeep, Work } from './maintenance.query';
import { SlotFields } from './slot-fields';

interface UpkeepProps extends AssetProps {
  readonly upkeep: Upkeep;
}

/** The buttons that record and schedule maintenance. Recording it is the next step while it is due. */
export function MaintenanceButtons({ asset }: AssetProps) {
  const { t } = useVisit();
  const entry = { row: asset.id, values: { assetId: asset.id }, submit: t('common.save') };
  return (
    <Row>
      {maySend(asset, 'completeMaintenance') && (
        <MenuForm
          {...entry}
          title={t('equipment.upkeep.record')}
          mutation="completeMaintenance"
          button={asset.maintenancePlan?.due ? 'primary' : 'plain'}
        >
          <DoneFields asset={asset} />
        </MenuForm>
      )}
      {maySend(asset, 'scheduleMaintenance') && (
        <MenuForm
          {...entry}
          title={t('equipment.upkeep.schedule')}
          note={t('equipment.upkeep.displaces')}
          mutation="scheduleMaintenance"
          button="plain"
        >
          <Input name="title" label={t('equipment.upkeep.work')} />
          <SlotFields asset={asset} />
        </MenuForm>
      )}
    </Row>
  );
}

/** The entries of the page's menu that report damage and set the maintenance plan. */
export function UpkeepEntries({ asset, upkeep: { maintenancePlan } }: UpkeepProps) {
  const { t } = useVisit();
  const entry = { row: asset.id, values: { assetId: asset.id }, submit: t('common.save') };
  // The API tries this command without any intervals, and so lists it as refused with `PLAN_EMPTY`.
  const mayPlan = hasRightTo(asset, 'setMaintenancePlan', 'PLAN_EMPTY');
  return (
    <>
      {maySend(asset, 'reportDamage') && (
        <MenuForm {...entry} title={t('equipment.upkeep.reportDamage')} mutation="reportDamage">
          <Input name="summary" label={t('equipment.whatIsBroken')} />
          <WhenField asset={asset} />
          <Input name="evidence" label={t('field.evidence')} />
        </MenuForm>
      )}
      {mayPlan && (
        <MenuForm
          {...entry}
          title={t(maintenancePlan ? 'equipment.upkeep.editPlan' : 'equipment.upkeep.setPlan')}
          mutation="setMaintenancePlan"
        >
          <PlanFields asset={asset} plan={maintenancePlan} />
        </MenuForm>
      )}
    </>
  );
}

/** The menu of one piece of maintenance work. Of the work that is done, only the latest record can be withdrawn. */
export function WorkEntries({ asset, upkeep, work }: UpkeepProps & { readonly work: Work }) {
  const { t } = useVisit();
  if (!maySend(asset, 'scheduleMaintenance')) return null;
  if (work.id !== upkeep.lastMaintenanceId)
    return work.status === 'SCHEDULED' && <ScheduledWorkEntries asset={asset} work={work} />;
  return (
    <MenuForm
      title={t('mend.withdraw')}
      note={t('equipment.upkeep.withdrawHelp')}
      mutation="withdrawMaintenanceRecord"
      row={work.id}
      values={{ assetId: asset.id, maintenanceId: work.id }}
      isDangerous
    />
  );
}

function ScheduledWorkEntries({ asset, work }: AssetProps & { readonly work: Work }) {
  const { t, format } = useVisit();
  const entry = { row: work.id, values: { maintenanceId: work.id } };
  // The people who may schedule runs may also change a title, even after the asset is retired.
  const mayEditTitle = hasRightTo(asset, 'scheduleRun', 'ASSET_RETIRED');
  return (
    <>
      {work.start > format.now && <MarkWorkDone asset={asset} work={work} />}
      <MenuForm {...entry} title={t('mend.moveDate')} note={t('equipment.upkeep.displaces')} mutation="moveMaintenance">
        <SlotFields asset={asset} slot={work} />
      </MenuForm>
      {mayEditTitle && <EditTitle asset={asset} of={work} />}
      <MenuForm {...entry} title={t('mend.callOff')} mutation="cancelMaintenance" isDangerous />
    </>
  );
}

/** Records scheduled work as done. It is a button once the work has begun, and a menu's entry before. */
export function MarkWorkDone({ asset, work }: AssetProps & { readonly work: Work }) {
  const { t, format } = useVisit();
  return (
    <MenuForm
      title={t('equipment.upkeep.markDone')}
      heading={work.title ?? undefined}
      mutation="completeMaintenance"
      row={work.id}
      values={{ assetId: asset.id, maintenanceId: work.id }}
      button={work.start > format.now ? undefined : 'plain'}
    >
      <DoneFields asset={asset} />
    </MenuForm>
  );
}

/**
 * Withdraws a report of damage, whose id begins with `damage_`. A member's report of a breakdown is listed as damage
 * too, but gets no entry. It is dismissed by ending the downtime.
 */
export function WithdrawDamage({ asset, damageId }: AssetProps & { readonly damageId: string }) {
  const { t } = useVisit();
  if (!damageId.startsWith('damage_') || !maySend(asset, 'reportDamage')) return null;
  return (
    <MenuForm
      title={t('mend.withdraw')}
      mutation="withdrawDamageReport"
      row={damageId}
      values={{ assetId: asset.id, damageId }}
      isDangerous
    />
  );
}

function DoneFields({ asset }: AssetProps) {
  const { t } = useVisit();
  const { meterUnit: unit, meter } = asset;
  return (
    <>
      <WhenField asset={asset} />
      {unit && <Input name="reading" label={t('equipment.meterReading', { unit })} expected={meter} />}
      <Input name="note" />
    </>
  );
}

function PlanFields({ asset: { meterUnit }, plan }: AssetProps & { readonly plan: Upkeep['maintenancePlan'] }) {
  return (
    <>
      <Input name="everyDays" inputMode="numeric" value={plan?.everyDays} />
      {meterUnit && <Input name="everyUnits" value={plan?.everyUnits} expected={null} />}
      <Input name="lastDoneAt" day="start" value={plan?.lastDoneAt} />
      {meterUnit && <Input name="lastReading" value={plan?.lastReading} expected={null} />}
    </>
  );
}
