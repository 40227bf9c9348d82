// Moving an entry from the wrong member to the right one. An officer records the right member's signed paper, and
// another person confirms it. List such a command in the kind's `confirmationCommands`.
import { omit } from 'es-toolkit';
import { accept, described, isAllowed, lookUpFurther, type Command, type PersonId, type Policy } from '@jointly/kernel';
import {
  isNotClusterAgent,
  listOfficers,
  paperRecordedEvent,
  rejectReplacedPapers,
  requiresMembership,
  requiresRole,
  type MemberLookups,
  type OnBehalf,
  type UnconfirmedCommands,
} from '../authority';
import { toConfirmedConsent } from '../authority/unconfirmed-commands';
import { refusal } from '../framework/refusals';
import { enterpriseIdSchema, type FieldValues } from '../framework/schemas';
import { enterpriseStream } from '../framework/streams';
import { everMandated, type EnterpriseState } from '../party-states/enterprise/state';
import { evidenceSchema, type Consent } from '../parts/evidence';

export const moveFields = {
  fromEnterpriseId: described(enterpriseIdSchema, 'The member for which it was entered by mistake.'),
  enterpriseId: described(enterpriseIdSchema, 'The right member, which takes no part so far.'),
  evidence: described(evidenceSchema, 'The paper on which the right member agreed to it.'),
};

type Recorded = FieldValues<typeof moveFields>;
export type MovedBetween = Omit<Recorded, 'evidence'>;

const requiresRecordingRole = requiresRole('COORDINATOR', 'TREASURER');

type MovePolicy = Policy<MovedBetween & OnBehalf, unknown, MemberLookups>;

/**
 * The person who confirms a move must never have acted for either member. If there is no such officer, a third member's
 * delegate stands in. The person who records the move may have acted for one of them only if all coordinators and
 * treasurers have.
 */
const isImpartialOfficer: MovePolicy = (command, state, known) => {
  const { association, actor, now, data } = command;
  // The actor either records the move, or is the second person, who confirms it.
  const isConfirming = data.confirmed !== undefined;
  const roleRefusal = isConfirming ? undefined : requiresRecordingRole(command, state, known);
  if (roleRefusal) return roleRefusal;
  const wrongMember = enterpriseStream(association, data.fromEnterpriseId);
  const firms = [known.enterprise, ...Object.values(lookUpFurther<EnterpriseState>(known, { wrongMember }))];
  const actsForEither = (person: PersonId) => firms.some((firm) => everMandated(firm.state, person));
  if (!actsForEither(actor)) return undefined;
  if (isConfirming) return refusal('OWN_MATTER');
  const hasRecordingRole = (officer: PersonId) =>
    isAllowed(requiresRecordingRole({ ...command, actor: officer }, state, known));
  const couldRecord = (officer: PersonId) => !actsForEither(officer) && hasRecordingRole(officer);
  return listOfficers(known, now).some(couldRecord) ? refusal('OWN_MATTER') : undefined;
};

export const mayMove: readonly MovePolicy[] = [isImpartialOfficer, isNotClusterAgent, requiresMembership];

/** The right member's consent, once another person confirms the move. */
export function findConsent({ confirmed }: OnBehalf): Consent | undefined {
  return confirmed && toConfirmedConsent(confirmed);
}

/**
 * Records a move, which then waits for confirmation in the joint action's `words`. If an earlier move from the same
 * member still waits there, that move is rejected.
 */
export function recordMove(command: Command<Recorded>, action: { readonly words: UnconfirmedCommands }) {
  const input = omit(command.data, ['evidence']);
  const earlierMove = action.words.find((paper) => paper.said['fromEnterpriseId'] === input.fromEnterpriseId);
  const rejections = earlierMove
    ? rejectReplacedPapers(action, earlierMove.enterpriseId, (paper) => paper === earlierMove)
    : [];
  return accept(...rejections, paperRecordedEvent(command, input, command.data.evidence));
}
