// The page of one finding, with the events behind it and the officers' notes. A finding is a pattern in the log that
// an auditor should look at.
import { graphql } from '../../api/graphql';
import { Card, Columns, Form, Input, Notice, Stack } from '../../components';
import { keepsBooks, useMemberVisit } from '../../visit';
import { EntryList } from './entry-list';
import { entryFields } from './entry-parts';
import { findingFields, findingInWords, type Finding } from '../../parts/approvals/findings';
import { Notes, Status } from './finding-parts';
import type { AuditVisit } from './frame';
import { folders } from '../../parts/joint-actions/folders';
import { withHeader } from '../../parts/page-content';

const document = graphql(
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

export async function singleFindingPage(visit: AuditVisit, id: string) {
  const { t, linkTo } = visit;
  const { finding } = await visit.query(document, { id });
  if (!finding) return undefined;
  const { rule, events, linked: linkedParts } = finding;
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
          <Notice title={t('findings.mayBeFine')}>{t(`findings.innocent.${rule}`)}</Notice>
          <small>{t(`findings.rule.${rule}`)}</small>
        </Card>
        <Answers of={finding} />
      </Stack>
      <Stack>
        <Card title={t('findings.events')} isFlush>
          <EntryList of={events} />
        </Card>
        {linkedParts.map(
          ({ title, action }) => action && <a href={linkTo(folders[action.__typename], action.id)}>{title}</a>,
        )}
      </Stack>
    </Columns>,
  );
}

function Answers({ of: finding }: { readonly of: Finding }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const hasNotes = finding.notes.length > 0;
  const hasGrownSinceLastNote = hasNotes && !finding.isAnswered;
  return (
    <Card title={t('findings.notes')}>
      {!hasNotes && <p>{t('findings.noNotes')}</p>}
      <Notes of={finding} />
      {hasGrownSinceLastNote && <Notice tone="wait">{t('findings.grew')}</Notice>}
      {keepsBooks(visit) && (
        <Form mutation="answerFinding" values={{ findingId: finding.id }} submit={t('findings.addNote')}>
          <Input name="note" type="textarea" label={t('findings.note')} hint={t('findings.noteHint')} />
        </Form>
      )}
    </Card>
  );
}
