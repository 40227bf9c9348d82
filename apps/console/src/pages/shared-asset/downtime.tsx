import { maySend } from '../../api/mutations';
import { Input, Notice } from '../../components';
import type { MemberVisit } from '../../visit';
import { NextSteps } from '../../parts/tasks/next-steps';
import type { Asset, AssetProps } from './asset.query';
import { canSayWhen, WhenField } from './exchanges';
import { useAssetVisit } from './asset-visit';

/** Whether a member still has the asset after the end of its booking. */
export const isOverdue = ({ dueBackAt }: Asset, now: string): boolean => dueBackAt !== null && dueBackAt < now;

/** Says to everybody that the asset can't be used, and until when or since when. */
export function OutOfService({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const reason = whyUnusable(visit, asset);
  return reason ? <Notice tone={asset.retiredAt ? undefined : 'bad'} title={reason} /> : null;
}

/** Why the asset can't be used. The expected end of a downtime is named only while it lies ahead. */
function whyUnusable({ t, format }: MemberVisit, asset: Asset) {
  const { downtime, retiredAt, dueBackAt } = asset;
  if (retiredAt) return t('equipment.retiredSince', { day: format.day(retiredAt) });
  if (!downtime)
    return isOverdue(asset, format.now) && t('equipment.stillOut', { time: format.dayAndTime(dueBackAt!) });
  if (downtime.isUnconfirmed) return t('equipment.breakdownWaits');
  const { expectedEndAt: end } = downtime;
  return end > format.now
    ? t('equipment.outOfServiceUntil', { day: format.weekday(end), time: format.time(end) })
    : t('equipment.phases.OUT_OF_SERVICE');
}

/** Records that the asset can't be used and, later, that it works again. For its custodians and coordinators. */
export function Downtime({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const { t } = visit;
  // A member's report is confirmed by reporting the downtime, and dismissed by ending it.
  const isReport = Boolean(asset.downtime?.isUnconfirmed);
  const fields = {
    reportDowntime: (
      <>
        {isReport && <p>{asset.damages?.at(-1)?.summary}</p>}
        <Input
          name="cause"
          label={t('common.reason')}
          options={t.labels('equipment.causes', ['BREAKDOWN', 'MAINTENANCE', 'INSPECTION', 'OTHER'])}
        />
        {!isReport && <WhenField asset={asset} />}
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
  const [next, other] = isReport
    ? (['reportDowntime', 'endDowntime'] as const)
    : (['endDowntime', 'reportDowntime'] as const);
  return (
    <NextSteps
      steps={[next].filter((step) => maySend(asset, step))}
      also={[other].filter((step) => maySend(asset, step))}
      textOf={(step, name) => (step === other ? t.optional(`stepAgain.${step}.${name}`) : undefined)}
      values={{ assetId: asset.id }}
      fieldsOf={(step) => fields[step]}
    />
  );
}
