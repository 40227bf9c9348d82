// Forms that send a mutation.
// `IfSendable` replaces a form with a notice if the viewer may not send its mutation.
import { randomUUID } from 'node:crypto';
import { isUndefined, omitBy } from 'es-toolkit';
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import type { Mutation } from '../api/mutations';
import { leavesOutcomeOpen } from '../api/unavailable';
import type { FirstValue } from '../forms/first-values';
import { readText } from '../forms/form-text';
import { carriesFirstValues, type Unguarded } from '../forms/guard';
import { VisitContext, useVisit, type Visit } from '../visit';
import { Button, LinkButton } from './button';
import { Checkbox } from './choices';
import { readCurrencyChange } from './currency-change';
import { draftFor, draftId } from './draft';
import { MutationContext } from './fields';
import { FirstValuesContext, FirstValuesField, Unmerged } from './first-values';
import { isRefused, isSameForm, useAsCandidate } from './form-identity';
import { Hidden } from './hidden';
import { Row } from './layout';
import { FormNotes, IfSendable, ThirdPersonNotes, useOutlook } from './outlook';
import { usePageState } from './page-state';

export interface MutationFormProps {
  /** The mutation that it sends. */
  readonly mutation: Mutation;
  /** Values that the person does not fill in, by their paths in the mutation's input. */
  readonly values?: Readonly<Record<string, string | number | undefined>>;
  /** The page to show afterwards; absent for the same page. `{id}` in it stands for what the form creates. */
  readonly then?: string | undefined;
  /**
   * What the next page says: what happened, and what comes next. Without it, it says the text `done.<mutation>`, or else
   * "Saved." If a second person has to approve, it says so too.
   */
  readonly done?: string | undefined;
  /**
   * Some forms that replace a record disappear from their page once they are saved, as the form of a due step does.
   * This is the page on which the form can be found after that.
   */
  readonly correctionPage?: string | undefined;
  /** Why this form needs no guard against concurrent edits, although other forms of its mutation do. */
  readonly unguarded?: Unguarded;
  /** The rules of the `ThirdPersonNotes` that stand among its fields. */
  readonly notesAtFields?: readonly string[];
  readonly id?: string;
  /** `form` puts the fields below each other, and `inline` side by side. */
  readonly class?: string;
  readonly children?: ComponentChildren;
  /** The buttons come last, after any tick boxes with which the person has to confirm something. */
  readonly buttons?: ComponentChildren;
}

/**
 * A form that sends one mutation, which is in the field `do`. The fields of the mutation's input are named by their
 * paths, so that refusals can be shown beside them.
 */
export const MutationForm = (form: MutationFormProps) => (
  <IfSendable mutation={form.mutation} values={form.values}>
    <SendableForm {...form} />
  </IfSendable>
);

function SendableForm({
  mutation,
  values = {},
  then,
  done,
  correctionPage,
  unguarded,
  notesAtFields,
  children,
  buttons,
  ...props
}: MutationFormProps) {
  const visit = useVisit();
  // A button named `ask` also shows the form again as it was typed.
  const askedForm = visit.form?.has('ask') && isSameForm(visit.form, { mutation, values }) ? visit.form : undefined;
  // A refusal or draft may also fit a menu's form. That form is not opened if this one fits at least as well.
  useAsCandidate({ mutation, values });
  usePageState().forms.push({ mutation, values });
  // Fields show what was typed if the visit has a refused form. Only the fields of that one form must do so. So each
  // form gives its fields a copy of the visit, which has `refused` only if this form was refused.
  const refused = isRefused(visit, { mutation, values }) ? visit.refused : readCurrencyChange(askedForm);
  const visitOfThisForm = { ...visit, refused, draft: draftFor(visit, { mutation, values }) };
  // In a guarded form, each field adds the value with which it begins to this list. The list is sent
  // with the form, so that the server can merge the person's changes with those that others made meanwhile.
  const guard = unguarded ? { unguarded } : visit.forms?.get(mutation);
  const firstValues: FirstValue[] | undefined = guard && carriesFirstValues(guard, values) ? [] : undefined;
  // A draft is an earlier entry that fills this form. Links jump to such a form by its id.
  const idIfDrafted = visitOfThisForm.draft ? draftId : undefined;
  const { notes = [] } = useOutlook({ mutation, values }) ?? {};
  const beforeButtons = (
    <>
      <ThirdPersonNotes except={notesAtFields} />
      <Answers />
    </>
  );
  return (
    <form method="post" encType="multipart/form-data" id={idIfDrafted} {...props}>
      <VisitContext.Provider value={{ ...visitOfThisForm, wrongValues: undefined }}>
        <FirstValuesContext.Provider value={firstValues}>
          <Hidden values={{ do: mutation, ...values }} isFixed />
          <Unmerged>
            <Hidden
              values={{
                idempotencyKey: chooseIdempotencyKey(visitOfThisForm),
                then,
                'notice.done': done,
                correctionPage,
              }}
            />
          </Unmerged>
          <FormNotes.Provider value={notes}>
            {!buttons && beforeButtons}
            <MutationContext.Provider value={mutation}>{children}</MutationContext.Provider>
            {buttons && beforeButtons}
          </FormNotes.Provider>
          {buttons}
        </FirstValuesContext.Provider>
        {firstValues && <FirstValuesField values={firstValues} sentForm={refused?.form ?? askedForm} />}
      </VisitContext.Provider>
    </form>
  );
}

/**
 * Shows a tick box for each question that the server asked before saving, such as whether an unusual figure is right
 * (see forms/questions.ts). Each field `asked` of the refused form has the code of a question, followed by the answers
 * that ticking the box agrees to. The boxes stay ticked if the form is refused for another reason.
 */
function Answers() {
  const { refused, t } = useVisit();
  return refused?.form.getAll('asked').map((value) => {
    const [code, ...answers] = (value as string).split(' ');
    return (
      <Unmerged>
        <Checkbox name="agreed" value={value as string}>
          {t.optional(`frame.confirm.${code}`, { count: answers.length })}
        </Checkbox>
      </Unmerged>
    );
  });
}

/**
 * Returns a new idempotency key. A form that may have been saved in spite of a fault keeps its earlier key, so that
 * sending it again saves nothing twice.
 */
function chooseIdempotencyKey({ refused }: Visit): string {
  const mayBeSaved = refused?.reasons.some(({ code }) => leavesOutcomeOpen(code));
  const earlierKey = refused && mayBeSaved ? readText(refused.form, 'idempotencyKey') : '';
  return earlierKey || randomUUID();
}

export interface FormProps extends MutationFormProps {
  /** The text of the button, which names the action. */
  readonly submit: string;
  readonly look?: 'primary' | 'danger' | 'plain';
  /** The page for "Cancel". */
  readonly cancel?: string;
}

/** Lets a wrapper put a search above the forms that need it, also where a menu opens them. Forms can't be nested. */
export const AboveForm = createContext<(mutation: Mutation) => ComponentChildren>(() => null);

/** The usual form: its fields below each other, and its button. Without fields it is only a button. */
export const Form = ({ submit, look = 'primary', cancel, ...form }: FormProps) => (
  <IfSendable mutation={form.mutation} values={form.values}>
    {useContext(AboveForm)(form.mutation)}
    <SendableForm
      class="form"
      {...form}
      buttons={
        <Row>
          <Button look={look}>{submit}</Button>
          {cancel && (
            <LinkButton href={cancel} look="quiet">
              {useVisit().t('common.cancel')}
            </LinkButton>
          )}
        </Row>
      }
    />
  </IfSendable>
);

interface FollowUpProps extends Pick<MutationFormProps, 'values' | 'done' | 'children'> {
  /** Without it, the button only leads to another page than the form's own button. */
  readonly mutation?: Mutation;
  readonly then: string;
}

/**
 * A second button, which saves its form and then also sends `mutation` as the next step. `{id}` in a value stands for
 * the id of what the form creates. The next step is left out if the form needs approval. If the step is refused, the
 * page that follows the form says why.
 */
export const FollowUpButton = (step: FollowUpProps) => (
  <button name="followUp" value={writeFollowUp(step)}>
    {step.children}
  </button>
);

function useWasUnticked(): boolean {
  const { form } = useVisit();
  return form?.has('offersFollowUp') === true && !form.has('followUp');
}

/** A follow-up as a tick box, for a form with one button. It is ticked until the person unticks it. */
export function FollowUpTick(step: FollowUpProps) {
  const wasUnticked = useWasUnticked();
  return (
    <>
      <Hidden values={{ offersFollowUp: 'true' }} />
      <Checkbox name="followUp" value={writeFollowUp(step)} checked={!wasUnticked}>
        {step.children}
      </Checkbox>
    </>
  );
}

/** The text of the button beside a `FollowUpTick`. The style sheet makes it follow the tick, also without script. */
export function FollowUpText({ ticked, unticked }: { readonly ticked: string; readonly unticked: string }) {
  const wasUnticked = useWasUnticked();
  return (
    <>
      <span class="if-ticked" hidden={wasUnticked}>
        {ticked}
      </span>
      <span class="if-unticked" hidden={!wasUnticked}>
        {unticked}
      </span>
    </>
  );
}

const writeFollowUp = ({ mutation, values, then, done }: FollowUpProps): string =>
  JSON.stringify(omitBy({ do: mutation, then, 'notice.done': done, ...values }, isUndefined));
