import { NamedError } from '@jointly/kernel';

/**
 * Thrown when the log has events about something that was never created, which the rules of this system never allow.
 */
export class ImpossibleHistory extends NamedError {
  constructor() {
    super('The log has events of something that was never created.');
  }
}

/** The state of something that no event has created yet. */
export type Absent = { readonly status: 'ABSENT' };

/** The state of something that exists. */
export type Existing<State> = Exclude<State, Absent>;

/**
 * The state of something that must exist, because an earlier event created it or a rule checked it.
 * @throws ImpossibleHistory
 */
export function requireExisting<State extends object>(state: State): Existing<State> {
  if ('status' in state && state.status === 'ABSENT') throw new ImpossibleHistory();
  return state as Existing<State>;
}
