import type { NameIn } from '@jointly/languages';
import { Notice } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit } from '../../visit';

interface Entry {
  readonly kind: NameIn<'money.entryKinds'>;
  readonly amount: Money;
}

/** Says of each entry, such as a write-off or a payment, that it waits for approval. */
export function WaitingEntries({ of: entries }: { readonly of: readonly Entry[] }) {
  const { t, format } = useVisit();
  return entries.map(({ kind, amount }) => (
    <Notice tone="wait">
      {t('money.item.waiting', { kind: t(`money.entryKinds.${kind}`), amount: format.money(amount) })}
    </Notice>
  ));
}
