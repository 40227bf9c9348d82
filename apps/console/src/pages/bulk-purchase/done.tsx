import { graphql } from '../../api/graphql';
import { keepsBooks, type MemberVisit } from '../../visit';
import { provenSaving, stageFields } from '../gain';

const document = graphql(
  `
    query SavedByPurchase($id: ID!) {
      bulkPurchase(id: $id) {
        savings {
          class
          realised {
            ...StageFields
          }
        }
      }
    }
  `,
  [stageFields],
);

/** Says that a purchase is done and what all members saved, with a link to the results of all joint actions. */
export async function doneSection(visit: MemberVisit, id: string) {
  const { t, format, linkTo } = visit;
  const { bulkPurchase } = await visit.query(document, { id });
  const saving = provenSaving(bulkPurchase?.savings)?.realised?.saving;
  return (
    <section>
      <h2>
        {saving && Number(saving.amount) > 0
          ? t('purchase.done.saved', { amount: format.money(saving) })
          : t('purchase.done.title')}
      </h2>
      {keepsBooks(visit) && (
        <p>
          <a href={linkTo('results')}>{t('results.title')}</a>
        </p>
      )}
    </section>
  );
}
