// Lists all findings, grouped by the rule that found them. A finding is a pattern in the log that an auditor should
// look at.
import { orThrow } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { Card, EmptyState, Notice } from '../../components';
import { findingFields, findingInWords, type Finding } from '../../parts/approvals/findings';
import { useMemberVisit } from '../../visit';
import { singleFindingPage } from './finding';
import { Notes, Status } from './finding-parts';
import { inAuditFrame, type AuditPage, type AuditVisit } from './frame';

const document = graphql(
  `
    query Findings {
      findings {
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

export const findings: AuditPage = async (visit, id) =>
  id === undefined ? inAuditFrame(visit, { tab: 'findings' }, await listFindings(visit)) : singleFindingPage(visit, id);

/** Loads and shows the findings. The report passes `isShown`, to show only those of its period. */
export async function listFindings(visit: AuditVisit, isShown = (_finding: Finding) => true) {
  const { t, access } = visit;
  const { findings } = await visit.query(document);
  const groups = orThrow(findings, 'the findings').groups.filter((group) => group.findings.some(isShown));
  return (
    <>
      <Notice>
        {t('findings.help')} {!access.isFull && t('findings.limited')}
      </Notice>
      {groups.map(({ rule, count, findings: latestFindings }) => (
        <Card
          id={rule.toLowerCase()}
          title={t(`findings.title.${rule}`)}
          count={latestFindings.filter(isShown).length}
          note={`${t(`findings.rule.${rule}`)} ${t(`findings.innocent.${rule}`)}`}
        >
          {latestFindings.filter(isShown).map((finding) => (
            <Summary of={finding} />
          ))}
          {count > latestFindings.length && (
            <small>{t('findings.onlyLatest', { shown: latestFindings.length, count })}</small>
          )}
        </Card>
      ))}
      {groups.length === 0 && (
        <EmptyState icon="check" title={t('findings.none')}>
          {t('findings.noneHelp')}
        </EmptyState>
      )}
    </>
  );
}

function Summary({ of: finding }: { readonly of: Finding }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  return (
    <div>
      <p>
        <a href={linkTo('audit', 'findings', finding.id)}>{findingInWords(visit, finding)}</a> <Status of={finding} />
      </p>
      <small>
        {format.dayAndYear(finding.lastAt)} · {t('report.entries', { entries: finding.sequences.join(', ') })}
      </small>
      <Notes of={finding} />
    </div>
  );
}
