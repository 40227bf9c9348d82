// The fields and buttons of the preview of an imported list. See said.ts for how they reach the server.
import type { ComponentChildren } from 'preact';
import { uniq } from 'es-toolkit';
import type { Translate } from '@jointly/languages';
import type { Remark } from '@jointly/tables';
import { Button, Checkbox, Field, Hidden, type FieldProps } from '../../components';
import { useVisit, VisitContext } from '../../visit';
import { withoutSubject } from './answers';
import type { Said } from './said';

/**
 * A field whose change needs a new preview. It always shows the value with which the list was read. Other fields show
 * the typed text again after a refusal, so the refusal is hidden from this one. The hidden field `was.<name>` sends the
 * shown value too, so that the server can tell whether the person changed it.
 */
export function ListField({ value = '', isTick, ...field }: FieldProps & { readonly isTick?: boolean }) {
  return (
    <VisitContext.Provider value={{ ...useVisit(), refused: undefined }}>
      <Hidden values={{ [`was.${field.name}`]: value }} />
      {isTick ? (
        <Checkbox name={field.name} checked={value !== ''}>
          {field.label}
        </Checkbox>
      ) : (
        <Field {...field} value={value} />
      )}
    </VisitContext.Provider>
  );
}

interface ButtonProps {
  /** The settings that the button adds, such as `{ 'out.6': 'true' }` to leave out row 6. */
  readonly says?: Said;
  readonly isPrimary?: boolean;
  readonly children: ComponentChildren;
}

/** Shows the preview again, and imports nothing. */
export function UpdateButton({ says = {}, isPrimary, children }: ButtonProps) {
  return (
    <Button name="ask" value={JSON.stringify(says)} look={isPrimary ? 'primary' : 'quiet'} formNoValidate>
      {children}
    </Button>
  );
}

/**
 * Translates a remark about a list or a row. It prefers a text for the remark's `subject` to the text for its code.
 * If a row waits for an answer, its remark has the question's code. Such a remark gets the general text OPEN_QUESTION.
 */
export const remarkText = (t: Translate, { code, values }: Remark): string =>
  t.optional(`list.remarks.${code}.${values['subject']}`, values) ??
  t.optional(`list.remarks.${withoutSubject(code)}`, values) ??
  t('list.remarks.OPEN_QUESTION');

/** Translates the remarks of a row. If two cells have the same remark, it is shown once. */
export const remarkTexts = (t: Translate, remarks: readonly Remark[]): string[] =>
  uniq(remarks.map((remark) => remarkText(t, remark)));
