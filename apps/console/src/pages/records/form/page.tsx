// "Record what happened": one form for a purchase, a sale, a fair or a month of a machine, and for its correction.
import { readChoice, readParameter } from '../../../address/parameters';
import { Button, Hidden, MutationForm, Row } from '../../../components';
import { readText } from '../../../forms/form-text';
import { toForm } from '../../../forms/requests';
import type { Page } from '../../../page';
import { formPage } from '../../../parts/page-content';
import { answerScript, askButton, AsTyped, type Outputs } from '../../../parts/records/live-form';
import { keepsBooks, useMemberVisit, useVisit, type MemberVisit } from '../../../visit';
import { toRepeatedForm } from './again';
import { loadChoices, type Choices } from './choices';
import { loadCorrected, toTypedForm, type Corrected } from './correction';
import { AgentsHelp, MoneyChoice, Objections, Papers, RareFields, WhatHappened, type PartProps } from './fields';
import type { Names } from '../../../parts/pickers/names';
import { isValidIdOf } from '../../../parts/joint-actions/folders';
import { Payers } from './payers';
import { MemberRows } from './rows';
import { loadOutputs } from './shares';
import { prepareForm, withFirstRows } from './shown-form';
import { presetTerms } from './terms';
import { kinds, readKind } from './typed';

export const recordForm: Page = async (visit) => {
  const { t, linkTo } = visit;
  if (!keepsBooks(visit)) return undefined;
  // While the person types, the page's script asks for the outputs: calculated texts, such as each member's share.
  if (visit.form?.get('ask') === 'outputs') return answerScript(await loadOutputs(visit, visit.form));
  // The address can name an earlier record: `corrects` to correct it, or `from` to copy it into a new one.
  const correctedId = readParameter(visit, 'corrects');
  const id = correctedId || readParameter(visit, 'from');
  const earlier = isValidIdOf(id, 'recordedAction') ? await loadCorrected(visit, id) : undefined;
  if (id && !earlier) return undefined;
  const corrected = correctedId ? earlier : undefined;
  const note = earlier && t('recorded.form.copied', { title: earlier.title });
  const choices = await loadChoices(visit);
  const { form, reasons } = prepareForm(visit, visit.form ?? beginForm(visit, choices, earlier), choices);
  const outputs = await loadOutputs(visit, form);
  return formPage(
    corrected
      ? { title: t('recorded.form.correct'), back: [linkTo('recorded', id), corrected.title] }
      : { title: t('recorded.record'), note, back: [linkTo('recorded'), t('navigation.to.recorded')] },
    <AsTyped refused={{ form, reasons }}>
      <RecordForm {...{ form, choices, corrected, outputs }} kind={readKind(form)} />
    </AsTyped>,
  );
};

function beginForm(visit: MemberVisit, choices: Choices, earlier: Corrected | undefined): FormData {
  const kind = readChoice(visit, 'kind', kinds) ?? 'PURCHASE';
  const corrected = readParameter(visit, 'corrects') ? earlier : undefined;
  const copy = corrected ? toTypedForm : toRepeatedForm;
  const form = earlier ? copy(visit, earlier, choices) : toForm([['kind', kind]]);
  form.set('do', 'recordJointAction');
  presetTerms(visit, form, corrected);
  return withFirstRows(form, choices);
}

function RecordForm({ outputs, ...parts }: PartProps & { readonly outputs: Outputs }) {
  const { t, linkTo } = useMemberVisit();
  const { form, kind, choices, corrected } = parts;
  return (
    // Without `buttons`, the tick boxes of questions come first, near the figures that they are about.
    <MutationForm
      class="form"
      mutation="recordJointAction"
      values={{ corrects: corrected?.id }}
      then={linkTo('recorded', corrected?.id ?? '{id}')}
    >
      {/* The Enter key presses the first button, which must not change the kind. */}
      <button {...askButton} value="update" id="update" class="hide" tabIndex={-1} aria-hidden />
      <Hidden
        values={{
          kind,
          // A correction carries the version that it began with, and the day that decides who gets an odd cent.
          seenVersion: readText(form, 'seenVersion'),
          tieBreakAt: readText(form, 'tieBreakAt'),
          // A copy keeps the earlier record's unit while it has this kind.
          copiedKind: readText(form, 'copiedKind') || undefined,
          isDebtOnly: corrected?.isDebtOnly ? 'true' : undefined,
        }}
      />
      {!corrected && <KindButtons {...parts} />}
      <WhatHappened {...parts} />
      <MemberRows form={form} members={choices.members} outputs={outputs} />
      <Objections {...parts} />
      <Papers {...parts} />
      <AgentsHelp {...parts} />
      <RareFields {...parts} />
      <Payers {...parts} />
      <MoneyChoice {...parts} />
      <NameList id="members" names={choices.members} />
      <NameList id="suppliers" names={choices.suppliers} />
      <output id="third-person" class="notice wait">
        {outputs['third-person']}
      </output>
      <Row>
        <Button look="primary">{t('common.sendForApproval')}</Button>
      </Row>
    </MutationForm>
  );
}

function KindButtons({ kind: chosen }: PartProps) {
  const { t } = useVisit();
  return (
    <div class="as pair" role="group" aria-label={t('recorded.form.kind')}>
      {kinds.map((kind) => (
        <button {...askButton} value={kind} id={`kind-${kind}`} aria-current={kind === chosen || undefined}>
          {t(`recorded.kinds.${kind}`)}
        </button>
      ))}
    </div>
  );
}

const NameList = ({ id, names }: { readonly id: string; readonly names: Names }) => (
  <datalist id={id}>
    {names.choices.map(({ name }) => (
      <option value={name} />
    ))}
  </datalist>
);
