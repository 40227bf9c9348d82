import { orThrow } from '@jointly/kernel';
import { Input, Row } from '../../components';
import type { Visit } from '../../visit';
import type { Choice, Slot } from './hours';
import { useAssetVisit } from './asset-visit';
import { describePieces } from './pieces';
import { joinWithCommas } from '../../texts/join';

interface TimesProps {
  readonly of: Pick<Choice, 'starts' | 'ends'>;
  /** The end that is chosen at first. */
  readonly end?: string | undefined;
}

/** The fields for the start and the end of a booking. */
export function Times({ of: { starts, ends }, end = ends[0] }: TimesProps) {
  const { t, format } = useAssetVisit();
  const firstStart = orThrow(starts[0], 'the first possible start of a booking');
  // A time on another day than the first start is shown with its day.
  const toOptions = (times: readonly string[]) =>
    Object.fromEntries(times.map((time) => [time, format.endWithWeekday(time, firstStart)]));
  return (
    <Row>
      <Input name="start" label={t('equipment.booking.from')} options={toOptions(starts)} />
      <Input name="end" label={t('equipment.booking.until')} options={toOptions(ends)} value={end} />
    </Row>
  );
}

/** Names a booked time, such as "Monday 5 January, 9:00 – 12:00". */
export const describeSlot = (visit: Visit, slot: Slot & { readonly pieces?: number | null }): string =>
  joinWithCommas(visit.format.weekday(slot.start), visit.format.span(slot), describePieces(visit, slot));
