// The header of a shared asset's pages. An asset is proposed, funded and acquired, and is then available until it is
// retired. The phases before it is available are its set-up.
import { maySend } from '../../api/mutations';
import { Badge, Notice, PageHeader, ReasonField, Steps, Tabs, type Some } from '../../components';
import { isStaff, isViewer, useVisit, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { OutOfService } from './downtime';
import { isPurchaseAwaitingApproval } from './steps';
import { memberRateInWords } from './tariff';
import { useAssetVisit } from './asset-visit';
import { FormLinks, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';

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

function showsFundingTab(asset: Asset, isOfficer: boolean): boolean {
  const hasShares = asset.shareCapital !== null;
  if (hasShares) return !isCalledOff(asset);
  const isAcquired = asset.acquisition !== null;
  if (!isAcquired) return false;
  const hasFundings = asset.fundings.length > 0;
  return isOfficer || hasFundings;
}

/** Lists the tabs that follow the first one. A tab that is not for this viewer or this asset is falsy. */
function listFurtherTabs(visit: MemberVisit, asset: Asset) {
  const { t, linkTo, who } = visit;
  const tab = (name: 'uses' | 'finances' | 'upkeep' | 'runs' | 'funding' | 'settings') => ({
    href: linkTo('equipment', asset.id, name),
    label: t(`equipment.tabs.${name}`),
  });
  const isOfficer = isStaff(visit);
  const isOfficerOrCustodian = isOfficer || asset.custodians.some((custodian) => isViewer(who, custodian));
  const isSetUp = hasFinishedSetUp(asset);
  const showsRuns = isSetUp && (asset.runs.nodes.length > 0 || maySend(asset, 'scheduleRun'));
  const mayChangeSettings = maySend(asset, 'changeAccessRules') || maySend(asset, 'declareHireBaseline');
  return [
    isSetUp && tab('uses'),
    isSetUp && isOfficer && tab('finances'),
    isSetUp && isOfficerOrCustodian && tab('upkeep'),
    showsRuns && tab('runs'),
    showsFundingTab(asset, isOfficer) && tab('funding'),
    mayChangeSettings && tab('settings'),
  ];
}

/** The name, price and state of an asset, and the tabs of its pages. */
export function Header({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const { t, linkTo } = visit;
  const { id, title } = asset;
  const callOffForms: Some<RowForm> = [
    maySend(asset, 'callOffAsset') && {
      ...mendingWords(visit, 'callOff', title),
      mutation: 'callOffAsset',
      note: t('equipment.callOffHelp'),
      values: { assetId: id },
      fields: <ReasonField />,
    },
  ];
  const firstTab = {
    href: linkTo('equipment', id),
    label: t(hasFinishedSetUp(asset) ? 'equipment.tabs.bookings' : 'equipment.tabs.setUp'),
  };
  const furtherTabs = listFurtherTabs(visit, asset);
  return (
    <>
      <PageHeader
        back={[linkTo('equipment'), t('equipment.title')]}
        title={title}
        badge={<PhaseBadge of={asset} />}
        actions={<FormLinks row={asset} forms={callOffForms} />}
        note={memberRateInWords(visit, asset)}
      />
      <OpenedForm rows={[asset]} formsOf={() => callOffForms} />
      {isBeingSetUp(asset) && (
        <Steps
          steps={Object.values(t.labels('equipment.stages', setUpStages))}
          current={setUpStages.indexOf(findSetUpStage(asset))}
        />
      )}
      {!isCalledOff(asset) && <OutOfService asset={asset} />}
      {asset.maintenancePlan?.due && <Notice tone="bad" title={t('equipment.maintenanceDue')} />}
      {furtherTabs.some(Boolean) && <Tabs label={title} tabs={[firstTab, ...furtherTabs]} />}
    </>
  );
}
