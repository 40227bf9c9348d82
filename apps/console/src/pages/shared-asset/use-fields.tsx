import { Input, Row } from '../../components';
import { useAssetVisit } from './asset-visit';
import type { AssetProps } from './asset.query';
import type { Slot } from './hours';
import { ZoneNote } from './slot-fields';

interface UseProps extends AssetProps {
  readonly times: Slot | undefined;
  readonly firstReading?: string | null | undefined;
  readonly lastReading?: string | null | undefined;
}

/** The times and the meter readings of a use from the logbook. */
export function UseFields({ asset, times, ...readings }: UseProps) {
  const { t } = useAssetVisit();
  const { meterUnit: unit } = asset;
  return (
    <>
      <Row>
        <Input name="startsAt" label={t('equipment.booking.from')} value={times?.start} />
        <Input name="endsAt" label={t('equipment.booking.until')} value={times?.end} />
      </Row>
      <ZoneNote asset={asset} />
      {unit && (
        <Row>
          {(['firstReading', 'lastReading'] as const).map((name) => (
            <Input
              name={name}
              label={t(`equipment.logbook.${name}`, { unit })}
              value={readings[name]}
              expected={null}
            />
          ))}
        </Row>
      )}
    </>
  );
}
