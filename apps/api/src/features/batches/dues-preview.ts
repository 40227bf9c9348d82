// Finds out what a run of dues would charge each member. The preview and the proposal both come from here.
import { Type } from '@sinclair/typebox';
import {
  batchStream,
  duesFor,
  enterpriseIdSchema,
  type Batches,
  type DuesPayer,
  type DuesTerms,
} from '@jointly/domain';
import { described, enumSchema, money, moneySchema, nullable, type Instant } from '@jointly/kernel';
import { consortia, defineDocument, directory } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineQuery } from '../../core/queries/queries';
import { atBook } from '../accounts/account.queries';

const memberShape = defineDocument('DuesOfMember', 'What a run of dues would charge one member.', {
  enterpriseId: described(enterpriseIdSchema, 'The member enterprise, as the register lists it.'),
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

export const duesPreviewShape = defineDocument('DuesPreview', 'What a run of dues would charge.', {
  total: described(moneySchema, 'All dues and joining fees together.'),
  members: described(Type.Array(memberShape), 'All present members, in the order of their registration.'),
});

/** The present members of the association or, in a consortium's book, the holders of its shares. */
async function payersIn(book: string | null, models: ReadModels): Promise<DuesPayer[]> {
  const holders = book === null ? undefined : await models.consortia.holdersSince(book);
  const enterprises = holders
    ? await models.directory.enterprisesById([...holders.keys()])
    : (await models.directory.enterprises({ first: 100_000 }, { membership: 'MEMBER' })).entries;
  return enterprises
    .toSorted((one, other) => one.since - other.since)
    .map(({ id, size, kind, clusterId, memberships }) => {
      return { id, size, kind, clusterId, joinedAt: (holders?.get(id) ?? memberships[0]!.start) as Instant };
    });
}

/** Empty for people who do not keep the book. */
export const duesOfMembers = defineQuery({
  waitsFor: [directory.name, consortia.name],
  latest: true,
  answer: async (viewer, { book, ...terms }: DuesTerms & { readonly book?: string | undefined }, models) => {
    if (!(await atBook(viewer, book)).seesMembers) return [];
    const { state } = await models.load<Batches>(batchStream(viewer.association, book));
    return duesFor(terms, await payersIn(book ?? null, models), state);
  },
});

export function previewOf(found: ReturnType<typeof duesFor>, currency: string) {
  const total = found.flatMap(({ charges }) => charges).reduce((sum, { amount }) => sum + amount.minor, 0);
  const members = found.map(({ memberId: enterpriseId, charges, withoutDues = null }) => {
    const amountOf = (wanted: string) => charges.find(({ kind }) => kind === wanted)?.amount ?? null;
    return { enterpriseId, dues: amountOf('DUES'), joiningFee: amountOf('JOINING_FEE'), withoutDues };
  });
  return { total: money(total, currency), members };
}
