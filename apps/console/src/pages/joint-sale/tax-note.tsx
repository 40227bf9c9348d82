// Asks why a sale adds no tax. The wording that the law requires differs by country, so the texts are only suggested.
import { Input } from '../../components';
import { readText } from '../../forms/form-text';
import { question, type Ask } from '../../forms/questions';
import { useVisit } from '../../visit';
import { isRegistered } from '../../parts/money/registered';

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

/**
 * Asks the person to confirm two unlikely entries: a reason for charging no tax although the rate is above 0, and the
 * rate 0 without a reason although the association is registered for tax.
 */
export const askAboutTaxNote =
  (prefix = ''): Ask =>
  (form, visit) => {
    const rate = readText(form, `${prefix}taxRate.percent`).trim();
    const path = `${prefix}taxNote`;
    if (readText(form, path).trim())
      return /[1-9]/.test(rate) ? [question('UNUSED_TAX_NOTE', 'unusedTaxNote', {}, path)] : [];
    const isUntaxed = /^0[0.,\s%]*$/.test(rate);
    return isUntaxed && isRegistered(visit) ? [question('NO_TAX_NOTE', 'noTaxNote', {}, path)] : [];
  };
