// The header of a shared asset's pages. An asset is proposed, funded and acquired, and is then available until it is
// retired. The phases before it is available are its set-up.
import { withQuery } from '../../address/with-query';
import { maySend } from '../../api/mutations';
import { Badge, MenuFormWithReason, MenuLink, Notice, PageHeader, present, Steps, Tabs } from '../../components';
import { isStaff, isViewer, useVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { OutOfService } from './downtime';
import { isPurchaseAwaitingApproval, isSetUpAwaitingApproval } from './steps';
import { memberRateInWords } from './tariff';
import { useAssetVisit } from './asset-visit';
import { hireRateInWords } from './prices';
import { joinWithDots } from '../../texts/join';

const tones = {
  PROPOSED: undefined,
  FUNDING: 'wait',
  FUNDED: 'wait',
  ACQUIRED: 'wait',
  AVAILABLE: 'good',
  OUT_OF_SERVICE: 'bad',
  RETIRED: undefined,
  CALLED_OFF: undefined,
} as const;

interface AssetWithPhase extends Pick<Asset, 'phase'> {
  readonly acquisition: object | null;
  readonly fundings: readonly { readonly outcome: string | null }[];
}

/** Whether the asset was given up before it was acquired. */
export const isCalledOff = ({ phase, acquisition }: AssetWithPhase): boolean => phase === 'RETIRED' && !acquisition;

/**
 * Returns the phase that people see. The API's phase stays `FUNDING` after the funding has ended. People then see
 * `FUNDED` if the funding reached its target, and `PROPOSED` again if it did not.
 */
export function getPhase(asset: AssetWithPhase): keyof typeof tones {
  if (isCalledOff(asset)) return 'CALLED_OFF';
  const { phase, fundings } = asset;
  const outcome = fundings.at(-1)?.outcome;
  if (phase !== 'FUNDING' || !outcome) return phase;
  return outcome === 'REACHED' ? 'FUNDED' : 'PROPOSED';
}

export const PhaseBadge = ({ of: asset }: { readonly of: AssetWithPhase }) => (
  <Badge tone={tones[getPhase(asset)]}>{useVisit().t(`equipment.phases.${getPhase(asset)}`)}</Badge>
);

export const isBeingSetUp = ({ phase }: Asset): boolean => ['PROPOSED', 'FUNDING', 'ACQUIRED'].includes(phase);

const hasFinishedSetUp = (asset: Asset): boolean => !isBeingSetUp(asset) && !isCalledOff(asset);

const setUpStages = ['funding', 'purchase', 'price', 'use'] as const;

function findSetUpStage(asset: Asset): (typeof setUpStages)[number] {
  if (asset.phase === 'ACQUIRED') return 'price';
  return getPhase(asset) === 'FUNDED' || isPurchaseAwaitingApproval(asset) ? 'purchase' : 'funding';
}

function hasFundingToShow(asset: Asset, isOfficer: boolean): boolean {
  const hasShares = asset.shareCapital !== null;
  if (hasShares) return !isCalledOff(asset);
  const isAcquired = asset.acquisition !== null;
  if (!isAcquired) return false;
  const hasFundings = asset.fundings.length > 0;
  return isOfficer || hasFundings;
}

interface HeaderProps extends AssetProps {
  /** The last part of the address. It is undefined on the first tab. */
  readonly page: string | undefined;
}

/** The tabs for this viewer. Somebody who has no tab for the finances gets their section on the funding alone. */
function AssetTabs({ asset, page }: HeaderProps) {
  const visit = useAssetVisit();
  const { t, linkTo, who } = visit;
  const tab = (name: 'uses' | 'finances' | 'funding' | 'upkeep', section: string = name) => ({
    href: linkTo('equipment', asset.id, name),
    label: t(`equipment.tabs.${name}`),
    isCurrent: page === name || page === section,
  });
  const isOfficer = isStaff(visit);
  const isCustodian = asset.custodians.some((custodian) => isViewer(who, custodian));
  const isSetUp = hasFinishedSetUp(asset);
  const tabs = present([
    { href: linkTo('equipment', asset.id), label: t(isSetUp ? 'equipment.tabs.bookings' : 'equipment.tabs.setUp') },
    isSetUp && tab('uses', 'runs'),
    isSetUp && isOfficer ? tab('finances', 'funding') : hasFundingToShow(asset, isOfficer) && tab('funding'),
    isSetUp && (isOfficer || isCustodian) && tab('upkeep'),
  ]);
  return tabs.length > 1 ? <Tabs label={asset.title} tabs={tabs} /> : null;
}

function CallOff({ asset }: AssetProps) {
  const { t } = useVisit();
  if (!maySend(asset, 'callOffAsset')) return null;
  return (
    <MenuFormWithReason
      title={t('equipment.callOff')}
      note={t('equipment.callOffHelp')}
      mutation="callOffAsset"
      row={asset.id}
      values={{ assetId: asset.id }}
      isDangerous
    />
  );
}

/** Leads to the steps about the whole asset whose forms are on another of its pages. */
function StepsElsewhere({ asset, page }: HeaderProps) {
  const { t, linkTo } = useAssetVisit();
  const linkToForm = (tab: string, form: string) => withQuery(linkTo('equipment', asset.id, tab), { form });
  const showsPurchase = page === 'finances' || page === 'funding';
  return (
    <>
      {!showsPurchase && asset.acquisition && maySend(asset, 'recordAcquisition') && (
        <MenuLink href={linkToForm('funding', 'recordAcquisition')} label={t('equipment.correctPurchase')} />
      )}
      {page !== 'settings' && maySend(asset, 'retireAsset') && (
        <MenuLink href={linkToForm('settings', 'retireAsset')} label={t('step.retireAsset.title')} isDangerous />
      )}
    </>
  );
}

export function SettingsHeader({ asset }: AssetProps) {
  const { t, linkTo } = useAssetVisit();
  return (
    <>
      <PageHeader
        back={[linkTo('equipment', asset.id), asset.title]}
        title={t('equipment.settings')}
        badge={<PhaseBadge of={asset} />}
      />
      <StepsElsewhere asset={asset} page="settings" />
      <CallOff asset={asset} />
    </>
  );
}

/** The name, price and state of an asset, and the tabs of its pages. */
export function Header({ asset, page }: HeaderProps) {
  const visit = useAssetVisit();
  const { t, linkTo } = visit;
  const { id, title } = asset;
  const mayChangeSettings = maySend(asset, 'changeAccessRules') || maySend(asset, 'declareHireBaseline');
  return (
    <>
      <PageHeader
        back={[linkTo('equipment'), t('equipment.title')]}
        title={title}
        badge={<PhaseBadge of={asset} />}
        note={joinWithDots(memberRateInWords(visit, asset), !isStaff(visit) && hireRateInWords(visit, asset))}
      />
      {mayChangeSettings && <MenuLink href={linkTo('equipment', id, 'settings')} label={t('equipment.settings')} />}
      <StepsElsewhere asset={asset} page={page} />
      <CallOff asset={asset} />
      {isBeingSetUp(asset) && !isSetUpAwaitingApproval(asset) && (
        <Steps
          steps={Object.values(t.labels('equipment.stages', setUpStages))}
          current={setUpStages.indexOf(findSetUpStage(asset))}
        />
      )}
      {!isCalledOff(asset) && <OutOfService asset={asset} />}
      {asset.maintenancePlan?.due && <Notice tone="bad" title={t('equipment.maintenanceDue')} />}
      <AssetTabs asset={asset} page={page} />
    </>
  );
}
