// The database tables of the read model of shared assets.
import { documents, rows, type Writers } from '@jointly/projections';
import type { BlockDocument } from './block-documents';
import type { BookingDocument, SeriesDocument } from './booking-documents';
import type { AssetDocument, CostDocument, LedgerRow, ReadingDocument } from './documents';
import type { AssetDetails } from './file-documents';

/** Stands for the end of something that has not ended. It sorts after every date. */
const whileItLasts = '~';

export const tables = {
  assets: documents<AssetDocument, 'since' | 'kind' | 'phase' | 'cluster'>({
    columns: {
      since: 'since',
      kind: 'kind',
      phase: 'phase',
      cluster: 'clusterId',
    },
    indexes: [['association', 'since']],
  }),
  /** The details of each asset that lists do not need. */
  files: documents<AssetDetails>(),
  bookings: documents<BookingDocument, BookingColumn>({
    columns: {
      asset: 'assetId',
      enterprise: 'enterpriseId',
      status: 'status',
      series: ({ seriesId = null }) => seriesId,
      member: ({ member }) => (member ? 1 : 0),
      start: 'start',
      end: 'end',
      // When it occupies the asset. This differs from its start and end if the asset was handed over or returned early.
      takenFrom: 'takenFrom',
      takenUntil: 'takenUntil',
      usedFrom: ({ handOver }) => handOver?.at ?? null,
      usedUntil: (booking) => booking.return?.at ?? null,
      displacedBy: 'displacedBy',
      since: 'since',
    },
    indexes: [
      ['association', 'asset', 'start', 'since'],
      ['association', 'asset', 'status', 'start', 'since'],
      ['association', 'enterprise', 'start', 'since'],
      ['association', 'series', 'start'],
      ['association', 'since', 'start'],
    ],
  }),
  series: documents<SeriesDocument>(),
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
  readings: documents<ReadingDocument, 'asset' | 'since'>({
    columns: { asset: 'assetId', since: 'since' },
    indexes: [['association', 'asset', 'since']],
  }),
  costs: documents<CostDocument, 'asset' | 'since'>({
    columns: { asset: 'assetId', since: 'since' },
    indexes: [['association', 'asset', 'since']],
  }),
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
  | 'start'
  | 'end'
  | 'takenFrom'
  | 'takenUntil'
  | 'usedFrom'
  | 'usedUntil'
  | 'displacedBy'
  | 'since';

export type AssetTables = Writers<typeof tables>;
