// What a page of the console gets with each request.
import type { Refusal as Sentence, Translate } from '@jointly/languages';
import type { Rows } from '@jointly/tables';
import type { ResultOf, TadaDocumentNode } from 'gql.tada';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { frame } from './api/frame';
import type { BidLink, Invitation, Receipt } from './pages/tender/link';
import type { Reading, Formatter } from './texts/formatter';

/** A refusal as the API returns it. */
export interface Refusal extends Sentence {
  /** The row that it is about, if several were sent together. */
  readonly about?: string | undefined;
  /** The input field that it is about. */
  readonly path?: string | null;
}

interface ApiError {
  readonly message: string;
  readonly extensions?: Readonly<Record<string, unknown>>;
}

/** The API answered with an error instead of data. */
export class QueryFailed extends Error {
  constructor(readonly errors: readonly ApiError[] = []) {
    super(`The API answered: ${errors.map(({ message }) => message).join(' ')}`);
  }
}

export interface Answer {
  readonly data: object | null;
  readonly errors?: readonly ApiError[];
  /** The fields that are null because they don't exist or the viewer may not see them. */
  readonly extensions?: {
    readonly withheld?: readonly { readonly path: readonly string[]; readonly reason: string }[];
  };
}

/** What became of a form. */
interface Sent {
  /** Empty if everything was done. */
  readonly refused: readonly Refusal[];
  /** How many members a list added and changed. */
  readonly listed?: Readonly<Record<'entered' | 'updated', number>> | null;
}

/** What the API's server provides for one request of a page. */
export interface Server {
  readonly now: string;
  readonly signedIn: boolean;
  /** The associations in which this browser is signed in, each with its API. */
  everywhere(): Promise<readonly { readonly association: string; readonly ask: Server['ask'] }[]>;
  /** Sends a query to the API, with the rights of the person who is signed in. */
  ask(document: string, variables?: object): Promise<Answer>;
  /** Sends a form as the input of a mutation. `reading` converts the figures and days that people typed. */
  act(mutation: string, form: FormData, reading: Reading): Promise<Sent>;
  /** The text of a file with a list, or why it can't be read. */
  textOf(file: File): Promise<string | { readonly reason: string }>;
  /** The rows of a list that was uploaded or pasted, or why it can't be read. */
  tableOf(list: File | string): Promise<Rows | { readonly reason: string }>;
  /** Signs in with a code. */
  enter(code: string): Promise<{ readonly association: string } | Refusal>;
  /** Signs out. */
  leave(): void;
  readonly messages?: MessageServer;
  invitation(link: BidLink): Promise<Invitation | undefined>;
  /** Sends a supplier's bid, or withdraws it if no form is given. */
  bid(link: BidLink, form: FormData | undefined, reading: Reading): Promise<Receipt | readonly Refusal[]>;
}

/** What people can do with messages without signing in. */
export interface MessageServer {
  /** Sends a code to the person with this telephone number or e-mail address. It leads them to the page `then`. */
  sendCodes(to: string, then: string): void;
  /** How messages reach a person, after the change if there is one. Undefined if the server issued no such address. */
  choiceAt(address: string, change?: MessageChoice): Promise<MessageChoice | undefined>;
}

interface MessageChoice {
  /** What the person wants no messages on: `PHONE`, `EMAIL` or both. */
  readonly stopped: readonly string[];
  /** The hour of the day at which messages come. */
  readonly hour?: number;
  readonly language?: string;
}

/** A form that was refused. It is shown again as it was filled in, with the reasons. */
export interface Refused {
  readonly form: FormData;
  readonly reasons: readonly Refusal[];
}

/** A member enterprise for which the person acts. */
export interface Firm {
  readonly id: string;
  readonly name: string;
}

/** A request for a page. */
export interface Visit {
  readonly address: URL;
  /** The texts in the reader's language. */
  readonly t: Translate;
  readonly format: Formatter;
  readonly refused?: Refused | undefined;
}

/** A request by a person who is signed in, for a page of an association. */
export interface MemberVisit extends Visit {
  /** The form that was sent to this page, such as a list to check or a quantity whose price is asked for. */
  readonly form?: FormData | undefined;
  readonly who: ResultOf<typeof frame>;
  /** The firm in the address. Without one, a person without a role acts for their first firm. */
  readonly firm: Firm | undefined;
  /** The path of a page in this association, with the same firm as this page. */
  linkTo(...path: string[]): string;
  /** The path of a page for this firm, or for the person's role if it is undefined. */
  linkAs(firm: string | undefined, ...path: string[]): string;
  textOf: Server['textOf'];
  tableOf: Server['tableOf'];
  query<Data, Variables>(document: TadaDocumentNode<Data, Variables>, variables: Variables): Promise<Data>;
}

/** Whether the person has a role, a mandate or another task in the association now. */
export const takesPart = (visit: Visit | MemberVisit): visit is MemberVisit =>
  'who' in visit && visit.who.association !== null;

/** People with a role see the page for officers, unless the address names a firm. */
export const isStaff = ({ who, address }: MemberVisit): boolean =>
  Boolean(who.me?.roles.length) && !address.searchParams.has('for');

/** People with one of these roles keep the accounts of the association. */
export const keepsBooks = ({ who }: MemberVisit): boolean =>
  Boolean(who.me?.roles.some((role) => role === 'COORDINATOR' || role === 'TREASURER'));

/**
 * The firm whose part a page shows. Coordinators and treasurers see the association's, unless the address names a firm
 * of theirs.
 */
export const firmShown = (visit: MemberVisit): Firm | undefined =>
  isStaff(visit) && keepsBooks(visit) ? undefined : visit.firm;

/** The address of this page with another value of one parameter. */
export function withParameter({ address }: Visit, name: string, value: string): string {
  const query = new URLSearchParams(address.search);
  query.set(name, value);
  return `?${query}`;
}

export const VisitContext = createContext<Visit>(undefined as unknown as Visit);
export const useVisit = (): Visit => useContext(VisitContext);
