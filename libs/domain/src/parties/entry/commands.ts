// `CorrectEntry` corrects the names, titles and contacts of any "entry" of the register, such as a person, an enterprise
// or a supplier. The beginning of the id says which kind of entry it is.
import { omit, omitBy } from 'es-toolkit';
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  described,
  optional,
  streamId,
  type Command,
  type PersonId,
  type Policy,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { needsSecondPerson, type AssociationLookups } from '../../authority';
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
import { bookOf, identityStream } from '../../framework/streams';
import { withSame } from '../../framework/replacing';
import { listedAsSchema } from '../../parts/edited-rows';
import type { EnterpriseState } from '../../party-states/enterprise/state';
import type { IdentityState } from '../identity/state';
import { personDetails } from '../../party-states/person/details';
import { contactSchema, type ContactEvent } from '../../party-states/contact/events';
import { editsBindingText, withFundingOfCampaign } from './binding-texts';
import { proposedCorrections, type CorrectionEvent } from '../../party-states/entry/corrections';
import { type EntryEvent, type TitleEvent, ownNumberSchema } from '../../party-states/entry/events';
import { editsCalledQuestion, mayApproveEdit, questionIsOpen, withPresentQuestion } from './questions';
import { numberFields, numberIsFree, proposedNumber, withReservation, type NumberLookups } from './registration-number';
import { proposedContacts, removedContacts } from '../contact/own';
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
export const exists: Policy<NamesEntry, HasStatus, unknown> = (_command, { status }) =>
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
