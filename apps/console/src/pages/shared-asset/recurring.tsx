import { maySend } from '../../api/mutations';
import { Input } from '../../components';
import { FormLinks, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';
import { useAssetVisit } from './asset-visit';
import type { AssetProps } from './asset.query';
import { SlotFields } from './slot-fields';

/**
 * Shows a member the link to the form that books the same time every day, week or month, and that form once it is
 * opened.
 */
export function RecurringBooking({ asset }: AssetProps) {
  const { t, firm } = useAssetVisit();
  if (!firm || !maySend(asset, 'requestRecurringBooking')) return null;
  const form: RowForm = {
    mutation: 'requestRecurringBooking',
    label: t('equipment.recurring.title'),
    title: t('equipment.recurring.title'),
    note: t('equipment.recurring.help'),
    values: { assetId: asset.id, enterpriseId: firm.id },
    submit: t('equipment.recurring.submit'),
    fields: (
      <>
        <SlotFields asset={asset} />
        <Input
          name="every"
          type="radio"
          label={t('equipment.recurring.every')}
          options={t.labels('code', ['DAY', 'WEEK', 'MONTH'])}
          required
        />
        <Input
          name="interval"
          label={t('equipment.recurring.interval')}
          hint={t('equipment.recurring.intervalHelp')}
          inputMode="numeric"
        />
        <Input name="lastAt" day="end" label={t('equipment.recurring.lastDay')} required />
        <Input name="onConflict" type="radio" options={t.labels('choice', ['REFUSE', 'SKIP'])} value="REFUSE" />
      </>
    ),
  };
  return (
    <>
      <FormLinks row={asset} forms={[form]} />
      <OpenedForm rows={[asset]} formsOf={() => [form]} />
    </>
  );
}
