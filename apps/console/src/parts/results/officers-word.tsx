import type { Money } from '../../texts/formatter';
import { useVisit } from '../../visit';
import { isAboveZero } from '../money/amounts';

/** Says how much of a saving neither a payment nor a member's confirmation backs, if any. */
export function OfficersWord({ of: backing }: { readonly of: { readonly officersWord: Money } | null | undefined }) {
  const { t, format } = useVisit();
  if (!backing || !isAboveZero(backing.officersWord)) return null;
  return (
    <p>
      <small>{t('results.officersWord', { amount: format.money(backing.officersWord) })}</small>
    </p>
  );
}
