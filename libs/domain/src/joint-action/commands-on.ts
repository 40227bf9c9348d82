// Defines the commands on a joint action, so that each one states only what is special about it. A kind of joint action
// calls `commandsOn` once, and gets four functions: `command`, `approval`, `memberCommand` and `leavingCommand`.
import type { TProperties } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  optional,
  described,
  type AssociationId,
  type Command,
  type CommandDefinition,
  type Decision,
  type DomainEvent,
  type EnterpriseId,
  type JsonObject,
  type StreamState,
  type PersonId,
  type Policy,
  type Refusal,
  type StreamId,
  type CommandDescription,
} from '@jointly/kernel';
import {
  determineConsent,
  isSameMatter,
  isWithinMandate,
  requiresMandate,
  witnessedBy,
  rejectReplacedPapers,
  paperRecordedEvent,
  withEndedPapers,
  withoutFreeText,
  type AssociationLookups,
  type MemberLookups,
  type OnBehalf,
  type PaperEvent,
  type UnconfirmedCommand,
} from '../authority';
import { splitApproval, type Approval } from '../framework/approval';
import { requireExisting, type Absent } from '../framework/existing';
import { enterpriseOfCommand, withAssociation, withEnterprise, type ByEnterprise } from '../framework/lookups';
import { enterpriseIdSchema, idSchema, objectSchema, type FieldValues } from '../framework/schemas';
import { systemOnly } from '../framework/system-only';
import { evidenceSchema, type Consent } from '../parts/evidence';
import type { ByMandate } from './by-mandate';
import { leavingEvents, type Leaving } from './leaving';

/** A rule about the joint action itself. It returns a refusal, or undefined. `known` has the looked-up streams. */
export type ActionRule<Action, Data, Lookups = unknown> = (
  action: Action,
  command: Command<Data>,
  known: Lookups,
) => Refusal | undefined;

/** What all commands on one kind of joint action have in common. */
interface Kind<Action, Id extends string> {
  /** The field that names the joint action of a command, with its description. */
  readonly id: Id;
  readonly idDescription: string;
  readonly stream: (association: AssociationId, id: string) => StreamId;
  readonly notFound: Refusal;
  /** Refuses commands on a joint action that has ended. */
  readonly isUnderway: ActionRule<Action, unknown>;
  /** The streams that the joint action names, and that all its commands look up. */
  readonly lookupsOf?: NamedStreams<Action>;
  /** Normalises the input before rules and decisions get it. Some inputs can name one thing in several ways. */
  readonly resolve?: <Data>(data: Data, known: unknown) => Data;
}

/** Returns further streams to look up, whose ids are known only from the state of the joint action. */
type NamedStreams<Action> = (
  action: Action,
  association: AssociationId,
  data?: JsonObject,
) => Readonly<Record<string, StreamId>>;

/** `Data` is the command's input, and `Decided` is the data that its decision gets. */
interface Options<Action, E extends DomainEvent, Lookups, Data, Decided = Data> {
  readonly type: string;
  readonly description: CommandDescription;
  readonly lookups?: (command: Command<Data>) => { readonly [Name in keyof Lookups]: StreamId };
  /** More streams that the joint action names. */
  readonly lookupsOf?: NamedStreams<Action>;
  /** Who may send the command, such as `requiresRole('COORDINATOR')`. All of these must pass. */
  readonly allowed?: readonly Policy<Data, unknown, Lookups>[];
  readonly rules?: readonly ActionRule<Action, Data, Lookups>[];
  /** Set if the command may name an earlier time at which it happened. */
  readonly mayBeRecordedLater?: true;
  /** Set if the command has no mutation of its own, as when it approves or rejects a proposal. */
  readonly isStep?: true;
  /** The fields of the input that the server fills in. */
  readonly foundByServer?: readonly string[];
  /** For a command that rejects a proposal: the type of the approving command. */
  readonly approvedBy?: string;
  readonly replacesWaiting?: CommandDefinition['replacesWaiting'];
  readonly findProposer?: (action: Action, data: Data) => PersonId | undefined;
  /** For commands that are still possible after the joint action has ended, such as bills and payments. */
  readonly allowedWhenClosed?: true;
  readonly decide: (command: Command<Decided>, action: Action, known: Lookups) => Decision<E | PaperEvent>;
}

/** The command's input beside the id of the joint action. */
interface WithFields<Fields extends TProperties> {
  readonly fields?: Fields;
}
type NoFields = Record<never, never>;

/** `lookups` is required if a rule or the decision needs more than what is always looked up. */
type WithLookups<Lookups, Always> = Always extends Lookups ? unknown : { readonly lookups: unknown };

/**
 * The input that all commands of a member have, whether its delegate sends them or somebody records them on its behalf.
 */
const byMember = {
  enterpriseId: described(
    enterpriseIdSchema,
    'The enterprise on whose behalf this is done. A delegate needs its mandate.',
  ),
  evidence: optional(evidenceSchema, 'The enterprise’s signed paper, if a coordinator records this on its behalf.'),
};
type ByMember = FieldValues<typeof byMember>;

/**
 * Defines the commands of one kind of joint action. Refusals come in this order: the input is malformed; the person may
 * not do it; the joint action does not exist or has ended; then the command's own rules. `Named` is the type of
 * the streams in the kind's `lookupsOf`.
 */
export function commandsOn<
  Action extends { readonly status: string },
  E extends DomainEvent,
  Id extends string,
  Named = unknown,
>(kind: Kind<Action, Id>) {
  type State = Action | Absent;
  type ActionIdField = Readonly<Record<Id, string>>;
  type DataOf<Fields extends TProperties> = FieldValues<Fields> & ActionIdField;

  const withResolvedInput = <Data>(command: Command<Data>, known: unknown): Command<Data> =>
    kind.resolve ? { ...command, data: kind.resolve(command.data, known) } : command;

  const asPolicy =
    <Data, Lookups>(rule: ActionRule<Action, Data, Lookups>): Policy<Data, State, Lookups> =>
    (command, state, known) =>
      state.status === 'ABSENT' ? kind.notFound : rule(state as Action, withResolvedInput(command, known), known);

  /** Combines the further streams that the kind and one command look up, once the joint action exists. */
  function combineNamedStreams(commandStreams: NamedStreams<Action> | undefined) {
    if (!kind.lookupsOf && !commandStreams) return undefined;
    return (state: State, association: AssociationId, data?: JsonObject): Readonly<Record<string, StreamId>> => {
      if (state.status === 'ABSENT') return {};
      const action = state as Action;
      return { ...kind.lookupsOf?.(action, association), ...commandStreams?.(action, association, data) };
    };
  }

  const define = <Data extends ActionIdField, Lookups extends Record<string, StreamState>>(
    { type, description, mayBeRecordedLater, isStep, allowed = [], ...options }: Options<Action, E, Lookups, Data>,
    fields: TProperties | undefined,
  ): CommandDefinition<Data, State, Lookups, E | PaperEvent> =>
    defineCommand({
      type,
      description,
      mayBeRecordedLater,
      isStep,
      foundByServer: options.foundByServer,
      replacesWaiting: options.replacesWaiting,
      approvedBy: options.approvedBy,
      findProposer: options.findProposer && ((state, data) => options.findProposer?.(state as Action, data)),
      stream: ({ association, data }) => kind.stream(association, data[kind.id]),
      lookups: options.lookups ?? (withAssociation as NonNullable<typeof options.lookups>),
      lookupsOf: combineNamedStreams(options.lookupsOf),
      input: objectSchema({ ...fields, [kind.id]: described(idSchema, kind.idDescription) }),
      policies: [
        ...allowed,
        ...[options.allowedWhenClosed ? exists : kind.isUnderway, ...(options.rules ?? [])].map(asPolicy),
      ],
      decide: (command, state, known) =>
        options.decide(withResolvedInput(command, known), requireExisting(state) as Action, known),
    });

  return {
    /** A command of a person who has a role. */
    command: <Lookups extends Record<string, StreamState>, Fields extends TProperties = NoFields>(
      options: Options<Action, E, Lookups, DataOf<Fields>> &
        WithFields<Fields> &
        WithLookups<Lookups, AssociationLookups & Named>,
    ) => define(options, options.fields),

    /** The two commands by which a second person approves or rejects a proposal. */
    approval: <
      Lookups extends Record<string, StreamState>,
      Fields extends TProperties,
      Approve extends TProperties = NoFields,
      Reject extends TProperties = NoFields,
      ApproveLookups extends Lookups = Lookups,
    >(
      declaration: Omit<Options<Action, E, Lookups, DataOf<Fields>>, 'type' | 'description' | 'decide'> &
        WithFields<Fields> &
        WithLookups<Lookups, AssociationLookups> &
        Approval<
          Action,
          DataOf<Fields>,
          Options<Action, E, ApproveLookups, DataOf<Fields & Approve>> & WithFields<Approve>,
          Options<Action, E, Lookups, DataOf<Fields & Reject>> & WithFields<Reject>
        >,
    ) => {
      const [approve, reject] = splitApproval(declaration);
      // What still waits when the joint action ends must not wait for ever.
      return [define(approve, approve.fields), define({ ...reject, allowedWhenClosed: true }, reject.fields)] as const;
    },

    /**
     * A command of a member, sent by a delegate with that mandate, or recorded by a coordinator from a signed paper. If
     * it `binds` the member, a command from paper waits for another person. The decision gets `consent`, which says how
     * the member agreed, in place of the evidence.
     */
    memberCommand: <Lookups extends MemberLookups, Fields extends TProperties = NoFields>(
      options: ByMandate<Action, DataOf<Fields>> &
        WithFields<Fields> &
        Options<Action, E, Lookups, DataOf<Fields> & ByMember, DataOf<Fields> & MemberData> &
        WithLookups<Lookups, MemberLookups & Named>,
    ) => ({
      ...define<DataOf<Fields> & ByMember, Lookups>(
        {
          ...options,
          lookups: options.lookups ?? withEnterprise,
          allowed: [
            ...(options.allowed ?? []),
            options.witnesses ? witnessedBy(...options.witnesses) : requiresMandate(options.mandate),
          ],
          rules: [
            ...(options.worth ? [isWithinMandate(options.mandate, options.worth)] : []),
            ...(options.rules ?? []),
          ],
          decide: withConsent(options),
        },
        { ...options.fields, ...byMember },
      ),
      onBehalfOf: enterpriseOfCommand,
    }),

    /**
     * Defines the command that ends a former member's participation. When a member leaves, the system sends it to each
     * joint action whose events name the member as `enterpriseId`. The aggregate must list the command.
     */
    leavingCommand: (leaving: Leaving<Action, E>) => ({
      ...define<ActionIdField & ByEnterprise, MemberLookups>(
        {
          ...leaving,
          lookups: withEnterprise,
          allowed: [systemOnly],
          allowedWhenClosed: true,
          decide: (command, action, known) => accept(...leavingEvents(leaving, action, command, known)),
        },
        { enterpriseId: enterpriseIdSchema },
      ),
      leavingIdField: kind.id,
    }),
  };
}

/** The options of a member's command that its decision depends on. */
type ConsentOptions<Action, E extends DomainEvent, Lookups, Data> = WithFields<TProperties> &
  Pick<ByMandate<Action, Data>, 'binds' | 'replacesUnconfirmed' | 'mandate'> &
  Pick<Options<Action, E, Lookups, Data, Data & MemberData>, 'decide'>;

/**
 * Decides a member's command with the member's consent in place of the evidence. A command that binds the member and
 * was recorded from a signed paper is not decided yet: it waits for another person. Events call it a `word`.
 */
function withConsent<Action, E extends DomainEvent, Lookups extends MemberLookups, Data>(
  options: ConsentOptions<Action, E, Lookups, Data>,
) {
  const { binds, replacesUnconfirmed, mandate, fields, decide } = options;
  const isBinding = (action: Action) => (typeof binds === 'function' ? binds(action) : binds);
  return (command: Command<Data & ByMember>, action: Action, known: Lookups): Decision<E | PaperEvent> => {
    // `confirmed` is the waiting record, if a second person is confirming it with this command.
    const { evidence: _, confirmed, ...input } = command.data as ByMember & OnBehalf;
    const consent = determineConsent(command, known, mandate);
    const isReplaced = (paper: UnconfirmedCommand) => {
      const isBeingConfirmed = paper.wordId === confirmed?.wordId;
      if (isBeingConfirmed) return false;
      return replacesUnconfirmed === true || isSameMatter(paper, command.type, input);
    };
    const rejections = replacesUnconfirmed ? rejectReplacedPapers(action, input.enterpriseId, isReplaced) : [];
    if (consent.how === 'RECORDED_ON_BEHALF' && isBinding(action))
      return accept(...rejections, paperRecordedEvent(command, withoutFreeText(input, fields), consent.evidence));
    const decision = decide({ ...command, data: { ...input, consent } as Data & MemberData }, action, known);
    return withEndedPapers(decision, rejections, confirmed);
  };
}

/** What the decision of a member's command gets beside its input. */
type MemberData = { readonly enterpriseId: EnterpriseId; readonly consent: Consent };

/** This rule checks nothing itself. Its wrapper `asPolicy` refuses the command if the joint action does not exist. */
const exists = (): undefined => undefined;
