// An officer can't decide alone on something that favours their own firm. No command declares this rule. Instead, each
// decision is tried without being recorded, and its effects on the members are checked:
// - A command that favours the sender's firm waits for another person.
// - An approval (a "step") that favours the approver's firm is refused, unless the members share the gain.
import { maxBy } from 'es-toolkit';
import {
  firstRefusal,
  ifSet,
  lookUpFurther,
  systemActor,
  type AnyCommandDefinition,
  type Command,
  type CommandId,
  type EnterpriseId,
  type PersonId,
} from '@jointly/kernel';
import { listOfficers, type AssociationLookups } from '../../authority';
import { proposeChange } from '../../authority/proposing';
import { absoluteAmount } from '../../framework/proposals';
import { findSubjectOfText } from '../../framework/proposed-changes';
import { refusal } from '../../framework/refusals';
import { enterpriseStream } from '../../framework/streams';
import { isShared } from '../../joint-action/shared-gain';
import { actsFor, everMandated, type EnterpriseState } from '../../party-states/enterprise/state';
import { hasRulesOf } from '../rules-version';
import { describeAccounts } from './accounts';
import { returnsSmallRest } from './budget-rest';
import { tryOut, withoutAssumedGains, type Effect, type Effects } from './gains';
import { billingCommands, lookUpFor, type Known } from './trial';
import { ApproveOwnFirmChange, RejectOwnFirmChange } from './waiting';

type People = { has(person: PersonId): boolean };
/** A consortium has `officers`, and is itself the enterprise `enterpriseId`. */
type State = { readonly custodians?: People; readonly officers?: People; readonly enterpriseId?: EnterpriseId };

function isOfficer({ actor, now }: Command, state: State, known: Known): boolean {
  const governance = known as Partial<AssociationLookups>;
  if (actor === systemActor || governance.association?.state.status !== 'ACTIVE') return false;
  if (state.custodians?.has(actor) || state.officers?.has(actor)) return true;
  return listOfficers(governance as AssociationLookups, now).includes(actor);
}

/**
 * Lists the gains of the firms that the actor ever acted for. The consortium that the command is about, or whose book
 * it is in, is left out: its officers are meant to work in its favour.
 */
function findOwnGains(effects: Effects, { actor, association }: Command, state: State, known: Known) {
  const consortiumId = state.enterpriseId ?? (known['owner']?.state as State | undefined)?.enterpriseId;
  const gains = [...effects].filter(([id, { isGain }]) => isGain && id !== consortiumId);
  const streams = Object.fromEntries(gains.map(([id]) => [id, enterpriseStream(association, id)]));
  const firms = lookUpFurther<EnterpriseState>(known, streams);
  return gains.filter(([id]) => everMandated(firms[id]?.state ?? { status: 'ABSENT' }, actor));
}

/** What the approver is told about the gain. */
const describeGain = (ownFirmId: EnterpriseId, { owed, clearsRecord }: Effect, effects: Effects) => ({
  ownFirmId,
  ...ifSet({ ownFirmGain: owed && owed.minor < 0 ? absoluteAmount(owed) : undefined, clearsRecord }),
  memberCount: effects.size,
  ...describeAccounts(effects),
});

/** Wraps a command, so that it is only proposed if it favours a firm of its sender. */
const waitingIfFavoured = (definition: AnyCommandDefinition): AnyCommandDefinition => ({
  ...definition,
  decide(command: Command, state: State, known: Known) {
    const decision = definition.decide(command, state, known);
    if (decision.refusal || !isOfficer(command, state, known)) return decision;
    const effects = tryOut(definition, command, state, known, decision);
    // A gain does not count if the officer openly acts on behalf of that firm, as the delegate of any member could.
    const gains = findOwnGains(effects, command, state, known).filter(([id]) => id !== command.onBehalfOf);
    const reductionOfDebt = ({ owed }: Effect): number => -(owed?.minor ?? 0);
    const largestGain = maxBy(gains, ([, gain]) => reductionOfDebt(gain));
    if (!largestGain || returnsSmallRest(command, state, decision, effects)) return decision;
    const [ownFirmId, effect] = largestGain;
    const subjectId = findSubjectOfText(decision.events) ?? ownFirmId;
    const time = definition.mayBeRecordedLater && { happenedAt: command.occurredAt };
    return proposeChange(definition, command, state as object, {
      findSubject: () => subjectId,
      fields: { subjectId, ...describeGain(ownFirmId, effect, effects), ...time },
    });
  },
});

/** Stands in for the id of a command that is only checked and not sent. */
const draftId = '00000000-0000-4000-8000-000000000000' as CommandId;

/** Refuses an officer who could otherwise approve, if the approval would single out their firm. */
function partialityRefusal(approve: AnyCommandDefinition, step: Command, state: State, known: Known) {
  // Rules are also run with incomplete input, to find out who may use a form. Such an approval can't be tried.
  const isComplete = (approve.input.required ?? []).every((field) => field in step.data);
  if (!isComplete || !isOfficer(step, state, known)) return undefined;
  // Any member's delegate may confirm what was recorded for it, such as the weight of a delivery.
  const isAboutOneMember = approve.onBehalfOf !== undefined;
  const member = isAboutOneMember ? (known['enterprise']?.state as EnterpriseState | undefined) : undefined;
  const isMembersDelegate = member !== undefined && actsFor(member, step.actor, step.now);
  if (isMembersDelegate) return undefined;

  // The step may be a rejection, but it is always the approval that is tried.
  const id = (step as Partial<Command>).id ?? draftId;
  const approval = { ...step, type: approve.type, id, data: { ...step.data } };
  const approvalLookups = lookUpFor(approve, approval, state, known);
  const isRefusedAnyway = firstRefusal(approve.policies, approval, state, approvalLookups) !== undefined;
  if (isRefusedAnyway) return undefined;
  const decision = approve.decide(approval, state, approvalLookups);
  const effects = tryOut(approve, approval, state, known, decision);
  const views = hasRulesOf(8, approval) ? [effects, withoutAssumedGains(effects)] : [effects];
  const ownGains = views.flatMap((view) => findOwnGains(findSingledOut(view), approval, state, known));
  return ownGains.length > 0 ? refusal('FAVOURS_OWN_FIRM') : undefined;
}

/** If the members share the gain, only those firms are singled out whose missed commitment would no longer count. */
const findSingledOut = (effects: Effects): Effects =>
  isShared(effects) ? new Map([...effects].filter(([, effect]) => effect.clearsRecord)) : effects;

const steps = new Map([ApproveOwnFirmChange, RejectOwnFirmChange].map((step) => [step.type, step]));
const findCommand = (type = ''): AnyCommandDefinition | undefined => billingCommands.get(type) ?? steps.get(type);

/**
 * Adds the own-firm rule to a command that can change members' bills. An officer who can't approve a proposal can't
 * reject it either. If no officer can decide, the same person may therefore stand in for both steps.
 */
export function withOwnFirmRule(definition: AnyCommandDefinition): AnyCommandDefinition {
  const canChangeBills = findCommand(definition.type) !== undefined;
  if (!canChangeBills) return definition;
  // Only the members' ballots decide a count. A proposal would also reveal the result while votes can still change.
  if (definition.type === 'CountVotes') return definition;
  if (!definition.isStep) return waitingIfFavoured(definition);
  const isRejection = definition.findProposer !== undefined;
  const approve = isRejection ? findCommand(definition.approvedBy) : definition;
  if (!approve) return definition;
  const isImpartial = (step: Command, state: State, known: Known) => partialityRefusal(approve, step, state, known);
  return { ...definition, policies: [...definition.policies, isImpartial] };
}
