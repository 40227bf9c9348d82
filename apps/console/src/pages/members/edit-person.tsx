// What a coordinator can change about a member's contact person.
import { Form, Stack } from '../../components';
import { useVisit } from '../../visit';
import type { Enterprise } from './firm.query';
import { PersonForms } from './person';

interface PersonProps {
  readonly person: Enterprise['mandates'][number]['person'];
  readonly mandate: { readonly enterpriseId: string; readonly mandateId: string };
}

export function EditPerson({ person, mandate }: PersonProps) {
  const { t, refused } = useVisit();
  const removeButton = (
    <Form mutation="endMandate" values={mandate} submit={t('people.members.removeDelegate')} look="danger" />
  );
  if (!person) return removeButton;
  return (
    // The forms stay unfolded if one of them was just refused.
    <details open={refused?.form.get('id') === person.id}>
      <summary>{t('people.members.editPerson')}</summary>
      <Stack>
        <PersonForms of={person} />
        {removeButton}
      </Stack>
    </details>
  );
}
