// Tells coordinators and treasurers of requests that nobody can approve, since those are nobody's task.
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import { keepsBooks, type MemberVisit } from '../../visit';

/** Records are loaded apart, so that an imported list hides no other request. */
const document = graphql(`
  query StuckAtHome($aboutRecords: Boolean!) {
    proposals(first: 50, statuses: [OPEN], aboutRecords: $aboutRecords, withoutDormant: true) {
      noApprover
    }
  }
`);

export async function loadStuckNotice(visit: MemberVisit) {
  if (!keepsBooks(visit)) return null;
  const { t, linkTo, query } = visit;
  const isAnyStuck = async (aboutRecords: boolean) =>
    (await query(document, { aboutRecords })).proposals?.some(({ noApprover }) => noApprover);
  if (!(await isAnyStuck(false)) && !(await isAnyStuck(true))) return null;
  return (
    <Notice tone="wait">
      {t('home.stuck')} <a href={linkTo('tasks', 'others')}>{t('home.stuckLink')}</a>
    </Notice>
  );
}
