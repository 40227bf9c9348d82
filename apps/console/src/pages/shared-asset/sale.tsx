// The sale of a shared asset. It is entered with the retirement, and can be added or corrected afterwards.
import { uniqBy } from 'es-toolkit';
import { Card, Facts, Input, ReasonField, type Some } from '../../components';
import { FormLinks, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';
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

export function SaleFields({ asset, suppliers, sale }: SaleProps) {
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
  const visit = useAssetVisit();
  const { t, format, firm } = visit;
  const { asset, sale } = props;
  if (!asset.retiredAt || !canBeSold(asset)) return null;
  const title = t('equipment.sale.title');
  const forms: Some<RowForm> = [
    !firm &&
      hasRightTo(asset, 'retireAsset', 'ASSET_RETIRED') && {
        ...(sale ? mendingWords(visit, 'correct', title) : { label: t('equipment.sale.enter'), title }),
        mutation: 'retireAsset',
        values: { assetId: asset.id },
        fields: [<SaleFields {...props} />, <ReasonField />],
        submit: t('common.sendForApproval'),
      },
  ];
  return (
    <>
      <Card title={title} action={<FormLinks row={asset} forms={forms} />}>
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
      </Card>
      <OpenedForm rows={[asset]} formsOf={() => forms} />
    </>
  );
}
