// Shows an auditor how a member's reliability comes about. Each commitment, such as a bill to pay, adds a weight to the
// sum of what was kept (r) or of what was broken (s). The reliability, `expected`, is (r + 1.7) / (r + s + 2).
import { Decimal } from 'decimal.js';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Notice, Table, type TableColumns } from '../../components';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit } from '../../visit';

export const trustFields = graphql(`
  fragment TrustFields on TrustExplanation {
    asOf
    expected
    keptWeight
    brokenWeight
    commitments {
      kind
      action {
        title
      }
      value {
        amount
        currency
      }
      dueAt
      metAt
      daysLate
      result
      keptWeight
      brokenWeight
      uncountedBecause
    }
  }
`);

export type Trust = ResultOf<typeof trustFields>;
type Commitment = Trust['commitments'][number];

const formatWeight = ({ format }: MemberVisit, weight: string): string =>
  format.number(weight, { minimumFractionDigits: 6, maximumFractionDigits: 6 });

function describeFormula(visit: MemberVisit, { asOf, expected, keptWeight, brokenWeight }: Trust): string {
  const { t, format } = visit;
  const day = format.dayAndYear(asOf);
  if (!expected) return t('timeline.noFormula', { day });
  const percent = format.number(new Decimal(expected).times(100).toFixed(), {
    maximumFractionDigits: 2,
    roundingMode: 'floor',
  });
  return t('timeline.formula', {
    day,
    r: formatWeight(visit, keptWeight),
    s: formatWeight(visit, brokenWeight),
    percent,
  });
}

function listColumns(visit: MemberVisit, trust: Trust): TableColumns<Commitment> {
  const { t } = visit;
  const weightColumn = (name: 'keptWeight' | 'brokenWeight', label: string) => ({
    label,
    value: (commitment: Commitment) => Number(commitment[name]),
    cell: (commitment: Commitment) => formatWeight(visit, commitment[name]),
    total: formatWeight(visit, trust[name]),
  });
  return {
    commitment: {
      label: t('memberRecord.commitment'),
      value: ({ action, kind }) => action?.title ?? t(`memberRecord.kind.${kind}`),
      note: ({ action, kind }) => action && t(`memberRecord.kind.${kind}`),
    },
    value: { label: t('audit.field.value'), value: 'value' },
    due: { label: t('memberRecord.due'), value: ({ dueAt }) => ({ at: lastMomentBefore(dueAt) }) },
    met: { label: t('timeline.met'), day: 'metAt' },
    result: {
      label: t('memberRecord.result'),
      value: ({ result, kind, daysLate }) =>
        result ? t(`memberRecord.results.${result}`, { days: daysLate ?? 0, kind }) : t('timeline.noResult'),
      note: ({ uncountedBecause }) => uncountedBecause && t(`timeline.reason.${uncountedBecause}`),
      place: 'key',
    },
    for: weightColumn('keptWeight', t('timeline.keptWeight')),
    against: weightColumn('brokenWeight', t('timeline.brokenWeight')),
  };
}

/** `trust` is missing if the auditor may not see the earlier times from which the reliability follows. */
export function TrustCommitments({ of: trust }: { readonly of: Trust | null | undefined }) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (!trust) return <Notice>{t('timeline.trustUnavailable')}</Notice>;
  return (
    <Table
      id="trust"
      title={t('audit.replay.trust')}
      note={`${describeFormula(visit, trust)} ${t('timeline.aboutWeights')}`}
      rows={trust.commitments.toReversed()}
      columns={listColumns(visit, trust)}
      empty={false}
    />
  );
}
