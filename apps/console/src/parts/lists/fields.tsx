// The fields and buttons of the preview of an imported list. See said.ts for how they reach the server.
import type { ComponentChildren } from 'preact';
import { compact, uniq } from 'es-toolkit';
import type { Translate } from '@jointly/languages';
import { rowText, textIn, type ListColumn, type ListRow, type Question, type Remark } from '@jointly/tables';
import { Button, Checkbox, Field, Hidden, type FieldProps } from '../../components';
import { useVisit, VisitContext } from '../../visit';
import { withoutSubject } from './answers';
import type { LoadedList } from './load-list';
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

export const shorten = (text: string, most: number): string => (text.length > most ? `${text.slice(0, most)}…` : text);

const mostDescribedCells = 30;

/** Writes the filled cells of a row, each like "Price: 4.50". */
export function withHeadings({ cells, headings = [] }: ListRow<unknown>): string {
  const texts = cells.map((cell, index) => {
    const text = shorten(textIn(cell), 120);
    return text && compact([textIn(headings[index]).slice(0, 60), text]).join(': ');
  });
  return rowText(compact(texts).slice(0, mostDescribedCells));
}

/** Names a column with its first texts, as in "C: Price (4.50)". */
export function describeColumn({ column, heading, examples }: ListColumn, exampleCount = 1): string {
  const texts = examples.slice(0, exampleCount).map((example) => shorten(example, 20));
  return `${column}: ${compact([shorten(heading, 30), texts.length > 0 && `(${texts.join(', ')})`]).join(' ')}`;
}

/** Returns a function that translates a column's meaning into the name of its field. */
export function useFieldName({ kind }: Pick<LoadedList<unknown>, 'kind'>) {
  const { t } = useVisit();
  return (meaning: string): string => t.optional(`list.meanings.${kind.name}.${meaning}`) ?? meaning;
}

/** Returns the labels of a question's options. */
export function useOptionLabels(
  { kind }: Pick<LoadedList<unknown>, 'kind'>,
  { code, options, values }: Omit<Question, 'answer'>,
) {
  const { t } = useVisit();
  const [question, subject] = code.split(':');
  const findLabel = (option: string) =>
    t.optional(`list.answers.${question}.${subject}.${option}`, values) ??
    t.optional(`list.answers.${question}.${option}`, values) ??
    t.optional(`list.meanings.${kind.name}.${option}`) ??
    `${values[`label.${option}`] ?? option}`;
  return Object.fromEntries(options.map((option) => [option, findLabel(option)]));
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
