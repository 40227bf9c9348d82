import { hash } from 'node:crypto';
import { Module } from '@nestjs/common';
import { ArgsType } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  IssuePaymentRecord,
  nameSchema,
  objectSchema,
  paymentFiguresSchema,
  ShowPaymentRecord,
} from '@jointly/domain';
import { canonicalJson, described, nullable, optional } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import type { MutationHandler } from '../../core/commands/mutations';
import { IdField } from '../../core/graphql/fields';
import { objectType } from '../../core/graphql/output';
import { queryField } from '../../core/queries/fields';
import { defineQuery } from '../../core/queries/queries';
import { association } from '../parties/association.queries';
import { paymentRecord, paymentRecordFile, type Identity } from './record.queries';

/** The command refuses people who don't act for the enterprise, so nothing of this reaches them. */
const registerEntry = defineQuery({
  waitsFor: [directory.name],
  answer: async (viewer, enterpriseId: string, models) => {
    const [entry] = await models.directory.enterprisesById([enterpriseId]);
    return {
      association: (await association.answer(viewer, {}, models)).name,
      member: (entry && models.name(entry.name)) ?? '',
      memberNumber: entry?.memberNumber ?? null,
      memberships: (entry?.memberships ?? []).map(({ start, end }) => ({ startsAt: start, endsAt: end })),
    };
  },
});

const issue: MutationHandler = async ({ ask, send, keys, association: id, actor, idempotencyKey }, data) => {
  const { enterpriseId, registrationNumber = null } = data as { enterpriseId: string; registrationNumber?: string };
  // A request that is sent again gets the same salt.
  const salt = keys.secrets.fingerprint(canonicalJson(['payment record', id, actor, idempotencyKey]));
  const identity = canonicalJson({
    ...(await ask(registerEntry, enterpriseId)),
    registrationNumber,
    salt,
  } satisfies Identity);
  const legalIdentity = registrationNumber && keys.secrets.legalIdentityKey(id, registrationNumber);
  return send(IssuePaymentRecord, {
    enterpriseId,
    identity,
    identityHash: hash('sha256', identity),
    ...(legalIdentity && { legalIdentity }),
  });
};

const input = objectSchema({
  enterpriseId: enterpriseIdSchema,
  registrationNumber: optional(
    nameSchema,
    'The number that the record states. The association keeps only its hash, and checks it against that.',
  ),
});

const membershipShape = defineDocument('RecordedMembership', 'A time in which an enterprise was a member.', {
  startsAt: described(instantSchema, 'When it was admitted.'),
  endsAt: nullable(instantSchema, 'When it left. Null if it was still a member when the record was made.'),
});

const recordShape = defineDocument('PaymentRecord', 'A member’s record of payments for a lender, as it was issued.', {
  association: described(nameSchema, 'The association’s name at that time.'),
  member: described(nameSchema, 'The enterprise’s name at that time.'),
  registrationNumber: nullable(
    nameSchema,
    'Its registration number, checked against the register. Null if it gave none.',
  ),
  memberNumber: nullable(nameSchema, 'The number that the association gave it. Null if it has a registration number.'),
  memberships: described(Type.Array(membershipShape), 'When it was a member, the earliest first.'),
  figures: described(paymentFiguresSchema, 'Its bills and their totals.'),
  sequence: nullable(
    Type.Integer(),
    'The number of the record’s event in the association’s log. Null until this server has the event.',
  ),
  consortiumId: nullable(idSchema, 'The consortium whose members may read it. Null for none.'),
});

const fileShape = defineDocument('PaymentRecordFile', 'A record for a lender, with its proof.', {
  text: described(Type.String(), 'The file, as JSON. docs/check-proof.mjs checks it with the public key of the log.'),
});

@ArgsType()
class RecordArgs {
  @IdField('The enterprise that issued it.')
  enterpriseId!: string;
}

const forWhom =
  'For its delegates, people who keep the books, and the consortium that it is shown to. Null for others, and if there is none.';

/** Members' signed records of their payments, for lenders. */
@Module({
  providers: [
    mutation({ ...IssuePaymentRecord, input }, { handle: issue }),
    mutation(ShowPaymentRecord),
    queryField('paymentRecord', paymentRecord, {
      type: objectType(recordShape),
      args: RecordArgs,
      cost: 300,
      description: `The latest record that an enterprise issued for a lender. ${forWhom}`,
    }),
    queryField('paymentRecordFile', paymentRecordFile, {
      type: objectType(fileShape),
      args: RecordArgs,
      cost: 10_000,
      description: `The same record as a file that a lender can check. ${forWhom}`,
    }),
  ],
})
export class LenderRecordModule {}
