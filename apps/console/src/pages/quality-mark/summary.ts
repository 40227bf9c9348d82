import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { defineSummaryList, type LoadSummary } from '../../parts/joint-actions/summary';
import { holderColumns, isListed } from './mark';

const document = graphql(`
  query MarkSummary($id: ID!, $after: String) {
    qualityMark(id: $id) {
      calledOffAt
      holders(first: 100, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          code
          standing
          enterprise {
            name
          }
          application {
            products
          }
          licences {
            products
            endsAt
          }
        }
      }
    }
  }
`);

/** Loads the summary of a quality mark, which has its stage and the list of its holders. */
export const markSummary: LoadSummary = async (visit, id) => {
  const { t } = visit;
  const loadPage = async (after: string | null) => (await visit.query(document, { id, after })).qualityMark;
  const mark = await loadPage(null);
  if (!mark) return undefined;
  // The mark came with the first page of its holders, so only the later pages are loaded here.
  const holders = await loadAll(async (after) => {
    const page = after ? await loadPage(after) : mark;
    return page?.holders;
  });
  return {
    stage: t(mark.calledOffAt ? 'audit.replay.endedEarly' : 'qualityMark.standings.VALID'),
    figures: [],
    lists: [defineSummaryList(t('qualityMark.holders'), holders.filter(isListed), holderColumns(visit))],
  };
};
