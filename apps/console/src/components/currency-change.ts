// The choice of another currency sends its form without saving it. The form then comes back as it was typed.
import { firstValuesField, readFirstValues, writeFirstValues } from '../forms/first-values';
import { toForm } from '../forms/requests';
import type { Visit } from '../visit';

export const currencyButton = { name: 'ask', value: 'currency', formNoValidate: true } as const;

/** Fields keep what was typed in a refused form, so a change of the currency counts as a refusal without reasons. */
export function readCurrencyChange(sentForm: FormData | undefined): Visit['refused'] {
  if (!sentForm || sentForm.get(currencyButton.name) !== currencyButton.value) return undefined;
  const form = toForm([...sentForm]);
  // Hidden fields have the currency. They begin anew, or the change would be taken for another person's.
  form.set(firstValuesField, writeFirstValues(readFirstValues(form).filter(({ kind }) => kind !== 'hidden')));
  return { form, reasons: [] };
}
