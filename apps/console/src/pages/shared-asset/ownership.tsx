// Shows who paid for a shared asset, who owns it, and how its surplus is shared.
import { hasRightTo } from '../../parts/funding/rights';
import { Card, Columns, Facts, isOpened, MenuForm, Stack } from '../../components';
import type { Suppliers } from '../../parts/funding/creditor';
import { raisedBeyond } from '../../parts/funding/raised';
import { sharingOut } from '../../parts/funding/sharing-out';
import { WithSupplierSearch } from '../../parts/pickers/find-supplier';
import { membersByName } from '../../parts/pickers/members-by-name';
import { isStaff, useVisit, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { ownershipDocument, type Ownership } from './ownership.query';
import { invoiceTotal, PurchaseFields } from './purchase';
import { Sale } from './sale';
import { fundingSection, loadSuppliersForOfficer } from './set-up';
import { Shares } from './shares';

interface OwnershipProps extends AssetProps {
  readonly ownership: Ownership;
}

export async function fundingAndOwnership(visit: MemberVisit, asset: Asset) {
  const ownership = (await visit.query(ownershipDocument, { id: asset.id })).sharedAsset;
  if (!ownership) return null;
  const suppliers = await loadSuppliersForOfficer(visit);
  const members = isOpened(visit, 'issueShare') || isOpened(visit, 'transferShare') ? await membersByName(visit) : [];
  const owning = (
    <Stack>
      <Purchase asset={asset} ownership={ownership} suppliers={suppliers?.nodes} />
      <Sale asset={asset} sale={ownership.sale} suppliers={suppliers?.nodes} />
      <Shares asset={asset} ownership={ownership} members={members} />
      {await fundingSection(visit, asset, suppliers?.nodes)}
    </Stack>
  );
  // The members of a consortium decide on its earnings by a motion.
  const sharing = ownership.owner.kind !== 'CONSORTIUM' && <Stack>{await sharingOut(visit, asset)}</Stack>;
  return (
    <WithSupplierSearch of={suppliers} forms={['recordAcquisition', 'retireAsset', 'recordGrant']}>
      {isStaff(visit) ? (
        <Columns hasAside>
          {owning}
          {sharing}
        </Columns>
      ) : (
        [owning, sharing]
      )}
    </WithSupplierSearch>
  );
}

function Purchase({ asset, ownership, suppliers }: OwnershipProps & { readonly suppliers: Suppliers | undefined }) {
  const { t, format } = useVisit();
  const { owner, acquisition, shareCapital } = ownership;
  const purchaseLabel = acquisition && t('equipment.bought', { day: format.shortDay(acquisition.acquiredAt) });
  const raisedBeyondPrice = acquisition && raisedBeyond(invoiceTotal(acquisition), asset.fundings);
  return (
    <Card title={t('equipment.ownership')}>
      <Facts
        of={[
          [t('equipment.owner'), owner.name ?? owner.enterprise?.name ?? t.optional(`equipment.owners.${owner.kind}`)],
          acquisition && [purchaseLabel, invoiceTotal(acquisition)],
          acquisition?.isAlreadyOwned && [t('change.field.isAlreadyOwned'), t('equipment.nothingOwed')],
          acquisition?.granted && [t('equipment.paidByGrants', acquisition.granted), format.exact(acquisition.granted)],
          acquisition?.donated && [t('change.field.donated'), format.money(acquisition.donated)],
          raisedBeyondPrice && [t('funding.beyondPrice'), format.money(raisedBeyondPrice)],
          acquisition && [t('equipment.lifeYears'), acquisition.lifeYears],
          shareCapital && [t('common.shares'), t('equipment.sharesIssued', shareCapital)],
        ]}
      />
      {raisedBeyondPrice && <small>{t('funding.beyondPriceHelp')}</small>}
      {acquisition && hasRightTo(asset, 'recordAcquisition', 'ASSET_RETIRED') && (
        <MenuForm
          title={t('equipment.correctPurchase')}
          note={asset.retiredAt && t('equipment.correctRetired')}
          mutation="recordAcquisition"
          row={asset.id}
          values={{ assetId: asset.id }}
          submit={t('mend.saveCorrection')}
          done={t('purchase.correct.done')}
        >
          <PurchaseFields asset={asset} suppliers={suppliers} wrong={acquisition} />
        </MenuForm>
      )}
    </Card>
  );
}
