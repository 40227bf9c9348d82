// A visit is what a page of the console gets with each request. A book is a set of accounts: the association has one,
// and so has each consortium.
import type { Translate } from '@jointly/languages';
import type { ResultOf, TadaDocumentNode } from 'gql.tada';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { ApiError, PastMoment, Refusal, Server } from '@jointly/console-contract';
import type { frame } from './api/frame';
import type { Draft, FormIdentity } from './components/draft';
import type { Section } from './components/shell/section';
import type { Format } from './downloads/download';
import type { Sheet } from './downloads/sheet';
import type { FirstValue } from './forms/first-values';
import type { Guard } from './forms/guard';
import type { FormPlace } from './forms/place';
import type { Formatter } from './texts/formatter';
import type { KeptCode } from './cookies/treasurers-code';

/** The API answered with an error instead of data. */
export class QueryFailed extends Error {
  constructor(
    readonly errors: readonly ApiError[] = [],
    readonly sent?: { readonly document: string; readonly variables: Readonly<Record<string, unknown>> },
  ) {
    super(`The API answered: ${errors.map(({ message }) => message).join(' ')}`);
  }
}

/** A form that was refused. It is shown again as it was filled in, with the reasons. */
interface Refused {
  readonly form: FormData;
  readonly reasons: readonly Refusal[];
  /** A form can send several mutations. These were carried out. */
  readonly savedMutations?: readonly string[];
}

/** Something that a form relies on. See forms/premises.ts. */
export interface Premise {
  readonly mutation: string | undefined;
  readonly hash: string;
  /** Set if it matters only when the option with this id is chosen. */
  readonly choice?: string | undefined;
  /** Describes the entry that the form would replace. */
  readonly entry?: string | undefined;
}

/** What is known about a form before it is filled in. */
export interface Outlook {
  /** Why the viewer has no right to send it. */
  readonly refusal: Refusal | null;
  /** Each says when it needs a third person. */
  readonly notes: readonly { readonly rule: string; readonly text: string }[];
}

/** A member enterprise for which the person acts. */
export interface Firm {
  readonly id: string;
  readonly name: string;
}

/** A consortium, as the owner of the book that a page is about. */
export interface BookOwner {
  readonly id: string;
  readonly title: string;
  /** Its own record among the enterprises. */
  readonly enterpriseId: string | undefined;
  /** The roles whose work the person does in its book. */
  readonly roles: readonly string[];
  readonly officers: readonly { readonly id: string; readonly name: string | null; readonly office: string }[];
}

/** A request for a page. */
export interface Visit {
  readonly address: URL;
  /** The texts in the reader's language. */
  readonly t: Translate;
  readonly format: Formatter;
  /** Whether the browser has the style sheet in its cache. Absent before the sign-in, where pages stay as small as they can. */
  readonly hasStyle?: boolean;
  /** The treasurer's first code, if this browser created the association. */
  readonly treasurersCode?: KeptCode | undefined;
  /** Whether this is the installation's only server, which then gets the browser's next request too. */
  readonly isAlone?: boolean;
  /** Whether a stopped read model has answered one of the page's queries. Known once the page is loaded. */
  readonly answers?: { readonly areIncomplete: boolean };
  /** The form that was sent to this page, such as a list to check or a quantity whose price is asked for. */
  readonly form?: FormData | undefined;
  readonly refused?: Refused | undefined;
  /** The parameters that were taken out of `address` because the page can't use them, with the reasons. */
  readonly wrongValues?: Refused | undefined;
  /** An earlier entry that fills its form on this page. */
  readonly draft?: Draft | undefined;
  /** What the form that led to this page did. */
  readonly done?: string | undefined;
  /** The declared forms by their mutations. */
  readonly forms?: ReadonlyMap<string, Guard & FormPlace>;
  /** Is called during rendering with the values with which a form begins, for each guarded form. */
  readonly onForm?: (values: readonly FirstValue[]) => void;
  /** Is called during rendering for each form. See forms/outlooks.ts. */
  readonly outlookOf?: ((form: FormIdentity) => Outlook | undefined) | undefined;
  /** Is called during rendering for each `RestsOn`. */
  readonly onPremise?: (premise: Premise) => void;
  /** Is called during rendering with the table that the address asks to download. It is sent in place of the page. */
  readonly onDownload?: (sheet: Sheet, format: Format) => void;
}

/** A request by a person who is signed in, for a page of an association. */
export interface MemberVisit extends Visit {
  /** The secret of the key that this form has just made. */
  readonly secret?: string | undefined;
  /** The person with their roles and firms (`me`), and the association. */
  readonly who: ResultOf<typeof frame>;
  /** Whether a list that the page has asked for may be longer than it shows. Known once the page is loaded. */
  readonly lists?: { readonly areCut: boolean };
  /** The entries of the navigation. */
  readonly sections?: readonly Section[];
  /** How many tasks the person has. Absent if they may not see them. */
  readonly taskCount?: number | undefined;
  /** The sheets of sign-in codes that the person has marked as sent in this browser. */
  readonly sentSheets?: readonly string[];
  /** Set on the pages of a joint action in a consortium's book, and on those that start one. */
  readonly book?: BookOwner | undefined;
  /** The firm in the address. Without one, a person without a role acts for their first firm. */
  readonly firm: Firm | undefined;
  /** The path of a page in this association, with the same firm as this page. */
  linkTo(...path: string[]): string;
  /** The path of a page for this firm, or for the person's role if it is undefined. */
  linkAs(firm: string | undefined, ...path: string[]): string;
  readList: Server['readList'];
  query<Data, Variables>(
    document: TadaDocumentNode<Data, Variables>,
    ...variables: object extends Variables ? [Variables?] : [Variables]
  ): Promise<Data>;
  /** Like `query`, about a joint action as it was. */
  queryAt(moment: PastMoment): MemberVisit['query'];
}

/** Whether the person has a role, a mandate or another task in the association now. */
export const takesPart = (visit: Visit | MemberVisit): visit is MemberVisit =>
  'who' in visit && visit.who.association !== null;

/** People can only read a closed association, so its pages invite them to nothing. */
export const isClosed = ({ who }: MemberVisit): boolean => Boolean(who.association?.closing);

export const isViewer = ({ me }: MemberVisit['who'], person: { readonly id: string } | null): boolean =>
  person?.id === me?.person?.id;

/** Whether the person has a role in the association, whichever book the page is about. */
export const hasRole = ({ who }: MemberVisit): boolean => Boolean(who.me?.roles.length);

/** The roles that count on this page. In a consortium's book, its offices replace the association's roles. */
const rolesHere = ({ who, book }: MemberVisit): readonly string[] => book?.roles ?? who.me?.roles ?? [];

/** Whether the person has a role in the association, or an office in the consortium whose book the page is about. */
export const hasRoleOrOffice = (visit: MemberVisit): boolean => hasRole(visit) || rolesHere(visit).length > 0;

/** People with a role or an office see the page for officers, unless the address names a firm. */
export const isStaff = (visit: MemberVisit): boolean =>
  hasRoleOrOffice(visit) && !visit.address.searchParams.has('for');

export const isCoordinator = (visit: MemberVisit): boolean => rolesHere(visit).includes('COORDINATOR');

export const isTreasurer = (visit: MemberVisit): boolean => rolesHere(visit).includes('TREASURER');

/** The commission proposes joint actions, and a coordinator carries them on. */
export const mayPropose = (visit: MemberVisit): boolean =>
  isCoordinator(visit) || rolesHere(visit).includes('COMMISSION');

/** People with one of these roles keep the accounts of the association, or of the consortium that the page is about. */
export const keepsBooks = (visit: MemberVisit): boolean =>
  rolesHere(visit).some((role) => role === 'COORDINATOR' || role === 'TREASURER');

/** Whether the person is a development agent or the agency, and does not keep the books. */
export const followsClusters = ({ who: { me } }: MemberVisit): boolean =>
  Boolean(me?.roles.some((role) => role === 'CDA' || role === 'PROGRAMME')) &&
  !me?.roles.some((role) => role === 'COORDINATOR' || role === 'TREASURER');

/** The book that the page is about, as the API's argument `book` names it. */
export const idOfBook = ({ book }: MemberVisit): string => book?.id ?? 'association';

/** In whose name the page speaks to suppliers, buyers and members. */
export const nameOfBook = ({ who, book }: MemberVisit): string => book?.title ?? who.association?.name ?? '';

/** Auditors read the log under a permit. People who keep the accounts need none. */
export const mayAudit = (visit: MemberVisit): boolean =>
  keepsBooks(visit) || Boolean(visit.who.me?.roles.includes('AUDITOR'));

export const isOnlyAuditor = ({ who: { me } }: MemberVisit): boolean =>
  me?.roles.join() === 'AUDITOR' && me.enterprises.length === 0;

/**
 * Returns the firm whose share a page shows, or undefined if the page shows the whole association. Coordinators and
 * treasurers see the whole association, unless the address names a firm of theirs.
 */
export const firmShown = (visit: MemberVisit): Firm | undefined =>
  isStaff(visit) && keepsBooks(visit) ? undefined : visit.firm;

/** Whether `/money` has something for the person: the association's books, or the account of a firm. */
export const seesMoney = (visit: MemberVisit): boolean => keepsBooks(visit) || visit.firm !== undefined;

/** Whether the address asks for the page's list as a file. */
export const isDownload = ({ address }: Visit): boolean => address.searchParams.has('download');

/** The address of this page with another value of one parameter. */
export function withParameter({ address }: Visit, name: string, value: string): string {
  const query = new URLSearchParams(address.search);
  query.set(name, value);
  return `?${query}`;
}

export const VisitContext = createContext<Visit>(undefined as unknown as Visit);

/** How a component gets the visit. It is never a prop. */
export const useVisit = (): Visit => useContext(VisitContext);

/** The same visit, for a component that is shown only to people who are signed in. */
export const useMemberVisit = (): MemberVisit => useVisit() as MemberVisit;
