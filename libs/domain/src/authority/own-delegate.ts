import type { Policy } from '@jointly/kernel';
import { refusal } from '../framework/refusals';
import { actsFor } from '../party-states/enterprise/state';
import { enterpriseRefusal, type MemberLookups } from './parties';

/**
 * Allows a command to anybody who acts for the enterprise, whatever their mandate covers. It is meant for commands that
 * bind the member to nothing, such as dismissing a reminder.
 */
export const isOwnDelegate: Policy<unknown, unknown, MemberLookups> = ({ actor, now }, _state, { enterprise }) =>
  actsFor(enterprise.state, actor, now)
    ? enterpriseRefusal(enterprise.state)
    : refusal('NOT_PERMITTED', { who: 'the enterprise’s own delegate' });
