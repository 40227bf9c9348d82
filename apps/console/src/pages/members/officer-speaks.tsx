import { FoldedForm, Input } from '../../components';
import { useVisit } from '../../visit';

/** What a mandate allows if it is not limited. */
const allScopes = ['COMMIT', 'BOOK', 'PLEDGE', 'VOTE'];

interface OfficerSpeaksProps {
  readonly enterpriseId: string;
  readonly officers: readonly ({ readonly id: string; readonly name: string | null } | null)[];
  /** The ids of those who speak for the member already. */
  readonly speaking: readonly (string | undefined)[];
}

/** Lets an officer also speak for a member, so that the officer needs only one sign-in for both. */
export function OfficerSpeaks({ enterpriseId, officers, speaking }: OfficerSpeaksProps) {
  const { t } = useVisit();
  const others = officers.flatMap((one) => (one && !speaking.includes(one.id) ? [one] : []));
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
