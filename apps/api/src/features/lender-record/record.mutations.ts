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

/** What the register says of an enterprise. No rights are checked, as the command refuses all who don't act for it. */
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

/** Adds the enterprise's identity to the command. The record states it, and its hash stays in the log. */
const issue: MutationHandler = async ({ ask, send, keys, association, actor, idempotencyKey }, data) => {
  const { enterpriseId, registrationNumber = null } = data as { enterpriseId: string; registrationNumber?: string };
  // A request that is sent again gets the same salt.
  const salt = keys.secrets.fingerprint(canonicalJson(['payment record', association, actor, idempotencyKey]));
  const identity = canonicalJson({
    ...(await ask(registerEntry, enterpriseId)),
    registrationNumber,
    salt,
  } satisfies Identity);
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
