// What happens in a joint action when one of its members leaves the association. Entries that are not binding yet,
// such as a pledge in an open funding, end. Binding commitments and debts stay.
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
  /** Returns the events that end the member's open entries. There may be none, since the command is repeated. */
  readonly ends: (action: Action, leaver: Leaver) => readonly E[];
  /** Whether a record from the member's signed paper can't be confirmed any more, and is rejected. */
  readonly rejects?: (paper: UnconfirmedCommand, action: Action) => boolean;
}

/** A binding commitment stays after its member has left, so it can still be corrected. */
const correctionsOfCommitments = new Set(['CorrectCommitment', 'CorrectBasket', 'CorrectPledge']);

/** Builds the events that end a former member's participation. There are none if it was admitted again meanwhile. */
export function leavingEvents<Action, E extends DomainEvent>(
  { ends, rejects = () => false }: Leaving<Action, E>,
  action: Action,
  command: Pick<Leaver, 'id' | 'now'>,
  { enterprise: { state } }: MemberLookups,
): (E | PaperEvent)[] {
  if (state.status === 'ABSENT' || state.leftAt === undefined || isMember(state)) return [];
  const { enterpriseId, leftAt } = state;
  // The reason of a rejection is encrypted with the enterprise's key. An erased enterprise has no key any more.
  const isRejected = (paper: UnconfirmedCommand): boolean =>
    state.status !== 'ERASED' && !correctionsOfCommitments.has(paper.command) && rejects(paper, action);
  return [
    ...ends(action, { enterpriseId, leftAt, id: command.id, now: command.now }),
    ...rejectPapersOfLeaver(action, enterpriseId, isRejected),
  ];
}
