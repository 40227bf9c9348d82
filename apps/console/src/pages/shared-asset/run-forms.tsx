// The forms that schedule, complete and mend a joint run. In a run, several members use the asset together and
// share the cost, for example one firing of a kiln.
import { compact } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { CheckboxList, Input, MenuForm, Row, type Look } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { hasRightTo } from '../../parts/funding/rights';
import { useVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { EditTitle } from './edit-title';
import { WhenField } from './exchanges';
import type { Run } from './runs.query';
import { SlotFields } from './slot-fields';

interface RunProps extends AssetProps {
  readonly run: Run;
  readonly suppliers: Suppliers | undefined;
}

export function ScheduleRun({ asset, button }: AssetProps & { readonly button?: Look }) {
  const { t } = useVisit();
  if (!maySend(asset, 'scheduleRun')) return null;
  return (
    <MenuForm
      title={t('equipment.runs.schedule')}
      note={t('equipment.runs.help')}
      mutation="scheduleRun"
      row={asset.id}
      values={{ assetId: asset.id }}
      submit={t('common.save')}
      button={button}
    >
      <Input name="title" label={t('equipment.upkeep.work')} />
      <SlotFields asset={asset} />
      <Input name="joiningEndsAt" />
      <TermsFields asset={asset} />
    </MenuForm>
  );
}

/** The fields for the terms of a run. In a correction, `wrong` is the recorded run, whose terms fill the fields. */
function TermsFields({ asset: { currency }, wrong }: AssetProps & { readonly wrong?: Run }) {
  const { t } = useVisit();
  return (
    <>
      <Row>
        <CorrectedInput name="capacity" unitFrom="capacity.unit" value={wrong?.capacity} />
        <Input name="capacity.unit" size={8} value={wrong?.capacity.unit} />
      </Row>
      <CorrectedInput
        name="minimum"
        hint={t('equipment.runs.minimumHelp')}
        unitFrom="capacity.unit"
        value={wrong?.minimum ?? undefined}
        required={false}
      />
      <CorrectedInput
        name="estimatedCost"
        label={`${t('equipment.runs.estimate')} (${currency})`}
        currency={currency}
        value={wrong?.estimatedCost}
      />
      <Input
        name="sharing"
        type="radio"
        options={{ PROPORTIONAL: t('choice.PROPORTIONAL'), EQUAL: t('equipment.runs.equally') }}
        value={wrong?.sharing}
        required
      />
    </>
  );
}

const managesRuns = (asset: Asset): boolean => hasRightTo(asset, 'scheduleRun', 'ASSET_RETIRED');

/** The button that records a run as done, once it has begun. */
export function CompleteRun({ asset, run, suppliers }: RunProps) {
  const { t, format } = useVisit();
  if (run.status !== 'READY' || run.start > format.now || !managesRuns(asset)) return null;
  return (
    <MenuForm
      title={t('equipment.upkeep.markDone')}
      heading={run.title}
      mutation="completeRun"
      row={run.id}
      values={{ runId: run.id }}
      button="primary"
    >
      <Input name="cost" hint={t('equipment.runs.costHelp')} currency={asset.currency} value={run.estimatedCost} />
      <PartyFields run={run} suppliers={suppliers} />
      <WhenField asset={asset} />
    </MenuForm>
  );
}

/** An officer's menu for a run. */
export function MendRun(props: RunProps) {
  const { t } = useVisit();
  const { asset, run } = props;
  const entry = { row: run.id, values: { runId: run.id } };
  if (run.status === 'COMPLETED') return maySend(asset, 'recordAssetCost') && <MendCompletedRun {...props} />;
  if (run.status === 'CANCELLED' || !managesRuns(asset)) return null;
  return (
    <>
      {run.status === 'JOINING' && !asset.retiredAt && (
        <MenuForm {...entry} title={t('mend.correct')} mutation="correctRunTerms">
          <TermsFields asset={asset} wrong={run} />
        </MenuForm>
      )}
      {!asset.retiredAt && (
        <MenuForm {...entry} title={t('mend.moveDate')} note={t('equipment.runs.moveHelp')} mutation="moveRun">
          <SlotFields asset={asset} slot={run} />
          <Input name="joiningEndsAt" value={run.joiningEndsAt} />
        </MenuForm>
      )}
      <EditTitle asset={asset} of={run} />
      <MenuForm
        {...entry}
        title={t('mend.callOff')}
        note={t('equipment.runs.callOffHelp')}
        mutation="cancelRun"
        isDangerous
      />
    </>
  );
}

/** The API does not return a cost that waits for approval. So the form then has an empty field for the cost. */
function MendCompletedRun({ asset: { currency }, run, suppliers }: RunProps) {
  const { t } = useVisit();
  const entry = { row: run.id, values: { runId: run.id } };
  return (
    <>
      <MenuForm {...entry} title={t('mend.correct')} mutation="correctRunCost">
        {run.cost ? (
          <CorrectedInput name="cost" currency={currency} value={run.cost} follows={t('funding.follows.runCost')} />
        ) : (
          <Input name="cost" currency={currency} expected={run.estimatedCost} />
        )}
      </MenuForm>
      {run.cost && (
        <MenuForm
          {...entry}
          title={t('equipment.runs.correctParties')}
          note={t('equipment.runs.correctPartiesHelp')}
          mutation="correctCompletedRun"
          submit={t('mend.correct')}
        >
          <PartyFields run={run} suppliers={suppliers} />
        </MenuForm>
      )}
    </>
  );
}

/** Asks who is owed the run's cost, and which members did not come. */
function PartyFields({ run: { parts, supplier }, suppliers }: Omit<RunProps, 'asset'>) {
  const { t } = useVisit();
  const members = compact(parts.map(({ enterprise }) => enterprise));
  const absentParts = parts.filter(({ share }) => share?.attended === false);
  const absentMembers = compact(absentParts.map(({ enterprise }) => enterprise));
  return (
    <>
      <CreditorField suppliers={suppliers} recorded={supplier} />
      <CheckboxList name="absent" label={t('field.absent')} options={members} ticked={absentMembers} />
    </>
  );
}
