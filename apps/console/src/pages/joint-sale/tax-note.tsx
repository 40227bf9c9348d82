// Asks why a sale adds no tax. The wording that the law requires differs by country, so the texts are only suggested.
import { graphql } from '../../api/graphql';
import { Input } from '../../components';
import { readText } from '../../forms/form-text';
import { question, type Ask } from '../../forms/questions';
import { useVisit } from '../../visit';

export function TaxNote({ name, value }: { readonly name: string; readonly value: string | null | undefined }) {
  const { t } = useVisit();
  return (
    <>
      <Input name={name} hint={t('sale.tax.noteHint')} value={value} list="tax-notes" maxLength={300} />
      <datalist id="tax-notes">
        <option value={t('sale.tax.export')} />
        <option value={t('sale.tax.reverseCharge')} />
      </datalist>
    </>
  );
}

const document = graphql(`
  query UsualSalesTax {
    association {
      rules {
        salesTax
      }
    }
  }
`);

/** Asks a group that is registered for tax before it saves the rate 0 without a reason. */
export const askAboutTaxNote =
  (prefix = ''): Ask =>
  async (form, { query }) => {
    const isUntaxed = /^0[0.,\s%]*$/.test(readText(form, `${prefix}taxRate.percent`).trim());
    if (!isUntaxed || readText(form, `${prefix}taxNote`).trim()) return [];
    const { association } = await query(document, {});
    const isRegistered = Number(association?.rules?.salesTax) > 0;
    return isRegistered ? [question('NO_TAX_NOTE', 'noTaxNote', {}, `${prefix}taxNote`)] : [];
  };
