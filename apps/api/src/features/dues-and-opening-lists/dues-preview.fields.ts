// Finds out what a run of dues would charge each member. The preview and the proposal have the same members.
import { Type } from '@sinclair/typebox';
import { Allow } from 'class-validator';
import {
  batchStream,
  computeDues,
  duesTermsSchema,
  memberIdSchema,
  type Batches,
  type DuesPayer,
  type DuesTerms,
} from '@jointly/domain';
import {
  described,
  enumSchema,
  inputRefusals,
  money,
  moneySchema,
  named,
  nullable,
  orThrow,
  sumAmounts,
  type Instant,
} from '@jointly/kernel';
import { consortia, defineDocument, directory, wholeList } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { sortBy } from 'es-toolkit';
import { Arg } from '../../core/fields/arg-decorators';
import { domainData, explainWrongCurrency, nestedInputType } from '../../core/graphql/types/input';
import { badInput } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { BookArgs, toStoredBook } from '../accounts/book.args';
import { keepsBook, requireBookkeeper } from '../accounts/book-rights';

const memberShape = defineDocument('DuesOfMember', 'What a run of dues would charge one member.', {
  enterpriseId: memberIdSchema,
  dues: nullable(moneySchema, 'Its dues for the period. Null if it pays none in this run.'),
  joiningFee: nullable(moneySchema, 'Its joining fee. Null if it pays none in this run.'),
  withoutDues: nullable(
    enumSchema('WithoutDues', 'Why a member pays no dues in a run.', {
      CHARGED_ALREADY: 'Another run, approved or waiting, charges it for the period or a part of it.',
      JOINED_LATER: 'It was admitted after the period.',
      EXEMPT: 'No rate fits it, or its rate is zero.',
    }),
    'Why it pays no dues. Null if it does.',
  ),
});

const duesPreviewShape = defineDocument('DuesPreview', 'What a run of dues would charge.', {
  total: described(moneySchema, 'All dues and joining fees together.'),
  members: described(Type.Array(memberShape), 'All present members, in the order of their registration.'),
});

/** The present members of the association or, in a consortium's book, the holders of its shares. */
export async function findPayers(book: string | null, models: ReadModels): Promise<DuesPayer[]> {
  const isAssociationsBook = book === null;
  const joinedAtByHolder = isAssociationsBook ? undefined : await models.consortia.holdersSince(book);
  const enterprises = joinedAtByHolder
    ? await models.directory.enterprisesById([...joinedAtByHolder.keys()])
    : (await models.directory.enterprises(wholeList, { membership: 'MEMBER' })).entries;
  return sortBy(enterprises, ['since']).map(({ id, size, kind, clusterId, memberships }) => {
    const joinedAt = joinedAtByHolder?.get(id) ?? orThrow(memberships[0], 'the first membership of a member').start;
    return { id, size, kind, clusterId, joinedAt: joinedAt as Instant };
  });
}

/** Lists the members that a run of dues can charge. The list is empty for people who do not keep the book. */
export const payersOfDues = defineQuery({
  waitsFor: [directory, consortia],
  latest: true,
  answer: async (viewer, { book }: BookArgs, models) =>
    (await keepsBook(viewer, book)) ? findPayers(toStoredBook(book), models) : [],
});

function toPreview(duesByMember: ReturnType<typeof computeDues>, currency: string) {
  const total = sumAmounts(duesByMember.flatMap(({ charges }) => charges));
  const members = duesByMember.map(({ memberId: enterpriseId, charges, withoutDues = null }) => {
    const findAmount = (wantedKind: string) => charges.find(({ kind }) => kind === wantedKind)?.amount ?? null;
    return { enterpriseId, dues: findAmount('DUES'), joiningFee: findAmount('JOINING_FEE'), withoutDues };
  });
  return { total: money(total, currency), members };
}

const termsSchema = named('DuesTerms', 'The period and the amounts of a run of dues.', duesTermsSchema);

const TermsInput = nestedInputType(termsSchema, 'terms');

class PreviewArgs extends BookArgs {
  @Arg(TermsInput, 'The run, as `proposeDues` takes it.')
  @Allow()
  terms!: object;
}

export const duesPreview = defineField('Query', 'duesPreview', {
  description: 'What `proposeDues` would charge each member now. This query enters nothing.',
  type: duesPreviewShape,
  args: PreviewArgs,
  cost: 1_000,
  waitsFor: payersOfDues.waitsFor,
  async answer(viewer, args, models) {
    await requireBookkeeper(viewer, args.book);
    // The association's own book is stored as null.
    const book = toStoredBook(args.book);
    const terms = domainData(termsSchema, args.terms) as unknown as DuesTerms;
    const { currency } = orThrow(await models.directory.association(), 'the association');
    const amounts = [...terms.rates.map(({ amount }) => amount), terms.joiningFee];
    const [inputRefusal] = inputRefusals(termsSchema, terms);
    if (inputRefusal) throw badInput(explainWrongCurrency(args.terms, inputRefusal.field) ?? inputRefusal.message);
    if (amounts.some((amount) => amount && amount.currency !== currency))
      throw badInput(`All amounts must be in ${currency}.`);
    const { state: earlierBatches } = await models.load<Batches>(batchStream(viewer.association, book ?? undefined));
    const payers = await findPayers(book, models);
    return toPreview(computeDues(terms, payers, earlierBatches), currency);
  },
});
