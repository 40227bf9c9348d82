// What all forms that correct an entry share: the amount, the day, the paper, and the list of what will change.
import { Button, Facts, Hidden, Input, LinkButton, MutationForm, Notice, PaperLink, Row } from '../../../components';
import type { MutationFormProps } from '../../../components/form';
import { readText } from '../../../forms/form-text';
import { isZero, less, plus } from '../../../parts/money/amounts';
import type { Money } from '../../../texts/formatter';
import { useMemberVisit, VisitContext } from '../../../visit';
import { writePaper } from './checks';

/**
 * A function that lists the figures that an entry's amount raises (1) or lowers (-1). It reads the entry's fields with
 * `readField`. For rent that was paid in cash, it returns [['Rent', 1], ['Cash', -1]].
 */
type Affects = (readField: (name: string) => string) => readonly (readonly [label: string, sign: number])[];

/** The entry as it was recorded, before the correction. */
interface Recorded {
  /** What the names of the entry's fields begin with. */
  readonly prefix?: string;
  readonly amount: Money;
  /** The name of the field of the day, and the recorded moment. */
  readonly day?: { readonly field: string; readonly moment: string } | undefined;
  /** The recorded values of the other fields that `affects` reads. */
  readonly choices?: Readonly<Record<string, string>>;
  readonly affects: Affects;
  /** Whether the amount can be below zero. */
  readonly isSigned?: boolean;
}

interface CorrectionProps extends Recorded, Pick<MutationFormProps, 'mutation' | 'values' | 'children'> {
  /** The address to which the form leads after it is saved or cancelled. */
  readonly then: string;
  /** The entry's attachment. It is null if the entry has none, and absent if this kind of entry can't have one. */
  readonly paper?: { readonly uri: string | null; readonly sha256: string; readonly path: string | null } | null;
}

const previewButtonId = 'preview';

/** Attributes for a field. If the browser runs scripts, a change of that field presses the preview button. */
export const previewed = { 'data-now': previewButtonId };

export function CorrectionForm({ mutation, values, then, paper, children, ...recorded }: CorrectionProps) {
  const visit = useMemberVisit();
  const { t, form } = visit;
  const { prefix = '', amount, isSigned, day } = recorded;
  // The button `ask` saves nothing, and only shows the page again as a preview. Fields keep what was typed only if the
  // visit has a `refused` form, so a preview counts as a refusal without reasons.
  const returnedForm = form?.has('ask') ? { form, reasons: [] } : visit.refused;
  const buttons = (
    <Row>
      <Button look="primary">{t('money.correct.submit')}</Button>
      <button id={previewButtonId} name="ask" value="changes" formNoValidate>
        {t('money.correct.preview')}
      </button>
      <LinkButton href={then} look="quiet">
        {t('common.cancel')}
      </LinkButton>
    </Row>
  );
  return (
    <VisitContext.Provider value={{ ...visit, refused: returnedForm }}>
      <MutationForm
        class="form"
        mutation={mutation}
        then={then}
        buttons={buttons}
        values={values ?? {}}
        done={t('money.correct.done')}
      >
        <Input
          name={`${prefix}amount`}
          currency={amount.currency}
          isSigned={isSigned}
          value={amount}
          expected={null}
          size={14}
          required
          {...previewed}
        />
        {day && (
          <Input name={day.field} day="start" label={t('common.date')} value={day.moment} required {...previewed} />
        )}
        {children}
        {paper?.path && <PaperLink href={paper.path}>{t('common.viewPaper')}</PaperLink>}
        {paper !== undefined && (
          <Input
            name={`${prefix}evidence`}
            label={t('money.evidence.receipt')}
            hint={paper && t('money.correct.keepsPaper')}
          />
        )}
        <Hidden values={{ recordedDay: day && `${day.field} ${day.moment}`, recordedPaper: writePaper(paper) }} />
        {returnedForm && <WhatChanges form={returnedForm.form} {...recorded} />}
      </MutationForm>
    </VisitContext.Provider>
  );
}

/**
 * Calculates how the correction changes each figure, as pairs of a label and a difference. If rent in cash is corrected
 * from 100 to 120, it returns [['Rent', '20'], ['Cash', '-20']].
 */
function listDifferences({ amount, choices = {}, affects }: Recorded, typedAmount: string, form: FormData) {
  const differences = new Map<string, string>();
  const add = (label: string, sign: number, figure: string) => {
    const difference = differences.get(label) ?? '0';
    differences.set(label, sign > 0 ? plus(difference, figure) : less(difference, figure));
  };
  const recordedEffects = affects((name) => choices[name] ?? '');
  const typedEffects = affects((name) => readText(form, name));
  // The correction takes the recorded entry back, and books the typed one.
  for (const [label, sign] of recordedEffects) add(label, -sign, amount.amount);
  for (const [label, sign] of typedEffects) add(label, sign, typedAmount);
  return [...differences].filter(([, difference]) => !isZero({ amount: difference }));
}

function WhatChanges({ form, ...recorded }: Recorded & { readonly form: FormData }) {
  const { t, format } = useMemberVisit();
  const { prefix = '', amount, day } = recorded;
  const isSigned = form.has(`${prefix}amount.isSigned`);
  const typedAmount = format.read(readText(form, `${prefix}amount.amount`), { ...amount, isSigned });
  if (typeof typedAmount !== 'string' || !typedAmount) return null;
  const lines = listDifferences(recorded, typedAmount, form).map(([label, difference]): [string, string] => {
    const unsignedAmount = format.money({ ...amount, amount: difference.replace('-', '') });
    return [
      label,
      t(difference.startsWith('-') ? 'money.correct.less' : 'money.correct.more', { amount: unsignedAmount }),
    ];
  });
  if (day) {
    const typedDay = format.moment(readText(form, `${day.field}.start`), 'start');
    const isReadable = typeof typedDay === 'string' && typedDay !== '';
    if (isReadable && format.field(typedDay) !== format.field(day.moment)) {
      const days = { day: format.day(typedDay), before: format.day(day.moment) };
      lines.push([t('common.date'), t('money.correct.otherDay', days)]);
    }
  }
  if (lines.length === 0) return <Notice>{t('money.correct.noFigureChanges')}</Notice>;
  return (
    <section aria-live="polite">
      <b>{t('money.correct.changes')}</b>
      <Facts of={lines} />
    </section>
  );
}
