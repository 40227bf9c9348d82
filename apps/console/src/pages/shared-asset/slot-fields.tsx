import { Input, Row } from '../../components';
import { useAssetVisit } from './asset-visit';
import type { AssetProps } from './asset.query';
import { canSayWhen } from './exchanges';

interface SlotProps extends AssetProps {
  readonly slot?: { readonly start: string; readonly end: string } | undefined;
}

/** A start and an end that people type. Times in forms are read in the association's time zone. */
export function SlotFields({ asset, slot }: SlotProps) {
  const { t } = useAssetVisit();
  return (
    <>
      <Row>
        <Input name="start" label={t('equipment.booking.from')} value={slot?.start} />
        <Input name="end" label={t('equipment.booking.until')} value={slot?.end} />
      </Row>
      <ZoneNote asset={asset} />
    </>
  );
}

export function ZoneNote({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const zone = visit.who.association?.timeZone ?? '';
  return canSayWhen(visit, asset) ? null : <small>{visit.t('equipment.timesInZone', { zone })}</small>;
}
