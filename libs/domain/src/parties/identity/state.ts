// The state of a login: the person whom it belongs to.
import type { PersonId } from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import type { IdentityEvent } from './events';

export interface IdentityState {
  readonly personId?: PersonId;
  /** For a one-time code: the person who approved its sheet, or who recorded the owner's login or contact. */
  readonly codeFrom?: PersonId;
}

export const unlinked: IdentityState = {};

export const evolveIdentity = evolveByType<IdentityState, IdentityEvent>({
  IdentityLinked: (_unlinked, { data: { personId } }) => ({ personId }),
  IdentityReleased: () => unlinked,
  SignedIn: (_unlinked, { data: { personId, codeFrom } }) => ({ personId, codeFrom }),
});
