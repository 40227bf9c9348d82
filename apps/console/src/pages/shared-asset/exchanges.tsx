// An exchange is the hand-over of a shared asset to a member, or the asset's return. This file has the forms that
// record exchanges.
import { sortBy } from 'es-toolkit';
import { Hidden, Input } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { unclear } from '../../texts/typed';
import { shift } from '../../texts/moments';
import { useVisit } from '../../visit';
import { NextSteps } from '../../parts/tasks/next-steps';
import { useAssetVisit } from './asset-visit';
import type { AssetData, AssetProps } from './asset.query';
import type { Slot } from './hours';
import { canSayWhen, ZoneNote } from './slot-fields';
import { describeSlot } from './times';

const oneHour = 3_600_000;

interface InputsProps extends AssetProps {
  readonly booking: Slot;
  /** Set for the hand-over of a booking that counts as missed. */
  readonly isMissed?: boolean;
  /** At a hand-over, the field for the meter is filled in with the last reading. */
  readonly isHandOver?: boolean;
}

/** Asks when something happened that is recorded later. */
export const WhenField = ({ asset }: AssetProps) => {
  const visit = useAssetVisit();
  return canSayWhen(visit, asset) && <Input name="occurredAt" label={visit.t('equipment.actualTime')} />;
};

/**
 * Asks for the time of a hand-over or a return. Once the booked time has passed, the field begins with that time, so that
 * the member does not pay for the wait until the form is sent.
 */
function TimeField({ asset, booking, isHandOver, isMissed }: InputsProps) {
  const { t, format } = useVisit();
  const label = t(isHandOver ? 'equipment.missed.when' : 'equipment.returnedAt');
  const isLate = isHandOver ? isMissed : format.now > booking.end;
  const lateProps = isLate && {
    label,
    value: isHandOver ? booking.start : booking.end,
    hint: t('equipment.bookedTimeHelp'),
    required: true,
  };
  return (
    <>
      <Input name="occurredAt" label={t('equipment.actualTime')} {...lateProps} />
      <Hidden values={{ bookedEnd: booking.end }} />
      <ZoneNote asset={asset} />
    </>
  );
}

/** A page that was opened during the use may be sent long after it. */
export const requireTimeOfLateReturn: Check = (form, { format }) => {
  const bookedEnd = readText(form, 'bookedEnd');
  const isTimeUnknown = bookedEnd !== '' && format.now > bookedEnd && !readText(form, 'occurredAt.at');
  return isTimeUnknown ? { ...unclear('RETURN_TIME_NEEDED', {}), path: 'occurredAt' } : form;
};

/** The fields of a hand-over or a return. */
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
      <TimeField {...props} />
      <Input
        name="condition"
        label={t('equipment.condition')}
        options={t.labels('equipment.conditions', ['GOOD', 'DAMAGED'])}
      />
      <Input name="note" label={t('equipment.damageNote')} />
    </>
  );
}

export interface ExchangesProps extends AssetProps {
  /** All tasks of the viewer. */
  readonly toDo: NonNullable<AssetData['me']>['toDo'];
}

/** Lists the hand-overs and returns of this asset that the viewer has to record, the earliest booking first. */
function listExchanges({ asset, toDo }: ExchangesProps) {
  const exchanges = toDo.flatMap(({ command, subject }) => {
    if (command !== 'recordHandOver' && command !== 'recordReturn') return [];
    if (!subject || !('asset' in subject) || subject.asset?.id !== asset.id) return [];
    return [{ command, booking: subject } as const];
  });
  return sortBy(exchanges, [({ booking }) => booking.start]);
}

interface ExchangeProps extends AssetProps {
  readonly exchange: ReturnType<typeof listExchanges>[number];
  /** The list of `NextSteps` that gets the step: it becomes an open form, a button or a menu's entry. */
  readonly place: 'steps' | 'buttons' | 'also';
}

function ExchangeForm({ asset, exchange: { command, booking }, place }: ExchangeProps) {
  const visit = useAssetVisit();
  const fields = (
    <>
      <p>
        <b>{visit.format.name(booking.enterprise)}</b>, {describeSlot(visit, booking)}
      </p>
      <ExchangeInputs asset={asset} booking={booking} isHandOver={command === 'recordHandOver'} />
    </>
  );
  return <NextSteps {...{ [place]: [command] }} values={{ bookingId: booking.id }} fieldsOf={() => fields} />;
}

/**
 * Shows the viewer's next hand-over or return. After an early hand-over, the member pays from that moment on. So a
 * hand-over is only a button until an hour before the booking.
 */
export function NextExchange(props: ExchangesProps) {
  const { format } = useAssetVisit();
  const [next] = listExchanges(props);
  if (!next) return null;
  const isEarly = next.command === 'recordHandOver' && next.booking.start > shift(format.now, oneHour);
  return <ExchangeForm asset={props.asset} exchange={next} place={isEarly ? 'buttons' : 'steps'} />;
}

/** The entry of a booking's menu that records its hand-over or return, also out of turn. */
export function ExchangeEntry({ bookingId, ...props }: ExchangesProps & { readonly bookingId: string }) {
  const exchange = listExchanges(props).find(({ booking }) => booking.id === bookingId);
  return exchange ? <ExchangeForm asset={props.asset} exchange={exchange} place="also" /> : null;
}
