// Keeps an asset's "file" up to date: the document with its details, such as opening hours, tariffs and hire baselines.
// A hire baseline is a price elsewhere, against which the savings of a use are measured.
import { sortBy } from 'es-toolkit';
import type { AccessRules } from '@jointly/domain';
import { sealedAt } from '@jointly/kernel';
import { changeFolds, dataWithSealPlaces, withChangesWhere, documentsUnchanged } from '../../documents';
import type { AssetDetails } from '../file-documents';
import { updateAssetDetails, type AssetFolds, type EventOfType } from './update';
import { noteReading } from './readings';

const toOpenings = ({ openingHours, canBeKeptOvernight, pieces = 1 }: AccessRules) => ({
  ...(pieces > 1 && { pieces }),
  hours: openingHours,
  ...(canBeKeptOvernight && { canBeKeptOvernight }),
});

export const assetFolds = {
  AssetRegistered: (event, { files }) => files.put(event.data.assetId, newFile(event)),
  // The edited text is the title of a block, such as maintenance or a joint run. `partId` is the id of that block.
  TextEdited: ({ data: { subjectId, partId = '', text: title }, recordedAt: changedAt }, { blocks }) =>
    blocks.update([subjectId, partId], (block) => ({ ...block, title, changedAt })),
  ClusterCorrected: documentsUnchanged,
  CustodiansNamed: documentsUnchanged,
  AssetDetailsCorrected: documentsUnchanged,
  AcquisitionRecorded: documentsUnchanged,
  AssetPriceRejected: documentsUnchanged,
  AssetAcquired: documentsUnchanged,
  AssetDepreciated: documentsUnchanged,
  AssetSold: documentsUnchanged,
  AssetCommissioned: (event, tables) => {
    const { reading } = event.data;
    // The event contains no id for the reading. The asset's state derives the id from the event in the same way.
    const id = `reading_${event.eventId}`;
    if (reading !== undefined) noteReading(event, { id, of: 'COMMISSIONING', at: event.occurredAt, reading }, tables);
  },
  ...changeFolds(updateAssetDetails)({
    TitleCorrected: ({ data }) => ({ title: data.title }),
    // The new rules apply to bookings from the time when they were recorded, even if the event has an earlier date.
    AccessRulesChanged: (event, { openings }) => ({
      openings: [...openings, { from: event.recordedAt, ...toOpenings(event.data.rules) }],
    }),
    AssetRetired: (event) => ({
      retiredAt: event.occurredAt,
      retirementReason: sealedAt(event.data.reason, event),
    }),
    TariffSet: ({ data }, { tariffs }) => {
      const { assetId: _, tariffId: id, ...terms } = data;
      // A tariff that begins at the same time as another replaces it.
      return {
        tariffs: sortBy(
          [...tariffs.filter(({ startsAt }) => startsAt !== terms.startsAt), { id, ...terms }],
          ['startsAt'],
        ),
      };
    },
    HireBaselineDeclared: (event, { hireBaselines }) => {
      const { assetId: _, baselineId: id, declaredBy: declaredById, ...declared } = dataWithSealPlaces(event);
      const unverified = { verifiedById: null, verifiedAt: null, isReplaced: false, isCorrectedAfterUse: false };
      const baseline = { id, ...declared, declaredById, ...unverified };
      return { hireBaselines: [...hireBaselines, baseline] };
    },
    HireBaselineRejected: ({ data }, { hireBaselines }) => ({
      hireBaselines: hireBaselines.filter(({ id }) => id !== data.baselineId),
    }),
    HireBaselineVerified: ({ data, metadata, recordedAt }, { hireBaselines }) => {
      const { baselineId: id, replaces, isAfterUse: isCorrectedAfterUse = false } = data;
      const verified = { verifiedById: metadata.actor, verifiedAt: recordedAt, isCorrectedAfterUse };
      const rates = hireBaselines.map((rate) => (rate.id === replaces ? { ...rate, isReplaced: true } : rate));
      return { hireBaselines: withChangesWhere(rates, { id }, verified) };
    },
  }),
} satisfies AssetFolds;

const newFile = ({ data, occurredAt, sequence }: EventOfType<'AssetRegistered'>): AssetDetails => ({
  id: data.assetId,
  title: data.title,
  registeredAt: occurredAt,
  since: sequence,
  retiredAt: null,
  retirementReason: null,
  openings: [{ from: occurredAt, ...toOpenings(data.rules) }],
  tariffs: [],
  hireBaselines: [],
  isFunded: false,
  shares: [],
  damages: [],
  longestBooking: 0,
});
