import { FoldedForm, Input } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { useVisit } from '../../visit';

/** What a mandate allows if it is not limited. */
export const allScopes = ['COMMIT', 'BOOK', 'PLEDGE', 'VOTE'] as const;

interface OfficerAsDelegateProps {
  readonly enterpriseId: string;
  /** Those who are not its delegates yet. */
  readonly officers: readonly Named[];
}

/** Makes an officer a member's delegate, so that the officer needs only one sign-in for both. */
export function OfficerAsDelegate({ enterpriseId, officers }: OfficerAsDelegateProps) {
  const { t } = useVisit();

  if (officers.length === 0) return null;
  return (
    <FoldedForm
      title={t('people.members.officerAsDelegate')}
      submit={t('common.save')}
      mutation="appointDelegate"
      values={{ enterpriseId }}
    >
      <Input name="personId" label={t('people.officers.officer')} options={officers} />
      {allScopes.map((scope) => (
        <input type="hidden" name="scopes" value={scope} />
      ))}
      <Input name="evidence" label={t('people.members.paper')} required />
    </FoldedForm>
  );
}
