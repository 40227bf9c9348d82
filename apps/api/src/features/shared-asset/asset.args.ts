// The arguments of the API’s queries on shared assets.
import { ID, Int } from '@nestjs/graphql';
import { Matches, Max, Min } from 'class-validator';
import {
  assetKindSchema,
  assetPhases,
  bookingStatuses,
  mostPieces,
  type AssetKind,
  type AssetPhase,
  type BookingStatus,
} from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { Arg, IntArg, OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime, LocalDate } from '../../core/graphql/types/scalars';
import { PageArgs, SpanArgs } from '../../core/fields/general.args';

export class SharedAssetsArgs extends PageArgs {
  @OptionalArg(ID, 'Only those of this cluster.')
  clusterId?: string | null;

  @OptionalArg(assetKindSchema, 'Only those of this kind.')
  kind?: AssetKind | null;

  @OptionalArg([assetPhases], 'Only those in one of these phases.')
  phases?: AssetPhase[] | null;
}

export class BookingsArgs extends PageArgs {
  @OptionalArg(DateTime, 'Only those that start then or later.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Only those that start before then.')
  end?: Instant | null;

  @OptionalArg([bookingStatuses], 'Only those with one of these statuses.')
  statuses?: BookingStatus[] | null;
}

export class PiecesArgs extends SpanArgs {
  @OptionalArg(Int, 'How many pieces are wanted. Absent for one.')
  @Min(1)
  @Max(mostPieces)
  pieces?: number | null;
}

export class FreeSlotsArgs extends PiecesArgs {
  @IntArg('The length of each in minutes.', 1, 525_600)
  minutes!: number;

  @IntArg('How many at most, 1 to 100.', 1, 100)
  first!: number;
}

export class DateArgs {
  @Arg(LocalDate, 'A date in the asset’s time zone, from 1900 to 9998: "2026-11-25".')
  @Matches(/^\d{4}-\d{2}-\d{2}$/, { message: 'must be a date, such as "2026-11-25"' })
  date!: string;
}
