// A member can take an invitation, or the reminder to collect its goods, off its Home. It can still take part.
import { graphql } from '../../api/graphql';
import { Form } from '../../components';
import { useVisit, type Firm, type MemberVisit } from '../../visit';

const document = graphql(`
  query DismissedReminders($firm: ID!) {
    enterprise(id: $firm) {
      dismissedIds
    }
  }
`);

interface Props {
  readonly firm: Firm;
  /** The funding, sale or consortium that invites, or the purchase whose goods wait. */
  readonly subjectId: string;
  readonly about: 'invitation' | 'goods';
  readonly isDismissed?: boolean;
}

/** The button "Not this time" or "I have it". For a reminder that is dismissed, the button brings it back. */
export function DismissButton({ firm, subjectId, about, isDismissed = false }: Props) {
  const { t } = useVisit();
  return (
    <Form
      mutation="setReminder"
      values={{ enterpriseId: firm.id, subjectId, isDismissed: String(!isDismissed) }}
      submit={t(isDismissed ? 'reminder.restore' : `reminder.${about}.dismiss`)}
      done={t(isDismissed ? 'reminder.restored' : `reminder.${about}.dismissed`)}
      look="plain"
    >
      {isDismissed && <small>{t(`reminder.${about}.dismissed`)}</small>}
    </Form>
  );
}

/** The same button for the page of a joint action, where the reminder may be dismissed already. */
export async function loadDismissButton(visit: MemberVisit, firm: Firm, subjectId: string, about: Props['about']) {
  const { enterprise } = await visit.query(document, { firm: firm.id });
  const isDismissed = enterprise?.dismissedIds.includes(subjectId) ?? false;
  return <DismissButton {...{ firm, subjectId, about, isDismissed }} />;
}
