// A registered consortium owns a book: a set of accounts that is separate from the association's. These types describe
// the part of the consortium's state that every command in that book can read.
import type { Map, OrderedMap, Set } from 'immutable';
import type { Currency, EnterpriseId, Instant, Money, PersonId, StreamState } from '@jointly/kernel';
import type { ForeignCurrency } from '../parts/exchange';
import type { Office, Rule } from './schemas';
import type { Absent } from '../framework/existing';

export interface Officer {
  readonly office: Office;
  readonly electionId: string;
}

/** The rules of the consortium, and the legal limits for them. */
export interface Statutes {
  readonly law: readonly Rule[];
  readonly rules: readonly Rule[];
}

/** What was spent on a joint action or an own expense, in minor units. */
export interface Spent {
  /** The value of its order, or of an entry that waits for approval. */
  readonly ordered: number;
  readonly advanced: number;
  readonly billed: number;
  /** The amount that was approved for an asset before `spending.since`. It stands for the asset's price. */
  readonly assumed: number;
  /** The part of this spending that earlier budgets covered. */
  readonly before: number;
  /** The part of an own expense that was above the officers' limit when it was entered. */
  readonly excess?: number;
}

export interface BookOwner extends Statutes {
  readonly status: 'PROPOSED' | 'FOUNDED' | 'DISSOLVING' | 'DISSOLVED' | 'ABANDONED';
  readonly currency: Currency;
  /** The currency of the amounts in its statutes, with its rate. */
  readonly exchange?: ForeignCurrency;
  /** Its own record among the enterprises, after the registration. */
  readonly enterpriseId?: EnterpriseId;
  /** The members, each with its number of shares. */
  readonly shares: OrderedMap<EnterpriseId, number>;
  /**
   * The amounts that members approved for joint actions, by their ids. The consortium's own id has the total of
   * the loans that it received and can lend to members.
   */
  readonly approved: Map<string, Money>;
  /** What officers may spend in total until a time. */
  readonly budget?: { readonly amount: Money; readonly endsAt: Instant } | undefined;
  /**
   * The record of spending, which begins at `since`. `causes` has the ids of the events that were counted. `byThing`
   * has the amounts, by the id of the joint action or the own expense.
   */
  readonly spending?: { readonly since: Instant; readonly causes: Set<string>; readonly byThing: Map<string, Spent> };
  readonly officers: Map<PersonId, Officer>;
}

export type BookOwnerState = Absent | BookOwner;

/** `owner` is the consortium that owns the book. It is absent for the association's own book. */
export type OwnerLookups = { readonly owner?: StreamState<BookOwnerState> };
