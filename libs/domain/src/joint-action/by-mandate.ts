// The options of a command that is sent for a member. Usually a delegate sends it, who needs the member's mandate.
// A coordinator can also record the command from a paper that the member signed.
import type { Decimal } from '@jointly/kernel';
import type { Role } from '../party-states/association/roles';
import type { MandateScope } from '../party-states/enterprise/events';

export interface ByMandate<Action, Data> {
  /** The scope that the delegate's mandate must have, such as 'PLEDGE'. */
  readonly mandate: MandateScope;
  /** The amount that the member commits itself to, in minor units. A mandate may be limited to an amount. */
  readonly worth?: (data: Data, action: Action) => Decimal;
  /**
   * Whether the command binds the member or releases it from a commitment, always or at this stage of the joint action.
   * If it is recorded from a signed paper, it then waits for another person.
   */
  readonly binds?: true | ((action: Action) => boolean);
  /**
   * Set if the command takes the place of what the member said before. What was recorded from its signed papers and
   * still waits for confirmation is then rejected, so that nobody confirms an answer that is out of date.
   * 'SAME_MATTER' rejects only records of the same command that name the same run, item or other part.
   */
  readonly replacesUnconfirmed?: true | 'SAME_MATTER';
  /**
   * For statements about a member that the member can't make itself. They are made by a person who has one of these
   * roles and does not act for the member.
   */
  readonly witnesses?: readonly Role[];
}
