// Shows and corrects the details that are entered when a shared asset is added: its kind, meter, owner and shares.
import { maySend } from '../../api/mutations';
import { Card, Facts, Hidden, Input, MenuForm, Stack } from '../../components';
import { useVisit, type MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { ownershipDocument, type Ownership } from './ownership.query';

/** Shows the details with the form that corrects them, to the people who may change the asset's rules. */
export async function detailsCard(visit: MemberVisit, asset: Asset) {
  const { t } = visit;
  if (visit.firm || !maySend(asset, 'changeAccessRules')) return null;
  const details = (await visit.query(ownershipDocument, { id: asset.id })).sharedAsset;
  if (!details) return null;
  const { kind, owner, shareCapital } = details;
  return (
    <Card title={t('common.details')}>
      <Facts
        of={[
          [t('common.type'), t(`equipment.kinds.${kind}`)],
          [t('equipment.meter'), asset.meterUnit],
          [t('equipment.owner'), owner.name ?? owner.enterprise?.name ?? t.optional(`equipment.owners.${owner.kind}`)],
          shareCapital && [t('common.shares'), t('equipment.sharesIssued', shareCapital)],
        ]}
      />
      <MenuForm
        title={t('equipment.editDetails')}
        mutation="correctAssetDetails"
        row={asset.id}
        values={{ assetId: asset.id }}
        submit={t('common.save')}
      >
        <KindFields kind={kind} meterUnit={asset.meterUnit} />
        <OwnerFields present={details} />
      </MenuForm>
    </Card>
  );
}

export function KindFields({
  kind,
  meterUnit,
}: {
  readonly kind?: Ownership['kind'];
  readonly meterUnit?: string | null;
}) {
  const { t } = useVisit();
  return (
    <>
      <Input name="kind" options={t.labels('equipment.kinds', ['EQUIPMENT', 'FACILITY', 'SPECIALIST'])} value={kind} />
      <Input name="meterUnit" label={t('equipment.meterUnit')} hint={t('equipment.meterUnitHelp')} value={meterUnit} />
    </>
  );
}

/**
 * The fields for the owner and the shares. If an enterprise or a consortium owns the asset, the owner can't be changed.
 */
export function OwnerFields({ present: ownership }: { readonly present?: Ownership }) {
  const { t } = useVisit();
  const { kind = 'ASSOCIATION', name, enterprise } = ownership?.owner ?? {};
  const isOwnerFixed = kind === 'ENTERPRISE' || kind === 'CONSORTIUM';
  const owners = t.labels('equipment.owners', ['ASSOCIATION', 'SHAREHOLDERS', 'INSTITUTION']);
  const shareInputProps = { hint: t('equipment.onlyForShares'), inputMode: 'numeric' } as const;
  return (
    <Stack>
      {isOwnerFixed ? (
        <Hidden values={{ 'owner.kind': kind, 'owner.enterpriseId': enterprise?.id }} />
      ) : (
        <Input name="owner.kind" type="radio" label={t('equipment.owner')} value={kind} options={owners} />
      )}
      <Input
        name="shareCapital.shares"
        label={t('equipment.shareCount')}
        value={ownership?.shareCapital?.shares}
        {...shareInputProps}
      />
      <Input
        name="shareCapital.capPercent"
        label={t('equipment.shareCap')}
        value={ownership?.shareCapital?.capPercent}
        {...shareInputProps}
      />
      {!isOwnerFixed && <Input name="owner.name" label={t('equipment.institution')} value={name} />}
    </Stack>
  );
}
