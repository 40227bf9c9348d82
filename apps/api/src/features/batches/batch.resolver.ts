// The API’s queries and fields of dues and opening lists.
import { ArgsType, Field } from '@nestjs/graphql';
import { Allow } from 'class-validator';
import { duesTermsSchema, type DuesTerms } from '@jointly/domain';
import { inputRefusals, named } from '@jointly/kernel';
import { batchLineShape, batchShape } from '@jointly/read-models';
import { IdField } from '../../core/graphql/fields';
import { domainData, inputPartOf } from '../../core/graphql/input';
import { MoneyObject } from '../../core/graphql/money.graphql';
import { objectType } from '../../core/graphql/output';
import { Fault } from '../../core/http/fault';
import { fieldOf, queryField } from '../../core/queries/fields';
import { defineQuery } from '../../core/queries/queries';
import { batchesOfKind, bookKeptBy, linesOfBatch, openOfBatch } from './batch.queries';
import { duesOfMembers, duesPreviewShape, previewOf } from './dues-preview';

const Batch = objectType(batchShape);
const termsSchema = named('DuesTerms', 'The period and the amounts of a run of dues.', duesTermsSchema);
const TermsInput = inputPartOf(termsSchema, 'terms');

@ArgsType()
class BookArgs {
  @IdField('The book, by the id of a registered consortium. Absent for the association’s own.', { optional: true })
  book?: string | null;
}

@ArgsType()
class PreviewArgs extends BookArgs {
  @Field(() => TermsInput, { description: 'The run, as `proposeDues` takes it.' })
  @Allow()
  terms!: object;
}

const duesPreview = defineQuery({
  waitsFor: duesOfMembers.waitsFor,
  answer: async (viewer, args: PreviewArgs, models) => {
    const book = (await bookKeptBy(viewer, args.book)) ?? undefined;
    const terms = domainData(termsSchema, args.terms) as unknown as DuesTerms;
    const { currency } = (await models.directory.association())!;
    const amounts = [...terms.rates.map(({ amount }) => amount), terms.joiningFee];
    const [malformed] = inputRefusals(termsSchema, terms);
    if (malformed || amounts.some((amount) => amount && amount.currency !== currency))
      throw new Fault('BAD_USER_INPUT', malformed?.message ?? `All amounts must be in ${currency}.`);
    return previewOf(await duesOfMembers.answer(viewer, { ...terms, book }, models), currency);
  },
});

export const batchResolvers = [
  queryField('duesRuns', batchesOfKind('DUES'), {
    type: [Batch],
    args: BookArgs,
    description: 'The runs of dues in a book, the latest first, 500 at most.',
  }),
  queryField('openingLists', batchesOfKind('OPENING_LIST'), {
    type: [Batch],
    args: BookArgs,
    description: 'The opening lists of a book, the latest first, 500 at most.',
  }),
  queryField('duesPreview', duesPreview, {
    type: objectType(duesPreviewShape),
    args: PreviewArgs,
    cost: 1_000,
    description: 'What `proposeDues` would charge each member now. This query enters nothing.',
  }),
  fieldOf(Batch, 'lines', linesOfBatch, {
    type: [objectType(batchLineShape)],
    cost: 500,
    description: 'Its lines as they were entered, 3,000 at most.',
  }),
  fieldOf(Batch, 'open', openOfBatch, {
    type: MoneyObject,
    description: 'What members and suppliers still owe of its lines.',
  }),
];
