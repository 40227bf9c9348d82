import { Input } from '../../components';
import { useVisit } from '../../visit';

type Collection = Readonly<Record<'deliveryAt' | 'pickUp' | 'deliveryAddress', string | null>> & {
  readonly places: readonly { readonly name: string }[];
};

/** The fields that say when and where the goods of a round arrive, and where members collect them. */
export function CollectionFields({ of: collection }: { readonly of: Collection }) {
  const { t, format } = useVisit();
  const hasPlaces = collection.places.length > 0;
  return (
    <>
      <Input name="deliveryAt" label={t('round.open.deliveryAt')} value={collection.deliveryAt} />
      {hasPlaces && <p>{t('round.places.are', { names: format.list(collection.places.map(({ name }) => name)) })}</p>}
      {(!hasPlaces || collection.pickUp) && (
        <Input name="pickUp" label={t('round.pickUp')} hint={t('round.open.pickUpHint')} value={collection.pickUp} />
      )}
      <Input
        name="deliveryAddress"
        label={t('round.deliveryAddress')}
        hint={hasPlaces ? undefined : t('round.open.deliveryAddressHint')}
        value={collection.deliveryAddress}
      />
    </>
  );
}
