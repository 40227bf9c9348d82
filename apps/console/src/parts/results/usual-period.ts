// The period whose results a role sees until it chooses another. Members see their own savings of all time.
import { orThrow } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import type { MemberVisit } from '../../visit';
import { figureFields, hasResults } from './headline';
import { findStartOfResults, lastTwelveMonths } from './months';

/** Agents and the agency see all the years that the API gives, so their totals are those of the plan's targets. */
export const usualYearsOfAgents = 10;

const startDocument = graphql(`
  query StartOfResults {
    association {
      foundedAt
      resultsStartAt
    }
  }
`);

const recentDocument = graphql(
  `
    query RecentResults {
      results {
        total {
          ...ThreeFigures
        }
      }
    }
  `,
  [figureFields],
);

/**
 * Officers see the last twelve months. They see all time if these months have no results, or would cut off the past
 * that a new association has brought along.
 */
export async function loadUsualPeriod(visit: MemberVisit) {
  const { t, query } = visit;
  const association = orThrow((await query(startDocument)).association, 'the association');
  const recent = { start: lastTwelveMonths(visit).start, name: t('results.periods.twelveMonths') };
  const allTime = { start: findStartOfResults(visit, association), name: t('results.periods.all') };
  if (allTime.start >= recent.start) return recent;
  if (association.foundedAt >= recent.start) return allTime;
  const data = await query(recentDocument);
  const total = unlessWithheld(() => data.results?.total);
  return total && !hasResults(total) ? allTime : recent;
}
