// What a coordinator can change about a member's contact person.
import { MenuForm, RowMenu } from '../../components';
import { changesOnly } from '../../parts/members/send-changes';
import { useVisit } from '../../visit';
import type { Enterprise } from './firm.query';
import { PersonFields } from './person';

interface PersonProps {
  readonly person: Enterprise['mandates'][number]['person'];
  readonly mandate: { readonly enterpriseId: string; readonly mandateId: string };
}

export function EditPerson({ person, mandate }: PersonProps) {
  const { t, format } = useVisit();
  return (
    <RowMenu about={format.name(person)}>
      {person?.name && (
        <MenuForm
          title={t('people.members.editPerson')}
          mutation="correctEntry"
          values={{ id: person.id, ...changesOnly }}
          submit={t('common.save')}
        >
          <PersonFields of={person} />
        </MenuForm>
      )}
      <MenuForm
        title={t('people.members.removeDelegate')}
        note={t('people.members.removeDelegateHelp')}
        mutation="endMandate"
        values={mandate}
        isDangerous
      />
    </RowMenu>
  );
}
