import { FoldedForm, Input } from '../../components';
import { useVisit } from '../../visit';

/** What a mandate allows if it is not limited. */
const allScopes = ['COMMIT', 'BOOK', 'PLEDGE', 'VOTE'];

interface OfficerAsDelegateProps {
  readonly enterpriseId: string;
  readonly officers: readonly ({ readonly id: string; readonly name: string | null } | null)[];
  /** The ids of the member's present delegates. */
  readonly delegateIds: readonly (string | undefined)[];
}

/** Makes an officer a member's delegate, so that the officer needs only one sign-in for both. */
export function OfficerAsDelegate({ enterpriseId, officers, delegateIds }: OfficerAsDelegateProps) {
  const { t } = useVisit();
  const others = officers.flatMap((one) => (one && !delegateIds.includes(one.id) ? [one] : []));
  if (others.length === 0) return null;
  return (
    <FoldedForm
      title={t('people.members.officerAsDelegate')}
      submit={t('common.save')}
      mutation="appointDelegate"
      values={{ enterpriseId }}
    >
      <Input name="personId" label={t('people.officers.officer')} options={others} />
      {allScopes.map((scope) => (
        <input type="hidden" name="scopes" value={scope} />
      ))}
      <Input name="evidence" label={t('people.members.paper')} required />
    </FoldedForm>
  );
}
