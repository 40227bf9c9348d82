import { Input, Row } from '../../components';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import type { MemberVisit } from '../../visit';

interface SlotProps extends AssetProps {
  readonly slot?: { readonly start: string; readonly end: string } | undefined;
}

/** The fields in which people type a start and an end. Times in forms are read in the association's time zone. */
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

/**
 * Whether a form can ask for the time of an event on this asset. Times in forms are read in the association's time
 * zone, so the asset has to be in that zone too.
 */
export const canSayWhen = ({ who }: MemberVisit, { timeZone }: Asset): boolean =>
  timeZone === who.association?.timeZone;

/** Says that typed times are in the association's time zone. The note is shown only if the asset is in another zone. */
export function ZoneNote({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const zone = visit.who.association?.timeZone ?? '';
  return canSayWhen(visit, asset) ? null : <small>{visit.t('equipment.timesInZone', { zone })}</small>;
}
