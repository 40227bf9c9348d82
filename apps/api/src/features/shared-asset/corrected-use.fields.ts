import type { Static } from '@sinclair/typebox';
import { CorrectUse, useToCorrect } from '@jointly/domain';
import { described, instantSchema, moneySchema, nullable } from '@jointly/kernel';
import { defineDocument, proposalShape, type ProposalDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { loadAsset } from '../../core/queries/states';

const correctedUseShape = defineDocument('CorrectedUse', 'A use whose times somebody wants to correct.', {
  start: described(instantSchema, 'When the asset was handed over, as it is recorded now.'),
  end: described(instantSchema, 'When it was returned, as it is recorded now.'),
  amount: nullable(moneySchema, 'The present bill. Null if the use is not billed yet.'),
  correctedAmount: nullable(moneySchema, 'The bill after the correction. Null if the use is not billed yet.'),
});

/** Calculated from the asset's present state, since it may have changed after the correction was recorded. */
const correctedUse = defineQuery({
  // The state is loaded from the log, so no read model has to catch up.
  waitsFor: [],
  async answer(
    _viewer,
    { assetId, wordId }: { readonly assetId: string; readonly wordId: string },
    models,
  ): Promise<Static<typeof correctedUseShape> | null> {
    const state = await loadAsset(assetId, models);
    return state.status === 'ABSENT' ? null : (useToCorrect(state, wordId, models.clock.now()) ?? null);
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
