// What guards a split that nobody approved: officers check it before it counts, and a member can refuse further ones.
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
          {!hasChecked && missingCount > 0 && (
            <Form
              mutation="checkSplit"
              values={values(true)}
              submit={t('split.check.count')}
              done={t('split.check.done')}
            />
          )}
          {(hasChecked || (!isLeftOut && missingCount > 0)) && (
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
  const words = { name: format.name(payingMembers?.find(({ id }) => id === splitBy)), isRefused: String(isRefused) };
  return (
    <MenuForm
      title={t('split.refuse.title', words)}
      note={t('split.refuse.help', words)}
      mutation="refuseSplits"
      values={{ enterpriseId: firm.id, payerId: splitBy, isRefused: String(!isRefused) }}
    />
  );
}
