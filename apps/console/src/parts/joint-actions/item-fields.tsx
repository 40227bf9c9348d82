import { FieldGroup, Input } from '../../components';
import type { Formatter } from '../../texts/formatter';
import { useVisit } from '../../visit';
import { Cluster, type Clusters } from '../pickers/clusters';

/** The smallest step of a quantity, by the number of its decimals: 1, 0.1 or 0.001. */
export const quantitySteps = (format: Formatter): Record<string, string> =>
  Object.fromEntries([0, 1, 3].map((decimals) => [decimals, format.number(`${10 ** -decimals}`)]));

/** The title of a purchase or a sale, and its goods. */
export function ItemFields({ clusters }: { readonly clusters: Clusters }) {
  const { t, format } = useVisit();
  return (
    <>
      <Input name="title" label={t('common.name')} />
      <Cluster label={t('purchase.open.cluster')} of={clusters} />
      <Input name="item.name" label={t('purchase.open.item')} hint={t('purchase.open.itemHint')} />
      <FieldGroup label={t('purchase.open.measure')}>
        <Input name="item.unit" label={t('purchase.open.unit')} />
        <Input name="item.unitDecimals" label={t('purchase.open.quantityStep')} options={quantitySteps(format)} />
      </FieldGroup>
    </>
  );
}
