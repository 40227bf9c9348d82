// A recorded use of an asset can be corrected afterwards, which may change its bill. These fields show the effect
// beforehand: `correctionQuote` to the person who enters the correction, and `correctedUse` to the one who approves it.
import { ID, Int } from '@nestjs/graphql';
import type { Static } from '@sinclair/typebox';
import { Matches, Max, Min } from 'class-validator';
import { CorrectUse, mostPieces, quoteCorrectedTimes, quoteEntry, findUseToCorrect } from '@jointly/domain';
import { daysAfter, described, ifSet, instantSchema, moneySchema, nullable, type Instant } from '@jointly/kernel';
import { bookingShape, defineDocument, directory, proposalShape, sharedAssets } from '@jointly/read-models';
import type { ProposalDocument } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineQuery } from '../../core/queries/query';
import { loadAsset } from '../../core/queries/states';
import { assetVisibility } from './asset.fields';
import { bookingsShownTo } from './booking.fields';

const correctedUseShape = defineDocument('CorrectedUse', 'A use whose times somebody wants to correct.', {
  start: described(instantSchema, 'When the asset was handed over, as it is recorded now.'),
  end: described(instantSchema, 'When it was returned, as it is recorded now.'),
  amount: nullable(moneySchema, 'The present bill. Null if the use is not billed yet.'),
  correctedAmount: nullable(moneySchema, 'The bill after the correction. Null if the use is not billed yet.'),
});

/**
 * The use that a waiting correction is about, with its bill before and after. `wordId` is the id of the correction. The
 * amounts come from the asset's present state, which may have changed since the correction was entered.
 */
const correctedUse = defineQuery({
  // The state is loaded from the log, so no read model has to catch up.
  waitsFor: [],
  async answer(
    _viewer,
    { assetId, wordId }: { readonly assetId: string; readonly wordId: string },
    models,
  ): Promise<Static<typeof correctedUseShape> | null> {
    const state = await loadAsset(assetId, models);
    return state.status === 'ABSENT' ? null : (findUseToCorrect(state, wordId, models.clock.now()) ?? null);
  },
});

export const proposalCorrectedUse = defineField(proposalShape, 'correctedUse', {
  description: 'For a correction of the times of a use: the use as it is recorded now. Null once it is decided.',
  type: correctedUseShape,
  nullable: true,
  cost: 20,
  async resolve({ data, terms }: ProposalDocument, { ask }): Promise<object | null> {
    const isCorrection = terms.some(({ field, value }) => field === 'command' && value === CorrectUse.type);
    return isCorrection ? ask(correctedUse, data as never) : null;
  },
});

const isReading = Matches(/^\d{1,12}(\.\d{1,6})?$/, { message: 'must be a decimal, such as "12.5"' });

class CorrectionArgs {
  @Arg(DateTime, 'When the use really began.')
  start!: Instant;

  @Arg(DateTime, 'When it really ended.')
  end!: Instant;

  @OptionalArg(ID, 'The user of a new entry, as in `recordPastUse`. Absent for new times, as in `correctUse`.')
  enterpriseId?: string | null;

  @OptionalArg(Int, 'For a new entry: how many pieces it takes. Absent for as many as before.')
  @Min(1)
  @Max(mostPieces)
  pieces?: number | null;

  @OptionalArg(String, 'For a new entry: the meter before the use.')
  @isReading
  firstReading?: string | null;

  @OptionalArg(String, 'For a new entry: the meter after the use.')
  @isReading
  lastReading?: string | null;
}

/** The work grows with each day of a use, so a mistyped year would block the server. */
const mostDaysToQuote = 3_660;

export const correctionQuote = defineField(bookingShape, 'correctionQuote', {
  description:
    'What a billed use would cost after a correction. A downtime can still lower the bill of a new entry. Null if it has no price or lasts over ten years, or if the viewer does not keep the asset or the books.',
  type: moneySchema,
  nullable: true,
  args: CorrectionArgs,
  cost: 100,
  waitsFor: [sharedAssets, directory],
  async answer(viewer, { id, start, end, enterpriseId, pieces, firstReading, lastReading }, models) {
    const [booking] = await bookingsShownTo(viewer, [id], models);
    if (!booking || end <= start || end > daysAfter(start, mostDaysToQuote)) return null;
    const { all: seesEveryUse } = await assetVisibility(viewer, booking.assetId, models);
    if (!seesEveryUse) return null;
    const asset = await loadAsset(booking.assetId, models);
    if (asset.status === 'ABSENT') return null;
    const use = asset.bookings.get(id);
    if (!use?.bill || !use.usage) return null;
    // Without an enterprise, only the times are corrected. With one, a new entry for that enterprise replaces the use.
    const correctsOnlyTimes = !enterpriseId;
    if (correctsOnlyTimes) return quoteCorrectedTimes(asset, use, { start, end }, models.clock.now()) ?? null;
    const [usingEnterprise] = await models.directory.enterprisesById([enterpriseId]);
    const figures = ifSet({ firstReading, lastReading, pieces: pieces ?? use.pieces });
    const entry = { corrects: id, enterpriseId, startsAt: start, endsAt: end, ...figures };
    const isMember = usingEnterprise?.membership === 'MEMBER';
    return quoteEntry(asset, entry, models.clock.now(), isMember) ?? null;
  },
});
