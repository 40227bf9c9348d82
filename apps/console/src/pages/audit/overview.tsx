// The first page of an audit: what the permit covers, and a way into each part.
import { graphql } from '../../api/graphql';
import { Card, Columns, Facts, Figure, LinkButton, Stack, Task, TaskCard, Timeline } from '../../components';
import { describeDecisions, describeWithLink } from './entry-parts';
import { FindingsCard, loadFindings } from './findings';
import { inAuditFrame, type AuditPage, type AuditVisit, type Access } from './frame';
import { entriesDocument, usualTopics } from './history';
import { ReplayForm } from './replay';
import { describeBasis } from './savings';
import { loadSubjects, type Subjects } from './subjects';
import { useMemberVisit } from '../../visit';

const totalsDocument = graphql(`
  query AuditedSavings {
    savings {
      basis
      class
      realised {
        saving {
          amount
          currency
        }
      }
    }
  }
`);

export const overview: AuditPage = async (visit) => {
  const { t } = visit;
  const subjects = await loadSubjects(visit);
  const actions = (
    <LinkButton href={visit.linkTo('audit', 'export')} look="primary" icon="download">
      {t('logExport.downloadAndCheck')}
    </LinkButton>
  );
  return inAuditFrame(
    visit,
    { tab: 'overview', title: t('audit.title'), actions },
    <>
      <Columns>
        <Permit {...visit.access} />
        <Card title={t('audit.replay.title')} note={t('audit.replay.about')}>
          <ReplayForm access={visit.access} subjects={subjects} />
        </Card>
      </Columns>
      <FindingsCard of={await loadFindings(visit)} />
      <Columns>
        <Stack>{await loadSavingsCard(visit, subjects)}</Stack>
        {await loadHistoryCard(visit, subjects)}
      </Columns>
    </>,
  );
};

function Permit({ start, end, actionCount }: Access) {
  const { t, format } = useMemberVisit();
  return (
    <Card title={t('audit.permit.title')}>
      <Facts
        of={[
          [t('audit.permit.from'), start ? format.day(start) : t('audit.permit.founding')],
          [t('audit.permit.to'), end ? format.lastDay(end) : t('audit.permit.today')],
          [t('audit.permit.actions'), actionCount ? format.number(actionCount) : t('audit.permit.all')],
        ]}
      />
    </Card>
  );
}

/** The association's totals or, under a limited permit, its latest joint actions. */
async function loadSavingsCard(visit: AuditVisit, { actions }: Subjects) {
  const { t, access, linkTo } = visit;
  const totals = access.isFull ? ((await visit.query(totalsDocument)).savings ?? []) : [];
  const realised = totals.flatMap((total) => (total.realised ? { ...total, ...total.realised } : []));
  const href = linkTo('audit', 'savings');
  return (
    <TaskCard title={t('audit.savings.title')} note={t('audit.savings.about')}>
      {realised.map((total) => (
        <Task title={describeBasis(visit, total)} note={total.class === 'SOFT' && t('audit.savings.soft')} href={href}>
          <Figure value={total.saving} />
        </Task>
      ))}
      {realised.length === 0 &&
        actions.slice(0, 8).map(({ id, name }) => <Task title={name} href={linkTo('audit', 'savings', id)} />)}
      {realised.length + actions.length === 0 && <Task title={t('audit.savings.none')} />}
    </TaskCard>
  );
}

async function loadHistoryCard(visit: AuditVisit, { actions }: Subjects) {
  const { t, access, linkTo } = visit;
  const aboutId = access.actionCount ? actions[0]?.id : null;
  // Null asks for the whole association. Undefined means that a permit for some joint actions opens none.
  if (aboutId === undefined) return null;
  const { logEntries } = await visit.query(entriesDocument, { first: 6, aboutId, topics: [...usualTopics] });
  const entries = (logEntries?.nodes ?? []).map((entry) => ({
    text: describeWithLink(visit, entry),
    at: entry.recordedAt,
    note: describeDecisions(visit, entry),
  }));
  return (
    <Card title={t('audit.tabs.history')} action={<a href={linkTo('audit', 'history')}>{t('audit.allEntries')}</a>}>
      <Timeline entries={entries} />
    </Card>
  );
}
