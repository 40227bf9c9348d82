import { Module } from '@nestjs/common';
import { sharedAsset } from '@jointly/domain';
import { assetShape, bookingShape, directory, readingShape, seriesShape, sharedAssets } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { JointAction } from '../../core/graphql/types/interfaces';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import { assetMutations, returns } from './asset.mutations';
import * as assetFields from './asset.fields';
import { assetsShownTo, readingsShownTo } from './asset.fields';
import * as bookingFields from './booking.fields';
import { bookingsShownTo, seriesShownTo } from './booking.fields';
import * as calendarFields from './calendar.fields';
import * as correctedUseFields from './corrected-use.fields';
import { assetKind } from './kind';
import * as previewFields from './preview.fields';
import * as quoteFields from './quote.fields';
import * as retirementFields from './retirement.fields';

/** Members own or rent equipment together, and book it. */
@Module({
  providers: [
    ...assetMutations,
    ...collectFields(
      assetFields,
      bookingFields,
      calendarFields,
      correctedUseFields,
      previewFields,
      quoteFields,
      retirementFields,
    ),
  ],
})
@RegisterCommands(sharedAsset, returns)
@RegisterKind(assetKind)
@RegisterEntities(
  {
    shape: assetShape,
    is: JointAction,
    idPrefix: 'asset',
    linkedAs: ['asset', 'machine'],
    query: entityQuery([sharedAssets, directory], assetsShownTo),
    description: 'The shared asset with this id. Null if there is none that the viewer may see.',
  },
  {
    shape: bookingShape,
    idPrefix: 'booking',
    query: entityQuery([sharedAssets, directory], bookingsShownTo),
    description: 'One booking. Only for the enterprise and for people who keep the asset or the books.',
  },
  {
    shape: seriesShape,
    idPrefix: 'series',
    query: entityQuery([sharedAssets, directory], seriesShownTo),
    description: 'A series of bookings. Only for the enterprise and for people who keep the asset or the books.',
  },
  {
    shape: readingShape,
    idPrefix: 'reading',
    linkedAs: ['meterReading'],
    query: entityQuery([sharedAssets, directory], readingsShownTo),
  },
)
export class SharedAssetModule {}
