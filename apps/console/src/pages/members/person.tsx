// What a coordinator can change about a person: an officer, or a member's contact person.
import { graphql } from '../../api/graphql';
import { Card, Form, Input, Notice } from '../../components';
import type { PageContent } from '../../frame';
import { changesOnly } from '../../parts/members/send-changes';
import { withHeader } from '../../parts/page-content';
import { isCoordinator, useVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query PersonDetails($id: ID!) {
    person(id: $id) {
      id
      name
      phone
      email
      newName
      newPhone
      newEmail
      otherPhones
      sex
      yearOfBirth
    }
  }
`);

type Detail = 'name' | 'phone' | 'email' | 'newName' | 'newPhone' | 'newEmail' | 'otherPhones' | 'sex' | 'yearOfBirth';

interface PersonProps {
  readonly of: Readonly<Record<Detail, string | null>>;
}

export async function person(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const details = isCoordinator(visit) ? (await visit.query(document, { id })).person : null;
  if (!details?.name) return undefined;
  return withHeader(
    { back: [linkTo('people'), t('people.officers.title')], title: details.name, isNarrow: true },
    <Card title={t('common.editDetails')}>
      <Form mutation="correctEntry" values={{ id, ...changesOnly }} submit={t('common.save')} cancel={linkTo('people')}>
        <PersonFields of={details} />
      </Form>
    </Card>,
  );
}

export function WaitingContacts({ of: { newName, newPhone, newEmail } }: PersonProps) {
  const { t } = useVisit();
  const aboutName = newName && t('people.newName', { name: newName });
  const aboutContacts = [newPhone, newEmail].map((contact) => contact && t('people.newContact', { contact }));
  return [aboutName, ...aboutContacts].map((text) => text && <Notice tone="wait">{text}</Notice>);
}

/** Only the phone number and the e-mail address can be removed. Any other detail is required once it is known. */
export function PersonFields({ of: details }: PersonProps) {
  const { t } = useVisit();
  const { name, phone, email, otherPhones, sex, yearOfBirth } = details;
  const sexes = t.labels('programme.training.sexes', ['FEMALE', 'MALE']);
  const removalHint = t('people.members.emptyToRemove');
  return (
    <>
      <WaitingContacts of={details} />
      <Input name="name" value={name} hint={t('people.members.newNameHelp')} size={32} required />
      <Input name="phone" type="tel" label={t('people.phone')} hint={phone && removalHint} value={phone} size={20} />
      <Input name="email" label={t('people.email')} hint={email && removalHint} value={email} size={24} />
      <small>{t('people.members.contactHelp')}</small>
      <Input
        name="otherPhones"
        label={t('people.members.furtherNumbers')}
        value={otherPhones}
        size={20}
        required={Boolean(otherPhones)}
      />
      <Input name="sex" label={t('programme.training.sex')} options={sexes} value={sex} blank={sex ? undefined : '–'} />
      <Input
        name="yearOfBirth"
        label={t('programme.training.yearOfBirth')}
        value={yearOfBirth}
        size={4}
        required={Boolean(yearOfBirth)}
      />
    </>
  );
}
