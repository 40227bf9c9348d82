import { maySend } from '../../api/mutations';
import { Badge, Notice, PageHeader, ReasonField, Steps, Tabs, type Some } from '../../components';
import { isStaff, isViewer, useVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { OutOfService } from './downtime';
import { priceWaits } from './steps';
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

interface Phased extends Pick<Asset, 'phase'> {
  readonly acquisition: object | null;
  readonly fundings: readonly { readonly outcome: string | null }[];
}

/** Whether it was given up before it was acquired. */
export const isCalledOff = ({ phase, acquisition }: Phased): boolean => phase === 'RETIRED' && !acquisition;

/** The phase that people see. The API's stays `FUNDING` after the funding has ended. */
export function getPhase(asset: Phased): keyof typeof tones {
  if (isCalledOff(asset)) return 'CALLED_OFF';
  const { phase, fundings } = asset;
  const outcome = fundings.at(-1)?.outcome;
  if (phase !== 'FUNDING' || !outcome) return phase;
  return outcome === 'REACHED' ? 'FUNDED' : 'PROPOSED';
}

export const PhaseBadge = ({ of }: { readonly of: Phased }) => (
  <Badge tone={tones[getPhase(of)]}>{useVisit().t(`equipment.phases.${getPhase(of)}`)}</Badge>
);

export const isBeingSetUp = ({ phase }: Asset): boolean => ['PROPOSED', 'FUNDING', 'ACQUIRED'].includes(phase);

/** The name, price and state of an asset, and the tabs of its pages. */
export function Header({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const { t, linkTo, who } = visit;
  const { id, title, phase, custodians } = asset;

  const tab = (name: 'uses' | 'finances' | 'upkeep' | 'runs' | 'funding' | 'settings') => ({
    href: linkTo('equipment', id, name),
    label: t(`equipment.tabs.${name}`),
  });
  const isOfficer = isStaff(visit);
  const looksAfterIt = isOfficer || custodians.some((custodian) => isViewer(who, custodian));
  const isSetUp = !isBeingSetUp(asset) && !isCalledOff(asset);
  const callOff: Some<RowForm> = [
    maySend(asset, 'callOffAsset') && {
      ...mendingWords(visit, 'callOff', title),
      mutation: 'callOffAsset',
      note: t('equipment.callOffHelp'),
      values: { assetId: id },
      fields: <ReasonField />,
    },
  ];
  const hasOwners = asset.shareCapital
    ? !isCalledOff(asset)
    : asset.acquisition && (isOfficer || asset.fundings.length > 0);
  const tabs = [
    isSetUp && tab('uses'),
    isOfficer && isSetUp && tab('finances'),
    looksAfterIt && isSetUp && tab('upkeep'),
    isSetUp && (asset.runs.nodes.length > 0 || maySend(asset, 'scheduleRun')) && tab('runs'),
    hasOwners && tab('funding'),
    (maySend(asset, 'changeAccessRules') || maySend(asset, 'declareHireBaseline')) && tab('settings'),
  ];
  // The index among the steps below: 0 while money is raised, 1 for the purchase, and 2 for the price of use.
  const stage = phase === 'ACQUIRED' ? 2 : Number(getPhase(asset) === 'FUNDED' || priceWaits(asset));
  return (
    <>
      <PageHeader
        back={[linkTo('equipment'), t('equipment.title')]}
        title={title}
        badge={<PhaseBadge of={asset} />}
        actions={<FormLinks row={asset} forms={callOff} />}
        note={memberRateInWords(visit, asset)}
      />
      <OpenedForm rows={[asset]} formsOf={() => callOff} />
      {isBeingSetUp(asset) && (
        <Steps
          steps={Object.values(t.labels('equipment.stages', ['funding', 'purchase', 'price', 'use']))}
          current={stage}
        />
      )}
      {!isCalledOff(asset) && <OutOfService asset={asset} />}
      {asset.maintenancePlan?.due && <Notice tone="bad" title={t('equipment.maintenanceDue')} />}
      {tabs.some(Boolean) && (
        <Tabs
          label={title}
          tabs={[
            { href: linkTo('equipment', id), label: t(isSetUp ? 'equipment.tabs.bookings' : 'equipment.tabs.setUp') },
            ...tabs,
          ]}
        />
      )}
    </>
  );
}
