// Who may decide for a member: a delegate, or a coordinator who has the decision on paper.
import { NamedError, type Command, type Decimal, type Policy } from '@jointly/kernel';
import { holdsRole, type Role } from '../party-states/association/roles';
import { everMandated, mandateFor } from '../party-states/enterprise/state';
import type { Consent, Evidence } from '../parts/evidence';
import { requireExisting } from '../framework/existing';
import { refusal, noSuch } from '../framework/refusals';
import type { MandateScope } from '../party-states/enterprise/events';
import { enterpriseRefusal, type EnterpriseLookups, type MemberLookups } from './parties';
import { hasOfficeFor, isClusterAgent, determinePlace, roleRefusal } from './roles';
import { toConfirmedConsent, type UnconfirmedCommand } from './unconfirmed-commands';

/** The input of a command that may be recorded on an enterprise's behalf. */
export interface OnBehalf {
  readonly evidence?: Evidence;
  /**
   * Set if the actor confirms this command, which somebody else recorded from a signed paper. No client can set it,
   * since it is not part of any command's input.
   */
  readonly confirmed?: UnconfirmedCommand;
}

/**
 * Checks that the actor may act for the enterprise. Three kinds of people may:
 * - a delegate of the enterprise, with a valid mandate of this scope
 * - a coordinator who records the decision with evidence; in a consortium's book, also its chair or manager
 * - the second person, who confirms such a record
 *
 * A cluster development agent has to be impartial, and may never act for a member.
 */
export const requiresMandate =
  (scope: MandateScope): Policy<OnBehalf, unknown, MemberLookups> =>
  (command, state, known) => {
    const { association, enterprise } = known;
    if (association.state.status === 'ABSENT') return noSuch('association');
    const foundRefusal = enterpriseRefusal(enterprise.state);
    if (foundRefusal) return foundRefusal;
    const { actor, now, data } = command;
    const isSecondPerson = data.confirmed !== undefined;
    const isSecondPersonOrDelegate =
      isSecondPerson || mandateFor(requireExisting(enterprise.state), actor, scope, now) !== undefined;
    const isCoordinator =
      holdsRole(association.state.grants, actor, ['COORDINATOR'], now, determinePlace(state, data)) ||
      hasOfficeFor(known, command, ['COORDINATOR']);
    if (!isSecondPersonOrDelegate && !isCoordinator) return noMandate(scope);
    if (isClusterAgent(association.state, command)) return refusal('CDA_IS_IMPARTIAL');
    if (isSecondPersonOrDelegate) return undefined;
    return data.evidence ? undefined : refusal('EVIDENCE_NEEDED');
  };

/**
 * Checks that a person with one of these roles, who never acted for the enterprise, records something about it with
 * evidence, such as a weight or a loss. Another person may confirm such a record.
 */
export const witnessedBy =
  (...roles: readonly Role[]): Policy<OnBehalf, unknown, MemberLookups> =>
  (command, state, known) => {
    const { association, enterprise } = known;
    const { actor, data } = command;
    // The actor is the second person, whose rights `mayConfirmRecorded` has checked already.
    if (data.confirmed) return undefined;
    const place = determinePlace(state, data);
    const noOtherSenders = undefined;
    const refusalOfRole = hasOfficeFor(known, command, roles)
      ? undefined
      : roleRefusal(association.state, command, roles, noOtherSenders, place);
    const foundRefusal = refusalOfRole ?? enterpriseRefusal(enterprise.state);
    if (foundRefusal) return foundRefusal;
    if (everMandated(enterprise.state, actor)) return refusal('OWN_MATTER');
    return data.evidence ? undefined : refusal('EVIDENCE_NEEDED');
  };

/**
 * Checks that a command stays within the limit of the actor's mandate. A leader who acts for many members may commit
 * each of them only up to an amount.
 * @param calculateAmount calculates the amount that the command commits the member to, in minor units
 */
export const isWithinMandate =
  <Data, Action>(scope: MandateScope, calculateAmount: (data: Data, action: Action) => Decimal) =>
  (action: Action, { actor, now, data }: Command<Data>, { enterprise }: MemberLookups) => {
    const mandateLimit = mandateFor(requireExisting(enterprise.state), actor, scope, now)?.most;
    return mandateLimit && calculateAmount(data, action).gt(mandateLimit.minor)
      ? refusal('ABOVE_MANDATE', { most: mandateLimit })
      : undefined;
  };

const noMandate = (scope: MandateScope) => refusal('NO_MANDATE', { scope: scope.toLowerCase() });

/** A decision tried to record a consent that its rules had not checked. */
export class ConsentWithoutGround extends NamedError {
  constructor() {
    super('Consent was to be recorded without a mandate and without evidence.');
  }
}

/**
 * Returns how the member consented to a command: by a confirmed paper, through its delegate, or by a paper that nobody
 * has confirmed. `requiresMandate` must have accepted the command before.
 * @throws ConsentWithoutGround when the rule was not checked first
 */
export function determineConsent(
  command: Pick<Command<OnBehalf>, 'actor' | 'now' | 'data'>,
  { enterprise }: EnterpriseLookups,
  scope: MandateScope,
): Consent {
  const { evidence, confirmed } = command.data;
  if (confirmed) return toConfirmedConsent(confirmed);
  const mandate = mandateFor(requireExisting(enterprise.state), command.actor, scope, command.now);
  if (mandate) return { how: 'DELEGATE', mandateId: mandate.mandateId };
  if (!evidence) throw new ConsentWithoutGround();
  return { how: 'RECORDED_ON_BEHALF', evidence };
}
