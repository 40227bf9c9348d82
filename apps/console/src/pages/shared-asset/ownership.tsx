// The funding tab of a shared asset shows who paid for the asset, who owns it, and how its surplus is shared.
// `FormLinks` shows links to forms, and `OpenedForm` shows the form that the page's address names.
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
import { useVisit, type Firm, type MemberVisit } from '../../visit';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import { ownershipDocument, type Ownership } from './ownership.query';
import { invoiceTotal, PurchaseFields } from './purchase';
import { Sale } from './sale';
import { fundingSection, loadSuppliersForOfficer } from './set-up';
import { hasRightTo } from '../../parts/funding/rights';

interface OwnershipProps extends AssetProps {
  readonly ownership: Ownership;
}

export async function fundingTab(visit: MemberVisit, asset: Asset) {
  const ownership = (await visit.query(ownershipDocument, { id: asset.id })).sharedAsset;
  if (!ownership) return null;
  const suppliers = await loadSuppliersForOfficer(visit);
  const members = isOpened(visit, 'issueShare') || isOpened(visit, 'transferShare') ? await membersByName(visit) : [];
  return (
    <>
      <Purchase asset={asset} ownership={ownership} suppliers={suppliers?.nodes} />
      <Sale asset={asset} sale={ownership.sale} suppliers={suppliers?.nodes} />
      {(isOpened(visit, 'recordAcquisition') || isOpened(visit, 'retireAsset')) && <FindSupplier of={suppliers} />}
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
  const purchaseLabel = acquisition && t('equipment.bought', { day: format.shortDay(acquisition.acquiredAt) });
  const raisedBeyondPrice = acquisition && raisedBeyond(invoiceTotal(acquisition), asset.fundings);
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
            acquisition && [
              purchaseLabel,
              [format.money(invoiceTotal(acquisition)), <FormLinks row={asset} forms={forms} />],
            ],
            acquisition?.granted && [
              t('equipment.paidByGrants', acquisition.granted),
              format.exact(acquisition.granted),
            ],
            acquisition?.donated && [t('change.field.donated'), format.money(acquisition.donated)],
            raisedBeyondPrice && [t('funding.beyondPrice'), format.money(raisedBeyondPrice)],
            acquisition && [t('equipment.lifeYears'), acquisition.lifeYears],
            shareCapital && [t('common.shares'), t('equipment.sharesIssued', shareCapital)],
          ]}
        />
        {raisedBeyondPrice && <small>{t('funding.beyondPriceHelp')}</small>}
      </Card>
      <OpenedForm rows={[asset]} formsOf={() => forms} />
    </>
  );
}

interface SharesProps extends OwnershipProps {
  /** The members that can receive shares. They are loaded only while such a form is open. */
  readonly members: readonly Named[];
}

/** The shares of one enterprise, whose id is also the id of the row. */
type Holding = Ownership['shares'][number] & { readonly id: string };

/**
 * Whether the viewer may issue and withdraw shares. The same officers may name the asset's custodians, so that right is
 * checked. Nobody issues shares while viewing the page for a `firm`.
 */
const mayIssueShares = (firm: Firm | undefined, asset: Asset): boolean => !firm && maySend(asset, 'nameCustodians');

function ShareCountInput({ value }: { readonly value?: number }) {
  const { t } = useVisit();
  return <Input name="shares" label={t('equipment.shareCount')} inputMode="numeric" value={value} />;
}

function buildIssueForm({ t }: MemberVisit, { asset, members }: SharesProps): RowForm {
  return {
    mutation: 'issueShare',
    label: t('equipment.shares.issue'),
    title: t('equipment.shares.issue'),
    values: { assetId: asset.id },
    fields: [
      <Input name="enterpriseId" label={t('common.member')} options={members} blank="" required />,
      <ShareCountInput />,
    ],
    submit: t('common.sendForApproval'),
  };
}

function listHoldingForms(visit: MemberVisit, { asset, members }: SharesProps, holding: Holding): Some<RowForm> {
  const { t, format, firm } = visit;
  const values = { assetId: asset.id, enterpriseId: holding.id };
  // Whoever may pledge money for a firm may also transfer the firm's shares. So the right to pledge is checked, and a
  // refusal because the funding is closed is ignored.
  const mayTransfer = holding.id === firm?.id && !asset.retiredAt && hasRightTo(asset, 'pledge', 'FUNDING_CLOSED');
  return [
    mayIssueShares(firm, asset) && {
      ...mendingWords(visit, 'withdraw', format.name(holding.enterprise)),
      mutation: 'withdrawShare',
      note: t('equipment.shares.withdrawHelp'),
      values,
      fields: <ShareCountInput value={holding.shares} />,
    },
    mayTransfer && {
      mutation: 'transferShare',
      label: t('equipment.shares.transfer'),
      title: t('equipment.shares.transfer'),
      values,
      fields: [
        <Input
          name="to"
          label={t('equipment.shares.receiver')}
          options={members.filter(({ id }) => id !== holding.id)}
          blank=""
          required
        />,
        <ShareCountInput />,
      ],
    },
  ];
}

function Shares(props: SharesProps) {
  const visit = useAssetVisit();
  const { t, firm } = visit;
  const { asset } = props;
  const { shareCapital, shares } = props.ownership;
  if (!shareCapital) return null;
  const rows = shares.map((holding) => ({ ...holding, id: holding.enterprise?.id ?? '' }));
  const mayIssue = mayIssueShares(firm, asset);
  const hasUnissuedShares = shareCapital.issued < shareCapital.shares;
  const issueForms: Some<RowForm> = [mayIssue && hasUnissuedShares && buildIssueForm(visit, props)];
  const listRowForms = (holding: Holding) => listHoldingForms(visit, props, holding);
  return (
    <>
      <OpenedForm rows={[asset]} formsOf={() => issueForms} />
      <OpenedForm rows={rows} formsOf={listRowForms} />
      <Table
        id="shares"
        title={t('common.shares')}
        action={<FormLinks row={asset} forms={issueForms} />}
        rows={rows}
        // Those who may issue shares also see an empty table, since it has the link to their form.
        empty={mayIssue ? undefined : false}
        columns={{
          holder: nameColumn(visit),
          shares: { label: t('common.shares'), value: 'shares', place: 'key' },
          actions: linksColumn(visit, rows, listRowForms),
        }}
      />
    </>
  );
}
