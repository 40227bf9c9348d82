import { graphql } from '../../api/graphql';
import { defineSummaryList, type LoadSummary } from '../../parts/joint-actions/summary';
import { actionSavingFields } from '../../parts/results/action-savings';
import { listRecordFigures, partColumns } from './figures';
import { shownRecordFields, type Part } from './query';

const document = graphql(
  `
    query RecordSummary($id: ID!) {
      recordedAction(id: $id) {
        ...ShownRecordFields
        results {
          ...ActionSavingFields
        }
      }
    }
  `,
  [shownRecordFields, actionSavingFields],
);

/** Loads a record's figures and parts, for the page that shows a joint action as it was at a past moment. */
export const recordSummary: LoadSummary = async (visit, id) => {
  const { t } = visit;
  const { recordedAction: record } = await visit.query(document, { id });
  if (!record) return undefined;
  const { phase, results } = record;
  // With an id, a part is compared with the same member's earlier one.
  const parts = record.parts.map((part) => ({ ...part, id: part.enterprise?.id }));
  return {
    stage: t(`recorded.status.${phase}`),
    figures: listRecordFigures(visit, record),
    saving: { label: t('saving.saved'), of: results, isTotal: true },
    lists: [defineSummaryList<Part>(t('common.members'), parts, partColumns(visit, record))],
  };
};
