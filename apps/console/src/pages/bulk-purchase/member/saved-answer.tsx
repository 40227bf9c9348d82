// The fields of a member's answer stand outside of its form, and show what was typed last. This file tells the form
// their saved values, so that an answer from another screen is merged in.
import { OutsideField } from '../../../components';
import { readFirstValues } from '../../../forms/first-values';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { MyPurchase } from './member.query';

const quantityField = 'quantity.value';

/** The quantity that was saved when the person opened the page. The links − and + pass it on as `first`. */
export function getFirstQuantity({ address, form, format, onForm }: MemberVisit, saved: string | undefined): string {
  const savedText = saved ? format.typed(saved) : '';
  // The page is rendered only to read the present values.
  if (onForm) return savedText;
  const sentValue = form && readFirstValues(form).find(({ name }) => name === quantityField)?.value;
  return sentValue ?? address.searchParams.get('first') ?? savedText;
}

interface SavedAnswerProps {
  readonly purchase: MyPurchase;
  readonly quantity: string | undefined;
  readonly hasWishes: boolean;
}

export function SavedAnswer({ purchase: { currency, item, part }, quantity, hasWishes }: SavedAnswerProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const wish = (name: string, textKey: 'flexibleMaximum' | 'maximumPrice', saved: string | undefined) => (
    <OutsideField
      name={name}
      label={t(`purchase.wishes.${textKey}`, { currency, unit: item.unit })}
      value={saved && format.typed(saved)}
    />
  );
  return (
    <>
      <OutsideField name={quantityField} label={t('common.quantity')} value={getFirstQuantity(visit, quantity)} />
      {hasWishes && wish('flexibleMaximum.value', 'flexibleMaximum', part?.demand?.flexibleMaximum?.value)}
      {hasWishes && wish('maximumUnitPrice.amount', 'maximumPrice', part?.demand?.maximumUnitPrice?.amount)}
    </>
  );
}
