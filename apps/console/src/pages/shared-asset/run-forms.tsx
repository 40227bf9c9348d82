// The forms that schedule, join, complete and mend a joint run. In a run, several members use the asset together and
// share the cost, for example one firing of a kiln. A member's `part` is the quantity with which it joins.
import { compact } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { CheckboxList, Input, Row, type Some } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { mendingWords, type RowForm } from '../../parts/corrections/row-forms';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { hasRightTo } from '../../parts/funding/rights';
import { titleForm } from '../../parts/texts/title-form';
import { useVisit, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { WhenField } from './exchanges';
import type { Run } from './runs.query';
import { SlotFields } from './slot-fields';

export const findOwnPart = ({ firm }: MemberVisit, { parts }: Run) =>
  firm && parts.find(({ enterprise }) => enterprise?.id === firm.id);

export const buildScheduleRunForm = ({ t }: MemberVisit, asset: Asset): RowForm | false =>
  maySend(asset, 'scheduleRun') && {
    mutation: 'scheduleRun',
    label: t('equipment.runs.schedule'),
    title: t('equipment.runs.schedule'),
    note: t('equipment.runs.help'),
    values: { assetId: asset.id },
    submit: t('common.save'),
    fields: (
      <>
        <Input name="title" label={t('equipment.upkeep.work')} />
        <SlotFields asset={asset} />
        <Input name="joiningEndsAt" />
        <TermsFields asset={asset} />
      </>
    ),
  };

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

/**
 * Lists the forms with which a member joins a run, corrects its quantity or leaves. Whoever may book the asset may
 * join.
 */
export function listMemberRunForms(visit: MemberVisit, asset: Asset, run: Run): Some<RowForm> {
  const { t, firm } = visit;
  if (!firm || run.status !== 'JOINING' || !maySend(asset, 'requestBooking')) return [];
  const { title } = run;
  const { unit } = run.capacity;
  const part = findOwnPart(visit, run);
  const values = { runId: run.id, enterpriseId: firm.id };
  const fields = (
    <CorrectedInput
      name="quantity"
      label={t('equipment.runQuantity', { unit })}
      unit={unit}
      value={part?.quantity}
      expected={null}
    />
  );
  const words = part ? mendingWords(visit, 'correct', title) : { label: t('equipment.runs.join'), title };
  return [
    { ...words, mutation: 'joinRun', values, fields },
    part && { ...mendingWords(visit, 'withdraw', title), mutation: 'leaveRun', values },
  ];
}

/**
 * Lists the forms that an officer has for a run. In the list, `false` stands for a form that the run's status rules
 * out.
 */
export function listOfficerRunForms(
  visit: MemberVisit,
  asset: Asset,
  run: Run,
  suppliers: Suppliers | undefined,
): Some<RowForm> {
  const { t, format } = visit;
  const { title, status, start } = run;
  const values = { runId: run.id };
  if (status === 'COMPLETED')
    return maySend(asset, 'recordAssetCost') ? listCorrectionForms(visit, asset, run, suppliers) : [];
  if (status === 'CANCELLED' || !hasRightTo(asset, 'scheduleRun', 'ASSET_RETIRED')) return [];
  return [
    status === 'READY' &&
      start <= format.now && {
        label: t('equipment.upkeep.markDone'),
        title,
        mutation: 'completeRun',
        values,
        fields: <CompletionFields asset={asset} run={run} suppliers={suppliers} />,
      },
    status === 'JOINING' &&
      !asset.retiredAt && {
        ...mendingWords(visit, 'correct', title),
        mutation: 'correctRunTerms',
        values,
        fields: <TermsFields asset={asset} wrong={run} />,
      },
    !asset.retiredAt && {
      ...mendingWords(visit, 'moveDate', title),
      mutation: 'moveRun',
      note: t('equipment.runs.moveHelp'),
      values,
      fields: [<SlotFields asset={asset} slot={run} />, <Input name="joiningEndsAt" value={run.joiningEndsAt} />],
    },
    titleForm(visit, asset.id, run.id, title),
    { ...mendingWords(visit, 'callOff', title), mutation: 'cancelRun', note: t('equipment.runs.callOffHelp'), values },
  ];
}

/** Lists the forms that correct a completed run. */
function listCorrectionForms(
  visit: MemberVisit,
  asset: Asset,
  run: Run,
  suppliers: Suppliers | undefined,
): Some<RowForm> {
  const { t } = visit;
  const { cost } = run;
  const correction = { ...mendingWords(visit, 'correct', run.title), values: { runId: run.id } };
  const costInput = { name: 'cost', currency: asset.currency };
  // The API does not return a cost that waits for approval. So the form then has an empty field for the cost.
  if (!cost)
    return [
      { ...correction, mutation: 'correctRunCost', fields: <Input {...costInput} expected={run.estimatedCost} /> },
    ];
  return [
    {
      ...correction,
      mutation: 'correctRunCost',
      fields: <CorrectedInput {...costInput} value={cost} follows={t('funding.follows.runCost')} />,
    },
    {
      ...correction,
      mutation: 'correctCompletedRun',
      label: t('equipment.runs.correctParties'),
      submit: t('mend.correct'),
      note: t('equipment.runs.correctPartiesHelp'),
      fields: <PartyFields run={run} suppliers={suppliers} />,
    },
  ];
}

/** Asks who is owed the run's cost, and which members did not come. */
function PartyFields({ run: { parts, supplier }, suppliers }: Omit<CompletionProps, 'asset'>) {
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

interface CompletionProps extends AssetProps {
  readonly run: Run;
  readonly suppliers: Suppliers | undefined;
}

function CompletionFields({ asset, run, suppliers }: CompletionProps) {
  const { t } = useVisit();
  return (
    <>
      <Input name="cost" hint={t('equipment.runs.costHelp')} currency={asset.currency} value={run.estimatedCost} />
      <PartyFields run={run} suppliers={suppliers} />
      <WhenField asset={asset} />
    </>
  );
}
