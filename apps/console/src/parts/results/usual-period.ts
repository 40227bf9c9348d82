// Chooses the period whose results are shown until the viewer chooses another.
import { orThrow } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import type { MemberVisit } from '../../visit';
import { figureFields, hasResults } from './headline';
import { findStartOfResults, lastTwelveMonths } from './months';

/**
 * Development agents and their agency see all ten years that the API gives, so that their totals agree with the figures
 * that a plan's targets show.
 */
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
 * Officers see the last twelve months. If there are older results, they see all time in two cases: the association is
 * less than a year old and has entered its earlier actions, or the last twelve months have no results.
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
