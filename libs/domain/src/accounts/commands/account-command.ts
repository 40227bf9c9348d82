// What all commands that people give on an account have in common: the party whose account it is, the streams that are
// looked up, and who may give them. A book belongs to the association or to a consortium, which is then its `owner`.
// Each rule, such as `keepsAccount`, returns a refusal, or undefined if the command may go ahead.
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
import {
  requiresBookkeeperRole,
  isNotClusterAgent,
  type AssociationLookups,
  listOfficers,
  ownsBook,
} from '../../authority';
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
import { findItem, type AccountState, type Entered, type Item, type Whose } from '../state/account';
import type { PaymentInput, OnItem } from './entries';
import { yearsOfCommand } from '../years/year-command';

export type PartyLookups = AssociationLookups & {
  /** The party that pays or is paid. */
  readonly party: StreamState<EnterpriseState | SupplierState | AssociationState>;
  /** The joint action for which the payment is an advance, or the consortium that pays it as a loan. */
  readonly advanced?: StreamState<{ readonly status: string }>;
  /** All income and costs of that joint action. */
  readonly pool?: StreamState<PoolTotalsState>;
  /** For a correction that moves a payment: the party for which it was entered, and its account. */
  readonly formerParty?: StreamState<EnterpriseState | SupplierState | AssociationState>;
  readonly formerAccount?: StreamState<AccountState>;
  /** The member whose delegate decides in place of an officer. */
  readonly standIn?: StreamState<EnterpriseState>;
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

interface WithRelatedStreams extends OfParty {
  readonly advanceFor?: WholeAction;
  readonly formerParty?: Party;
}

const withParty = ({ association, data }: Command<WithRelatedStreams>) => ({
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

/** The lookups of a command that also needs the book's bank accounts. */
export const withPartyAndBanks = (command: Command<WithRelatedStreams>) => ({
  ...withParty(command),
  years: yearsOfCommand(command),
});

const partyExists: Policy<OfParty, unknown, PartyLookups> = ({ data }, _state, { party }) => {
  const requestedParty = data.party;
  // The association itself can be a party of a consortium's book, since it holds what founders paid before the
  // registration.
  const isOtherBook =
    requestedParty.kind === 'BOOK' &&
    requestedParty.id !== bookOfCommand(data) &&
    requestedParty.id !== associationBook;
  if (party.state.status === 'ERASED') return refusal('PARTY_ERASED');
  const isKnown = !isOtherBook && party.state.status !== 'ABSENT';
  return isKnown ? undefined : noSuch('member or supplier', 'party');
};

/** Whether the person acts or ever acted for the party. Acting for the owner of the book does not count. */
export const hasInterest = ({ party, ...known }: PartyLookups, person: PersonId): boolean =>
  'mandates' in party.state && !ownsBook(known, party.state.enterpriseId) && everMandated(party.state, person);

/** Whether it is a payment that came in, and no reversal. */
const isIncomingPayment = ({ kind, undoes }: Item | Entered, minor: number): boolean =>
  kind === 'PAYMENT' && minor < 0 && !undoes;

/** Whether a waiting entry is money that came in, has evidence, and was entered by an officer without an interest. */
function isProvedByImpartialOfficer(entry: Entered, known: PartyLookups): boolean {
  if (!isIncomingPayment(entry, entry.amount.minor) || !entry.hasEvidence) return false;
  return !hasInterest(known, entry.enteredBy);
}

/**
 * Refuses a person who handles the account of their own enterprise, whatever roles they have. There is one exception,
 * for a book with fewer than two impartial officers. There the person may enter an incoming payment that has evidence,
 * or confirm such a payment after an impartial officer entered it.
 */
export const isNotOwnAccount: AccountRule<Partial<PaymentInput & OnItem>> = (command, account, known) => {
  const { actor, now, data } = command;
  if (!hasInterest(known, actor)) return undefined;
  // The command either decides on a waiting entry, or makes a new one.
  const waitingEntry =
    account.status === 'OPEN' && data.itemId !== undefined ? account.entered.get(data.itemId) : undefined;
  const entersReceiptWithEvidence = data.direction === 'IN' && Boolean(data.evidence);
  const isProvedReceipt = waitingEntry ? isProvedByImpartialOfficer(waitingEntry, known) : entersReceiptWithEvidence;
  const mayKeepAccount = (officer: PersonId) => {
    const roleRefusal = keepsAccount({ ...command, actor: officer }, account, known);
    return !roleRefusal;
  };
  const impartialOfficers = listOfficers(known, now).filter(
    (officer) => !hasInterest(known, officer) && mayKeepAccount(officer),
  );
  // A correction also reverses what it replaces, so that has to be money that came in too.
  const replacedItem = findItem(account, (waitingEntry ?? data).replaces);
  const replacesOnlyReceipt = !replacedItem || isIncomingPayment(replacedItem, replacedItem.minor);
  const isExempt = isProvedReceipt && replacesOnlyReceipt && impartialOfficers.length < 2;
  return isExempt ? undefined : refusal('OWN_PAYMENT');
};

/**
 * Whether the association's bookkeepers may help with an account in a consortium's book. They may if the consortium has
 * fewer than two officers who may handle the account. That happens before its first election, or if the account belongs
 * to the firm of one of its two officers. The consortium spends money through the book's own account, so nobody may
 * help with that account until the consortium has an officer.
 */
function needsHelpOfAssociation({ party, book }: OfParty, known: PartyLookups): boolean {
  const consortium = known.owner?.state;
  if (!consortium || !('officers' in consortium)) return false;
  const { officers } = consortium;
  const isOwnAccountOfBook = party.id === book;
  if (isOwnAccountOfBook && officers.size === 0) return false;
  const impartialBookkeeperCount = officers.count(
    ({ office }, person) => office !== 'BOARD' && !hasInterest(known, person),
  );
  return impartialBookkeeperCount < 2;
}

/** Refuses a sender who is no bookkeeper of this book, unless they are the association's and may help here. */
const keepsAccount: Policy<OfParty, unknown, PartyLookups> = (command, state, known) => {
  if (needsHelpOfAssociation(command.data, known)) {
    // Without the owner, the rule asks for a bookkeeper of the association.
    const { owner: _owner, ...knownWithoutOwner } = known;
    const refusalInAssociation = requiresBookkeeperRole(command, state, knownWithoutOwner);
    if (!refusalInAssociation) return undefined;
  }
  return requiresBookkeeperRole(command, state, known);
};

/** Moving a payment away from an account takes the same rights as reversing it there. */
const mayChangeFormerAccount: Policy<WithRelatedStreams, unknown, PartyLookups> = (command, state, known) => {
  const { formerParty: party } = command.data;
  if (!party || !known.formerParty) return undefined;
  const commandOnFormerAccount = { ...command, data: { ...command.data, party } };
  const knownOnFormerAccount = { ...known, party: known.formerParty };
  if (hasInterest(knownOnFormerAccount, command.actor)) return refusal('OWN_PAYMENT');
  // The sender's role is checked last. A stand-in for an officer needs no role, but has to pass the other checks.
  return (
    partyExists(commandOnFormerAccount, state, knownOnFormerAccount) ??
    keepsAccount(commandOnFormerAccount, state, knownOnFormerAccount)
  );
};

/** A rule about the account. */
export type AccountRule<Data = unknown> = Policy<Data & OfParty, AccountState, PartyLookups>;

/**
 * An officer may type a new payment of their own enterprise, so that a bank statement is entered whole. Where
 * `isNotOwnAccount` would refuse them, they don't count as one of its two people: see `needsTwoApprovals`.
 */
const entersPaymentOrIsImpartial: typeof isNotOwnAccount = (command, account, known) => {
  const ownAccountRefusal = isNotOwnAccount(command, account, known);
  if (!ownAccountRefusal) return undefined;
  const isNewPayment = command.type === 'EnterPayment' && command.data.replaces === undefined;
  return isNewPayment ? undefined : ownAccountRefusal;
};

export const mayHandleAccount = [keepsAccount, isNotClusterAgent, partyExists, entersPaymentOrIsImpartial];

/**
 * Defines commands on an account: for treasurers and coordinators, never for a cluster development agent, and for a
 * person's own enterprise only as far as `entersPaymentOrIsImpartial` allows.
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
