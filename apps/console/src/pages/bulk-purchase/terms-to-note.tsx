import { useVisit } from '../../visit';

interface TermsToNoteProps {
  readonly purchase: {
    readonly item: { readonly unit: string };
    readonly packSize: string | null;
    readonly terms: {
      readonly prepayment: { readonly share: string; readonly dueAt: string } | null;
    };
  };
}

/** The terms that only some purchases have: whole packages, and a payment before the order. */
export function TermsToNote({ purchase: { item, packSize, terms } }: TermsToNoteProps) {
  const { t, format } = useVisit();
  const { prepayment } = terms;
  return (
    <>
      {packSize !== null && (
        <p class="small">
          {t('purchase.answer.packSize', { size: format.quantity({ value: packSize, unit: item.unit }) })}
        </p>
      )}
      {prepayment && (
        <p class="small">
          {t('purchase.prepayment.forOfficers', {
            share: format.number(prepayment.share, { style: 'percent' }),
            day: format.lastDay(prepayment.dueAt),
          })}
        </p>
      )}
    </>
  );
}
