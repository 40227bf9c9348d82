// What a coordinator can change about a member's contact person.
import { Form, Input, Row, Stack } from '../../components';
import { useVisit } from '../../visit';
import type { Enterprise } from './firm.query';

interface PersonProps {
  readonly person: Enterprise['mandates'][number]['person'];
  readonly mandate: { readonly enterpriseId: string; readonly mandateId: string };
}

/** Each detail has a form of its own, since a second person approves each by itself. */
export function EditPerson({ person, mandate }: PersonProps) {
  const { t, refused } = useVisit();
  const remove = (
    <Form mutation="endMandate" values={mandate} submit={t('people.members.removeDelegate')} look="danger" />
  );
  if (!person) return remove;
  const { id, name, phone, email } = person;
  const fields = {
    name: <Input name="name" value={name ?? ''} size={32} required />,
    phone: <Input name="phone" type="tel" label={t('people.phone')} value={phone ?? ''} size={20} required />,
    email: <Input name="email" label={t('people.email')} value={email ?? ''} size={24} required />,
  };
  return (
    <details open={refused?.form.get('id') === id}>
      <summary>{t('people.members.editPerson')}</summary>
      <Stack>
        <small>{t('people.members.contactHelp')}</small>
        {Object.values(fields).map((field) => (
          <Form mutation="correctEntry" class="inline" values={{ id }} submit={t('common.save')} look="plain">
            {field}
          </Form>
        ))}
        <Row>
          {Object.entries({ PHONE: phone, EMAIL: email }).map(
            ([removes, contact]) =>
              contact && (
                <Form
                  mutation="correctEntry"
                  values={{ id, removes }}
                  submit={t('people.members.removeContact', { contact })}
                  look="plain"
                />
              ),
          )}
          {remove}
        </Row>
      </Stack>
    </details>
  );
}
