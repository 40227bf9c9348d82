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
  // The same whenever this request is sent again. The id of a new enterprise is derived from it.
  const thisRegistration = commandId(keys.secrets.hash, association, actor, RegisterEnterprise.type, idempotencyKey);
  const wanted = newId('enterprise', thisRegistration) as EnterpriseId;
  const entered = { ...(await firstClusterUnlessNamed(work, data)), ...data };
  const legalIdentity = hashLegalIdentity(
    work,
    (identity ?? registrationNumber) as string | undefined,
    data['name'] as string,
  );
  const reserved = await send(ReserveLegalIdentity, { legalIdentity, enterpriseId: wanted });
  const enterpriseId = (reserved.state as LegalIdentityState).enterpriseId ?? wanted;
  const memberNumber =
    registrationNumber === undefined &&
    (await freeNumber(work, enterpriseId, data['memberNumber'] as string | undefined));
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
 * The first member number that no other enterprise has, beginning with `given`. It is reserved like a registration
 * number, since several enterprises may be registered at the same time.
 */
async function freeNumber(work: MutationContext, enterpriseId: EnterpriseId, given?: string): Promise<string> {
  const wanted = given ?? (await work.ask(memberNumberFor, enterpriseId));
  const { state } = await work.send(
    ReserveLegalIdentity,
    { legalIdentity: work.keys.secrets.legalIdentityKey(work.association, `member number ${wanted}`), enterpriseId },
    // Each number that is tried needs a command of its own.
    wanted,
  );
  return (state as LegalIdentityState).enterpriseId === enterpriseId
    ? wanted
    : freeNumber(work, enterpriseId, `M-${Number(wanted.slice(2)) + 1}`);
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
