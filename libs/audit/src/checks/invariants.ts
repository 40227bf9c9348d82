import { balance } from './balance';
import { postedAsApproved } from './dues-and-opening-lists';
import { billedOnce } from './billing';
import { bookings } from './bookings';
import type { Invariant } from './check';
import { consentsToTerms, keepsOwnMaximum } from './commitments';
import { differences } from './differences';
import { numberedInvoices } from './member-invoices';
import { billedAsOrdered } from './rounds';
import { soldOnce } from './selling';
import { shares } from './shares';
import { isCovered, isQuorate, votesOnce } from './statutes';
import { anotherPerson, inOrder } from './steps';
import { waivedByRecord } from './waivers';
import { yearsInOrder } from './years';
import { provesKnownPriceSaving } from './known-price';
import { sharesFairEqually } from './fairs';

/**
 * Lists the rules that must always hold, each with the function that finds its violations. docs/auditing.md has the
 * same rules in the same words. A function that remembers earlier events is created anew here, so each audit has its
 * own.
 */
export const invariants = (): readonly (readonly [rule: string, findFaults: Invariant<never, never>])[] => [
  ['an invoice is shared among the members exactly, to the currency’s smallest unit', shares()],
  ['members’ invoices add up, and their numbers have no gaps', numberedInvoices()],
  ['every entry in the books adds up to zero, and nothing is paid twice', balance()],
  ['a difference that is let go is small, and an exchange difference is the one that was entered', differences()],
  ['years are closed in order, and their statements are numbered without gaps', yearsInOrder()],
  ['dues and opening lists are posted as approved, and no member is charged twice for a period', postedAsApproved()],
  ['no member pays more than its own maximum price', keepsOwnMaximum],
  ['no member is bound by terms that it did not consent to', consentsToTerms],
  ['a member is spared paying ahead only as far as its own account allows', waivedByRecord()],
  ['a second person verifies, approves or confirms', anotherPerson()],
  ['the baseline is verified before the first offer, and the award approved before the first commitment', inOrder()],
  [
    'at a known price, the baseline comes with the offer, takes two people, and is hard only with its own recent paper',
    provesKnownPriceSaving,
  ],
  ['a round’s invoices follow from its baskets, and add up to what the supplier gets', billedAsOrdered()],
  ['a fair has equal pledges, and goes ahead only with enough members', sharesFairEqually],
  ['no more pieces of an asset are booked or out than exist', bookings],
  ['what a meter counted is billed only once', billedOnce()],
  ['what a member handed over is sold only once, across all joint sales', soldOnce()],
  ['nobody votes twice', votesOnce],
  ['no decision passes without a quorum', isQuorate],
  ['no guarantee exceeds the statutes’ limit', isCovered],
];
