// The database tables of the read model of shared assets.
import { isBillForNoUse } from '@jointly/domain';
import { documents, rows, type Writers } from '@jointly/projections';
import { listed } from '../documents';
import type { BlockDocument } from './block-documents';
import type { BookingDocument, SeriesDocument } from './booking-documents';
import type { AssetDocument, CostDocument, LedgerRow, ReadingDocument } from './documents';
import type { AssetDetails } from './file-documents';

/** Stands for the end of something that has not ended. It sorts after every date. */
const whileItLasts = '~';

export const tables = {
  assets: listed<AssetDocument, 'kind' | 'phase' | 'cluster'>({ kind: 'kind', phase: 'phase', cluster: 'clusterId' }),
  /** The details of each asset that lists do not need. */
  files: documents<AssetDetails>(),
  bookings: documents<BookingDocument, BookingColumn>({
    columns: {
      asset: 'assetId',
      enterprise: 'enterpriseId',
      status: 'status',
      series: ({ seriesId = null }) => seriesId,
      member: ({ member }) => (member ? 1 : 0),
      pieces: ({ pieces = null }) => pieces,
      start: 'start',
      end: 'end',
      // When it occupies the asset. This differs from its start and end if the asset was handed over or returned early.
      takenFrom: 'takenFrom',
      takenUntil: 'takenUntil',
      usedFrom: ({ handOver, bill }) => (bill && isBillForNoUse(bill) ? null : (handOver?.at ?? null)),
      usedUntil: (booking) => booking.return?.at ?? null,
      displacedBy: 'displacedBy',
      isDisputed: ({ dispute }) => (dispute && !dispute.upheldAt ? 1 : 0),
      enteredAt: 'enteredAt',
      since: 'since',
    },
    indexes: [
      ['association', 'asset', 'start', 'since'],
      ['association', 'asset', 'status', 'start', 'since'],
      ['association', 'enterprise', 'start', 'since'],
      ['association', 'series', 'start'],
      ['association', 'isDisputed', 'asset'],
      ['association', 'enteredAt'],
      ['association', 'since', 'start'],
    ],
  }),
  series: documents<SeriesDocument>(),
  /** Everything except bookings that occupies an asset: downtimes, maintenance and joint runs. */
  blocks: documents<BlockDocument, 'asset' | 'of' | 'takesTime' | 'start' | 'end' | 'since'>({
    columns: {
      asset: 'assetId',
      of: 'of',
      takesTime: ({ takesTime }) => (takesTime ? 1 : 0),
      start: 'start',
      end: ({ end }) => end ?? whileItLasts,
      since: 'since',
    },
    indexes: [
      ['association', 'asset', 'takesTime', 'end'],
      ['association', 'asset', 'of', 'since'],
    ],
  }),
  // A withdrawn reading gets no asset in its column, so that the asset's list leaves it out.
  readings: listed<ReadingDocument, 'asset'>({ asset: ({ assetId, isWithdrawn }) => (isWithdrawn ? null : assetId) }, [
    ['asset'],
  ]),
  costs: listed<CostDocument, 'asset'>({ asset: 'assetId' }, [['asset']]),
  ledger: rows<LedgerRow>({
    columns: ['asset', 'at', 'kind', 'enterprise', 'member', 'reference', 'minor', 'units'],
    indexes: [['association', 'asset', 'at']],
  }),
};

type BookingColumn =
  | 'asset'
  | 'enterprise'
  | 'status'
  | 'series'
  | 'member'
  | 'pieces'
  | 'start'
  | 'end'
  | 'takenFrom'
  | 'takenUntil'
  | 'usedFrom'
  | 'usedUntil'
  | 'displacedBy'
  | 'isDisputed'
  | 'enteredAt'
  | 'since';

export type AssetTables = Writers<typeof tables>;
