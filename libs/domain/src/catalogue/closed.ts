// An association can close, for example to move to another host. It then takes only commands about people, signing in,
// audits, leaving and repayments between members, and its deadlines pause until it reopens.
import {
  daysAfter,
  endOfTime,
  lookUpFurther,
  parseStreamId,
  systemActor,
  type AnyAggregate,
  type AnyCommandDefinition,
  type Command,
  type Instant,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { refusal } from '../framework/refusals';
import { associationStream } from '../framework/streams';
import { findClosing } from '../parties/association/leaving';
import type { Leaving } from '../party-states/association/leaving';
import type { AssociationState } from '../party-states/association/state';

/** All commands on streams of these categories are still accepted. */
const openCategories =
  'auditPermit feedReader finding identity messages paymentRecord platform programKeys signIn'.split(' ');

/** These stay open with their approvals and rejections, as do all commands on a person's own stream. */
const openCommands = `
  GrantRole ConfirmRole RevokeRole AppointDelegate ConfirmMandate EndMandate EraseEntry MarkRepaid
  TakeArchive ReopenAssociation AllowErasure WithdrawLeavingConsent`.split(/\s+/);

type Known = Readonly<Record<string, StreamState>>;

function isClosed({ association }: Command, known: Known): boolean {
  const lookups =
    'association' in known ? known : lookUpFurther(known, { association: associationStream(association) });
  return findClosing(lookups['association']?.state as AssociationState) !== undefined;
}

function withClosedRule(definition: AnyCommandDefinition, { category }: AnyAggregate): AnyCommandDefinition {
  if (openCommands.includes(definition.type.replace(/^(Approve|Reject)/, ''))) return definition;
  const refuseIfClosed = (command: Command, _state: unknown, known: Known) => {
    // The system finishes what follows from the last commands before the closing.
    if (command.actor === systemActor || !isClosed(command, known)) return undefined;
    // Corrections are listed with people, but are decided on the stream of whatever they correct.
    const isAboutPerson = category === 'person' && parseStreamId(definition.stream(command)).category === 'person';
    return isAboutPerson ? undefined : refusal('ASSOCIATION_CLOSED');
  };
  return { ...definition, policies: [refuseIfClosed, ...definition.policies] };
}

/** Gives an aggregate's commands a first rule, which refuses them while the association is closed. */
export const withClosing = (aggregate: AnyAggregate): AnyAggregate =>
  openCategories.includes(aggregate.category)
    ? aggregate
    : { ...aggregate, commands: aggregate.commands.map((command) => withClosedRule(command, aggregate)) };

/**
 * Calculates the time before which no deadline of a stream passes. After a reopening, accounts wait another day, so that
 * their debts are postponed before any of them lapses.
 */
export function calculateEndOfPause(category: string, { closed, closures }: Leaving): Instant | undefined {
  if (closed) return endOfTime;
  const reopenedAt = closures?.at(-1)?.until;
  return reopenedAt && category === 'account' ? daysAfter(reopenedAt, 1) : undefined;
}

export async function findEndOfPause(stream: StreamId, load: (stream: StreamId) => Promise<StreamState>) {
  const { association, category } = parseStreamId(stream);
  return calculateEndOfPause(category, (await load(associationStream(association))).state as Leaving);
}
