// What happens in a joint action when one of its members leaves the association. What binds nobody yet ends. What is
// binding or owed stays.
import type { CommandId, DomainEvent, EnterpriseId, Instant, CommandDescription } from '@jointly/kernel';
import type { MemberLookups } from '../authority';
import { rejectPapersOfLeaver, type UnconfirmedCommand, type PaperEvent } from '../authority/unconfirmed-commands';
import { isMember } from '../party-states/enterprise/state';

/** A former member, and the command that ends its part. */
export interface Leaver {
  readonly enterpriseId: EnterpriseId;
  readonly leftAt: Instant;
  readonly id: CommandId;
  readonly now: Instant;
}

export interface Leaving<Action, E extends DomainEvent> {
  readonly type: string;
  readonly description: CommandDescription;
  /** The events that end what is still open. None if nothing is, since the command is sent again and again. */
  readonly ends: (action: Action, leaver: Leaver) => readonly E[];
  /** Whether a record from the member's signed paper can't be confirmed any more, and is rejected. */
  readonly rejects?: (paper: UnconfirmedCommand, action: Action) => boolean;
}

/** Decides on the present state: a member that was admitted again keeps what it has. */
export function leavingEvents<Action, E extends DomainEvent>(
  { ends, rejects = () => false }: Leaving<Action, E>,
  action: Action,
  command: Pick<Leaver, 'id' | 'now'>,
  { enterprise: { state } }: MemberLookups,
): (E | PaperEvent)[] {
  if (state.status === 'ABSENT' || state.leftAt === undefined || isMember(state)) return [];
  const { enterpriseId, leftAt } = state;
  // A rejection is sealed with the enterprise's key, and an erased one has none.
  const isRejected = (paper: UnconfirmedCommand): boolean => state.status !== 'ERASED' && rejects(paper, action);
  return [
    ...ends(action, { enterpriseId, leftAt, id: command.id, now: command.now }),
    ...rejectPapersOfLeaver(action, enterpriseId, isRejected),
  ];
}
