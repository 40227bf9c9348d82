// `/members/import/progress`: how far the import of a long list is, and what became of it.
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

/** The page that follows the import of so many rows. */
export const linkToProgress = ({ linkTo }: MemberVisit, rows: number): string =>
  `${linkTo('members', 'import', 'progress')}?rows=${rows}`;

/** If another server carries out the import that the address names, this one may know an earlier one. That is left out. */
export async function latestImport(visit: MemberVisit): Promise<Import | null> {
  const { memberImport } = await visit.query(document);
  const rows = visit.address.searchParams.get('rows');
  return rows === null || Number(rows) === memberImport?.total ? memberImport : null;
}

/** The form for codes to sign in, with all members ticked. It follows an import. */
export const codesForAll = ({ linkTo }: MemberVisit): string => `${linkTo('people', 'codes')}?all=members`;

export function importProgress(visit: MemberVisit, of: Import | null): PageContent {
  const { t, linkTo } = visit;
  const page = withHeader(
    { back: [linkTo('members'), t('common.members')], title: t('people.import.title'), isNarrow: true },
    <Card title={of && t('people.import.progress.count', { done: of.done, total: of.total })}>
      {of && <Meter value={of.done} of={of.total} isThick />}
      <Outcome of={of} />
    </Card>,
  );
  return of?.status === 'RUNNING' ? { ...page, reloadAfter: 2 } : page;
}

function Outcome({ of }: { readonly of: Import | null }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  if (of?.status === 'RUNNING') return <p>{t('people.import.progress.running')}</p>;
  const isDone = of?.status === 'DONE';
  return (
    <>
      {isDone ? (
        <Notice tone="good" title={t('people.import.done', { entered: of.entered, updated: of.updated })}>
          {t('people.import.progress.next')}
        </Notice>
      ) : (
        <Notice tone={of ? 'bad' : 'wait'}>
          {t(of ? 'people.import.progress.stopped' : 'people.import.progress.unknown')}
        </Notice>
      )}
      <Row>
        <LinkButton href={isDone ? codesForAll(visit) : linkTo('members', 'import')} look="primary">
          {t(isDone ? 'people.import.progress.toCodes' : 'people.import.progress.again')}
        </LinkButton>
        <LinkButton href={linkTo('members')}>{t('people.import.progress.toMembers')}</LinkButton>
      </Row>
    </>
  );
}
