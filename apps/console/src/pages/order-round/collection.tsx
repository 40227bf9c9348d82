import { Input } from '../../components';
import { useVisit } from '../../visit';

type Collection = Readonly<Record<'deliveryAt' | 'pickUp' | 'deliveryAddress', string | null>>;

/** When and where the goods of a round arrive and are collected. */
export function CollectionFields({ of }: { readonly of: Collection }) {
  const { t } = useVisit();
  return (
    <>
      <Input name="deliveryAt" label={t('round.open.deliveryAt')} value={of.deliveryAt} />
      <Input name="pickUp" label={t('round.pickUp')} hint={t('round.open.pickUpHint')} value={of.pickUp} />
      <Input
        name="deliveryAddress"
        label={t('round.deliveryAddress')}
        hint={t('round.open.deliveryAddressHint')}
        value={of.deliveryAddress}
      />
    </>
  );
}
