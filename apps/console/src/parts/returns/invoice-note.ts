import { joinWithDots } from '../../texts/join';
import type { Visit } from '../../visit';

type Line = Readonly<Record<'kind' | 'unit' | 'freeQuantity' | 'returnedQuantity', string | null>>;

/** The note on a line of a member's invoice, such as "Plus 6 kg free · 10 kg went back". */
export function describeFreeAndReturned({ t, format }: Visit, line: Line): string | undefined {
  const { kind, unit, freeQuantity, returnedQuantity } = line;
  if (!freeQuantity && !returnedQuantity) return undefined;
  if (kind === 'OTHER') return t('returns.difference');
  const toValues = (value: string) => ({
    quantity: format.quantity({ value: value.replace('-', ''), unit: unit ?? '' }),
    direction: value.startsWith('-') ? 'less' : 'more',
  });
  return joinWithDots(
    freeQuantity && t('freeGoods.onInvoice', toValues(freeQuantity)),
    returnedQuantity && t('returns.onInvoice', toValues(returnedQuantity)),
  );
}
