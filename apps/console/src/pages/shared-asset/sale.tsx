// The sale of a shared asset. It is entered with the retirement, and can be added or corrected afterwards.
import { uniqBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Card, Facts, Input, MenuForm, ReasonField } from '../../components';
import type { Suppliers } from '../../parts/funding/creditor';
import { hasRightTo } from '../../parts/funding/rights';
import { onlyActive } from '../../parts/pickers/parties';
import { useVisit } from '../../visit';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import type { Ownership } from './ownership.query';

interface SaleProps extends AssetProps {
  readonly suppliers: Suppliers | undefined;
  readonly sale?: Ownership['sale'];
}

/** An enterprise or an institution sells its own asset outside these books. */
const canBeSold = ({ acquisition, owner }: Asset): boolean =>
  acquisition !== null && owner.kind !== 'ENTERPRISE' && owner.kind !== 'INSTITUTION';

function SaleFields({ asset, suppliers, sale }: SaleProps) {
  const { t } = useVisit();
  if (!canBeSold(asset)) return null;
  const { currency, retiredAt } = asset;
  const buyers = uniqBy([...(sale?.buyer ? [sale.buyer] : []), ...onlyActive(suppliers)], ({ id }) => id);
  return (
    <>
      <Input
        name="salePrice"
        label={t('equipment.sale.price', { currency })}
        hint={t(sale ? 'equipment.sale.takeBackHelp' : 'equipment.sale.help')}
        currency={currency}
        value={sale?.salePrice}
        expected={null}
        required={retiredAt !== null}
      />
      {buyers.length > 0 && (
        <Input name="buyerId" options={buyers} blank={t('equipment.sale.noBuyer')} value={sale?.buyer?.id} />
      )}
    </>
  );
}

/** Shows what a retired asset was sold for, with the form that enters or corrects it. */
export function Sale(props: SaleProps) {
  const { t, format, firm } = useAssetVisit();
  const { asset, sale } = props;
  if (!asset.retiredAt || !canBeSold(asset)) return null;
  const mayChange = !firm && hasRightTo(asset, 'retireAsset', 'ASSET_RETIRED');
  return (
    <Card title={t('equipment.sale.title')}>
      {sale ? (
        <Facts
          of={[
            [t('change.field.salePrice'), format.money(sale.salePrice)],
            sale.buyer && [t('change.field.buyerId'), format.name(sale.buyer)],
          ]}
        />
      ) : (
        <p>{t('equipment.sale.none')}</p>
      )}
      {mayChange && (
        <MenuForm
          title={t(sale ? 'equipment.sale.correct' : 'equipment.sale.enter')}
          mutation="retireAsset"
          row={asset.id}
          values={{ assetId: asset.id }}
          submit={t('common.sendForApproval')}
        >
          <SaleFields {...props} />
          <ReasonField />
        </MenuForm>
      )}
    </Card>
  );
}

/** The entry of the page's menu that retires the asset, and records its sale if there is one. */
export function Retire({ asset, suppliers }: SaleProps) {
  const { t, format } = useVisit();
  if (!maySend(asset, 'retireAsset')) return null;
  return (
    <MenuForm
      title={t('step.retireAsset.title')}
      note={t('step.retireAsset.help')}
      mutation="retireAsset"
      values={{ assetId: asset.id }}
      submit={t('step.retireAsset.submit')}
      isDangerous
    >
      {asset.remainingValue && (
        <p>{t('equipment.retirement.writesOff', { amount: format.money(asset.remainingValue) })}</p>
      )}
      <ReasonField />
      <SaleFields asset={asset} suppliers={suppliers} />
    </MenuForm>
  );
}
