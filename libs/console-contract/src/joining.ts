// What somebody who is not signed in can do with an association's link.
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
  /** The visitor has not asked. `refused` says why the details that were sent have not been kept. */
  | { readonly is: 'OPEN' | 'FULL'; readonly associationName: string; readonly refused?: readonly Refusal[] }
  | {
      readonly is: 'WAITING';
      readonly associationName: string;
      readonly details: JoinDetails;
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
