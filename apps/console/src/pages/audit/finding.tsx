// One finding, with its events and its notes.
import { graphql } from '../../api/graphql';
import { Card, Columns, Form, Input, Notice, Stack, Task, TaskCard, Timeline } from '../../components';
import { keepsBooks, useMemberVisit } from '../../visit';
import { entryFields, linkToEntry, Papers, describeDecisions, describeEntry, type Entry } from './entry-parts';
import { findingFields, findingInWords, type Finding } from '../../parts/approvals/findings';
import { Notes, SplitBars, Status } from './finding-parts';
import type { AuditVisit } from './frame';
import { withHeader } from '../../parts/page-content';

const oneDocument = graphql(
  `
    query Finding($id: ID!) {
      finding(id: $id) {
        ...FindingFields
        linked: parts {
          title
          action {
            __typename
            id
          }
        }
        events {
          ...EntryFields
        }
      }
    }
  `,
  [findingFields, entryFields],
);

const inTimeline = (visit: AuditVisit, entry: Entry) => ({
  at: entry.recordedAt,
  text: (
    <>
      {entry.within && <b>{entry.within.name}: </b>}
      {describeEntry(visit, entry)}
      <Papers of={entry} />
    </>
  ),
  note: (
    <>
      {describeDecisions(visit, entry)} ·{' '}
      <a href={linkToEntry(visit, entry.sequence)}>{visit.t('findings.entry', { sequence: entry.sequence })}</a>
    </>
  ),
});

export async function oneFinding(visit: AuditVisit, id: string) {
  const { t, linkTo } = visit;
  const { finding } = await visit.query(oneDocument, { id });
  if (!finding) return undefined;
  const { rule, events, linked } = finding;
  const entries = events.toReversed().map((entry) => inTimeline(visit, entry));
  const actions = linked.flatMap(({ title: name, action }) => (action ? [{ name, ...action }] : []));
  return withHeader(
    {
      back: [linkTo('audit', 'findings'), t('audit.tabs.findings')],
      title: t(`findings.title.${rule}`),
      badge: <Status of={finding} />,
    },
    <Columns hasAside>
      <Stack>
        <Card title={t('findings.what')}>
          <p>{findingInWords(visit, finding)}</p>
          <SplitBars of={finding} />
          <Notice title={t('findings.mayBeFine')}>{t(`findings.innocent.${rule}`)}</Notice>
          <small>{t(`findings.rule.${rule}`)}</small>
        </Card>
        <Answers of={finding} />
      </Stack>
      <Stack>
        <Card title={t('findings.events')}>
          <Timeline entries={entries} />
        </Card>
        {actions.length > 0 && (
          <TaskCard title={t('audit.permit.actions')}>
            {actions.map((one) => (
              <Task title={one.name} href={linkTo(one.__typename === 'OrderRound' ? 'rounds' : 'purchases', one.id)} />
            ))}
          </TaskCard>
        )}
      </Stack>
    </Columns>,
  );
}

function Answers({ of }: { readonly of: Finding }) {
  const visit = useMemberVisit();
  const { t } = visit;
  return (
    <Card title={t('findings.notes')}>
      {of.notes.length === 0 && <p>{t('findings.noNotes')}</p>}
      <Notes of={of} />
      {of.notes.length > 0 && !of.isAnswered && <Notice tone="wait">{t('findings.grew')}</Notice>}
      {keepsBooks(visit) && (
        <Form mutation="answerFinding" values={{ findingId: of.id }} submit={t('findings.addNote')}>
          <Input name="note" type="textarea" label={t('findings.note')} hint={t('findings.noteHint')} />
        </Form>
      )}
    </Card>
  );
}
