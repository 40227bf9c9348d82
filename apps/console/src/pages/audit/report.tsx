// The report to print: scope, what was verified, totals, findings with their notes, and the checkpoint.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Checks, Facts, PrintSheet, Stack } from '../../components';
import { balanceFields, listFigures } from '../../parts/money/balance';
import { Seal, sealFields } from '../../parts/print/seal';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { logCheckFields, ServerCheck } from './export';
import { findingInWords } from '../../parts/approvals/findings';
import { Notes } from './finding-parts';
import { loadFindings, type Findings } from './findings';
import { inAuditFrame, type AuditPage, type AuditVisit, type Access } from './frame';
import { describeBasis } from './savings';
import { useMemberVisit } from '../../visit';

const document = graphql(
  `
    query AuditReport {
      checkpoint {
        ...SealFields
        key
      }
      logCheck {
        ...LogCheckFields
      }
    }
  `,
  [sealFields, logCheckFields],
);

const totalsDocument = graphql(
  `
    query AuditTotals {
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
      participation {
        actions
        obligations {
          k
          n
        }
      }
      bookSummary {
        ...BalanceFields
        reserves {
          amount
          currency
        }
      }
    }
  `,
  [balanceFields],
);

/** Under a permit that names joint actions, these are the ones that it opens. */
const actionsDocument = graphql(`
  query AuditedActions {
    jointActions(first: 100) {
      nodes {
        title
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
    }
  }
`);

type Savings = ResultOf<typeof totalsDocument>['savings'];
type Line = readonly [label: string, value: string];

const savingLines = (visit: AuditVisit, savings: Savings, of = visit.t('report.saved')): Line[] =>
  (savings ?? []).flatMap(({ realised, ...one }) => {
    const label = [of, describeBasis(visit, one), one.class === 'SOFT' && visit.t('audit.savings.soft')];
    return realised ? [[joinWithDots(...label), visit.format.money(realised.saving)] as const] : [];
  });

/** Totals of the association need a full permit. Other auditors get the savings of the joint actions that they may open. */
async function loadTotals(visit: AuditVisit): Promise<Line[]> {
  const { t, format, access } = visit;
  if (!access.isFull) {
    const { jointActions } = await visit.query(actionsDocument);
    return (jointActions?.nodes ?? []).flatMap(({ title, savings }) => {
      const lines = savingLines(visit, savings, title);
      return lines.length > 0 ? lines : [[title, t('report.noSaving')] as const];
    });
  }
  const { savings, participation, bookSummary: books } = await visit.query(totalsDocument);
  const { k: kept, n: all } = participation!.obligations;
  return [
    ...savingLines(visit, savings),
    [t('audit.permit.actions'), format.number(participation!.actions)],
    [t('report.kept'), t('report.keptOf', { kept, all })],
    ...(books
      ? [...listFigures(visit, books), [t('report.books.reserves'), format.money(books.reserves)] as const]
      : []),
  ];
}

export const report: AuditPage = async (visit) => {
  const { t, format, who, access } = visit;
  const totals = await loadTotals(visit);
  const found = await loadFindings(visit);
  // The checkpoint comes last, so that it covers all that the report shows.
  const { checkpoint, logCheck } = await visit.query(document);
  const title = t('report.title');
  return inAuditFrame(
    visit,
    { tab: 'report', title },
    <PrintSheet
      from={who.association!.name}
      title={title}
      details={`${format.dayAndYear(format.now)}, ${format.time(format.now)}`}
      signatures={[t('report.placeAndDate'), t('report.signature')]}
      footer={
        <>
          <Seal checkpoint={checkpoint} />
          <small>
            {t('report.key')} <code>{checkpoint?.key}</code>
          </small>
        </>
      }
    >
      <h3>{t('report.scope')}</h3>
      <Scope {...access} />
      <h3>{t('report.verified')}</h3>
      <ServerCheck {...logCheck!} />
      <Checks of={[{ text: t('report.notVerified') }]} />
      <h3>{t('report.totals')}</h3>
      {!access.isFull && <p>{t('report.limitedTotals')}</p>}
      <Facts of={totals} />
      <h3>
        {t('audit.tabs.findings')} ({format.number(found.count)})
      </h3>
      <AllFindings of={found} />
    </PrintSheet>,
  );
};

function Scope({ start, end, actionCount, isRecorded }: Access) {
  const { t, format, who } = useMemberVisit();
  return (
    <Facts
      of={[
        [t(isRecorded ? 'report.auditor' : 'report.byOfficer'), who.me?.person?.name],
        [t('audit.permit.from'), start ? format.dayAndYear(start) : t('audit.permit.founding')],
        [t('audit.permit.to'), format.dayAndYear(end ? lastMomentBefore(end) : format.now)],
        [t('audit.permit.actions'), actionCount ? format.number(actionCount) : t('audit.permit.all')],
      ]}
    />
  );
}

function AllFindings({ of: { groups, isAcrossActions } }: { readonly of: Findings }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <>
      <p>
        {t(groups.length > 0 ? 'findings.help' : 'findings.noneHelp')} {!isAcrossActions && t('findings.limited')}
      </p>
      {groups.map(({ rule, count, findings }) => (
        <Stack isTight>
          <b>{t(`findings.title.${rule}`)}</b>
          <small>
            {t(`findings.rule.${rule}`)} {t(`findings.innocent.${rule}`)}{' '}
            {count > findings.length && t('findings.onlyLatest', { shown: findings.length, count })}
          </small>
          {findings.map((finding) => (
            <div>
              <p>
                {format.dayAndYear(finding.lastAt)}: {findingInWords(visit, finding)}
              </p>
              <small>
                {t('report.entries', { entries: finding.sequences.join(', ') })}{' '}
                {!finding.isAnswered && t('report.unanswered')}
              </small>
              <Notes of={finding} />
            </div>
          ))}
        </Stack>
      ))}
    </>
  );
}
