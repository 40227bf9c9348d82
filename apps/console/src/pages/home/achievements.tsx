// What was saved in the last twelve months, how many members took part, and whether they kept their commitments.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { isZero } from '../../parts/money/amounts';
import { Headline, headlineFields } from '../../parts/results/headline';
import type { MemberVisit } from '../../visit';

const document = graphql(
  `
    query Achievements {
      results {
        ...HeadlineFields
      }
    }
  `,
  [headlineFields],
);

/** Loads and renders these figures. Returns null if the viewer may not see the totals, or there is no result yet. */
export async function loadAchievements({ t, query, linkTo }: MemberVisit) {
  const data = await query(document);
  const results = unlessWithheld(() => data.results);
  if (!results) return null;
  const { saved, participants, kept } = results.total;
  // Both values are ratios, "k of n". `participants.k` is the number of members who took part. `kept.n` is the number
  // of commitments that count, whether they were kept or not.
  const hasActivity = participants.k + kept.n > 0;
  if (isZero(saved) && !hasActivity) return null;
  const label = t('home.inTwelveMonths', { what: t('results.saving') });
  return <Headline of={results} savedLabel={label} href={linkTo('results')} isUnfinished />;
}
