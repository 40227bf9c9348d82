// Tells coordinators and treasurers of requests that nobody can approve, since those are nobody's task.
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import { keepsBooks, type MemberVisit } from '../../visit';

/** Records are loaded apart, so that an imported list hides no other request. */
const document = graphql(`
  query StuckAtHome {
    records: proposals(first: 10, statuses: [OPEN], aboutRecords: true) {
      noApprover
    }
    others: proposals(first: 20, statuses: [OPEN], aboutRecords: false, withoutDormant: true) {
      noApprover
    }
  }
`);

export async function loadStuckNotice(visit: MemberVisit) {
  if (!keepsBooks(visit)) return null;
  const { t, linkTo, query } = visit;
  const { records, others } = await query(document);
  if (![records, others].flat().some((request) => request?.noApprover)) return null;
  return (
    <Notice tone="wait">
      {t('home.stuck')} <a href={linkTo('tasks', 'others')}>{t('home.stuckLink')}</a>
    </Notice>
  );
}
