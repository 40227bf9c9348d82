// Two commands that work on any "entry" of the register, such as a person, an enterprise or a supplier. `CorrectEntry`
// corrects names, titles and contacts, and `EraseEntry` erases personal data. The beginning of the id says which kind
// of entry it is.
import { omit, omitBy } from 'es-toolkit';
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  described,
  optional,
  orThrow,
  streamId,
  type Command,
  type EnterpriseId,
  type PersonId,
  type Policy,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { administersPeople, needsSecondPerson, type AssociationLookups, type PlatformLookups } from '../../authority';
import { isSettled } from '../../accounts/state/balances';
import type { AccountState } from '../../accounts/state/account';
import type { BookOwnerState } from '../../book-owner/state';
import { withAssociation } from '../../framework/lookups';
import { refusal, noSuch } from '../../framework/refusals';
import {
  emailSchema,
  idSchema,
  keyedHashSchema,
  listSchema,
  nameSchema,
  phoneSchema,
  objectSchema,
} from '../../framework/schemas';
import {
  accountStream,
  bookOf,
  consortiumStream,
  identityStream,
  associationBook,
  platformStream,
} from '../../framework/streams';
import { withSame } from '../../framework/replacing';
import { listedAsSchema } from '../../parts/edited-rows';
import { isInForce } from '../../party-states/association/roles';
import { isMember, type EnterpriseState } from '../../party-states/enterprise/state';
import type { IdentityState } from '../identity/state';
import { personDetails } from '../../party-states/person/details';
import type { PersonState } from '../../party-states/person/state';
import type { SupplierState } from '../../party-states/supplier/state';
import { contactSchema, type ContactEvent } from '../../party-states/contact/events';
import { editsBindingText, withFundingOfCampaign } from './binding-texts';
import { proposedCorrections, type CorrectionEvent } from '../../party-states/entry/corrections';
import {
  erasureReasonSchema,
  type EntryEvent,
  type TitleEvent,
  ownNumberSchema,
} from '../../party-states/entry/events';
import { editsCalledQuestion, mayApproveEdit, questionIsOpen, withPresentQuestion } from './questions';
import { numberFields, numberIsFree, proposedNumber, withReservation, type NumberLookups } from './registration-number';
import { proposedContacts, removedContacts } from '../contact/own';
import { grantsIn } from '../../party-states/association/state';
import { stakeholderSchema } from '../../parts/stakeholder';
import {
  changesBindingQuality,
  hasTheseTexts,
  mayEdit,
  partExists,
  textEvents,
  textFields,
  textStream,
  withFollowingTitle,
  type EntryCommand,
} from './texts';
import { hasTheseDetails } from './details';

type Entry = PersonState | EnterpriseState | SupplierState;
interface NamesEntry {
  readonly id: string;
}

/** Returns the stream of the enterprise or supplier with this id. Any other id is taken to be a person's. */
export function partyStream({ association, data: { id } }: EntryCommand): StreamId {
  const category = /^(enterprise|supplier)_/.exec(id)?.[1] ?? 'person';
  return streamId(category, association, id);
}

const notFound = noSuch('entry', 'id');

interface HasStatus {
  readonly status: string;
}
const exists: Policy<NamesEntry, HasStatus, unknown> = (_command, { status }) =>
  status === 'ABSENT' ? notFound : undefined;

const correction = objectSchema({
  id: described(
    idSchema,
    'The id of what is corrected: a person, an enterprise, a supplier, a cluster, a network, a joint action, a supply agreement, a quality mark or the association.',
  ),
  name: optional(nameSchema, 'The correct name or title.'),
  phone: optional(phoneSchema, 'The correct telephone number of the person or supplier.'),
  email: optional(emailSchema, 'The correct e-mail address of the person or supplier.'),
  removes: optional(listSchema(contactSchema, 2), 'What the person can’t be reached by any more.'),
  ...personDetails,
  village: optional(nameSchema, 'The enterprise’s correct village or town.'),
  memberNumber: optional(ownNumberSchema, 'The enterprise’s correct member number. No other member may have it.'),
  institution: optional(stakeholderSchema, 'The correct kind of a support institution.'),
  isBuyer: optional(Type.Boolean(), 'True if the supplier is a buyer of members’ goods, and false if it is none.'),
  ...numberFields,
  identity: optional(keyedHashSchema, 'The keyed hash of the person’s login.'),
  ...textFields,
  listedAs: optional(listedAsSchema),
});
type Correction = Static<typeof correction>;
type CorrectionRule<Lookups = unknown> = Policy<Correction, HasStatus, Lookups>;

const isNotErased: CorrectionRule = (_command, { status }) => (status === 'ERASED' ? notFound : undefined);

const personalFields = ['phone', 'email', 'removes', 'identity', ...Object.keys(personDetails)];

/** Only people have the `personalFields`, except that suppliers have a telephone number and an e-mail address. */
const onlyPeopleHaveContacts: CorrectionRule = ({ data }) => {
  const checkedData = data.id.startsWith('supplier_') ? omit(data, ['phone', 'email']) : data;
  if (data.id.startsWith('person_')) return undefined;
  const hasPersonalField = personalFields.some((field) => field in checkedData);
  return hasPersonalField ? refusal('NO_CONTACT') : undefined;
};

type IdentityLookups = { readonly identity: StreamState<IdentityState> };

const loginIsFree: CorrectionRule<IdentityLookups> = ({ data: { id } }, _state, { identity: login }) => {
  const ownerId = login.state.personId;
  return ownerId === undefined || ownerId === id ? undefined : refusal('IDENTITY_TAKEN');
};

type CorrectionEvents = (EntryEvent | ContactEvent | CorrectionEvent)[];

const correctedAtOnce = (subjectId: string, fields: Omit<Correction, 'id' | 'removes'>): CorrectionEvents =>
  Object.keys(fields).length > 0 ? [{ type: 'EntryCorrected', data: { subjectId, ...fields } }] : [];

/** Builds the events that correct an enterprise or a supplier. A value that equals its `former` one is left out. */
function firmCorrections(command: Command<Correction>): CorrectionEvents {
  const { id, former = {}, ...values } = omit(command.data, ['registrationNumber', 'legalIdentity']);
  const isUnchanged = (value: unknown, field: string) => String(value) === (former as Record<string, unknown>)[field];
  const { name, phone, email, ...otherValues } = omitBy(values, isUnchanged);
  return [...correctedAtOnce(id, otherValues), ...proposedCorrections(command, { name, phone, email })];
}

function personCorrections(command: Command<Correction>): CorrectionEvents {
  const { id, name, ...details } = command.data;
  const personId = id as PersonId;
  return [
    ...removedContacts(personId, details),
    ...correctedAtOnce(id, omit(details, ['phone', 'email', 'removes', 'former'])),
    ...proposedCorrections(command, { name }),
    ...proposedContacts(personId, details, command.id),
  ];
}

/** Adds `listedAs` to a proposal, so that the approver sees what the imported list said before its row was edited. */
function withListedRow<Event extends CorrectionEvents[number]>(event: Event, { listedAs }: Correction): Event {
  const isProposal = event.type === 'ContactProposed' || event.type === 'CorrectionProposed';
  return listedAs && isProposal ? { ...event, data: { ...event.data, listedAs } } : event;
}

/** Finds whose book of accounts a titled entry is in: a consortium's or the association's. Parties have no title. */
const findBook = (command: EntryCommand) => (textStream(command) ? bookOf(command.data.id) : undefined);

const correctEntry = defineCommand<
  Correction,
  HasStatus,
  AssociationLookups & IdentityLookups & NumberLookups,
  EntryEvent | TitleEvent | ContactEvent | CorrectionEvent
>({
  type: 'CorrectEntry',
  description:
    'A coordinator corrects a wrong name, title, code, description, place, telephone number, e-mail address, login or registration number, or whether a supplier is a buyer. So does the chair or manager of a consortium for what belongs to it, and a treasurer for a supplier. The old value stays on record, and issued invoices and closed statements keep it. It takes two people for a party’s name, contact, login or registration number, and for a text that binds members. Such texts are the required quality of a purchase or a sale and a campaign’s rule for sales, once members are bound, and a question on an agenda, once the notice period has begun. Other corrections, and the removal of a contact, count at once.',
  foundByServer: ['former', 'legalIdentity'],
  stream: (command) => textStream(command) ?? partyStream(command),
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data: { book: findBook({ association, data }) } }),
    ...withFundingOfCampaign({ association, data }),
    ...withReservation({ association, data }),
    // A lookup needs an id. No login has the key "none".
    identity: identityStream(association, data.identity ?? 'none'),
  }),
  input: correction,
  policies: [
    mayEdit,
    exists,
    isNotErased,
    partExists,
    hasTheseTexts,
    questionIsOpen,
    onlyPeopleHaveContacts,
    hasTheseDetails,
    loginIsFree,
    numberIsFree,
  ],
  replacesWaiting: withSame('partId', 'itemId'),
  decide: (sentCommand, state, known) => {
    const command = { ...sentCommand, data: omit(sentCommand.data, ['listedAs']) };
    const hasOnlyTexts = textStream(command) !== undefined;
    if (hasOnlyTexts) return accept(...textEvents(withFollowingTitle(state, withPresentQuestion(state, command.data))));
    const events = command.data.id.startsWith('person_')
      ? personCorrections(command)
      : [...firmCorrections(command), ...proposedNumber(command, state as EnterpriseState, known)];
    return accept(...events.map((event) => withListedRow(event, sentCommand.data)));
  },
});

/** An edit of a text that already binds members is only proposed. `mayApproveEdit` says who can approve it. */
export const CorrectEntry = needsSecondPerson(
  correctEntry,
  (state, command, known) =>
    changesBindingQuality(state, command) ||
    editsBindingText(state, command, known) ||
    editsCalledQuestion(state, command, known),
  mayApproveEdit,
);

const erasure = objectSchema({
  id: described(idSchema, 'The id of the person, enterprise or supplier.'),
  reason: erasureReasonSchema,
  // The API fills this in. Clients can't.
  books: optional(listSchema(idSchema, 1000), 'The consortia that have books of their own.'),
});
type Erasure = Static<typeof erasure>;
type Lookups = AssociationLookups & PlatformLookups & Readonly<Record<string, StreamState>>;
type ErasureRule = Policy<Erasure, Entry, Lookups>;

const isSelfOrAdministrator: ErasureRule = (command, entry, known) =>
  command.actor === command.data.id ? undefined : administersPeople('the person')(command, entry, known);

const hasLeft: ErasureRule = (_command, entry) => {
  // Only suppliers have this status.
  if (entry.status === 'ACTIVE') return refusal('SUPPLIER_ACTIVE');
  return 'membership' in entry && isMember(entry) ? refusal('STILL_A_MEMBER') : undefined;
};

/** A person with a role can't be erased, since the association could then depend on somebody who can't sign in. */
const holdsNoRole: ErasureRule = ({ data, now }, _entry, { association }) => {
  const heldGrants = grantsIn(association.state).filter((grant) => grant.personId === data.id && isInForce(grant, now));
  if (heldGrants.length === 0) return undefined;
  const roles = heldGrants.map(({ role }) => role.toLowerCase().replaceAll('_', ' ')).join(', ');
  return refusal('HOLDS_ROLES', { roles });
};

const booksToCheck = ({ books = [] }: Erasure): readonly string[] => [associationBook, ...books];

/**
 * Refuses to erase a party that still has to pay or be paid, or that holds shares. The association keeps one book of
 * accounts, and each consortium in `books` keeps another. `EraseEntry` looks up the party's account in each of them.
 */
const isSettledEverywhere: ErasureRule = ({ data }, { status }, known) => {
  // A repeated erasure records nothing, so it needs no check.
  if (status === 'ERASED') return undefined;
  const getState = (name: string) => orThrow(known[name], 'the lookup of a book').state;
  const accounts = booksToCheck(data).map((book) => getState(`account ${book}`) as AccountState);
  if (!accounts.every(isSettled)) return refusal('ACCOUNT_OPEN');
  const consortia = (data.books ?? []).map((book) => getState(book) as BookOwnerState);
  const holdsShares = consortia.some(
    (consortium) => consortium.status !== 'ABSENT' && consortium.shares.has(data.id as EnterpriseId),
  );
  return holdsShares ? refusal('HOLDS_SHARES') : undefined;
};

/**
 * Records the erasure. Afterwards a process destroys the subject's key. An enterprise's registration number stays
 * reserved for its record, so that nobody can return without their history.
 */
export const EraseEntry = defineCommand<Erasure, Entry, Lookups, EntryEvent>({
  type: 'EraseEntry',
  foundByServer: ['books'],
  description:
    'A coordinator erases the name and contact details of a person without a role, of an enterprise that is not a member, or of an inactive supplier. This can’t be undone. What they did stays, under their id. One person is enough: the law demands it, and every amount and event stays.',
  stream: partyStream,
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    platform: platformStream(),
    ...Object.fromEntries(
      booksToCheck(data).map((book) => [`account ${book}`, accountStream(association, data.id, book)]),
    ),
    ...Object.fromEntries((data.books ?? []).map((book) => [book, consortiumStream(association, book)])),
  }),
  input: erasure,
  policies: [isSelfOrAdministrator, exists, hasLeft, holdsNoRole, isSettledEverywhere],
  decide: ({ data: { id: subjectId, reason } }, { status }) =>
    status === 'ERASED' ? accept() : accept({ type: 'EntryErased', data: { subjectId, reason } }),
});
