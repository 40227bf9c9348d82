// Describes the forms that plan, record and correct the maintenance of a shared asset. The page shows each form as a
// link that opens it. In the lists of forms, `false` stands for a form that the viewer does not get.
import { maySend } from '../../api/mutations';
import { Input, type Some } from '../../components';
import { mendingWords, type RowForm } from '../../parts/corrections/row-forms';
import { hasRightTo } from '../../parts/funding/rights';
import { titleForm } from '../../parts/texts/title-form';
import { useVisit, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { WhenField } from './exchanges';
import type { Upkeep, Work } from './maintenance.query';
import { SlotFields } from './slot-fields';

/** Gives a form the same text for the link that opens it and for its heading. */
const titled = (title: string) => ({ label: title, title });

export const listUpkeepForms = ({ t }: MemberVisit, asset: Asset, { maintenancePlan }: Upkeep): Some<RowForm> => {
  const sharedProps = { values: { assetId: asset.id }, submit: t('common.save') };
  return [
    maySend(asset, 'scheduleMaintenance') && {
      ...sharedProps,
      ...titled(t('equipment.upkeep.schedule')),
      mutation: 'scheduleMaintenance',
      note: t('equipment.upkeep.displaces'),
      fields: [<Input name="title" label={t('equipment.upkeep.work')} />, <SlotFields asset={asset} />],
    },
    maySend(asset, 'completeMaintenance') && {
      ...sharedProps,
      ...titled(t('equipment.upkeep.record')),
      mutation: 'completeMaintenance',
      fields: <DoneFields asset={asset} />,
    },
    maySend(asset, 'reportDamage') && {
      ...sharedProps,
      ...titled(t('equipment.upkeep.reportDamage')),
      mutation: 'reportDamage',
      fields: [
        <Input name="summary" label={t('equipment.whatIsBroken')} />,
        <WhenField asset={asset} />,
        <Input name="evidence" label={t('field.evidence')} />,
      ],
    },
    // The API tries this command without any intervals, and so lists it as refused with `PLAN_EMPTY`. `hasRightTo`
    // ignores that refusal.
    hasRightTo(asset, 'setMaintenancePlan', 'PLAN_EMPTY') && {
      ...sharedProps,
      ...titled(t(maintenancePlan ? 'equipment.upkeep.editPlan' : 'equipment.upkeep.setPlan')),
      mutation: 'setMaintenancePlan',
      fields: <PlanFields asset={asset} plan={maintenancePlan} />,
    },
  ];
};

/** The forms for one entry of maintenance work. Of the work that is done, only the latest record can be withdrawn. */
export function listWorkForms(
  visit: MemberVisit,
  asset: Asset,
  { lastMaintenanceId }: Upkeep,
  work: Work,
): Some<RowForm> {
  const { t } = visit;
  if (!maySend(asset, 'scheduleMaintenance')) return [];
  const { id: maintenanceId, status } = work;
  const name = work.title ?? t('equipment.costs.MAINTENANCE');
  const values = { assetId: asset.id, maintenanceId };
  if (maintenanceId === lastMaintenanceId)
    return [
      {
        ...mendingWords(visit, 'withdraw', name),
        mutation: 'withdrawMaintenanceRecord',
        note: t('equipment.upkeep.withdrawHelp'),
        values,
      },
    ];
  if (status !== 'SCHEDULED') return [];
  return [
    {
      label: t('equipment.upkeep.markDone'),
      title: name,
      mutation: 'completeMaintenance',
      values,
      fields: <DoneFields asset={asset} />,
    },
    {
      ...mendingWords(visit, 'moveDate', name),
      mutation: 'moveMaintenance',
      note: t('equipment.upkeep.displaces'),
      values: { maintenanceId },
      fields: <SlotFields asset={asset} slot={work} />,
    },
    // The people who may schedule runs may also change a title, even after the asset is retired.
    hasRightTo(asset, 'scheduleRun', 'ASSET_RETIRED') && titleForm(visit, asset.id, maintenanceId, work.title ?? ''),
    { ...mendingWords(visit, 'callOff', name), mutation: 'cancelMaintenance', values: { maintenanceId } },
  ];
}

/**
 * Lists the form that withdraws a report of damage, whose id begins with `damage_`. A member's report of a breakdown is
 * listed as damage too, but gets no form. It is dismissed by ending the downtime.
 */
export const listDamageForms = (visit: MemberVisit, asset: Asset, damageId: string, name: string): Some<RowForm> => [
  damageId.startsWith('damage_') &&
    maySend(asset, 'reportDamage') && {
      ...mendingWords(visit, 'withdraw', name),
      mutation: 'withdrawDamageReport',
      values: { assetId: asset.id, damageId },
    },
];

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
