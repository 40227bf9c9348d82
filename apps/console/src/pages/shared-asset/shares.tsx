// The table of the shares in an asset, with the forms that issue, withdraw and transfer them.
import { maySend } from '../../api/mutations';
import { Input, MenuForm, Table } from '../../components';
import { hasRightTo } from '../../parts/funding/rights';
import { nameColumn } from '../../parts/members/member-column';
import type { Named } from '../../parts/pickers/parties';
import { useVisit, type Firm } from '../../visit';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import type { Ownership } from './ownership.query';

interface SharesProps extends AssetProps {
  readonly ownership: Ownership;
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

function IssueShares({ asset, members }: SharesProps) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('equipment.shares.issue')}
      mutation="issueShare"
      row={asset.id}
      values={{ assetId: asset.id }}
      submit={t('common.sendForApproval')}
      button="plain"
    >
      <Input name="enterpriseId" label={t('common.member')} options={members} blank="" required />
      <ShareCountInput />
    </MenuForm>
  );
}

function HoldingEntries({ asset, members, holding }: SharesProps & { readonly holding: Holding }) {
  const { t, firm } = useAssetVisit();
  const values = { assetId: asset.id, enterpriseId: holding.id };
  // Whoever may pledge money for a firm may also transfer the firm's shares. So the right to pledge is checked, and a
  // refusal because the funding is closed is ignored.
  const mayTransfer = holding.id === firm?.id && !asset.retiredAt && hasRightTo(asset, 'pledge', 'FUNDING_CLOSED');
  return (
    <>
      {mayIssueShares(firm, asset) && (
        <MenuForm
          title={t('mend.withdraw')}
          note={t('equipment.shares.withdrawHelp')}
          mutation="withdrawShare"
          row={holding.id}
          values={values}
          isDangerous
        >
          <ShareCountInput value={holding.shares} />
        </MenuForm>
      )}
      {mayTransfer && (
        <MenuForm title={t('equipment.shares.transfer')} mutation="transferShare" row={holding.id} values={values}>
          <Input
            name="to"
            label={t('equipment.shares.receiver')}
            options={members.filter(({ id }) => id !== holding.id)}
            blank=""
            required
          />
          <ShareCountInput />
        </MenuForm>
      )}
    </>
  );
}

export function Shares(props: SharesProps) {
  const visit = useAssetVisit();
  const { t, firm } = visit;
  const { asset } = props;
  const { shareCapital, shares } = props.ownership;
  if (!shareCapital) return null;
  const rows = shares.map((holding) => ({ ...holding, id: holding.enterprise?.id ?? '' }));
  const mayIssue = mayIssueShares(firm, asset);
  const hasUnissuedShares = shareCapital.issued < shareCapital.shares;
  return (
    <Table
      id="shares"
      title={t('common.shares')}
      action={mayIssue && hasUnissuedShares && <IssueShares {...props} />}
      rows={rows}
      // Those who may issue shares also see an empty table, since it has the button for their form.
      empty={mayIssue ? undefined : false}
      columns={{
        holder: nameColumn(visit),
        shares: { label: t('common.shares'), value: 'shares', place: 'key' },
      }}
      menu={(mayIssue || firm) && ((holding: Holding) => <HoldingEntries {...props} holding={holding} />)}
    />
  );
}
