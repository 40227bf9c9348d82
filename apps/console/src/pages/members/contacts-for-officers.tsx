import { uniqBy } from 'es-toolkit';
import { Form, Notice } from '../../components';
import { currentMandates } from '../../parts/members/current-mandates';
import { useMemberVisit } from '../../visit';
import type { Enterprise } from './firm.query';

type Person = NonNullable<Enterprise['mandates'][number]['person']>;

interface Props {
  readonly enterprise: Enterprise;
  readonly officerIds: readonly (string | undefined)[];
}

/** An e-mail address or phone number that could be copied from its `owner` to an officer who has none. */
interface Offer {
  readonly officer: Person;
  readonly owner: Person;
  readonly field: 'email' | 'phone';
  readonly contact: string;
}

/** A new contact that is not yet confirmed takes the place of the present one. */
const getLatestContacts = ({ phone, email, newPhone, newEmail }: Person) => ({
  email: newEmail ?? email,
  phone: newPhone ?? phone,
});

function findOffers(officer: Person, nonOfficers: readonly Person[]): Offer[] {
  const offers: Offer[] = [];
  for (const field of ['email', 'phone'] as const) {
    if (getLatestContacts(officer)[field]) continue;
    for (const owner of nonOfficers) {
      const contact = getLatestContacts(owner)[field];
      if (contact) offers.push({ officer, owner, field, contact });
    }
  }
  return offers;
}

/**
 * Offers to copy an e-mail address or phone number to an officer who has none, from another delegate of this member. An
 * imported list may have entered the officer a second time, and only that second entry has the contact. The officer
 * then gets no messages. Former delegates count too, so the offer stays after the second entry was removed.
 */
export function ContactsForOfficers({ enterprise, officerIds }: Props) {
  const visit = useMemberVisit();
  const isOfficer = ({ id }: Person): boolean => officerIds.includes(id);
  const allPeople = enterprise.mandates.flatMap(({ person }) => person ?? []);
  const currentPeople = currentMandates(visit, enterprise).flatMap(({ person }) => person ?? []);
  const nonOfficers = allPeople.filter((person) => !isOfficer(person));
  const offers = currentPeople.filter(isOfficer).flatMap((officer) => findOffers(officer, nonOfficers));
  const distinctOffers = uniqBy(offers, ({ officer, contact }) => `${officer.id} ${contact}`);
  return (
    <>
      {distinctOffers.map((offer) => (
        <OfferForm {...offer} />
      ))}
    </>
  );
}

function OfferForm({ officer, owner, field, contact }: Offer) {
  const { t, format } = useMemberVisit();
  const name = format.name(officer);
  return (
    <Form
      mutation="correctEntry"
      values={{ id: officer.id, [field]: contact }}
      submit={t('people.members.giveContact', { contact, name })}
      look="plain"
    >
      <Notice>{t('people.members.officerLacksContact', { name, other: format.name(owner), field })}</Notice>
    </Form>
  );
}
