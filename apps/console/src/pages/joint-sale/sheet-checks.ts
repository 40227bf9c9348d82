import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { unclear } from '../../texts/typed';
import { toForm } from '../../forms/requests';

/** The choice for a cost that is a commission. The API takes such a cost without a supplier. */
export const ownCommission = 'own';

/** The fields that a row needs once it is begun. */
const neededFields = { costs: ['what', 'amount.amount', 'supplierId'], deliveries: ['enterpriseId', 'quantity.value'] };

/** Refuses a half-filled cost, and a weight without its member. A cost would otherwise be lost, or become a commission. */
export const requireWholeRows: Check = (form) => {
  const isFilled = (name: string) => readText(form, name).trim() !== '';
  for (const name of [...form.keys()].filter(isFilled)) {
    const [row] = /^(costs\.\d+(?=\.(what|amount\.amount)$)|deliveries\.\d+(?=\.quantity\.value$))/.exec(name) ?? [];
    if (!row) continue;
    const fields = neededFields[row.startsWith('costs') ? 'costs' : 'deliveries'].map((field) => `${row}.${field}`);
    const emptyField = fields.find((field) => !isFilled(field));
    if (emptyField) return question('SHEET_ROW_INCOMPLETE', '', {}, emptyField);
  }
  const weightFields = [...form.keys()].filter((name) => name.endsWith('.quantity.value'));
  if (!weightFields.some(isFilled)) return unclear('NO_QUANTITY', {});
  const sheetFields = [...form].filter(([name]) => !name.startsWith('aside.'));
  return toForm(sheetFields.filter(([name, value]) => !name.endsWith('.supplierId') || value !== ownCommission));
};
