// Checks that people had the right to do what the log says they did, and that the invariants hold. For the rights, it
// rebuilds each command from its first event, and runs the command's rules on the state of the log at that time.
// `metadata.authority` of an event lists the other streams that its command read, each with the revision that it saw.
import {
  allCommands,
  associationBook,
  associationStream,
  bookOf,
  translateToStoredFacts,
  translateToResultFacts,
  type ActiveAssociation,
} from '@jointly/domain';
import {
  foreseenRefusal,
  getOrAdd,
  indexBy,
  parseStreamId,
  systemActor,
  type AnyCommandDefinition,
  type AssociationId,
  type Command,
  type RecordedEvent,
  type JsonObject,
  type Refusal,
  type StoredEvent,
  type StreamId,
  ifSet,
} from '@jointly/kernel';
import { hashFigure, Figures, findFormulaVersion, toHashedForm, type ShownFigure } from '../figures/figures';
import { History } from '../history';
import { fault, harmless, type Check, type Remark } from './check';
import { withFormerInterests } from './former-interests';
import { helpedConsortiumFormerly, wasAllowedFormerly } from './former-rules';
import { invariants } from './invariants';
import { lenderRecordRemarks } from './lender-records';
import { findRecordInput, recordedAsApproved } from './recorded-actions';

const commands = indexBy(allCommands, 'type');

/** The refusals that people get who lack the right to do something. */
const refusalsForLackOfRights = new Set(
  'NOT_PERMITTED NO_MANDATE EVIDENCE_NEEDED CDA_IS_IMPARTIAL SAME_PERSON OWN_MATTER TAKES_PART'.split(' '),
);

const isForLackOfRights = ({ code }: Refusal): boolean => refusalsForLackOfRights.has(code);

/**
 * Checks that everybody was allowed to do what they did, by the rules of the command at that time; that each event is
 * possible after those before it; and that money adds up.
 * @param hasServerFigures whether the log comes with figures that a server showed; they are then computed again
 */
export function rules(hasServerFigures: boolean): Check {
  const history = new History();
  const allInvariants = invariants();
  const checkRecordedAction = recordedAsApproved(history);
  /** The command or the deadline that caused the last event of each stream. */
  const lastCauses = new Map<StreamId, string | undefined>();
  const figures = new Map<AssociationId, Figures>();
  /** The associations that have a changed event, so that their figures can't be computed. */
  const associationsWithChangedEvents = new Set<AssociationId>();
  const check: Check = async (entry) => {
    // An event is not admitted if it or an earlier event of its stream is hidden or missing.
    if (!history.admit(entry)) return [];
    const { event, place } = entry;
    // Only the first event of a command or a deadline is checked for rights. The others are its consequences, such as a
    // promotion from the waiting list.
    const cause = identifyCause(event);
    const isFirstOfItsCause = cause === undefined || lastCauses.get(place.stream) !== cause;
    if (!mayPrecedeMainEvent(event)) lastCauses.set(place.stream, cause);
    const remarks: Remark[] = [];
    try {
      const currentEvent = history.upcast(event);
      const orderFaults = readOrderFaults(currentEvent, history);
      const rightsRemarks = isFirstOfItsCause ? await replayRights(currentEvent, history) : [];
      remarks.push(...orderFaults, ...rightsRemarks);
      remarks.push(...lenderRecordRemarks(currentEvent, history), ...checkRecordedAction(currentEvent));
      const { before, after } = history.add(currentEvent);
      if (hasServerFigures) {
        const associationFigures = getOrAdd(figures, place.association, () => new Figures());
        const indicatorFacts = translateToStoredFacts(before, currentEvent, after, history.timeZoneOf(currentEvent));
        const resultFacts = translateToResultFacts(before, currentEvent, after);
        associationFigures.take(currentEvent, indicatorFacts, resultFacts);
      }
      for (const [ruleText, findViolations] of allInvariants) {
        const violations = findViolations(currentEvent as never, after as never);
        remarks.push(...violations.map((violation) => fault(`${violation}, but ${ruleText}`)));
      }
    } catch (error) {
      history.hide(place.stream);
      remarks.push(fault(`it is impossible after the events before it: ${(error as Error).message}`));
    }
    return remarks;
  };
  // The verification calls `changed` for an event that was tampered with, and `shown` for a figure of the server.
  check.changed = ({ stream, association }) => {
    history.hide(stream);
    associationsWithChangedEvents.add(association);
  };
  check.shown = (shownFigure) => {
    const { association, figure, formula } = shownFigure;
    if (formula !== findFormulaVersion(figure))
      return [harmless(`version ${formula} of the formula of ${figure} was used, which this build can’t compare`)];
    if (associationsWithChangedEvents.has(association))
      return [harmless(`${figure} can’t be compared, since an earlier event was changed`)];
    return compareWithLog(shownFigure, figures.get(association), history);
  };
  return check;
}

/** Computes a figure from the log, and compares its hash with that of the figure that the server showed. */
function compareWithLog(shownFigure: ShownFigure, figures: Figures | undefined, history: History): Remark[] {
  const { association, figure, digest } = shownFigure;
  const stream = associationStream(association);
  if (history.isHidden(stream)) return [];
  const { rules: associationRules } = history.at(stream).state as Partial<ActiveAssociation>;
  const figuresFromLog: Record<string, unknown> | undefined = associationRules && figures?.all(associationRules);
  const valueFromLog = figuresFromLog?.[figure] ?? null;
  const expectedDigest = hashFigure(toHashedForm(figure, valueFromLog));
  return digest === expectedDigest ? [] : [fault(`the server showed ${figure} that do not follow from the log`)];
}

/** Checks that every revision which the event's command read comes before the event in the log. */
function readOrderFaults({ metadata, association }: RecordedEvent, history: History): Remark[] {
  return metadata.authority.flatMap(({ stream, revision }) => {
    // Only events of the same association are checked in the order in which they were recorded.
    const isOfSameAssociation = stream.includes(`-${association}.`);
    if (history.isHidden(stream) || !isOfSameAssociation) return [];
    const latestRevision = history.at(stream).revision;
    return revision > latestRevision ? [fault(`it relies on event ${revision} of ${stream}, which comes later`)] : [];
  });
}

/** Applies the rules of the command again to the state of the log at that time. */
async function replayRights(event: RecordedEvent, history: History): Promise<Remark[]> {
  const { actor, authority: streamsRead } = event.metadata;
  const obstacle = whyUncheckable(event, history);
  if (obstacle) return [fault(`nobody can check whether ${actor} was allowed to do this: ${obstacle}`)];
  const refusal = await replayRules(event, history);
  if (refusal === undefined || !isForLackOfRights(refusal)) return [];
  const formerRefusal = await replayRules(event, withFormerInterests(history));
  const stoodInFormerly = formerRefusal === undefined || !isForLackOfRights(formerRefusal);
  if (stoodInFormerly || wasAllowedFormerly(event, refusal, history) || (await lackedOnlyRoleOfHelper(event, history)))
    return [harmless(`${actor} did what only earlier releases allowed: ${refusal.message}`)];
  // The right may have been taken away while the command was being decided.
  const outdatedRead = streamsRead.find(({ stream, revision }) => history.at(stream).revision > revision);
  if (!outdatedRead) return [fault(`${actor} was not allowed to do this: ${refusal.message}`)];
  const { stream, revision } = outdatedRead;
  return [
    harmless(`${actor} relied on event ${revision} of ${stream}, and a later one ended this right at the same time`),
  ];
}

/**
 * Whether the actor stood in for a consortium's officers, as earlier releases allowed, and lacked only the role that
 * today's rules require.
 */
async function lackedOnlyRoleOfHelper(event: RecordedEvent, history: History): Promise<boolean> {
  if (!helpedConsortiumFormerly(event, history)) return false;
  const refusal = await replayRules(event, history, withoutRoles);
  return refusal === undefined || !isForLackOfRights(refusal);
}

/** Returns the command with rules that never refuse for lack of a role. */
const withoutRoles = (definition: AnyCommandDefinition): AnyCommandDefinition => ({
  ...definition,
  policies: definition.policies.map((policy) => (command: Command, state: unknown, known: object) => {
    const refusal = policy(command, state, known);
    return refusal?.code === 'NOT_PERMITTED' ? undefined : refusal;
  }),
});

/**
 * Whether the event may come before the main event of its command. An officer can enter a command from a paper that a
 * member signed, and that entry then waits for confirmation. A later command first turns down the waiting entries that
 * it replaces (`WordTurnedDown`). Only the main event after these has the later command's own signed paper.
 */
function mayPrecedeMainEvent({ type, metadata }: Pick<RecordedEvent, 'type' | 'metadata'>): boolean {
  // At a known price, a member's first answer may begin with its invitation.
  if (type !== 'WordTurnedDown' && type !== 'EnterpriseInvited') return false;
  const definition = commands.get(metadata.command ?? '');
  const acceptsSignedPaper = definition?.input.properties['evidence'] !== undefined;
  return acceptsSignedPaper;
}

/** The command or the deadline that an event follows from. Undefined if there is neither. */
function identifyCause({ metadata: { actor, commandId, deadline } }: StoredEvent): string | undefined {
  // A number at the end of a deadline's name, such as "#2", is left out.
  const deadlineName = actor === systemActor ? deadline?.replace(/#\d+$/, '') : undefined;
  return commandId ?? deadlineName;
}

/** Why no rule can show that an event was allowed; undefined if one can. */
function whyUncheckable(event: RecordedEvent, history: History): string | undefined {
  const { actor, command, commandId } = event.metadata;
  const isAutomatic = !commandId && actor === systemActor;
  if (isAutomatic) return history.isDue(event) ? undefined : 'it names no command, and no deadline that was due';
  if (!commandId || !command) return 'it names no command';
  return commands.has(command) ? undefined : `this build does not know the command ${command}`;
}

/** Returns the refusal that the event's command gets by today's rules, if any. */
async function replayRules(
  event: RecordedEvent,
  history: History,
  adjustRules = (definition: AnyCommandDefinition) => definition,
): Promise<Refusal | undefined> {
  const { metadata, stream, association, recordedAt: now, occurredAt } = event;
  const { command: type, commandId: id, refusal: recordedRefusal } = metadata;
  const definition = commands.get(type ?? '');
  // Nobody needed a right for what follows from a deadline, or from a refused command.
  if (!definition || !id || recordedRefusal) return undefined;
  const command = {
    ...metadata,
    type: definition.type,
    association,
    id,
    now,
    occurredAt,
    data: { ...bookOfStream(stream), ...(findRecordInput(event, history) ?? commandInput(event)) },
  } as Command;
  try {
    const { state } = history.at(stream);
    const loadStream = async (otherStream: StreamId) => history.at(otherStream);
    return await foreseenRefusal(adjustRules(definition), command, state, loadStream);
  } catch {
    // The rule needs hidden events, or input that the event does not contain.
    return undefined;
  }
}

/**
 * Returns the `book` for a command's input if the stream belongs to a consortium's joint action. A book is a set of
 * accounts, and each consortium has its own. The rules need it to know that the consortium's officers decide. Not every
 * event names the book, but the id of its stream contains it.
 */
function bookOfStream(stream: StreamId): { readonly book?: string } {
  const { category, id } = parseStreamId(stream);
  if (category === 'consortium') return {};
  const book = bookOf(id);
  return book === associationBook ? {} : { book };
}

/**
 * Rebuilds the input of the command, as far as the event contains it. A signed paper is `consent.evidence` in the
 * event, and `evidence` in the input.
 */
function commandInput({ type, data, metadata }: RecordedEvent): JsonObject {
  if (mayPrecedeMainEvent({ type, metadata })) return { ...data, evidence: {} };
  // If a member's delegate stood in for an officer, the event's metadata has the command's input.
  if (metadata.lookups?.['withoutThirdOfficer'] === 'DELEGATE') return metadata.lookups['input'] as JsonObject;
  if (metadata.command === 'CorrectEntry') {
    // Only a proposed correction has its whole input, in the field `said`.
    const proposedInput = data['said'] as JsonObject | undefined;
    const correctedId = data['subjectId'] ?? data['personId'];
    return proposedInput ?? ifSet({ id: correctedId, partId: data['partId'] });
  }
  const { consent } = data as { readonly consent?: JsonObject };
  return consent?.['evidence'] === undefined ? data : { ...data, evidence: consent['evidence'] };
}
