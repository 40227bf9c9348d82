import { maySend } from '../../api/mutations';
import { EvidenceField, Field, MoneyField, MutationForm } from '../../forms';
import { useVisit } from '../../visit';
import type { StaffSale } from './staff.query';

/**
 * Corrects or removes costs of selling, with a form for each. A corrected cost still has the same creditor and is borne
 * by the same members. What members were credited changes when somebody shares the proceeds again, by the same rules on
 * a second person.
 */
export function CorrectCosts({ sale }: { readonly sale: StaffSale }) {
  const { t, format, refused } = useVisit();
  const { id: saleId, currency, costs } = sale;
  if (!costs || costs.length === 0 || !maySend(sale, 'recordSaleCost')) return null;
  return (
    <section>
      <details open={Boolean(refused?.form.get('costId'))}>
        <summary>{t('sale.correctCosts.title')}</summary>
        {costs.map(({ id: costId, what, amount, borneBy, supplier }) => (
          <MutationForm
            mutation="recordSaleCost"
            values={{ saleId, costId, borneBy, supplierId: supplier?.id }}
            class="line"
          >
            <Field name="what" label={t('sale.fields.costPurpose')} value={what} required />
            <MoneyField
              name="amount"
              label={currency}
              currency={currency}
              value={format.typed(amount.amount)}
              required
            />
            <EvidenceField />
            <button>{t('common.save')}</button>
          </MutationForm>
        ))}
        <p class="small">{t('sale.correctCosts.help')}</p>
      </details>
    </section>
  );
}
