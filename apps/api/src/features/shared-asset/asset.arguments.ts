// The arguments of the API’s queries on shared assets.
import { ArgsType, Field } from '@nestjs/graphql';
import { Matches } from 'class-validator';
import {
  assetKindSchema,
  assetPhases,
  bookingStatuses,
  type AssetKind,
  type AssetPhase,
  type BookingStatus,
} from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { DateTimeField, enumOf, IdField, WholeField } from '../../core/graphql/fields';
import { LocalDate } from '../../core/graphql/scalars';
import { PageArgs, SpanArgs } from '../../core/queries/arguments.graphql';

@ArgsType()
export class SharedAssetsArgs extends PageArgs {
  @IdField('Only those of this cluster.', { optional: true })
  clusterId?: string | null;

  @Field(() => enumOf(assetKindSchema), { nullable: true, description: 'Only those of this kind.' })
  kind?: AssetKind | null;

  @Field(() => [enumOf(assetPhases)], { nullable: true, description: 'Only those in one of these phases.' })
  phases?: AssetPhase[] | null;
}

@ArgsType()
export class BookingsArgs extends PageArgs {
  @DateTimeField('Only those that start then or later.', { optional: true })
  start?: Instant | null;

  @DateTimeField('Only those that start before then.', { optional: true })
  end?: Instant | null;

  @Field(() => [enumOf(bookingStatuses)], {
    nullable: true,
    description: 'Only those with one of these statuses.',
  })
  statuses?: BookingStatus[] | null;
}

@ArgsType()
export class FreeSlotsArgs extends SpanArgs {
  @WholeField('The length of each in minutes.', 1, 525_600)
  minutes!: number;

  @WholeField('How many at most, 1 to 100.', 1, 100)
  first!: number;
}

@ArgsType()
export class DateArgs {
  @Field(() => LocalDate, { description: 'A date in the asset’s time zone, from 1900 to 9998: "2026-11-25".' })
  @Matches(/^\d{4}-\d{2}-\d{2}$/, { message: 'must be a date, such as "2026-11-25"' })
  date!: string;
}
