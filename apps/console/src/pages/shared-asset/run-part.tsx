// A member's `part` in a joint run is the quantity with which it joins. These forms join, correct the part and leave.
import { maySend } from '../../api/mutations';
import { Facts, MenuForm } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import type { MemberVisit } from '../../visit';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import type { Run } from './runs.query';
import { describeSlot } from './times';

interface PartProps extends AssetProps {
  readonly run: Run;
}

export const findOwnPart = ({ firm }: MemberVisit, { parts }: Run) =>
  firm && parts.find(({ enterprise }) => enterprise?.id === firm.id);

/** Whoever may book the asset may join. */
const mayJoin = (asset: Asset, { status }: Run): boolean => status === 'JOINING' && maySend(asset, 'requestBooking');

function QuantityField({ run }: Pick<PartProps, 'run'>) {
  const visit = useAssetVisit();
  const { unit } = run.capacity;
  return (
    <CorrectedInput
      name="quantity"
      label={visit.t('equipment.runQuantity', { unit })}
      unit={unit}
      value={findOwnPart(visit, run)?.quantity}
      expected={null}
    />
  );
}

export function JoinRun({ asset, run }: PartProps) {
  const visit = useAssetVisit();
  const { t, format, firm } = visit;
  if (!firm || !mayJoin(asset, run) || findOwnPart(visit, run)) return null;
  return (
    <MenuForm
      title={t('equipment.runs.join')}
      heading={run.title}
      note={describeSlot(visit, run)}
      mutation="joinRun"
      row={run.id}
      values={{ runId: run.id, enterpriseId: firm.id }}
      button="plain"
    >
      <Facts
        of={[
          [t('equipment.runs.capacity'), format.quantity(run.capacity)],
          [t('equipment.runs.estimate'), run.estimatedCost],
        ]}
      />
      <QuantityField run={run} />
    </MenuForm>
  );
}

export function MendPart({ asset, run }: PartProps) {
  const visit = useAssetVisit();
  const { t, firm } = visit;
  if (!firm || !mayJoin(asset, run) || !findOwnPart(visit, run)) return null;
  const entry = { row: run.id, values: { runId: run.id, enterpriseId: firm.id } };
  return (
    <>
      <MenuForm {...entry} title={t('mend.correct')} mutation="joinRun">
        <QuantityField run={run} />
      </MenuForm>
      <MenuForm {...entry} title={t('mend.withdraw')} mutation="leaveRun" isDangerous />
    </>
  );
}
