// What was saved in the last twelve months, how many members took part, and whether they kept their commitments.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { isZero } from '../../parts/money/amounts';
import { Headline, headlineFields } from '../../parts/results/headline';
import { findStartOfResults, lastTwelveMonths } from '../../parts/results/months';
import type { MemberVisit } from '../../visit';

const document = graphql(
  `
    query Achievements($start: DateTime) {
      association {
        foundedAt
        resultsStartAt
      }
      results(periodStartsAt: $start) {
        ...HeadlineFields
      }
    }
  `,
  [headlineFields],
);

function hasResults({ total }: ResultOf<typeof headlineFields>): boolean {
  // Both counts come from ratios, "k of n": the members who took part, and the commitments that were due.
  return !isZero(total.saved) || total.participants.k + total.kept.n > 0;
}

/**
 * Loads and renders these figures. If the twelve months have none, those of all time take their place. Returns null if
 * the viewer may not see the totals, or there is no result yet.
 */
export async function loadAchievements(visit: MemberVisit) {
  const { t, query, linkTo } = visit;
  const data = await query(document, { start: null });
  const results = unlessWithheld(() => data.results);
  if (!results) return null;
  if (!hasResults(results)) return data.association && loadAllTime(visit, findStartOfResults(visit, data.association));
  return (
    <Headline
      of={results}
      savedLabel={t('results.saving')}
      periodText="home.inTwelveMonths"
      href={linkTo('results')}
      isUnfinished
    />
  );
}

async function loadAllTime(visit: MemberVisit, start: string) {
  const { t, format, query, linkAs } = visit;
  if (start >= lastTwelveMonths(visit).start) return null;
  const { results } = await query(document, { start });
  if (!results || !hasResults(results)) return null;
  // A link without a firm shows the page to the viewer as an officer.
  const href = `${linkAs(undefined, 'results')}?from=${format.field(start)}`;
  return <Headline of={results} savedLabel={t('results.saving')} periodText="home.soFar" href={href} isUnfinished />;
}
