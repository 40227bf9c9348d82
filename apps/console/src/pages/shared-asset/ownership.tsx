// Who paid for an asset, who owns it, and how its surplus is shared.
import { maySend } from '../../api/mutations';
import { Card, Facts, Input, Table, type Some } from '../../components';
import {
  FormLinks,
  isOpened,
  linksColumn,
  mendingWords,
  OpenedForm,
  type RowForm,
} from '../../parts/corrections/row-forms';
import type { Suppliers } from '../../parts/funding/creditor';
import { raisedBeyond } from '../../parts/funding/raised';
import { sharingOut } from '../../parts/funding/sharing-out';
import { nameColumn } from '../../parts/members/member-column';
import { FindSupplier } from '../../parts/pickers/find-supplier';
import { membersByName } from '../../parts/pickers/members-by-name';
import type { Named } from '../../parts/pickers/parties';
import { useVisit, type MemberVisit } from '../../visit';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import { ownershipDocument, type Ownership } from './ownership.query';
import { invoiceTotal, PurchaseFields } from './purchase';
import { fundingSection, suppliersFor } from './set-up';
import { hasRightTo } from '../../parts/funding/rights';

interface OwnershipProps extends AssetProps {
  readonly ownership: Ownership;
}

export async function fundingTab(visit: MemberVisit, asset: Asset) {
  const ownership = (await visit.query(ownershipDocument, { id: asset.id })).sharedAsset;
  if (!ownership) return null;
  const suppliers = await suppliersFor(visit);
  const members = isOpened(visit, 'issueShare') || isOpened(visit, 'transferShare') ? await membersByName(visit) : [];
  return (
    <>
      <Purchase asset={asset} ownership={ownership} suppliers={suppliers?.nodes} />
      {isOpened(visit, 'recordAcquisition') && <FindSupplier of={suppliers} />}
      <Shares asset={asset} ownership={ownership} members={members} />
      {await fundingSection(visit, asset, suppliers?.nodes)}
      {/* The members of a consortium decide on its earnings by a motion. */}
      {ownership.owner.kind !== 'CONSORTIUM' && (await sharingOut(visit, asset))}
    </>
  );
}

function Purchase({ asset, ownership, suppliers }: OwnershipProps & { readonly suppliers: Suppliers | undefined }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { owner, acquisition, shareCapital } = ownership;
  const bought = acquisition && t('equipment.bought', { day: format.shortDay(acquisition.acquiredAt) });
  const beyond = acquisition && raisedBeyond(invoiceTotal(acquisition), asset.fundings);
  const forms: Some<RowForm> = [
    acquisition &&
      maySend(asset, 'recordAcquisition') && {
        ...mendingWords(visit, 'correct', t('equipment.stages.purchase')),
        mutation: 'recordAcquisition',
        values: { assetId: asset.id },
        fields: <PurchaseFields asset={asset} suppliers={suppliers} wrong={acquisition} />,
      },
  ];
  return (
    <>
      <Card title={t('equipment.ownership')}>
        <Facts
          of={[
            [
              t('equipment.owner'),
              owner.name ?? owner.enterprise?.name ?? t.optional(`equipment.owners.${owner.kind}`),
            ],
            acquisition && [bought, [format.money(invoiceTotal(acquisition)), <FormLinks row={asset} forms={forms} />]],
            acquisition?.granted && [
              t('equipment.paidByGrants', acquisition.granted),
              format.exact(acquisition.granted),
            ],
            beyond && [t('funding.beyondPrice'), format.money(beyond)],
            acquisition && [t('equipment.lifeYears'), acquisition.lifeYears],
            shareCapital && [t('common.shares'), t('equipment.sharesIssued', shareCapital)],
          ]}
        />
        {beyond && <small>{t('funding.beyondPriceHelp')}</small>}
      </Card>
      <OpenedForm rows={[asset]} formsOf={() => forms} />
    </>
  );
}

function Shares({
  asset,
  ownership: { shareCapital, shares },
  members,
}: OwnershipProps & { readonly members: readonly Named[] }) {
  const visit = useAssetVisit();
  const { t, format, firm } = visit;
  if (!shareCapital) return null;
  const rows = shares.map((holding) => ({ ...holding, id: holding.enterprise?.id ?? '' }));
  const mayIssue = !firm && maySend(asset, 'nameCustodians');
  const count = (value?: number) => (
    <Input name="shares" label={t('equipment.shareCount')} inputMode="numeric" value={value} />
  );
  const issuing: Some<RowForm> = [
    mayIssue &&
      shareCapital.issued < shareCapital.shares && {
        mutation: 'issueShare',
        label: t('equipment.shares.issue'),
        title: t('equipment.shares.issue'),
        values: { assetId: asset.id },
        fields: [<Input name="enterpriseId" label={t('common.member')} options={members} blank="" required />, count()],
        submit: t('common.sendForApproval'),
      },
  ];
  const formsOf = ({ id: enterpriseId, enterprise, shares: held }: (typeof rows)[number]): Some<RowForm> => [
    mayIssue && {
      ...mendingWords(visit, 'withdraw', format.name(enterprise)),
      mutation: 'withdrawShare',
      note: t('equipment.shares.withdrawHelp'),
      values: { assetId: asset.id, enterpriseId },
      fields: count(held),
    },
    enterpriseId === firm?.id &&
      !asset.retiredAt &&
      hasRightTo(asset, 'pledge', 'FUNDING_CLOSED') && {
        mutation: 'transferShare',
        label: t('equipment.shares.transfer'),
        title: t('equipment.shares.transfer'),
        values: { assetId: asset.id, enterpriseId },
        fields: [
          <Input
            name="to"
            label={t('equipment.shares.receiver')}
            options={members.filter(({ id }) => id !== enterpriseId)}
            blank=""
            required
          />,
          count(),
        ],
      },
  ];
  return (
    <>
      <OpenedForm rows={[asset]} formsOf={() => issuing} />
      <OpenedForm rows={rows} formsOf={formsOf} />
      <Table
        id="shares"
        title={t('common.shares')}
        action={<FormLinks row={asset} forms={issuing} />}
        rows={rows}
        empty={mayIssue && undefined}
        columns={{
          holder: nameColumn(visit),
          shares: { label: t('common.shares'), value: 'shares', place: 'key' },
          actions: linksColumn(visit, rows, formsOf),
        }}
      />
    </>
  );
}
