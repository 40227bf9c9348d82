// What sharing an asset has saved so far, for all members and the association together.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Card, Facts } from '../../components';
import { isZero, unlessZero } from '../../parts/money/amounts';
import { actionSavingFields } from '../../parts/results/action-savings';
import { listAssociationLines } from '../../parts/results/associations-part';
import { isOnlyEstimated } from '../../parts/results/estimate';
import { keepsBooks, type MemberVisit } from '../../visit';

const document = graphql(
  `
    query AssetSavings($id: ID!) {
      sharedAsset(id: $id) {
        results {
          ...ActionSavingFields
          saved {
            amount
            currency
          }
        }
      }
    }
  `,
  [actionSavingFields],
);

/** Loads and renders the card for those who keep the books. Members see their own saving beside their bookings. */
export async function loadSavings(visit: MemberVisit, id: string) {
  if (!keepsBooks(visit)) return null;
  const { t, query } = visit;
  const data = await query(document, { id });
  const results = unlessWithheld(() => data.sharedAsset?.results);
  if (!results) return null;
  const lines = [
    [t('saving.membersSaved'), unlessZero(results.membersSaved)] as const,
    ...listAssociationLines(t, results),
  ];
  const hasEstimate = !isZero(results.softSaved);
  if (!hasEstimate && !lines.some(([, amount]) => amount)) return null;
  return (
    <Card title={t('results.saved')} note={t('results.periods.all')}>
      {!isOnlyEstimated(results) && <Facts of={lines} total={[t('results.saving'), results.saved]} />}
      {hasEstimate && (
        <>
          <Facts of={[[t('results.estimated'), results.softSaved]]} />
          <small>
            {t('equipment.estimatedWithoutQuote')} {t('equipment.estimatedUntilPaid')}
          </small>
        </>
      )}
    </Card>
  );
}
