// Keeps people and suppliers in the directory up to date.
// Personal fields stay encrypted. `dataWithSealPlaces` adds the event's stream and id, which decrypting them needs. A
// function in `changeFolds` gets the event and the stored document, and returns the fields that change.
import {
  fieldOfDetail,
  type ContactEvent,
  type CorrectionEvent,
  type EntryEvent,
  type IdentityEvent,
  type PersonEvent,
  type SupplierEvent,
} from '@jointly/domain';
import { ifSet, parseStreamId, type SealedAt } from '@jointly/kernel';
import { wholeAssociation, type Recorded, type Change } from '@jointly/projections';
import { compact, omit, union, uniq, without } from 'es-toolkit';
import { changeFolds, dataWithSealPlaces, documentsUnchanged, type FoldsInto } from '../documents';
import type { WithCorrections } from './corrections';
import type { PersonDocument } from './documents';
import { joinFolds } from './join-folds';
import type { DirectoryTables } from './tables';

type StoredEntry = WithCorrections & { readonly name: SealedAt | null };

/** Corrects the entry of a person, an enterprise or a supplier, depending on the category of the event's stream. */
function updateEntry(
  event: Recorded<EntryEvent | CorrectionEvent>,
  tables: DirectoryTables,
  change: (storedEntry: StoredEntry) => object,
): void {
  const { subjectId } = event.data;
  const { category } = parseStreamId(event.stream);
  if (category === 'person') tables.persons.update(subjectId, change);
  else if (category === 'enterprise') tables.enterprises.update(subjectId, change);
  else tables.suppliers.update(subjectId, change);
}

/** The change that keeps the present name of an entry that gets a new one. */
const keepName = ({ name, formerNames = [] }: StoredEntry) => name && { formerNames: [...formerNames, name] };

const emptyPersonFields: Omit<PersonDocument, 'id' | 'name'> = {
  confirmedContacts: [],
  phone: null,
  email: null,
  newPhone: null,
  newEmail: null,
  otherPhones: null,
  sex: null,
  yearOfBirth: null,
  erasedAt: null,
};

const updatePerson = (
  { data }: Recorded<ContactEvent>,
  { persons }: DirectoryTables,
  change: Change<PersonDocument>,
): void => persons.update(data.personId, change);

const contactFolds: FoldsInto<DirectoryTables, ContactEvent> = changeFolds(updatePerson)({
  ContactProposed: (event) => {
    const { phone: newPhone, email: newEmail } = dataWithSealPlaces(event);
    return ifSet({ newPhone, newEmail });
  },
  ContactConfirmed: ({ data }, { newPhone, newEmail, confirmedContacts }) => {
    const { contact, contactId: proposalId } = data;
    const changed = contact === 'PHONE' ? { phone: newPhone, newPhone: null } : { email: newEmail, newEmail: null };
    // Without a proposal, the present number or address was confirmed.
    return { ...(proposalId && changed), confirmedContacts: uniq([...confirmedContacts, contact]) };
  },
  ContactRejected: ({ data }) => (data.contact === 'PHONE' ? { newPhone: null } : { newEmail: null }),
  ContactRemoved: ({ data }, { confirmedContacts }) => ({
    ...(data.contact === 'PHONE' ? { phone: null, newPhone: null } : { email: null, newEmail: null }),
    confirmedContacts: without(confirmedContacts, data.contact),
  }),
});

/** Removes a correction that waited. If it was confirmed, its value replaces the present one. */
const endCorrection = (event: Recorded<CorrectionEvent>, tables: DirectoryTables): void =>
  updateEntry(event, tables, (storedEntry) => {
    const field = fieldOfDetail[event.data.detail];
    const { [field]: value, ...corrections } = storedEntry.corrections ?? {};
    if (event.type !== 'CorrectionConfirmed') return { corrections };
    return { corrections, [field]: value, ...(field === 'name' && keepName(storedEntry)) };
  });

const correctionFolds: FoldsInto<DirectoryTables, CorrectionEvent> = {
  CorrectionProposed: (event, tables) => {
    const field = fieldOfDetail[event.data.detail];
    const value = dataWithSealPlaces(event)[field];
    updateEntry(event, tables, ({ corrections }) => ({ corrections: { ...corrections, [field]: value } }));
  },
  CorrectionConfirmed: endCorrection,
  CorrectionRejected: endCorrection,
};

const identityFolds: FoldsInto<DirectoryTables, IdentityEvent> = {
  IdentityLinked: documentsUnchanged,
  IdentityReleased: documentsUnchanged,
  SignedIn: ({ data: { sheetId, personId } }, { usedCodes }) =>
    usedCodes.put([sheetId, personId], { sheetId, personId }),
};

/** Events about people, their logins and suppliers, and corrections of any entry. */
export const peopleFolds: FoldsInto<DirectoryTables, PersonEvent | SupplierEvent | IdentityEvent> = {
  ...identityFolds,
  ...joinFolds,
  ...contactFolds,
  ...correctionFolds,
  EntryCorrected: (event, tables) => {
    const entry = omit(dataWithSealPlaces(event), ['subjectId', 'identity']);
    updateEntry(event, tables, (storedEntry) => ({
      ...entry,
      ...(entry.name && keepName(storedEntry)),
      ...(entry.memberNumber && { hasOwnNumber: true }),
    }));
  },
  EntryErased: (event, tables) => {
    const isPerson = parseStreamId(event.stream).category === 'person';
    const erasedFields = isPerson ? { ...emptyPersonFields, erasedAt: event.occurredAt } : { village: null };
    updateEntry(event, tables, () => ({ name: null, formerNames: undefined, corrections: undefined, ...erasedFields }));
  },
  PersonRegistered: (event, { persons }) => {
    const { personId: id, identity: _, ...enteredFields } = dataWithSealPlaces(event);
    persons.put(id, { id, ...emptyPersonFields, ...enteredFields });
  },
  LoginConfirmed: documentsUnchanged,
  LoginRejected: documentsUnchanged,
  SignedOutEverywhere: documentsUnchanged,
  SessionEnded: documentsUnchanged,
  DeviceAdded: documentsUnchanged,
  PersonLetIn: (event, { persons }) => {
    const { personId, phone, email } = dataWithSealPlaces(event);
    const typedContacts = compact([phone && ('PHONE' as const), email && ('EMAIL' as const)]);
    persons.update(personId, ({ confirmedContacts }) => ({
      ...ifSet({ phone, email }),
      confirmedContacts: union(confirmedContacts, typedContacts),
    }));
  },
  LostPhoneReported: ({ data }, { associations }) =>
    associations.update(wholeAssociation, (storedEntry) => ({
      lostPhoneIds: uniq([...(storedEntry.lostPhoneIds ?? []), data.personId]),
    })),
  LostPhoneConfirmed: documentsUnchanged,
  LostPhoneCancelled: documentsUnchanged,
  SupplierRegistered: (event, { suppliers }) => {
    const { supplierId: id, institution = null, ...enteredFields } = dataWithSealPlaces(event);
    suppliers.put(id, {
      id,
      institution,
      ...enteredFields,
      status: 'ACTIVE',
      since: event.sequence,
    });
  },
  // `followInterests` folds these two.
  PartyInterestStated: documentsUnchanged,
  PartyInterestEnded: documentsUnchanged,
  SupplierDeactivated: ({ data }, { suppliers }) => suppliers.update(data.supplierId, { status: 'INACTIVE' }),
  SupplierReactivated: ({ data }, { suppliers }) => suppliers.update(data.supplierId, { status: 'ACTIVE' }),
};
