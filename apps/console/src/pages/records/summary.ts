import { graphql } from '../../api/graphql';
import { defineSummaryList, type LoadSummary } from '../../parts/joint-actions/summary';
import { listRecordFigures, partColumns } from './figures';
import { shownRecordFields, type Part } from './query';

const document = graphql(
  `
    query RecordSummary($id: ID!) {
      recordedAction(id: $id) {
        ...ShownRecordFields
      }
    }
  `,
  [shownRecordFields],
);

/** Loads a record's figures and parts, for the page that shows a joint action as it was at a past moment. */
export const recordSummary: LoadSummary = async (visit, id) => {
  const { t } = visit;
  const { recordedAction: record } = await visit.query(document, { id });
  if (!record) return undefined;
  const { phase, kind, isHard, saved } = record;
  const savingLabel = `${t('recorded.page.saved', { kind })} (${t(isHard ? 'recorded.page.proven' : 'recorded.page.estimated')})`;
  // With an id, a part is compared with the same member's earlier one.
  const parts = record.parts.map((part) => ({ ...part, id: part.enterprise?.id }));
  return {
    stage: t(`recorded.status.${phase}`),
    figures: [...listRecordFigures(visit, record), phase === 'RECORDED' && [savingLabel, saved]],
    lists: [defineSummaryList<Part>(t('common.members'), parts, partColumns(visit, record))],
  };
};
