// What was saved in the usual period, how many members took part, and whether they kept their commitments.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { hasResults, Headline, headlineFields } from '../../parts/results/headline';
import { lastTwelveMonths } from '../../parts/results/months';
import { loadUsualPeriod } from '../../parts/results/usual-period';
import type { MemberVisit } from '../../visit';

const document = graphql(
  `
    query Achievements($start: DateTime) {
      results(periodStartsAt: $start) {
        ...HeadlineFields
      }
    }
  `,
  [headlineFields],
);

/** Loads and renders these figures. Returns null if the viewer may not see the totals, or there is no result yet. */
export async function loadAchievements(visit: MemberVisit) {
  const { start, name } = await loadUsualPeriod(visit);
  const data = await visit.query(document, { start });
  const results = unlessWithheld(() => data.results);
  if (!results || !hasResults(results.total)) return null;
  const counted = { start, end: lastTwelveMonths(visit).end };
  return <Headline of={results} counted={counted} periodName={name} href={visit.linkTo('results')} isUnfinished />;
}
