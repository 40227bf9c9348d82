import { Input, Row } from '../../components';
import type { Choice } from './hours';
import { useAssetVisit } from './asset-visit';

interface TimesProps {
  readonly of: Pick<Choice, 'starts' | 'ends'>;
  /** The end that is chosen at first. */
  readonly end?: string | undefined;
}

/** The fields for the start and the end of a booking. */
export function Times({ of: { starts, ends }, end = ends[0]! }: TimesProps) {
  const { t, format } = useAssetVisit();
  // A time on another day than the first start is shown with its day.
  const named = (times: readonly string[]) => Object.fromEntries(times.map((at) => [at, format.end(at, starts[0]!)]));
  return (
    <Row>
      <Input name="start" label={t('equipment.booking.from')} options={named(starts)} />
      <Input name="end" label={t('equipment.booking.until')} options={named(ends)} value={end} />
    </Row>
  );
}
