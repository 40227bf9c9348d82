// Decisions that need a second person. What binds others, or moves their money, is proposed by one person and approved
// by another. Each kind of joint action declares its proposals beside its events, in `proposals.ts`: the event that
// opens one, the commands that decide on it, and the events that end it. The list of proposals, the `decide` mutation
// and the audit are made from these declarations.
import type { Static } from '@sinclair/typebox';
import {
  enumSchema,
  formatMoney,
  money,
  orThrow,
  withUnit,
  type DataOfType,
  type DomainEvent,
  type EnterpriseId,
  type Instant,
  type JsonObject,
  type JsonValue,
  type Money,
  type PersonId,
  type Quantity,
  type RecordedEvent,
  type RecordedEventOfType,
} from '@jointly/kernel';
import type { UnitPrice } from './price';
import type { ChangesByEvent, ChangesOf } from './changes';

export const proposalKindSchema = enumSchema('ProposalKind', 'The proposal.', {
  AWARD: 'The award of an offer in a purchase, or a contract with a buyer in a sale.',
  BASELINE: 'A baseline, against which savings are measured.',
  BATCH_REVERSAL: 'Taking back a run of dues or an opening list, or one party’s lines of it.',
  BOOKING: 'An enterprise’s request for an asset.',
  BUDGET: 'A campaign’s budget.',
  CHARGES: 'A charge beside the dues, for chosen members.',
  CHANGE:
    'A dismissal, the end or the return of a membership, an excuse for an officer’s enterprise, or an asset’s price, rules, shares, meter or retirement.',
  CONTACT: 'A new telephone number or e-mail address of a person.',
  CORRECTION: 'Another name of a person or a firm, or another telephone number or e-mail address of a supplier.',
  CREDITS: 'A credit for chosen members.',
  DISPUTE: 'The outcome of a dispute.',
  DUES: 'A run of dues and joining fees.',
  GAIN: 'The gain of a joint sale over selling alone, or what a member sold because of a campaign.',
  HAND_OUT: 'What members really took of the goods of a purchase.',
  INVOICE:
    'An invoice that differs from the agreement, a large cost of an asset, a cost above a campaign’s budget, or a joint run that cost far more than estimated.',
  JOIN: 'The joining of two entries of one enterprise or person.',
  JOIN_REQUEST: 'A delegate of an enterprise who asked by the association’s link. Approving it takes their `number`.',
  KEY_RESUMPTION: 'That a program’s key works again after a restore.',
  LOGIN: 'The correction of a login.',
  MANDATE: 'A delegate of an enterprise, appointed by a signed paper.',
  MARK: 'Whether a licence for a quality mark is given, suspended, restored or revoked.',
  NETWORK: 'The enterprises of a network, or its elected leader, by signed lists.',
  OPENING_LIST: 'What a book had, was owed and owed when it began.',
  PAYMENT: 'A payment that was entered or ordered, a write-off, or the reversal of one.',
  PAYMENT_ACCOUNT: 'The account that members pay to.',
  PAYMENT_EVIDENCE: 'Evidence that was added to a confirmed payment.',
  PROGRAM_KEY: 'A key with which a program reads the event feed.',
  PHONE_ORDER: 'A basket, a commitment, a promise, a pledge or a booking that an officer entered without a paper.',
  ROLE: 'A role that a coordinator gave.',
  RULES: 'Other rules of the association, unless they are stricter or harmless.',
  SIGN_IN: 'A sheet of one-time codes for people to sign in with.',
  STAGE: 'Another stage of a cluster, with evidence.',
  SURPLUS: 'The distribution of a surplus.',
  TENDER: 'An invitation of suppliers to sealed bids.',
  VOTE_COUNT: 'The votes that tellers counted at a meeting.',
  WORD: 'What a signed paper says: an enterprise’s commitment, delivery or loss, or a supplier’s bid.',
  YEAR_CLOSING: 'The closing of a financial year, with a cash count.',
  YEAR_REOPENING: 'The reopening of the latest closed year.',
});

/** What waits for a second person, and the commands with which that person decides. */
export interface Proposal {
  readonly id: string;
  readonly kind: Static<typeof proposalKindSchema>;
  /** The amount that it is about. */
  readonly amount?: Money;
  /** The type of the command that approves it. */
  readonly approve: string;
  /** The type of the command that rejects it, and by which its proposer withdraws it. */
  readonly reject: string;
  /** The type of the command by which a member withdraws it, if it has one of its own. */
  readonly withdraw?: string;
  /** The input of these commands, except the reason. */
  readonly data: JsonObject;
  /** Some details as text, which existing API clients read. New kinds of proposals use `ProposalsOf.changes`. */
  readonly terms?: { field: string; value: string }[];
  /** The proposer, if that is not the actor of the event that opened the proposal. */
  readonly proposedById?: PersonId;
  readonly paidAt?: Instant;
  readonly subjectId?: string;
  readonly purchaseId?: string;
  readonly assetId?: string;
  readonly consortiumId?: string;
  readonly saleId?: string;
  readonly roundId?: string;
  readonly markId?: string;
  readonly campaignId?: string;
  readonly recordedActionId?: string;
  readonly networkId?: string;
  readonly enterpriseId?: EnterpriseId;
  readonly supplierId?: string;
  readonly personId?: PersonId;
}

/** An approval after which more people have to approve. */
interface PartlyApproved {
  /** The id of the proposal. */
  readonly partly: string;
}

/** The ids of the proposals that an event decides on or ends. */
type Ended = string | readonly string[] | undefined;

/** A value for each type of event: the name of the field that contains it, or a function that returns it. */
export type ByEvent<E extends DomainEvent, Answer> = {
  readonly [Type in E['type']]?:
    | (keyof DataOfType<E, Type> & string)
    | ((data: DataOfType<E, Type>, event: RecordedEventOfType<E, Type>) => Answer);
};

/** The value for an event; undefined if the table does not list its type. */
export function lookUp<E extends DomainEvent, Answer>(
  table: ByEvent<E, Answer>,
  event: RecordedEvent<E>,
): Answer | undefined {
  // TypeScript can't relate the entry to the event for all types at once.
  const entry = table[event.type as E['type']] as string | ((data: unknown, event: unknown) => Answer) | undefined;
  return typeof entry === 'string' ? (event.data as Record<string, Answer>)[entry] : entry?.(event.data, event);
}

/** The proposals of one kind of joint action. `State` is the state of a stream in which one waits. */
export interface ProposalsOf<E extends DomainEvent, State = never> {
  /** The events that open a proposal. */
  readonly opened: ByEvent<E, Proposal | undefined>;
  /** For events that open one: where the list of its changes differs from the event's fields. */
  readonly changes?: ChangesByEvent<E, State>;
  /** Like `changes`, for events that store a whole command until it is approved. The key is the command's type. */
  readonly changesOfPapers?: Readonly<Record<string, Pick<ChangesOf<JsonObject, State>, 'effects' | 'before'>>>;
  /** The events by which a second person approves one. */
  readonly approved: ByEvent<E, Ended | PartlyApproved>;
  readonly rejected?: ByEvent<E, Ended>;
  /** The events that end one without a decision. */
  readonly lapsed?: ByEvent<E, Ended>;
  /**
   * The events that end a joint action, with its id. They also end all its open proposals, except invoices, which are
   * owed anyway.
   */
  readonly calledOff?: ByEvent<E, string | undefined>;
  /**
   * Pairs of events that must come from two different people, although no proposal waits between them. Two events form
   * a pair if they have the same value in `field`.
   */
  readonly byTwoPeople?: readonly (readonly [first: E['type'], second: E['type'], field: string])[];
}

/** The proposals of any kind. */
export type AnyProposals = { readonly [Part in keyof ProposalsOf<never>]?: object };

/** Combines the tables of several kinds. */
export function mergeProposals(proposalsOfKinds: readonly AnyProposals[]): Required<ProposalsOf<DomainEvent, unknown>> {
  const tables = proposalsOfKinds as readonly Partial<ProposalsOf<DomainEvent>>[];
  const mergePart = <Part extends Exclude<keyof AnyProposals, 'byTwoPeople'>>(part: Part) =>
    Object.assign({}, ...tables.map((proposals) => proposals[part])) as Required<
      ProposalsOf<DomainEvent, unknown>
    >[Part];
  return {
    opened: mergePart('opened'),
    changes: mergePart('changes'),
    changesOfPapers: mergePart('changesOfPapers'),
    approved: mergePart('approved'),
    rejected: mergePart('rejected'),
    lapsed: mergePart('lapsed'),
    calledOff: mergePart('calledOff'),
    byTwoPeople: tables.flatMap(({ byTwoPeople = [] }) => byTwoPeople),
  };
}

export const absoluteAmount = ({ minor, currency }: Money): Money => money(Math.abs(minor), currency);

/** Converts fields to the `terms` of a proposal: a list of field names, each with its value as readable text. */
export const toTerms = (fields: { readonly [field: string]: JsonValue | undefined }) =>
  Object.entries(fields).flatMap(([field, value]) => (value === undefined ? [] : [{ field, value: toText(value) }]));

/** A value as people read it: "500 kg", "1250.00 ETB", "COMMIT, VOTE". */
function toText(value: JsonValue): string {
  if (Array.isArray(value)) return value.map(toText).join(', ');
  if (typeof value !== 'object' || value === null) return String(value);
  const { unit, value: count, currency, minor, amount } = value as Partial<Quantity & Money & UnitPrice>;
  if (unit !== undefined) return withUnit(orThrow(count, 'the value of the quantity'), unit);
  if (currency !== undefined) {
    // A unit price has `amount`, and money has `minor`.
    const figure = amount ?? formatMoney({ minor: orThrow(minor, 'the amount of money'), currency });
    return `${figure} ${currency}`;
  }
  return Object.values(value as JsonObject)
    .map((part) => toText(part))
    .join(': ');
}
