// `/members/import/progress`: how far the import of a long list is, and what became of it.
import { withQuery } from '../../../address/with-query';
import { graphql, type ResultField } from '../../../api/graphql';
import { Card, LinkButton, Meter, Notice, Row } from '../../../components';
import type { PageContent } from '../../../frame';
import { withHeader } from '../../../parts/page-content';
import { useMemberVisit, type MemberVisit } from '../../../visit';

const document = graphql(`
  query MemberImport {
    memberImport {
      status
      total
      done
      entered
      updated
    }
  }
`);

type Import = ResultField<typeof document, 'memberImport'>;

/** Returns the address of the progress page for an import with this number of rows. */
export const linkToProgress = ({ linkTo }: MemberVisit, rows: number): string =>
  withQuery(linkTo('members', 'import', 'progress'), { rows: String(rows) });

/**
 * Loads the latest import that this server knows of. If several servers run, another one may carry out the viewer's
 * import, and this server may know only an earlier one. So the result is null if the import's number of rows differs
 * from the number in the address.
 */
export async function loadLatestImport(visit: MemberVisit): Promise<Import | null> {
  const { memberImport } = await visit.query(document);
  const rows = visit.address.searchParams.get('rows');
  return rows === null || Number(rows) === memberImport?.total ? memberImport : null;
}

/** Links to the form for sign-in codes, with all members ticked. That is the next step after an import. */
export const linkToCodesForAll = ({ linkTo }: MemberVisit): string =>
  withQuery(linkTo('people', 'codes'), { all: 'members' });

export function importProgress(visit: MemberVisit, memberImport: Import | null): PageContent {
  const { t, linkTo } = visit;
  const page = withHeader(
    { back: [linkTo('members'), t('common.members')], title: t('people.import.title'), isNarrow: true },
    <Card
      title={memberImport && t('people.import.progress.count', { done: memberImport.done, total: memberImport.total })}
    >
      {memberImport && <Meter value={memberImport.done} of={memberImport.total} isThick />}
      <Outcome of={memberImport} />
    </Card>,
  );
  return memberImport?.status === 'RUNNING' ? { ...page, reloadAfter: 2 } : page;
}

function Outcome({ of: memberImport }: { readonly of: Import | null }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  if (memberImport?.status === 'RUNNING') return <p>{t('people.import.progress.running')}</p>;
  const isDone = memberImport?.status === 'DONE';
  return (
    <>
      {isDone ? (
        <Notice
          tone="good"
          title={t('people.import.done', { entered: memberImport.entered, updated: memberImport.updated })}
        >
          {t('people.import.progress.next')}
        </Notice>
      ) : (
        <Notice tone={memberImport ? 'bad' : 'wait'}>
          {t(memberImport ? 'people.import.progress.stopped' : 'people.import.progress.unknown')}
        </Notice>
      )}
      <Row>
        <LinkButton href={isDone ? linkToCodesForAll(visit) : linkTo('members', 'import')} look="primary">
          {t(isDone ? 'people.import.progress.toCodes' : 'people.import.progress.again')}
        </LinkButton>
        <LinkButton href={linkTo('members')}>{t('people.import.progress.toMembers')}</LinkButton>
      </Row>
    </>
  );
}
