import type { Instant } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';

export class SomePeriodArgs {
  @OptionalArg(DateTime, 'Its start. Absent for all before its end.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Its end, exclusive. Absent for all since its start.')
  end?: Instant | null;
}

export const nullIfHidden = 'Null if the viewer may not see totals of all members.';
