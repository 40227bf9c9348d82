// What all commands on accounts by people have in common: who may give them, and for which party.
import {
  named,
  described,
  streamId,
  enumSchema,
  type AssociationId,
  type Command,
  type StreamState,
  type Policy,
  type StreamId,
  type PersonId,
} from '@jointly/kernel';
import { isBookkeeper, isNotClusterAgent, type AssociationLookups, listOfficers, ownsBook } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { bookOfCommand, bookField, withAssociation } from '../../framework/lookups';
import { refusal, noSuch } from '../../framework/refusals';
import { idSchema, objectSchema, type FieldValues } from '../../framework/schemas';
import {
  accountStream,
  associationStream,
  enterpriseStream,
  associationBook,
  sharingOutStream,
  supplierStream,
} from '../../framework/streams';
import type { AssociationState } from '../../party-states/association/state';
import { everMandated, type EnterpriseState } from '../../party-states/enterprise/state';
import type { SupplierState } from '../../party-states/supplier/state';
import type { AccountEvent, Party, WholeAction } from '../events';
import type { PoolTotalsState } from '../pool';
import { findItem, type AccountState, type Whose } from '../state/account';
import type { PaymentInput, OnItem } from './entries';

/** The party that pays or is paid. */
export type PartyLookups = AssociationLookups & {
  readonly party: StreamState<EnterpriseState | SupplierState | AssociationState>;
  /** The joint action for which the payment is an advance, or the consortium that pays it as a loan. */
  readonly advanced?: StreamState<{ readonly status: string }>;
  /** All income and costs of that joint action. */
  readonly pool?: StreamState<PoolTotalsState>;
  /** For a correction that moves a payment: the party for which it was entered, and its account. */
  readonly formerParty?: StreamState<EnterpriseState | SupplierState | AssociationState>;
  readonly formerAccount?: StreamState<AccountState>;
};

const payingPartySchema = enumSchema('PayingParty', 'Whose account it is.', {
  MEMBER: 'A member enterprise.',
  SUPPLIER: 'A supplier.',
  BOOK: 'The association itself, for items that concern no known party, such as rent, or a payment whose payer is not known yet.',
});

export const paidPartySchema = named(
  'Party',
  'A party that pays the association or is paid by it.',
  objectSchema({
    kind: described(payingPartySchema, 'Says what `id` names: a member, a supplier or the book itself.'),
    id: described(idSchema, 'The enterprise’s or the supplier’s id; for the association’s own account, "association".'),
  }),
);

const ofParty = { party: described(paidPartySchema, 'The party whose account it is on.'), ...bookField };
type OfParty = FieldValues<typeof ofParty>;

/** The party and the book, as events of an account contain them. */
export function partyAndBook(data: OfParty): Whose {
  const book = bookOfCommand(data);
  return { party: data.party, ...(book !== associationBook && { book }) };
}

export const accountOfCommand = ({ association, data }: Command<OfParty>): StreamId =>
  accountStream(association, data.party.id, bookOfCommand(data));

/** The stream of each kind of party. */
const partyStreams: Readonly<Record<Party['kind'], (association: AssociationId, id: string) => StreamId>> = {
  MEMBER: enterpriseStream,
  SUPPLIER: supplierStream,
  BOOK: associationStream,
};

interface WithOthers extends OfParty {
  readonly advanceFor?: WholeAction;
  readonly formerParty?: Party;
}

const withParty = ({ association, data }: Command<WithOthers>) => ({
  ...withAssociation({ association, data }),
  party: partyStreams[data.party.kind](association, data.party.id),
  ...(data.advanceFor && {
    advanced: streamId(data.advanceFor.kind, association, data.advanceFor.id),
    pool: sharingOutStream(association, data.advanceFor.id),
  }),
  ...(data.formerParty && {
    formerParty: partyStreams[data.formerParty.kind](association, data.formerParty.id),
    formerAccount: accountStream(association, data.formerParty.id, bookOfCommand(data)),
  }),
});

const partyExists: Policy<OfParty, unknown, PartyLookups> = ({ data }, _state, { party }) => {
  const requested = data.party;
  // The association itself can be a party of a consortium's book, since it holds what founders paid before the
  // registration.
  const isOtherBook =
    requested.kind === 'BOOK' && requested.id !== bookOfCommand(data) && requested.id !== associationBook;
  if (party.state.status === 'ERASED') return refusal('PARTY_ERASED');
  const isKnown = !isOtherBook && party.state.status !== 'ABSENT';
  return isKnown ? undefined : noSuch('member or supplier', 'party');
};

/** Whether the person acts or ever acted for the party, unless that is the owner of the book. */
export const hasInterest = ({ party, ...known }: PartyLookups, person: PersonId): boolean =>
  'mandates' in party.state && !ownsBook(known, party.state.enterpriseId) && everMandated(party.state, person);

/**
 * Nobody handles the payments of their own enterprise, whatever roles they have. Only if there are no two others to do
 * it, they enter money that comes in with evidence, or confirm it after an officer without an interest entered it.
 */
const isNotOwnAccount: AccountRule<Partial<PaymentInput & OnItem>> = (command, account, known) => {
  const { actor, now, data } = command;
  if (!hasInterest(known, actor)) return undefined;
  const entry = account.status === 'OPEN' ? account.entered.get(data.itemId!) : undefined;
  const isProvedReceipt = entry
    ? entry.kind === 'PAYMENT' &&
      entry.amount.minor < 0 &&
      !entry.undoes &&
      entry.hasEvidence &&
      !hasInterest(known, entry.enteredBy)
    : data.direction === 'IN' && data.evidence;
  const others = listOfficers(known, now).filter(
    (officer) => !hasInterest(known, officer) && !keepsAccount({ ...command, actor: officer }, account, known),
  );
  // A correction also reverses what it replaces, so that has to be money that came in too.
  const wrong = findItem(account, (entry ?? data).replaces);
  const replacesOnlyReceipt = !wrong || (wrong.kind === 'PAYMENT' && wrong.minor < 0 && !wrong.undoes);
  return isProvedReceipt && replacesOnlyReceipt && others.length < 2 ? undefined : refusal('OWN_PAYMENT');
};

/**
 * An entry takes two people. So the association's bookkeepers help in a consortium's book while it has no two officers
 * who may handle this account: before its first election, or for the firm of one of two officers. Its own account, on
 * which it spends money, stays closed until it has an officer.
 */
const keepsAccount: Policy<OfParty, unknown, PartyLookups> = (command, state, known) => {
  const { owner, ...ofAssociation } = known;
  const needsHelp =
    owner &&
    'officers' in owner.state &&
    (owner.state.officers.size > 0 || command.data.party.id !== command.data.book) &&
    owner.state.officers.count(({ office }, id) => office !== 'BOARD' && !hasInterest(known, id)) < 2;
  return needsHelp && !isBookkeeper(command, state, ofAssociation) ? undefined : isBookkeeper(command, state, known);
};

/** Moving a payment away from an account takes the same rights as reversing it there. */
const mayChangeFormerAccount: Policy<WithOthers, unknown, PartyLookups> = (command, state, known) => {
  const { formerParty: party } = command.data;
  if (!party || !known.formerParty) return undefined;
  const there = { ...command, data: { ...command.data, party } };
  const knownThere = { ...known, party: known.formerParty };
  if (hasInterest(knownThere, command.actor)) return refusal('OWN_PAYMENT');
  // The role comes last, since a stand-in needs none.
  return partyExists(there, state, knownThere) ?? keepsAccount(there, state, knownThere);
};

/** A rule about the account. */
export type AccountRule<Data = unknown> = Policy<Data & OfParty, AccountState, PartyLookups>;

export const mayHandleAccount = [keepsAccount, isNotClusterAgent, partyExists, isNotOwnAccount];

/**
 * Defines commands on an account: for treasurers and coordinators, never for a cluster development agent, and never for
 * a person's own enterprise.
 */
export const { command: accountCommand, approval: accountApproval } = commandsIn<
  AccountState,
  AccountEvent,
  PartyLookups,
  OfParty
>({
  stream: accountOfCommand,
  lookups: withParty,
  input: (fields) => objectSchema({ ...ofParty, ...fields }),
  allowed: [...mayHandleAccount, mayChangeFormerAccount],
});
