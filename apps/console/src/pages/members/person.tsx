// What a coordinator can change about a person: an officer, or a member's contact person.
import { graphql } from '../../api/graphql';
import { Card, Form, Input, Notice, Row } from '../../components';
import type { PageContent } from '../../frame';
import { withHeader } from '../../parts/page-content';
import { isCoordinator, useVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query PersonDetails($id: ID!) {
    person(id: $id) {
      id
      name
      phone
      email
      newPhone
      newEmail
      otherPhones
      sex
      yearOfBirth
    }
  }
`);

type Details = Readonly<Record<'name' | 'phone' | 'email' | 'otherPhones' | 'sex' | 'yearOfBirth', string | null>>;

interface PersonProps {
  readonly of: Details & { readonly id: string };
}

export async function person(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const details = isCoordinator(visit) ? (await visit.query(document, { id })).person : null;
  if (!details?.name) return undefined;
  return withHeader(
    { back: [linkTo('people'), t('people.officers.title')], title: details.name, isNarrow: true },
    <Card title={t('common.editDetails')}>
      {[details.newPhone, details.newEmail].map(
        (contact) => contact && <Notice tone="wait">{t('people.newContact', { contact })}</Notice>,
      )}
      <PersonForms of={details} />
    </Card>,
  );
}

/**
 * The forms that correct a person's details. The name, the phone number and the e-mail address each have their own
 * form, since a second person approves each change separately.
 */
export function PersonForms({ of: details }: PersonProps) {
  const { t } = useVisit();
  const { id, name, phone, email } = details;
  const removableContacts = { PHONE: phone, EMAIL: email };
  const fields = {
    name: <Input name="name" value={name ?? ''} size={32} required />,
    phone: <Input name="phone" type="tel" label={t('people.phone')} value={phone ?? ''} size={20} required />,
    email: <Input name="email" label={t('people.email')} value={email ?? ''} size={24} required />,
    others: <OtherDetails of={details} />,
  };
  return (
    <>
      <small>{t('people.members.contactHelp')}</small>
      {/* All forms have the same mutation. After a refusal, `notice.of` shows which of them was sent. */}
      {Object.entries(fields).map(([detail, field]) => (
        <Form
          mutation="correctEntry"
          class="inline"
          values={{ id, 'notice.of': detail }}
          submit={t('common.save')}
          look="plain"
        >
          {field}
        </Form>
      ))}
      <Row>
        {Object.entries(removableContacts).map(
          ([contactKind, contact]) =>
            contact && (
              <Form
                mutation="correctEntry"
                values={{ id, removes: contactKind }}
                submit={t('people.members.removeContact', { contact })}
                look="plain"
              />
            ),
        )}
      </Row>
    </>
  );
}

function OtherDetails({ of: { otherPhones, sex, yearOfBirth } }: PersonProps) {
  const { t } = useVisit();
  const sexes = t.labels('programme.training.sexes', ['FEMALE', 'MALE']);
  return (
    <>
      <Input name="otherPhones" label={t('people.members.furtherNumbers')} value={otherPhones} size={20} />
      <Input name="sex" label={t('programme.training.sex')} options={sexes} value={sex} blank="–" />
      <Input name="yearOfBirth" label={t('programme.training.yearOfBirth')} value={yearOfBirth} size={4} />
    </>
  );
}
