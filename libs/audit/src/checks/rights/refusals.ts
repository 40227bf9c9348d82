// Finds the refusals that a logged command gets because of who sent it.
import { isRefusalOfPerson, withOwnFirmRule } from '@jointly/domain';
import { isIdOrFlag, readSentInput, systemActor, type Refusal } from '@jointly/kernel';
import { storesCommand, type LoggedCommand } from './logged-command';
import { unknownAnswer, type Replay, type Rule } from './replay';
import { listServerRules } from './server-rules';
import { lacksWaitingFlag } from './waiting-flags';

const furtherCodes = `NO_MANDATE EVIDENCE_NEEDED ABOVE_MANDATE DECIDED_BY_CONSORTIUM ALREADY_APPROVED
  ENTERPRISE_ERASED`.split(/\s+/);

const isRefusalOfSender = (refusal: Refusal) => isRefusalOfPerson(refusal) || furtherCodes.includes(refusal.code);

/** A rule that finds no association, member or proposal never gets to compare the sender with their people. */
const lacksSubject = ({ code, values }: Refusal): boolean =>
  code === 'NOT_FOUND' && ['association', 'enterprise', 'proposal'].includes(values?.['thing'] as string);

const secondPersonNeeded: Refusal = {
  code: 'SAME_PERSON',
  message: 'It had to wait for a second person.',
  remedy: 'ASK_SOMEBODY',
};

/** These rules refuse a command that took effect at once, although it takes two people or favours its sender's firm. */
function listWaitingRules(logged: LoggedCommand): Rule[] {
  const { definition, events, hasFormerRights } = logged;
  // A step, such as an approval, does not wait itself. Earlier releases (`hasFormerRights`) let fewer commands wait. If
  // an event stores the command, it did wait.
  if (definition.isStep || hasFormerRights || events.some(storesCommand)) return [];
  // This tries the logged events. If they favour the sender's firm, `decide` returns a proposal in their place.
  const asLogged = withOwnFirmRule({ ...definition, decide: () => ({ events }) });
  return [
    (command, state, known) => (definition.waitsIf?.(state, command, known) ? secondPersonNeeded : undefined),
    (command, state, known) =>
      asLogged.decide(command, state, known).events.some(storesCommand) ? secondPersonNeeded : undefined,
    (...situation) => (lacksWaitingFlag(logged, situation) ? secondPersonNeeded : undefined),
  ];
}

function areAllIdsRecorded({ definition, events }: LoggedCommand, { command }: Replay): boolean {
  const sent = readSentInput(events[0].metadata);
  const idFields = Object.keys(command.data).filter((field) => isIdOrFlag(definition.input.properties[field]));
  return sent !== undefined && idFields.every((field) => field in sent);
}

/**
 * Runs every rule, so that no refusal hides another. Refusals of the content, such as a price, are ignored: the events
 * don't state all of the input, and such rules change between releases. A rule gives `unknownAnswer` if it needs data
 * that is hidden or was not recorded. `isComplete` is false if a rule about the sender could not be checked.
 */
export function findRefusalsOfSender(command: LoggedCommand, replay: Replay, asSent = replay.command) {
  const { definition } = command;
  const rules = [...definition.policies, ...listServerRules(command), ...listWaitingRules(command)];
  const results = rules.map((rule) => replay.run(rule, asSent));
  const answers = results.filter((answer) => answer !== undefined && answer !== unknownAnswer);
  const refusals = answers.filter(isRefusalOfSender);
  if (replay.command.actor === systemActor) return { refusals, isComplete: true };
  const isComplete = !rules.some((rule, index) => results[index] === unknownAnswer && replay.readsActor(rule));
  if (!answers.some(lacksSubject)) return { refusals, isComplete };
  // Without the recorded ids, the rule may have looked for the wrong thing.
  return areAllIdsRecorded(command, replay)
    ? { refusals: [...refusals, ...answers.filter(lacksSubject)], isComplete }
    : { refusals, isComplete: false };
}
