// Things to look at: all findings by rule.
import { graphql } from '../../api/graphql';
import { Card, EmptyState, Notice } from '../../components';
import { findingFields, findingInWords, type Finding } from '../../parts/approvals/findings';
import { useMemberVisit } from '../../visit';
import { oneFinding } from './finding';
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
  id === undefined ? inAuditFrame(visit, { tab: 'findings' }, await listFindings(visit)) : oneFinding(visit, id);

/** For this page and for the report, which keeps only those of its period. */
export async function listFindings(visit: AuditVisit, isKept = (_finding: Finding) => true) {
  const { t, access } = visit;
  const { findings } = await visit.query(document);
  const groups = findings!.groups.filter((group) => group.findings.some(isKept));
  return (
    <>
      <Notice>
        {t('findings.help')} {!access.isFull && t('findings.limited')}
      </Notice>
      {groups.map(({ rule, count, findings: all }) => (
        <Card
          id={rule.toLowerCase()}
          title={t(`findings.title.${rule}`)}
          count={all.filter(isKept).length}
          note={`${t(`findings.rule.${rule}`)} ${t(`findings.innocent.${rule}`)}`}
        >
          {all.filter(isKept).map((finding) => (
            <Summary of={finding} />
          ))}
          {count > all.length && <small>{t('findings.onlyLatest', { shown: all.length, count })}</small>}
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
