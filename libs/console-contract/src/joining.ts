// An association hands out a link by which people ask to join, without being signed in. This file says what the pages
// can ask of the server for such a visitor. A coordinator passes each request on, and a second officer confirms it. The
// person then gets a mandate, which is the right to act for their firm.
import type { Refusal } from './refusal';

/** A browser or an app that has opened the link. */
export interface JoinVisitor {
  readonly association: string;
  /** The end of the link. */
  readonly linkSecret: string;
  /** A random text that only this browser or app knows. It identifies its request, and later signs it in. */
  readonly secret: string;
}

/** What the person types. */
export interface JoinDetails {
  readonly name: string;
  readonly firm: string;
  readonly phone?: string;
  readonly email?: string;
}

/** Why a request has ended without a mandate. */
export type JoinFailure = 'REFUSED' | 'WRONG_NUMBER' | 'LAPSED';

/** What a visitor is told. It is the same whether or not the association has a firm of the typed name. */
export type JoinState =
  /** The link is wrong, has expired, was replaced or ended, or the association is closed. */
  | { readonly is: 'NO_LINK' }
  /**
   * The visitor has not asked. FULL means that too many requests wait. `refused` says why the details that were sent
   * have not been kept.
   */
  | { readonly is: 'OPEN' | 'FULL'; readonly associationName: string; readonly refused?: readonly Refusal[] }
  | {
      readonly is: 'WAITING';
      readonly associationName: string;
      readonly details: JoinDetails;
      /** The visitor tells this number to the second officer, who needs it to confirm the request. */
      readonly number: string;
      readonly mayWithdraw: boolean;
    }
  /** `code` signs the person in. There is none if they sign in in another way. */
  | { readonly is: 'APPROVED'; readonly associationName: string; readonly code?: string; readonly isUsed?: boolean }
  | { readonly is: JoinFailure; readonly associationName: string };

export interface JoinServer {
  /** Returns what the visitor is to see. It changes nothing, so an app's preview of the link does no harm. */
  stateOf(visitor: JoinVisitor): Promise<JoinState>;
  /**
   * Adds a request, unless the visitor has one.
   * @param askedBy the person who is signed in in this browser
   */
  ask(visitor: JoinVisitor, details: JoinDetails, askedBy?: string): Promise<JoinState>;
  /** Removes the visitor's request if no coordinator has passed it on. */
  withdraw(visitor: JoinVisitor): Promise<void>;
}
