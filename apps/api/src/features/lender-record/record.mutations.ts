import { hash } from 'node:crypto';
import { enterpriseIdSchema, IssuePaymentRecord, nameSchema, objectSchema, ShowPaymentRecord } from '@jointly/domain';
import { canonicalJson, optional } from '@jointly/kernel';
import { directory } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { defineQuery } from '../../core/queries/query';
import { requireAssociation } from '../../core/queries/states';
import type { Identity } from './record.fields';

const input = objectSchema({
  enterpriseId: enterpriseIdSchema,
  registrationNumber: optional(
    nameSchema,
    'The number that the record states. The association keeps only its hash, and checks it against that.',
  ),
});

/**
 * Reads an enterprise's entry in the register. No rights are checked here, since `IssuePaymentRecord` refuses everybody
 * who does not act for the enterprise.
 */
const registerEntry = defineQuery({
  waitsFor: [directory],
  async answer(_viewer, enterpriseId: string, models) {
    const [entry] = await models.directory.enterprisesById([enterpriseId]);
    return {
      association: (await requireAssociation(models)).name,
      member: (entry && models.name(entry.name)) ?? '',
      memberNumber: entry?.memberNumber ?? null,
      memberships: (entry?.memberships ?? []).map(({ start, end }) => ({ startsAt: start, endsAt: end })),
    };
  },
});

/**
 * Sends `IssuePaymentRecord` with the enterprise's identity, which the record states. The identity's hash stays in the
 * log after an erasure, so a salt keeps anybody from guessing the identity from the hash.
 */
const issue: MutationHandler = async ({ ask, send, keys, association, actor, idempotencyKey }, data) => {
  const { enterpriseId, registrationNumber = null } = data as { enterpriseId: string; registrationNumber?: string };
  // A request that is sent again gets the same salt.
  const salt = keys.secrets.fingerprint(canonicalJson(['payment record', association, actor, idempotencyKey]));
  const identity = canonicalJson({
    ...(await ask(registerEntry, enterpriseId)),
    registrationNumber,
    salt,
  } satisfies Identity);
  // This is the hash of the registration number, which is checked against the hash that the association keeps.
  const legalIdentity = registrationNumber && keys.secrets.legalIdentityKey(association, registrationNumber);
  return send(IssuePaymentRecord, {
    enterpriseId,
    identity,
    identityHash: hash('sha256', identity),
    ...(legalIdentity && { legalIdentity }),
  });
};

export const recordMutations = [
  mutation({ ...IssuePaymentRecord, input }, { handle: issue }),
  mutation(ShowPaymentRecord),
];
