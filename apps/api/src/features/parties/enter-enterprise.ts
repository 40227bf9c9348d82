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
 * Enters an enterprise in up to five steps: it reserves the registration number, reserves a member number, registers
 * the enterprise, admits it as a member, and appoints its delegate.
 * If the registration number is reserved already, the existing enterprise is used, so that it keeps its history. The
 * import of a member list can pass an `identity`, which is then reserved in place of the registration number.
 */
export const enterEnterprise: MutationHandler = async (
  work,
  { registrationNumber, identity, isMember, delegate, ...data },
) => {
  const { send, association, actor, idempotencyKey, keys } = work;
  // This id is the same whenever the request is sent again. The id of a new enterprise is derived from it.
  const registrationCommandId = commandId(
    keys.secrets.hash,
    association,
    actor,
    RegisterEnterprise.type,
    idempotencyKey,
  );
  const newEnterpriseId = newId('enterprise', registrationCommandId) as EnterpriseId;
  const enterpriseData = { ...(await firstClusterUnlessNamed(work, data)), ...data };
  const numberToReserve = (identity ?? registrationNumber) as string | undefined;
  const legalIdentity = hashLegalIdentity(work, numberToReserve, data['name'] as string);
  const reservation = await send(ReserveLegalIdentity, { legalIdentity, enterpriseId: newEnterpriseId });
  const enterpriseId = (reservation.state as LegalIdentityState).enterpriseId ?? newEnterpriseId;
  const needsMemberNumber = registrationNumber === undefined && data['ownNumber'] === undefined;
  const proposedMemberNumber = data['memberNumber'] as string | undefined;
  const memberNumber = needsMemberNumber
    ? await reserveMemberNumber(work, enterpriseId, proposedMemberNumber)
    : undefined;
  const registrationOutcome = await send(RegisterEnterprise, {
    ...enterpriseData,
    legalIdentity,
    enterpriseId,
    ...(memberNumber && { memberNumber }),
  });
  const lastOutcome = isMember ? await send(AdmitMember, { enterpriseId }) : registrationOutcome;
  if (!delegate) return lastOutcome;
  const { person, ...mandate } = delegate as unknown as Delegate;
  const personId = newPersonId((await enterPerson(work, person)).commandId);
  return send(AppointDelegate, { ...mandate, enterpriseId, personId, identity: hashLogin(work, person.login) });
};

/**
 * Reserves the first member number, such as "M-12", that no other enterprise has. A member number is reserved in the
 * same way as a registration number, since several enterprises may be registered at the same time.
 */
async function reserveMemberNumber(
  work: MutationContext,
  enterpriseId: EnterpriseId,
  firstToTry?: string,
): Promise<string> {
  const memberNumber = firstToTry ?? (await work.ask(memberNumberFor, enterpriseId));
  const legalIdentity = work.keys.secrets.legalIdentityKey(work.association, `member number ${memberNumber}`);
  // Each number that is tried needs a command of its own.
  const idempotencyKeySuffix = memberNumber;
  const { state } = await work.send(ReserveLegalIdentity, { legalIdentity, enterpriseId }, idempotencyKeySuffix);
  const isOwnNumber = (state as LegalIdentityState).enterpriseId === enterpriseId;
  if (isOwnNumber) return memberNumber;
  const nextNumber = Number(memberNumber.slice('M-'.length)) + 1;
  return reserveMemberNumber(work, enterpriseId, `M-${nextNumber}`);
}

/** Returns the id and the sector of the association's first cluster as defaults, unless the input has both. */
const firstClusterUnlessNamed = (work: MutationContext, data: JsonObject): Promise<object> | object =>
  'clusterId' in data && 'sector' in data ? {} : firstCluster(work, data);

/** Returns the keyed hash that identifies an enterprise: that of its registration number, or else that of its name. */
export const hashLegalIdentity = (
  { keys, association }: MutationContext,
  registrationNumber: string | undefined,
  name: string,
) => keys.secrets.legalIdentityKey(association, registrationNumber ?? `without number ${name}`);

type Delegate = JsonObject & { readonly person: PersonData };
