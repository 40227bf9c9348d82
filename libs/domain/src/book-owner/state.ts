// A registered consortium owns a book. Commands in that book, of any kind, know this much of the consortium's state.
import type { Map, OrderedMap } from 'immutable';
import type { Currency, EnterpriseId, Money, PersonId } from '@jointly/kernel';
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
   * The amounts that members approved for assets or purchases, by their ids. The consortium's own id has the total of
   * the loans that it received and can lend to members.
   */
  readonly approved: Map<string, Money>;
  readonly officers: Map<PersonId, Officer>;
}

export type BookOwnerState = Absent | BookOwner;
