// Shows how well the association keeps its own commitments, such as paying on time. Every member sees it.
// Each measure is a ratio: `k` cases out of `n`.
import { graphql, type ResultField } from '../../api/graphql';
import { Card, EmptyState, Facts, Table, Tabs } from '../../components';
import type { PageContent } from '../../frame';
import { useVisit, withParameter, type MemberVisit } from '../../visit';
import { withHeader } from '../../parts/page-content';
import { getStartOfDay, type Period } from '../../parts/results/months';
import { lastMomentBefore } from '../../texts/moments';
import { readWholeNumber } from '../../address/parameters';

const ratioFields = graphql(`
  fragment Counted on Ratio {
    k
    n
  }
`);

const document = graphql(
  `
    query AssociationRecord($year: Int) {
      associationRecord(year: $year) {
        year
        quarters {
          startsAt
          pricesHeld {
            ...Counted
          }
          delivered {
            ...Counted
          }
          membersPaid {
            ...Counted
          }
          suppliersPaid {
            ...Counted
          }
          recordedPromptly {
            ...Counted
          }
          betweenMembers {
            ...Counted
          }
          declinedForTrust {
            ...Counted
          }
        }
        returning {
          ...Counted
        }
        growingStakes {
          ...Counted
        }
      }
    }
  `,
  [ratioFields],
);
type YearRecord = ResultField<typeof document, 'associationRecord'>;

/**
 * These ratios are computed for each quarter. `QuarterRecord` in the API's schema defines them. For example,
 * `membersPaid` is the share of refunds and proceeds that members got within 30 days.
 */
const measures = [
  'pricesHeld',
  'delivered',
  'membersPaid',
  'suppliersPaid',
  'recordedPromptly',
  'betweenMembers',
  'declinedForTrust',
] as const;
type Measure = (typeof measures)[number];

const loadAssociationRecord = async ({ query }: MemberVisit, year: number | null = null): Promise<YearRecord | null> =>
  (await query(document, { year })).associationRecord;

const listMeasuresWithFigures = (quarters: YearRecord['quarters']) =>
  measures.filter((measure) => quarters.some((quarter) => quarter[measure]));

/** Loads the record of the period's last year that has a finished quarter. Returns null if it has no figures. */
export async function loadRecordOfPeriod(visit: MemberVisit, { start, end }: Period): Promise<YearRecord | null> {
  const yearOf = (moment: string) => getStartOfDay(visit, moment).year;
  const lastYear = yearOf(lastMomentBefore(end));
  const record = await loadAssociationRecord(visit, lastYear < yearOf(visit.format.now) ? lastYear : null);
  if (!record || record.year < yearOf(start)) return null;
  return record.returning || listMeasuresWithFigures(record.quarters).length > 0 ? record : null;
}

/**
 * Shows a row for each measure that has a figure, and a column for each finished quarter. Two yearly ratios follow: the
 * members that took part again (`returning`), and those of them that committed more money (`growingStakes`).
 */
export function AssociationRecord({ of: { year, quarters, returning, growingStakes } }: { readonly of: YearRecord }) {
  const { t, format } = useVisit();
  const describeRatio = (ratio: YearRecord['returning']) => ratio && t('results.share', ratio);
  const rows = listMeasuresWithFigures(quarters);
  const columns = quarters.map((quarter) => {
    const label = t('record.association.from', { month: format.month(quarter.startsAt) });
    return [quarter.startsAt, { label, value: (measure: Measure) => describeRatio(quarter[measure]) ?? '–' }] as const;
  });
  const title = t('record.association.inYear', { year: String(year) });
  return (
    <Card
      title={title}
      note={t('record.association.about')}
      footer={<small>{t('record.association.few')}</small>}
      isFlush
    >
      <Table
        name={title}
        rows={rows}
        isBare
        columns={{
          measure: { label: t('record.association.what'), value: (measure) => t(`record.measures.${measure}`) },
          ...Object.fromEntries(columns),
        }}
        empty={<EmptyState icon="chart" title={t('record.association.empty')} />}
      />
      {returning && (
        <div class="body">
          <Facts
            of={[
              [t('record.measures.returning'), describeRatio(returning)],
              [t('record.measures.growingStakes'), describeRatio(growingStakes)],
            ]}
          />
        </div>
      )}
    </Card>
  );
}

export async function associationPage(visit: MemberVisit): Promise<PageContent | undefined> {
  const { t, format } = visit;
  const chosenYear = readWholeNumber(visit, 'year', 2000, 2199) ?? null;
  const record = await loadAssociationRecord(visit, chosenYear);
  if (!record) return undefined;
  const thisYear = Number(format.year(format.now));
  const tabs = [thisYear - 2, thisYear - 1, thisYear].map((year) => ({
    href: withParameter(visit, 'year', String(year)),
    label: String(year),
    isCurrent: year === record.year,
  }));
  return withHeader(
    { title: t('record.association.title') },
    <>
      <Tabs label={t('common.year')} tabs={tabs} />
      <AssociationRecord of={record} />
    </>,
  );
}
