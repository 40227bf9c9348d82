// A downtime is a period in which a shared asset can't be used, such as after a breakdown. This file has the notice
// about an unusable asset, and the forms that begin and end a downtime.
import { maySend } from '../../api/mutations';
import { Input, Notice } from '../../components';
import type { MemberVisit } from '../../visit';
import { NextSteps } from '../../parts/tasks/next-steps';
import type { Asset, AssetProps } from './asset.query';
import { WhenField } from './exchanges';
import { hasPieces } from './pieces';
import { canSayWhen } from './slot-fields';
import { useAssetVisit } from './asset-visit';

/** Whether a member still has the asset after the end of its booking. */
export const isOverdue = ({ dueBackAt }: Asset, now: string): boolean => dueBackAt !== null && dueBackAt < now;

/** Says to everybody that the asset can't be used, and until when or since when. */
export function OutOfService({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const reason = explainWhyUnusable(visit, asset);
  return reason ? <Notice tone={asset.retiredAt ? undefined : 'bad'} title={reason} /> : null;
}

/**
 * Returns the text that says why the asset can't be used, or undefined if it can. The text names the expected end of a
 * downtime only while that end lies ahead.
 */
function explainWhyUnusable({ t, format }: MemberVisit, asset: Asset) {
  const { downtime, retiredAt, dueBackAt } = asset;
  if (retiredAt) return t('equipment.retiredSince', { day: format.day(retiredAt) });
  if (!downtime) {
    // Other pieces can still be booked.
    if (!dueBackAt || !isOverdue(asset, format.now) || hasPieces(asset)) return undefined;
    return t('equipment.stillOut', { time: format.dayAndTime(dueBackAt) });
  }
  if (downtime.isUnconfirmed) return t('equipment.breakdownWaits');
  const { expectedEndAt: end } = downtime;
  return end > format.now
    ? t('equipment.outOfServiceUntil', { day: format.weekday(end), time: format.time(end) })
    : t('equipment.phases.OUT_OF_SERVICE');
}

/** The forms with which custodians and coordinators record that the asset can't be used, and that it works again. */
export function Downtime({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const { t } = visit;
  // A breakdown that a member has reported is unconfirmed at first. An officer confirms the report with
  // `reportDowntime`, or dismisses it with `endDowntime`.
  const isUnconfirmedReport = Boolean(asset.downtime?.isUnconfirmed);
  const fields = {
    reportDowntime: (
      <>
        {isUnconfirmedReport && <p>{asset.damages?.at(-1)?.summary}</p>}
        <Input
          name="cause"
          label={t('common.reason')}
          options={t.labels('equipment.causes', ['BREAKDOWN', 'MAINTENANCE', 'INSPECTION', 'OTHER'])}
        />
        {!isUnconfirmedReport && <WhenField asset={asset} />}
        <Input
          name="expectedEndAt"
          label={t('equipment.worksAgain')}
          {...(!canSayWhen(visit, asset) && { day: 'end' })}
        />
        <Input name="note" label={t('equipment.damageNote')} />
      </>
    ),
    endDowntime: <WhenField asset={asset} />,
  };
  // The form of the main step is open. The secondary step can have texts of its own.
  const mainStep: keyof typeof fields = isUnconfirmedReport ? 'reportDowntime' : 'endDowntime';
  const secondaryStep: keyof typeof fields = isUnconfirmedReport ? 'endDowntime' : 'reportDowntime';
  const secondarySteps = maySend(asset, secondaryStep) ? [secondaryStep] : [];
  return (
    <NextSteps
      steps={maySend(asset, mainStep) ? [mainStep] : []}
      {...(isUnconfirmedReport ? { buttons: secondarySteps } : { also: secondarySteps })}
      textOf={(step, name) => (step === secondaryStep ? t.optional(`stepAgain.${step}.${name}`) : undefined)}
      values={{ assetId: asset.id }}
      fieldsOf={(step) => fields[step]}
    />
  );
}
