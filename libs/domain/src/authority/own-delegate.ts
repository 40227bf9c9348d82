import type { Policy } from '@jointly/kernel';
import { refusal } from '../framework/refusals';
import { actsFor } from '../party-states/enterprise/state';
import { enterpriseRefusal, type MemberLookups } from './parties';

/** For what binds the member to nothing, so that any of its delegates may do it, whatever the mandate. */
export const isOwnDelegate: Policy<unknown, unknown, MemberLookups> = ({ actor, now }, _state, { enterprise }) =>
  actsFor(enterprise.state, actor, now)
    ? enterpriseRefusal(enterprise.state)
    : refusal('NOT_PERMITTED', { who: 'the enterprise’s own delegate' });
