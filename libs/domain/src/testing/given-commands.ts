// Tests add people, roles and members to a log without a decision. An audit needs the commands behind these events.
import { pickBy } from 'es-toolkit';
import {
  eventId,
  isIdOrFlag,
  type JsonObject,
  systemActor,
  type EventMetadata,
  type PersonId,
  type RecordedEvent,
} from '@jointly/kernel';
import { allCommands } from '../catalogue/catalogue';

/** Events that a test adds name this command. */
export const givenCommand = 'GivenByTest';

const commandsByEvent: Readonly<Record<string, string>> = {
  ClusterCreated: 'CreateCluster',
  EnterpriseRegistered: 'RegisterEnterprise',
  IdentityLinked: 'LinkIdentity',
  MemberAdmitted: 'AdmitMember',
  PersonRegistered: 'RegisterPerson',
  RoleGranted: 'GrantRole',
  RoleRevoked: 'RevokeRole',
  SupplierRegistered: 'RegisterSupplier',
};

function findOrigin({ type, data, metadata }: RecordedEvent): Partial<EventMetadata> {
  if (type === 'DelegateAppointed') return { command: 'GiveMandate', actor: systemActor };
  // Nobody has to approve a resignation.
  const actor = type === 'RoleRevoked' ? (data['personId'] as PersonId) : metadata.actor;
  const command = commandsByEvent[type] ?? givenCommand;
  const fields = allCommands.find((definition) => definition.type === command)?.input.properties ?? {};
  const sent = pickBy(data, (_value, field) => isIdOrFlag(fields[field])) as JsonObject;
  return { command, actor, lookups: { sent } };
}

/** Gives each added event a command that can write it. The founding includes the first coordinator's role. */
export function withGivenCommands(log: readonly RecordedEvent[]): RecordedEvent[] {
  const foundingId = log.find(({ type }) => type === 'AssociationFounded')?.metadata.commandId;
  return log.map((event) => {
    const { stream, revision, metadata } = event;
    if (metadata.command !== givenCommand) return event;
    const isOfFounding = foundingId && stream.startsWith('association-') && revision <= 1;
    if (!isOfFounding) return { ...event, metadata: { ...metadata, ...findOrigin(event) } };
    const origin = { command: 'CreateAssociation', commandId: foundingId, actor: systemActor };
    return { ...event, eventId: eventId(foundingId, revision), metadata: { ...metadata, ...origin } };
  });
}
