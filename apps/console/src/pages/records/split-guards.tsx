// A split is an expense that one member has paid and shares with others, and it may need no officer's approval. Its
// page has two safeguards against misuse. Officers check the split before it counts in the association's results, and a
// member can refuse to be named in further splits of the same payer.
import { graphql } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { Card, Form, MenuForm, Row } from '../../components';
import { isViewer, useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import type { RecordProps, ShownRecord } from './query';

export function SplitCheck({ record }: RecordProps) {
  const { t, format, who } = useMemberVisit();
  const { id, phase, check, checksNeeded } = record;
  if (!check || phase !== 'RECORDED') return null;
  const { version, checkers, isLeftOut } = check;
  const hasChecked = checkers.some((checker) => isViewer(who, checker));
  const missingCount = (checksNeeded ?? 1) - checkers.length;
  const values = (mayCount: boolean) => ({ recordId: id, version: String(version), mayCount: String(mayCount) });
  const mayLetCount = !hasChecked && missingCount > 0;
  const mayLeaveOut = hasChecked || (!isLeftOut && missingCount > 0);
  const names = format.list(checkers.map((checker) => format.name(checker)));
  return (
    <Card title={t('split.check.title')}>
      <p>
        {checkers.length > 0
          ? t('split.check.checkedBy', { names, count: Math.max(0, missingCount) })
          : t(isLeftOut ? 'split.check.leftOut' : 'split.check.unchecked')}
      </p>
      {maySend(record, 'checkSplit') && (
        <Row>
          {mayLetCount && (
            <Form
              mutation="checkSplit"
              values={values(true)}
              submit={t('split.check.count')}
              done={t('split.check.done')}
            />
          )}
          {mayLeaveOut && (
            <Form
              mutation="checkSplit"
              values={values(false)}
              submit={t(hasChecked ? 'split.check.takeBack' : 'split.check.leaveOut')}
              look="plain"
            />
          )}
        </Row>
      )}
    </Card>
  );
}

const document = graphql(`
  query RefusedPayers($firm: ID!) {
    enterprise(id: $firm) {
      refusedPayerIds
    }
  }
`);

/** The entry in the page's menu with which a member refuses this payer's splits, or takes them again. */
export async function loadRefusal(visit: MemberVisit, { splitBy, payingMembers }: ShownRecord, firm: Firm | undefined) {
  const { t, format } = visit;
  if (!firm || !splitBy || splitBy === firm.id) return null;
  const { enterprise } = await visit.query(document, { firm: firm.id });
  const isRefused = enterprise?.refusedPayerIds.includes(splitBy) ?? false;
  const textValues = {
    name: format.name(payingMembers?.find(({ id }) => id === splitBy)),
    isRefused: String(isRefused),
  };
  return (
    <MenuForm
      title={t('split.refuse.title', textValues)}
      note={t('split.refuse.help', textValues)}
      mutation="refuseSplits"
      values={{ enterpriseId: firm.id, payerId: splitBy, isRefused: String(!isRefused) }}
    />
  );
}
