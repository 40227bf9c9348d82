// What favours an officer's own firm takes somebody else. No command declares this: each decision is tried, and its
// effect on the members decides. A command that favours the sender's firm waits for another person. A step of a second
// person is refused if it favours their firm, unless the members share the gain.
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
import { absoluteAmount } from '../../framework/proposals';
import { findSubjectOfText } from '../../framework/proposed-changes';
import { refusal } from '../../framework/refusals';
import { enterpriseStream } from '../../framework/streams';
import { actsFor, everMandated, type EnterpriseState } from '../../party-states/enterprise/state';
import { describeAccounts } from './accounts';
import { isShared, tryOut, type Effect, type Effects } from './gains';
import { billingCommands, lookUpFor, type Known } from './trial';
import { ApproveOwnFirmChange, proposeOwnFirmChange, RejectOwnFirmChange } from './waiting';

type People = { has(person: PersonId): boolean };
/** A consortium has `officers`, and is itself the enterprise `enterpriseId`. */
type State = { readonly custodians?: People; readonly officers?: People; readonly enterpriseId?: EnterpriseId };

function isOfficer({ actor, now }: Command, state: State, known: Known): boolean {
  const governance = known as Partial<AssociationLookups>;
  if (actor === systemActor || governance.association?.state.status !== 'ACTIVE') return false;
  if (state.custodians?.has(actor) || state.officers?.has(actor)) return true;
  return listOfficers(governance as AssociationLookups, now).includes(actor);
}

/** The gains of the firms that the actor ever acted for. In its own affairs, a consortium is not its officers' firm. */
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

const waitingIfFavoured = (definition: AnyCommandDefinition): AnyCommandDefinition => ({
  ...definition,
  decide(command: Command, state: State, known: Known) {
    const decision = definition.decide(command, state, known);
    if (decision.refusal || !isOfficer(command, state, known)) return decision;
    const effects = tryOut(definition, command, state, known, decision);
    // What officers do as their firm's delegates, any member may do.
    const gains = findOwnGains(effects, command, state, known).filter(([id]) => id !== command.onBehalfOf);
    const largest = maxBy(gains, ([, { owed }]) => -(owed?.minor ?? 0));
    if (!largest) return decision;
    const subjectId = findSubjectOfText(decision.events) ?? largest[0];
    return proposeOwnFirmChange(definition, command, state as object, {
      subjectId,
      ...describeGain(...largest, effects),
    });
  },
});

/** A command that is only asked about has no id. */
const draftId = '00000000-0000-4000-8000-000000000000' as CommandId;

/** The refusal for an officer who could otherwise approve, and whose firm the approval would single out. */
const isImpartial = (approve: AnyCommandDefinition) => (asked: Command, state: State, given: Known) => {
  // A form that is not filled in has no effect that could be tried.
  const isComplete = (approve.input.required ?? []).every((field) => field in asked.data);
  if (!isComplete || !isOfficer(asked, state, given)) return undefined;
  // Any member's delegate may confirm what was recorded for it, such as the weight of a delivery.
  const member = approve.onBehalfOf && (given['enterprise']?.state as EnterpriseState | undefined);
  if (member && actsFor(member, asked.actor, asked.now)) return undefined;
  const command = {
    ...asked,
    type: approve.type,
    id: (asked as Partial<Command>).id ?? draftId,
    data: { ...asked.data },
  };
  const known = lookUpFor(approve, command, state, given);
  if (firstRefusal(approve.policies, command, state, known)) return undefined;
  const effects = tryOut(approve, command, state, given, approve.decide(command, state, known));
  const singledOut = isShared(effects) ? new Map([...effects].filter(([, one]) => one.clearsRecord)) : effects;
  return findOwnGains(singledOut, command, state, given).length > 0 ? refusal('FAVOURS_OWN_FIRM') : undefined;
};

const steps = new Map([ApproveOwnFirmChange, RejectOwnFirmChange].map((step) => [step.type, step]));
const findCommand = (type = ''): AnyCommandDefinition | undefined => billingCommands.get(type) ?? steps.get(type);

/** Whoever can't approve a proposal can't reject it either, so that one stand-in can do both. */
export function withOwnFirmRule(definition: AnyCommandDefinition): AnyCommandDefinition {
  if (!findCommand(definition.type)) return definition;
  if (!definition.isStep) return waitingIfFavoured(definition);
  const approve = definition.findProposer ? findCommand(definition.approvedBy) : definition;
  return approve ? { ...definition, policies: [...definition.policies, isImpartial(approve)] } : definition;
}
