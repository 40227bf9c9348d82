import type { Money } from '../../texts/formatter';
import { useVisit } from '../../visit';
import { isAboveZero } from '../money/amounts';

/**
 * A note below a saving. It names the part that only officers have stated (`officersWord`), and that neither a proven
 * payment nor a member's confirmation backs. Nothing is shown if there is no such part.
 */
export function OfficersWord({ of: backing }: { readonly of: { readonly officersWord: Money } | null | undefined }) {
  const { t, format } = useVisit();
  if (!backing || !isAboveZero(backing.officersWord)) return null;
  return (
    <p>
      <small>{t('results.officersWord', { amount: format.money(backing.officersWord) })}</small>
    </p>
  );
}
