import type { ComponentChildren } from 'preact';
import { useVisit } from '../visit';

export interface Line {
  /** The event in words, such as an invoice with its number. */
  readonly what: ComponentChildren;
  readonly figure?: string | undefined;
  readonly note?: string | undefined;
  /** Prices, each with the quantity or grade that it is for. */
  readonly prices?: readonly (readonly [what: string, price: string])[] | undefined;
}

/** A list of events with their figures, the latest first. */
export function Lines({ lines }: { readonly lines: readonly Line[] }) {
  const { t } = useVisit();
  if (lines.length === 0) return null;
  return (
    <section class="late">
      <h2>{t('purchase.history.title')}</h2>
      <ul class="rows">
        {lines.map(({ what, figure, note, prices = [] }) => (
          <li class="item">
            <span>
              {what}
              {note && <small>{note}</small>}
            </span>
            <b>{figure}</b>
            {prices.length > 0 && (
              <small class="prices wide">
                {prices.map(([of, price]) => (
                  <>
                    <span>{of}</span>
                    <span>{price}</span>
                  </>
                ))}
              </small>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
