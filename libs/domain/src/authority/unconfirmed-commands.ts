// Commands of members that were recorded from signed papers or phone calls. Names of events and stored fields call such
// a command a "word". It waits in the stream of its joint action until another person has confirmed it, and is decided
// only then. Until then it is not binding and has no effect on anything else.
import { Type, type TProperties } from '@sinclair/typebox';
import type { Map } from 'immutable';
import {
  defineEvent,
  defineIdKind,
  ifSet,
  personal,
  type Command,
  type CommandId,
  type Decision,
  type DomainEvent,
  type EnterpriseId,
  type EventOf,
  type RecordedEvent,
  type JsonObject,
  type JsonValue,
  type PersonId,
} from '@jointly/kernel';
import { evidenceAbout, type Consent } from '../parts/evidence';
import { refusal } from '../framework/refusals';
import { enterpriseIdSchema, idSchema, reasonSchema } from '../framework/schemas';
import { erasePersonalTexts } from '../framework/personal-input';

const wordFields = {
  wordId: idSchema,
  enterpriseId: enterpriseIdSchema,
  /** The name of the command that was recorded, such as MakeCommitment. */
  command: Type.String({ pattern: '^[A-Z][A-Za-z]{1,79}$' }),
  /** The input of that command without free text, which may name a person. */
  said: Type.Unsafe<JsonObject>(Type.Object({}, { additionalProperties: true })),
};

export const WordRecorded = defineEvent(
  'WordRecorded',
  'A coordinator recorded from a signed paper that a member commits itself, or that it withdraws a commitment. It takes effect once another person has confirmed it.',
  {
    ...wordFields,
    evidence: evidenceAbout('enterpriseId'),
  },
);

const PhoneAnswerRecorded = defineEvent(
  'PhoneAnswerRecorded',
  'An officer entered a commitment, a promise, a pledge, a booking or a withdrawal that a member gave by phone. It takes effect once the member or another officer has confirmed it.',
  wordFields,
);

export const WordTurnedDown = defineEvent(
  'WordTurnedDown',
  'Another person rejected what was recorded from a signed paper, a later answer replaced it, or nobody confirmed it in time. It never took effect.',
  {
    wordId: idSchema,
    enterpriseId: enterpriseIdSchema,
    reason: personal(reasonSchema, 'enterpriseId'),
    /** Set for an order by phone that nobody confirmed in time. */
    isLapsed: Type.Optional(Type.Literal(true)),
  },
);

export const paperEvents = [WordRecorded, PhoneAnswerRecorded, WordTurnedDown];
export type PaperEvent = EventOf<typeof paperEvents>;

/** The id of the record that this command creates. */
export const newWordId = defineIdKind('word');

/** Makes the event that records a command from a signed paper. `said` is the command's input, with `enterpriseId`. */
export const paperRecordedEvent = (
  { id, type }: Pick<Command, 'id' | 'type'>,
  said: JsonObject,
  evidence: EventOf<typeof WordRecorded>['data']['evidence'],
): EventOf<typeof WordRecorded> => ({
  type: 'WordRecorded',
  data: { wordId: newWordId(id), enterpriseId: said['enterpriseId'] as EnterpriseId, command: type, said, evidence },
});

/**
 * Removes the fields with free text from an input. Free text may name a person, and an unconfirmed command is stored
 * unencrypted. Such fields are recognised by their schemas, which all have the format `visible`.
 * Personal texts within lists and inner objects are replaced by placeholders.
 */
export function withoutFreeText(input: object, fields: TProperties = {}): JsonObject {
  const keptFields = Object.entries(input).filter(([name]) => fields[name]?.format !== 'visible');
  return erasePersonalTexts(Type.Object(fields), Object.fromEntries<JsonValue>(keptFields));
}

/** A member's command from a signed paper that nobody has confirmed yet. */
export interface UnconfirmedCommand {
  readonly wordId: string;
  readonly enterpriseId: EnterpriseId;
  /** The name of the command. */
  readonly command: string;
  /** Its input without free text, which may name a person. */
  readonly said: JsonObject;
  readonly recordedBy: PersonId;
  /** Set if the member said it by phone. A basket has this mark in `said`. */
  readonly byPhone?: true;
}

export const isByPhone = ({ byPhone, said }: UnconfirmedCommand): boolean => byPhone ?? said['byPhone'] === true;

/** The unconfirmed commands, by id. */
export type UnconfirmedCommands = Map<string, UnconfirmedCommand>;

interface HasUnconfirmedCommands {
  /** Commands from signed papers. The name is fixed, since `jointly audit replay` prints it. */
  readonly words: UnconfirmedCommands;
}

/** The input fields that name a part of a joint action. A member gives a separate answer for each such part. */
const partFields = ['runId', 'bookingId', 'itemId', 'meetingId'];

/** Whether the recorded command has this type, and names the same run, booking, item or meeting as this input. */
export const isSameMatter = ({ command, said }: UnconfirmedCommand, type: string, input: JsonObject): boolean =>
  command === type && partFields.every((field) => said[field] === input[field]);

/** Rejects the member's unconfirmed records that a later answer replaces. */
export const rejectReplacedPapers = (
  action: unknown,
  enterprise: EnterpriseId,
  isReplaced: (paper: UnconfirmedCommand) => boolean = () => true,
): PaperEvent[] =>
  [...((action as Partial<HasUnconfirmedCommands>).words?.values() ?? [])]
    .filter((paper) => paper.enterpriseId === enterprise && isReplaced(paper))
    .map(rejectWith('Replaced by a later answer.'));

/** Rejects those of a former member's records that can't be confirmed any more. */
export const rejectPapersOfLeaver = (
  action: unknown,
  enterprise: EnterpriseId,
  isRejected: (paper: UnconfirmedCommand) => boolean,
): PaperEvent[] =>
  [...((action as Partial<HasUnconfirmedCommands>).words?.values() ?? [])]
    .filter((paper) => paper.enterpriseId === enterprise && isRejected(paper))
    .map(rejectWith('The membership ended.'));

const rejectWith =
  (reason: string) =>
  ({ enterpriseId, wordId }: UnconfirmedCommand): EventOf<typeof WordTurnedDown> => ({
    type: 'WordTurnedDown',
    data: { wordId, enterpriseId, reason },
  });

/**
 * Puts the `rejections` of replaced records before the events of a decision. If the decision carries out
 * `confirmedPaper` and has no events, that record is rejected too. Otherwise it would go on waiting.
 */
export function withEndedPapers<E extends DomainEvent>(
  decision: Decision<E>,
  rejections: readonly PaperEvent[],
  confirmedPaper: UnconfirmedCommand | undefined,
): Decision<E | PaperEvent> {
  if (decision.refusal) return decision;
  const rejectionsForNoEffect =
    confirmedPaper && decision.events.length === 0 ? [rejectWith('It changes nothing.')(confirmedPaper)] : [];
  return { ...decision, events: [...rejections, ...rejectionsForNoEffect, ...decision.events] };
}

/** Rejects all that is not confirmed yet, when it is too late to confirm it. */
export const rejectLapsedPapers = ({ words: papers }: HasUnconfirmedCommands): PaperEvent[] =>
  [...papers.values()].map((paper) => {
    const { type, data } = rejectWith('Nobody confirmed it in time.')(paper);
    return { type, data: { ...data, ...ifSet({ isLapsed: paper.byPhone }) } };
  });

/** Rejects the records that were signed for something that has changed since. */
export const rejectOutdatedPapers = (
  { words: papers }: HasUnconfirmedCommands,
  isOutdated: (paper: UnconfirmedCommand) => boolean,
): PaperEvent[] => [...papers.values()].filter(isOutdated).map(rejectWith('What it was signed for has changed since.'));

/** Whether the recorded command withdraws a commitment. */
export const isWithdrawal = ({ command }: UnconfirmedCommand): boolean => command.startsWith('Withdraw');

/** How a member agreed to a command that was recorded from its signed paper. */
export const toConfirmedConsent = ({
  wordId,
  recordedBy,
  byPhone,
}: Pick<UnconfirmedCommand, 'wordId' | 'recordedBy' | 'byPhone'>): Consent => ({
  how: 'CONFIRMED_ON_BEHALF',
  wordId,
  recordedBy,
  ...ifSet({ byPhone }),
});

/** Refuses a command that would leave out the members whose orders by phone still wait. */
export const noPhoneOrderWaits = ({ words }: HasUnconfirmedCommands) =>
  words.some(isByPhone) ? refusal('PHONE_ORDERS_WAIT') : undefined;

/** Refuses a command while a withdrawal waits for confirmation. A member that withdrew in time must not stay bound. */
export const noWithdrawalWaits = ({ words: papers }: HasUnconfirmedCommands) =>
  papers.some(isWithdrawal) ? refusal('WITHDRAWAL_WAITS') : undefined;

/**
 * Whether the command with this id still waits for confirmation. If so, the thing that it creates does not exist yet.
 */
export function isOnlyUnconfirmed(state: unknown, command: CommandId): boolean {
  const { words } = state as Partial<HasUnconfirmedCommands>;
  return words !== undefined && words.size > 0 && words.has(newWordId(command));
}

/** Whether an event is only about confirmation, and changes nothing that people look at. */
export const isAboutConfirmation = ({ type }: DomainEvent): boolean =>
  type === 'WordRecorded' || type === 'PhoneAnswerRecorded' || type === 'WordTurnedDown';

/** Extends the fold of a joint action by the commands that wait for confirmation. */
export const withUnconfirmedCommands =
  <State, Action extends State & HasUnconfirmedCommands, E extends DomainEvent>(
    fold: (state: State, event: RecordedEvent<E>) => Action,
  ) =>
  (state: State, event: RecordedEvent<E>): Action => {
    const action = isAboutConfirmation(event) ? (state as unknown as Action) : fold(state, event);
    const papers = evolveUnconfirmed(action.words, event);
    return papers === action.words ? action : { ...action, words: papers };
  };

function evolveUnconfirmed(papers: UnconfirmedCommands, { type, data, metadata }: RecordedEvent) {
  const { wordId, enterpriseId, command, said } = data as EventOf<typeof WordRecorded>['data'];
  if (type === 'WordRecorded')
    return papers.set(wordId, { wordId, enterpriseId, command, said, recordedBy: metadata.actor });
  if (type === 'PhoneAnswerRecorded')
    return papers.set(wordId, { wordId, enterpriseId, command, said, recordedBy: metadata.actor, byPhone: true });
  if (type === 'WordTurnedDown') return papers.delete(wordId);
  // A command that was confirmed has taken effect with this event.
  const consent = data['consent'] as Consent | undefined;
  return consent?.how === 'CONFIRMED_ON_BEHALF' ? papers.delete(consent.wordId) : papers;
}
