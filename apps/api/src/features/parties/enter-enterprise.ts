// Enters an enterprise, with its membership and its delegate.
import {
  AdmitMember,
  AppointDelegate,
  newPersonId,
  RegisterEnterprise,
  ReserveLegalIdentity,
  type LegalIdentityState,
} from '@jointly/domain';
import { commandId, newId, type EnterpriseId, type JsonObject } from '@jointly/kernel';
import type { MutationContext, MutationHandler } from '../../core/commands/handler';
import { firstCluster } from './first-cluster.mutations';
import { memberNumberFor } from './member-numbers.queries';
import { enterPerson, hashLogin, type PersonData } from './people';

/**
 * Enters an enterprise under the record that owns its registration number. A number that is registered again leads to
 * the existing record with its history. A list of members can give an `identity` to be used in place of the number.
 */
export const enterEnterprise: MutationHandler = async (
  work,
  { registrationNumber, identity, isMember, delegate, ...data },
) => {
  const { send, association, actor, idempotencyKey, keys } = work;
  // This id is the same whenever the request is sent again. The id of a new enterprise is derived from it.
  const thisRegistration = commandId(keys.secrets.hash, association, actor, RegisterEnterprise.type, idempotencyKey);
  const newEnterpriseId = newId('enterprise', thisRegistration) as EnterpriseId;
  const entered = { ...(await firstClusterUnlessNamed(work, data)), ...data };
  const legalIdentity = hashLegalIdentity(
    work,
    (identity ?? registrationNumber) as string | undefined,
    data['name'] as string,
  );
  const reserved = await send(ReserveLegalIdentity, { legalIdentity, enterpriseId: newEnterpriseId });
  const enterpriseId = (reserved.state as LegalIdentityState).enterpriseId ?? newEnterpriseId;
  // Only an enterprise without a registration number gets a member number.
  const memberNumber =
    registrationNumber === undefined &&
    (await reserveMemberNumber(work, enterpriseId, data['memberNumber'] as string | undefined));
  const registered = await send(RegisterEnterprise, {
    ...entered,
    legalIdentity,
    enterpriseId,
    ...(memberNumber && { memberNumber }),
  });
  const admitted = isMember ? await send(AdmitMember, { enterpriseId }) : registered;
  if (!delegate) return admitted;
  const { person, ...mandate } = delegate as unknown as Delegate;
  const personId = newPersonId((await enterPerson(work, person)).commandId);
  return send(AppointDelegate, { ...mandate, enterpriseId, personId, identity: hashLogin(work, person.login) });
};

/**
 * Reserves the first member number, such as "M-12", that no other enterprise has. It is reserved like a registration
 * number, since several enterprises may be registered at the same time.
 */
async function reserveMemberNumber(
  work: MutationContext,
  enterpriseId: EnterpriseId,
  firstToTry?: string,
): Promise<string> {
  const memberNumber = firstToTry ?? (await work.ask(memberNumberFor, enterpriseId));
  const { state } = await work.send(
    ReserveLegalIdentity,
    {
      legalIdentity: work.keys.secrets.legalIdentityKey(work.association, `member number ${memberNumber}`),
      enterpriseId,
    },
    // Each number that is tried needs a command of its own.
    memberNumber,
  );
  const isOwnNumber = (state as LegalIdentityState).enterpriseId === enterpriseId;
  if (isOwnNumber) return memberNumber;
  const nextNumber = Number(memberNumber.slice('M-'.length)) + 1;
  return reserveMemberNumber(work, enterpriseId, `M-${nextNumber}`);
}

const firstClusterUnlessNamed = (work: MutationContext, data: JsonObject): Promise<object> | object =>
  'clusterId' in data && 'sector' in data ? {} : firstCluster(work, data);

/** An enterprise without a registration number is recognised by its name. */
export const hashLegalIdentity = (
  { keys, association }: MutationContext,
  registrationNumber: string | undefined,
  name: string,
) => keys.secrets.legalIdentityKey(association, registrationNumber ?? `without number ${name}`);

type Delegate = JsonObject & { readonly person: PersonData };
