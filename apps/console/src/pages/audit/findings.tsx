// Things to look at: all findings by rule.
import { graphql, type ResultField } from '../../api/graphql';
import { Badge, Card, EmptyState, Notice, Table, Task, Tasks } from '../../components';
import { oneFinding } from './finding';
import { findingFields, findingInWords } from '../../parts/approvals/findings';
import { Status } from './finding-parts';
import { inAuditFrame, type AuditPage, type AuditVisit } from './frame';
import { useVisit, useMemberVisit } from '../../visit';

const allDocument = graphql(
  `
    query Findings {
      findings {
        isAcrossActions
        count
        groups {
          rule
          count
          findings {
            ...FindingFields
          }
        }
      }
    }
  `,
  [findingFields],
);

export type Findings = ResultField<typeof allDocument, 'findings'>;

export const loadFindings = async (visit: AuditVisit): Promise<Findings> => (await visit.query(allDocument)).findings!;

export const findings: AuditPage = async (visit, id) => {
  if (id !== undefined) return oneFinding(visit, id);
  const { t } = visit;
  const { groups, isAcrossActions } = await loadFindings(visit);
  return inAuditFrame(
    visit,
    { tab: 'findings' },
    <>
      <Notice>
        {t('findings.help')} {!isAcrossActions && t('findings.limited')}
      </Notice>
      {groups.map((group) => (
        <Group {...group} />
      ))}
      {groups.length === 0 && (
        <Card isFlush>
          <NothingFound />
        </Card>
      )}
    </>,
  );
};

function NothingFound() {
  const { t } = useVisit();
  return (
    <EmptyState icon="check" title={t('findings.none')}>
      {t('findings.noneHelp')}
    </EmptyState>
  );
}

function Group({ rule, count, findings: rows }: Findings['groups'][number]) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const cut = count > rows.length ? ` ${t('findings.onlyLatest', { shown: rows.length, count })}` : '';
  return (
    <Table
      id={rule.toLowerCase()}
      title={t(`findings.title.${rule}`)}
      note={t(`findings.innocent.${rule}`) + cut}
      rows={rows}
      pageSize={10}
      hasSearch={rows.length > 10}
      columns={{
        what: {
          label: t('findings.what'),
          value: (one) => findingInWords(visit, one),
          href: (one) => linkTo('audit', 'findings', one.id),
        },
        when: { label: t('findings.when'), value: (one) => ({ at: one.lastAt }) },
        status: {
          label: t('findings.answer'),
          value: (one) => t(one.isAnswered ? 'findings.answered' : 'findings.unanswered'),
          cell: (one) => <Status of={one} />,
        },
      }}
    />
  );
}

/** For the overview: the latest finding of each rule. */
export function FindingsCard({ of: { count, groups } }: { readonly of: Findings }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  return (
    <Card title={t('audit.tabs.findings')} count={count} note={t('findings.help')} isFlush>
      {count === 0 && <NothingFound />}
      <Tasks>
        {groups.map(({ rule, count: inGroup, findings: [latest] }) => (
          <Task
            icon="search"
            title={t(`findings.title.${rule}`)}
            href={
              inGroup > 1
                ? `${linkTo('audit', 'findings')}#${rule.toLowerCase()}`
                : linkTo('audit', 'findings', latest!.id)
            }
            note={findingInWords(visit, latest!)}
          >
            {inGroup > 1 ? <Badge>{t('findings.more', { count: inGroup - 1 })}</Badge> : <Status of={latest!} />}
          </Task>
        ))}
      </Tasks>
    </Card>
  );
}
