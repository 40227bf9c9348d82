// The details behind the savings, participation and trust of a period: the compared amounts, who stayed away and why,
// and how each kind of commitment was kept. A ratio is `k` out of `n`.
import { graphql, type ResultField } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Card, Columns, Facts, Stack, Table } from '../../components';
import { memberColumn } from '../../parts/members/member-column';
import { actionSavingFields } from '../../parts/results/action-savings';
import { linkToCommitments } from '../../parts/results/commitment-links';
import { hasEstimate } from '../../parts/results/estimate';
import { Calculation, EstimateCard, isCompared, savingFields } from '../../parts/results/calculation';
import { useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { AssociationRecord, loadRecordOfPeriod } from './association-record';
import { resultsDocument, type Selection } from './query';
import { Reconciliation } from './reconciliation';
import { listAssociationLines } from '../../parts/results/associations-part';
import { noFirm } from '../../address/no-firm';

const document = graphql(
  `
    query ResultDetails($start: DateTime!, $end: DateTime!, $clusterId: ID, $kind: JointActionKind) {
      results(periodStartsAt: $start, periodEndsAt: $end, clusterId: $clusterId, kind: $kind) {
        total {
          ...SavingFields
          ...ActionSavingFields
          saved {
            amount
            currency
          }
          kept {
            k
            n
          }
        }
        hardShare
        funnel {
          invited
        }
        byMember {
          enterprise {
            id
            name
          }
          actions
        }
        invitations {
          enterprise {
            id
          }
          invited
          responded
        }
        declined {
          reason
          count
        }
        keptByKind {
          kind
          kept {
            k
            n
          }
        }
      }
    }
  `,
  [savingFields, actionSavingFields],
);

interface Props {
  readonly of: ResultField<typeof document, 'results'>;
}

/** Loads and renders the details. Returns undefined if the viewer's role is limited to another cluster. */
export async function loadDetails(visit: MemberVisit, selection: Selection) {
  const data = await visit.query(document, selection);
  const details = unlessWithheld(() => data.results);
  if (!details) return undefined;
  const { results } = await visit.query(resultsDocument, selection);
  const record = await loadRecordOfPeriod(visit, selection);
  return (
    <>
      <Columns>
        <Stack>
          <Savings of={details} />
          <EstimateCard of={details.total} />
          <Trust of={details} counted={selection} />
        </Stack>
        <Stack>
          <InactiveMembers of={details} />
          <Declined of={details} />
        </Stack>
      </Columns>
      {results && <Reconciliation of={results} />}
      {record && <AssociationRecord of={record} />}
    </>
  );
}

/**
 * Shows how the saving is calculated. `hardShare` is the share of the compared spending for which the price alone is
 * proven.
 */
function Savings({ of: { total, hardShare } }: Props) {
  const { t, format } = useVisit();
  const associationLines = listAssociationLines(t, total);
  if (hasEstimate(total) && !isCompared(total) && associationLines.length === 0) return null;
  return (
    <Card
      title={t('results.calculation')}
      note={hardShare && t('results.hardShare', { share: format.wholePercent(hardShare, 'floor') })}
    >
      <Calculation of={total} label={t('saving.membersSaved')} />
      {associationLines.length > 0 && <Facts of={associationLines} total={[t('results.saved'), total.saved]} />}
      <small>{t('results.costTogetherHelp')}</small>
    </Card>
  );
}

function Trust({ of: { total, keptByKind }, counted }: Props & { readonly counted: Selection }) {
  const visit = useMemberVisit();
  const { t, linkAs } = visit;
  if (total.kept.n === 0) return null;
  const listLink = <a href={linkToCommitments(visit, counted)}>{t('commitments.see')}</a>;
  const memberRecordsLink = <a href={`${linkAs(noFirm, 'members')}?sort=record`}>{t('results.trust.records')}</a>;
  return (
    <Card
      title={t('results.trust.title', total.kept)}
      note={t('results.trust.help')}
      footer={[listLink, memberRecordsLink]}
    >
      <Facts of={keptByKind.map(({ kind, kept }) => [t(`memberRecord.kinds.${kind}`), t('results.share', kept)])} />
    </Card>
  );
}

function InactiveMembers({ of: { byMember, invitations, funnel } }: Props) {
  const visit = useMemberVisit();
  const { t } = visit;
  const rows = byMember.filter(({ actions }) => actions === 0);
  const answerTextByMember = new Map(
    invitations.map(({ enterprise, responded: k, invited: n }) => [
      enterprise?.id,
      n > 0 ? t('results.answeredOf', { k, n }) : t('results.notInvited'),
    ]),
  );
  return (
    <Table<(typeof rows)[number]>
      id="inactive"
      title={t('results.inactive', { count: rows.length })}
      rows={rows}
      sort="name"
      columns={{
        name: memberColumn(visit),
        // Nobody is invited to an action that is recorded afterwards.
        answered: funnel.invited > 0 && {
          label: t('results.answered'),
          value: ({ enterprise }) => answerTextByMember.get(enterprise?.id),
          place: 'key',
        },
      }}
      empty={false}
    />
  );
}

function Declined({ of: { declined } }: Props) {
  const { t, format } = useVisit();
  if (declined.length === 0) return null;
  const reasonText = (reason: string) => t.optional(`purchase.declineReasons.${reason}`) ?? t('results.noReason');
  return (
    <Card title={t('results.declined')} note={t('results.declinedHelp')}>
      <Facts of={declined.map(({ reason, count }) => [reasonText(reason), format.number(count)])} />
    </Card>
  );
}
