// An exchange is the hand-over of a shared asset to a member, or the asset's return. This file has the forms that
// record exchanges.
import { Input } from '../../components';
import { shift } from '../../texts/moments';
import { useVisit, type MemberVisit } from '../../visit';
import { NextSteps } from '../../parts/tasks/next-steps';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetData, AssetProps } from './asset.query';

const oneHour = 3_600_000;

interface InputsProps extends AssetProps {
  /** Whether the exchange is recorded afterwards. Its time is then required. */
  readonly isLate?: boolean;
  /** At a hand-over, the field for the meter is filled in with the last reading. */
  readonly isHandOver?: boolean;
}

/**
 * Whether a form can ask for the time of an event on this asset. Times in forms are read in the association's time
 * zone, so the asset has to be in that zone too.
 */
export const canSayWhen = ({ who }: MemberVisit, { timeZone }: Asset): boolean =>
  timeZone === who.association?.timeZone;

/** Asks when something happened that is recorded later. */
export const WhenField = ({ asset, isLate }: InputsProps) => {
  const visit = useAssetVisit();
  const { t } = visit;
  return (
    canSayWhen(visit, asset) && (
      <Input
        name="occurredAt"
        label={isLate ? t('equipment.missed.when') : t('equipment.actualTime')}
        required={isLate}
      />
    )
  );
};

/**
 * The fields of a hand-over or a return. Members pay by the hour, so a person who records the exchange later can enter
 * its real time.
 */
export function ExchangeInputs(props: InputsProps) {
  const { t } = useVisit();
  const { asset } = props;
  return (
    <>
      {asset.meterUnit && (
        <Input
          name="reading"
          label={t('equipment.meterReading', { unit: asset.meterUnit })}
          expected={asset.meter}
          value={props.isHandOver ? asset.meter : undefined}
          required
        />
      )}
      <WhenField {...props} />
      <Input
        name="condition"
        label={t('equipment.condition')}
        options={t.labels('equipment.conditions', ['GOOD', 'DAMAGED'])}
      />
      <Input name="note" label={t('equipment.damageNote')} />
    </>
  );
}

interface ExchangesProps extends AssetProps {
  /** All tasks of the viewer. */
  readonly toDo: NonNullable<AssetData['me']>['toDo'];
}

/**
 * The forms for the hand-overs and returns that the viewer has to record. After an early hand-over, the member pays
 * from that moment on. So the form for a hand-over stays folded until an hour before the booking.
 */
export function HandOversAndReturns({ asset, toDo }: ExchangesProps) {
  const { format } = useAssetVisit();
  return (
    <>
      {toDo.map(({ command, subject }) => {
        if (command !== 'recordHandOver' && command !== 'recordReturn') return null;
        if (!subject || !('asset' in subject) || subject.asset?.id !== asset.id) return null;
        const isEarly = command === 'recordHandOver' && subject.start > shift(format.now, oneHour);
        return (
          <NextSteps
            {...(isEarly ? { also: [command] } : { steps: [command] })}
            values={{ bookingId: subject.id }}
            fieldsOf={() => (
              <>
                <p>
                  <b>{format.name(subject.enterprise)}</b>, {format.weekday(subject.start)}, {format.span(subject)}
                </p>
                <ExchangeInputs asset={asset} isHandOver={command === 'recordHandOver'} />
              </>
            )}
          />
        );
      })}
    </>
  );
}
