import { maySend } from '../../api/mutations';
import { Input, MenuForm } from '../../components';
import { useAssetVisit } from './asset-visit';
import type { AssetProps } from './asset.query';
import { PiecesInput } from './pieces';
import { SlotFields } from './slot-fields';

/** The entry of a member's menu that books the same time every day, week or month. */
export function RecurringBooking({ asset }: AssetProps) {
  const { t, firm } = useAssetVisit();
  if (!firm || !maySend(asset, 'requestRecurringBooking')) return null;
  return (
    <MenuForm
      title={t('equipment.recurring.title')}
      note={t('equipment.recurring.help')}
      mutation="requestRecurringBooking"
      row={asset.id}
      values={{ assetId: asset.id, enterpriseId: firm.id }}
      submit={t('equipment.recurring.submit')}
    >
      <PiecesInput asset={asset} />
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
    </MenuForm>
  );
}
