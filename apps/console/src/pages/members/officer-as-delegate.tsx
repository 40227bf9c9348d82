// A delegate is a person with a mandate to act for a member. An officer can be a delegate too, and should then be one
// person in the register, not two.
import { graphql } from '../../api/graphql';
import { Input, MenuForm, Notice } from '../../components';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import type { Named } from '../../parts/pickers/parties';
import { useVisit } from '../../visit';
import { isSameName } from '../../parts/members/same-name';

const officersDocument = graphql(`
  query OfficerNames {
    association {
      roles {
        person {
          id
          name
        }
      }
    }
  }
`);

/**
 * Asks for confirmation before a new delegate is added who has the same name as an officer. If they are the same
 * person, a second entry would hide that the officer acts for the member.
 */
export const askAboutOfficerName: Ask = async (form, visit) => {
  const typedName = readText(form, 'members.0.person');
  if (!typedName) return [];
  const roles = (await visit.query(officersDocument, {})).association?.roles ?? [];
  const officer = roles.find(({ person }) => isSameName(person?.name, typedName))?.person;
  return officer ? [question('OFFICERS_NAME', officer.id, { name: typedName }, 'members.0.person')] : [];
};

/** Shows a notice for each of the member's delegates who has the same name as an officer, but is a separate entry. */
export function Namesakes({ officers, delegates }: Record<'officers' | 'delegates', readonly Named[]>) {
  const { t } = useVisit();
  const namesakes = delegates.filter(({ name }) => name && officers.some((officer) => isSameName(officer.name, name)));
  return (
    <>
      {namesakes.map(({ name }) => (
        <Notice tone="wait">{t('people.members.namesake', { name: name ?? '' })}</Notice>
      ))}
    </>
  );
}

/** What a mandate allows if it is not limited. */
export const allScopes = ['COMMIT', 'BOOK', 'PLEDGE', 'VOTE'] as const;

interface OfficerAsDelegateProps {
  readonly enterpriseId: string;
  /** The officers who are not the member's delegates yet. */
  readonly officers: readonly Named[];
}

/** Makes an officer a member's delegate, so that the officer needs only one sign-in for both. */
export function OfficerAsDelegate({ enterpriseId, officers }: OfficerAsDelegateProps) {
  const { t } = useVisit();

  if (officers.length === 0) return null;
  return (
    <MenuForm
      title={t('people.members.officerAsDelegate')}
      submit={t('common.save')}
      mutation="appointDelegate"
      values={{ enterpriseId }}
    >
      <Input name="personId" label={t('people.officers.officer')} options={officers} />
      {allScopes.map((scope) => (
        <input type="hidden" name="scopes" value={scope} />
      ))}
      <Input name="evidence" label={t('people.members.paper')} hint={t('people.members.paperHelp')} required />
    </MenuForm>
  );
}
