// What the console can use of the API's server.
import type { Refusal as Sentence } from '@jointly/languages';
import type { ListKind, ListToRead, Reading } from '@jointly/tables';
import type { BidLink, Invitation, Receipt } from './bids';
import type { JoinServer } from './joining';
import type { Refusal } from './refusal';
import type { SetupServer } from './setup';

export interface ApiError {
  readonly message: string;
  readonly path?: readonly (string | number)[];
  readonly extensions?: Readonly<Record<string, unknown>>;
}

/** A joint action as it was after the event `upTo`, at the time `asOf`. Both come from the answer of `replayAction`. */
export interface PastMoment {
  readonly actionId: string;
  readonly upTo: number;
  readonly asOf: string;
}

/** What the person is told about a typed text that can't be read, or that can be read in two ways. */
export type Unclear = Required<Sentence>;

/** The kind of figure that a field of a form expects. It follows from the neighbouring fields, such as the unit. */
export interface Expected {
  readonly unit?: string;
  readonly currency?: string;
  /** The price of one unit, which may have more decimals than the currency. */
  readonly isPrice?: boolean;
  readonly isWhole?: boolean;
  /** It may be below zero. A form says so by a field `isSigned` beside the figure. */
  readonly isSigned?: boolean;
  /** Typed as a percentage, and read as a fraction. */
  readonly isPercent?: boolean;
}

/** Reads what people type. */
export interface FieldReader {
  /** Reads a figure as people write it, and returns decimal text. `within` is the input type that has the field. */
  decimal(text: string, expected: Expected, within: string): string | Unclear;
  /** The first moment of a day (`edge` is "start") or of the day after it ("end"), or a time as it is given ("at"). */
  moment(day: string, edge: string): string | Unclear;
  /** Whether a row of a list says nothing although something was filled in. `type` is the row's input type. */
  isBlank(row: unknown, type: string): boolean;
}

export interface Answer {
  readonly data: object | null;
  readonly errors?: readonly ApiError[];
  readonly extensions?: {
    /** The stopped read models whose last good state is in the answer. */
    readonly incomplete?: readonly string[];
    /** The fields that are null because they don't exist or the viewer may not see them. */
    readonly withheld?: readonly { readonly path: readonly string[]; readonly reason: string }[];
  };
}

/** What became of a form. */
export interface Sent {
  /** The refusals. The list is empty if everything was done. */
  readonly refused: readonly Refusal[];
  /** The id of what it created. */
  readonly createdId?: string | null | undefined;
  /** The secret of a new key. It is shown once, in the answer to the form. */
  readonly secret?: string | null | undefined;
  /**
   * Whether a proposal in the answer waits for a second person. It is `unknown` while the read model of proposals is
   * late, and `nobody` if there is no person who could approve.
   */
  readonly awaitsApproval?: boolean | 'unknown' | 'nobody';
  /** The ids of the proposals in the answer that wait for a second person. */
  readonly waitingIds?: readonly string[] | undefined;
  /** The kinds of these proposals. */
  readonly waitingKinds?: readonly string[] | undefined;
  /** How many members a list added and changed. */
  readonly listed?: Readonly<Record<'entered' | 'updated', number>> | null;
}

/** What the API's server provides for one request of a page. */
export interface Server {
  /** The time by the installation's clock. */
  readonly now: string;
  readonly signedIn: boolean;
  /** Whether it is the installation's only server, which gets the browser's next request too. */
  readonly isAlone: boolean;
  /** The associations in which this browser is signed in, each with its API. Only for the routes `myDay` and `join`. */
  everywhere(): Promise<readonly { readonly association: string; readonly ask: Server['ask'] }[]>;
  /** Sends a query to the API, with the rights of the person who is signed in. */
  ask(document: string, variables?: object, past?: PastMoment): Promise<Answer>;
  /** Sends a form as the input of a mutation. `reading` converts the figures and days that people typed. */
  act(mutation: string, form: FormData, reading: FieldReader): Promise<Sent>;
  /** Reads a list, or says why it can't be read. The work counts against the budget of the person. */
  readList<Meaning extends string, Value, Known, Summary>(
    this: void,
    kind: ListKind<Meaning, Value, Known, Summary>,
    list: ListToRead<Known>,
  ): Promise<Reading<Value, Summary> | { readonly reason: string }>;
  /** Signs in with a code. The same code with the same `key` gives the same session again. */
  enter(code: string, key?: string): Promise<{ readonly association: string } | Refusal>;
  /** Ends the session of this browser. */
  leave(): Promise<void>;
  readonly setup: SetupServer;
  readonly joining: JoinServer;
  /** Absent if this installation sends no messages. */
  readonly messages?: MessageServer;
  /** What a supplier reads behind its link. Undefined unless the browser has both halves of the link. */
  invitation(link: BidLink): Promise<Invitation | undefined>;
  /** Sends a supplier's bid, or withdraws it if no form is given. */
  bid(link: BidLink, form: FormData | undefined, reading: FieldReader): Promise<Receipt | readonly Refusal[]>;
}

/** What people can do with messages without signing in. */
export interface MessageServer {
  /** Sends a code to the person with this telephone number or e-mail address. It leads them to the page `then`. */
  sendCodes(to: string, then: string): void;
  /** How messages reach a person, after the change if there is one. Undefined if the server issued no such address. */
  choiceAt(address: string, change?: MessageChoice): Promise<MessageChoice | undefined>;
  /**
   * Resolves the link in a text message. `path` is the page that the message is about, and `choicePage` is the
   * `address` to pass to `choiceAt`. The result is undefined for an unknown or old link.
   */
  behindShortLink(
    association: string,
    token: string,
  ): Promise<{ readonly path: string; readonly choicePage: string } | undefined>;
}

export interface MessageChoice {
  /** The channels on which the person wants no messages: `PHONE`, `EMAIL` or both. */
  readonly stopped: readonly string[];
  /** The hour of the day at which messages come. */
  readonly hour?: number;
  readonly language?: string;
}
