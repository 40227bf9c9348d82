// A member can issue a record of how it paid its bills, to show to a lender. These queries return the latest record,
// and the same record as a file with a proof that the association's log contains it.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { checkpointKey, EventProver, formatNoteKey, signedCheckpoint } from '@jointly/audit';
import {
  idSchema,
  instantSchema,
  lenderRecordStream,
  nameSchema,
  paymentFiguresSchema,
  type IssuedRecord,
  type LenderRecordState,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { canonicalJson, described, nullable, orThrow, sealedAt, type Instant } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { loadConsortium } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';

/**
 * The member that a record is about. The hash of the identity stays in the log after the member is erased. The salt
 * keeps anybody from guessing the identity from that hash.
 */
export interface Identity {
  readonly association: string;
  readonly member: string;
  readonly registrationNumber: string | null;
  readonly memberNumber: string | null;
  readonly memberships: readonly { readonly startsAt: Instant; readonly endsAt: Instant | null }[];
  readonly salt: string;
}

/** Whether the viewer is an officer of the consortium, or acts for one of its members. */
async function belongsTo(viewer: Viewer, consortiumId: string, models: ReadModels): Promise<boolean> {
  const state = await loadConsortium(consortiumId, models);
  if (state.status === 'ABSENT') return false;
  const ownEnterprises = await viewer.ownEnterprises();
  return state.officers.has(viewer.person) || ownEnterprises.some((enterprise) => state.shares.has(enterprise));
}

async function loadLatestRecord(viewer: Viewer, enterpriseId: string, models: ReadModels) {
  const { state } = await models.load<LenderRecordState>(lenderRecordStream(viewer.association, enterpriseId));
  if (state.status === 'ABSENT') return undefined;
  // A member can show its record to one consortium.
  const { shownTo: consortiumId } = state;
  const seesEnterprise = await viewer.sees(enterpriseId);
  const maySee = seesEnterprise || (consortiumId && (await belongsTo(viewer, consortiumId, models)));
  if (!maySee) return undefined;
  // The identity can't be decrypted once the enterprise is erased.
  const encryptedIdentity = sealedAt(state.issued.data.identity, state.issued);
  const identityJson = models.name(encryptedIdentity);
  return identityJson ? { ...state, identity: JSON.parse(identityJson) as Identity } : undefined;
}

const formatPublicKey = ({ log, signingKey }: ReadModels) =>
  formatNoteKey(checkpointKey(log.identity.logId, signingKey));

const forWhom =
  'For its delegates, people who keep the books, and the consortium that it is shown to. Null for others, and if there is none.';

class RecordArgs {
  @Arg(ID, 'The enterprise that issued it.')
  enterpriseId!: string;
}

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
  key: described(Type.String(), 'The public key of the log, with which a lender checks the file.'),
  consortiumId: nullable(idSchema, 'The consortium whose members may read it. Null for none.'),
});

/** Null if there is none, the viewer may not see it, or the enterprise was erased. */
export const paymentRecord = defineField('Query', 'paymentRecord', {
  description: `The latest record that an enterprise issued for a lender. ${forWhom}`,
  type: recordShape,
  args: RecordArgs,
  cost: 300,
  waitsFor: [directory],
  async answer(viewer, { enterpriseId }, models) {
    const record = await loadLatestRecord(viewer, enterpriseId, models);
    if (!record) return null;
    const { identity, issued: issuedEvent, shownTo } = record;
    const sequence = models.log.sequenceOf(issuedEvent);
    return {
      ...identity,
      figures: issuedEvent.data.figures,
      sequence,
      key: formatPublicKey(models),
      consortiumId: shownTo ?? null,
    };
  },
});

const leavesBetweenPauses = 1000;

/** Proves that the log contains the record. This reads every leaf, so other requests are answered meanwhile. */
async function proveRecord(issuedEvent: IssuedRecord, { log, signingKey }: ReadModels): Promise<string> {
  const associationsTree = log.trees().find(({ association }) => association === issuedEvent.association);
  const tree = orThrow(associationsTree, 'the hash tree of the association');
  const sequence = orThrow(log.sequenceOf(issuedEvent), 'the event of a record in the log');
  const prover = new EventProver(sequence, signedCheckpoint(log, tree, { signingKey }).note);
  for (const row of log.rows(issuedEvent.association, 1, tree.size)) {
    prover.add(row);
    if (row.sequence % leavesBetweenPauses === 0) await nextTurn();
  }
  return prover.proof();
}

const fileShape = defineDocument('PaymentRecordFile', 'A record for a lender, with its proof.', {
  text: described(
    Type.String(),
    'The file, as JSON. The offline verifier or docs/check-proof.mjs checks it with the public key of the log.',
  ),
});

export const paymentRecordFile = defineField('Query', 'paymentRecordFile', {
  description: `The same record as a file that a lender can check. ${forWhom}`,
  type: fileShape,
  args: RecordArgs,
  cost: 10_000,
  waitsFor: [directory],
  latest: true,
  async answer(viewer, { enterpriseId }, models) {
    const record = await loadLatestRecord(viewer, enterpriseId, models);
    if (!record) return null;
    const { identity, issued: issuedEvent } = record;
    // The keys are in the order in which they were hashed.
    const signedContent = JSON.parse(canonicalJson({ identity, figures: issuedEvent.data.figures })) as object;
    const file = { ...signedContent, key: formatPublicKey(models), proof: await proveRecord(issuedEvent, models) };
    return { text: JSON.stringify(file, null, 2) };
  },
});
