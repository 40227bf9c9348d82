// The card in which a person maps the columns of an imported list to fields. A column's meaning is the field that it
// fills, such as "price". The person confirms the mapping once for all lists with the same headings.
// A constant is a value that the person types once for all rows, such as a tax rate, in place of choosing a column.
// `list.said` has the settings that the person has made so far. The constant for "tax" is its `answer.ALL:tax`.
import type { ComponentChildren } from 'preact';
import { partition } from 'es-toolkit';
import type { ListColumn } from '@jointly/tables';
import { Card, Notice } from '../../components';
import { joinWithDots } from '../../texts/join';
import { useVisit } from '../../visit';
import { ListField, remarkText } from './fields';
import type { LoadedList } from './load-list';
import { isAsked } from './said';
import { SourceFields } from './source';

type List = LoadedList<unknown>;

interface Props {
  readonly of: List;
}

/**
 * One drop-down list in which the person chooses the column for a meaning. If several columns can have the meaning, it
 * gets a slot for each of them, and an empty slot for a further one.
 */
interface Slot {
  readonly meaning: string;
  readonly index: number;
  readonly column: ListColumn | undefined;
}

const shorten = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;

/** Finds the open question that asks which column has this meaning. */
const findColumnQuestion = ({ questions }: List, meaning: string) =>
  questions.find(({ code }) => code === `COLUMN:${meaning}`);

function listSlots(list: List): Slot[] {
  const { meanings, several = [] } = list.kind;
  return meanings.flatMap((meaning) => {
    const mappedColumns = findColumnQuestion(list, meaning)
      ? []
      : list.columns.filter((column) => column.meaning === meaning);
    const hasEmptySlot = mappedColumns.length === 0 || several.includes(meaning);
    const columns = hasEmptySlot ? [...mappedColumns, undefined] : mappedColumns;
    return columns.map((column, index) => ({ meaning, index, column }));
  });
}

/** Whether the person has to choose a slot's column, since several fit or none was found. */
const isOpen = (list: List, { meaning }: Slot): boolean =>
  Boolean(findColumnQuestion(list, meaning)) ||
  list.faults.some(({ code, values }) => code === 'NO_COLUMN' && values['meaning'] === meaning);

/** Whether the person has to choose the sheet, or the row with the headings. */
const isSourceOpen = (list: List): boolean => isAsked(list, 'SHEET', 'HEADING_ROW');

/** The fields that stand among the open questions, and not in the card of the columns. */
export function listOpenColumnFields(list: List) {
  const openSlots = listSlots(list).filter((slot) => isOpen(list, slot));
  const fields = openSlots.map((slot) => <ColumnChoice of={list} slot={slot} />);
  return list.source && isSourceOpen(list) ? [<SourceFields {...list.source} />, ...fields] : fields;
}

/**
 * Whether a slot is shown at once, and not folded away. A slot is shown if it has a column. The
 * first slot of a meaning is also shown if the list still needs that meaning, or if it can have one value for all rows.
 */
function isInView(list: List, { meaning, index, column }: Slot): boolean {
  if (column) return true;
  if (index > 0) return false;
  // A list needs a column for one meaning of each group in `needs`.
  const { needs, constants = [] } = list.kind;
  const isMissing = (group: readonly string[]) =>
    !list.columns.some((listColumn) => group.includes(listColumn.meaning));
  if (constants.includes(meaning)) return true;
  return needs.some((group) => group.includes(meaning) && isMissing(group));
}

export function Mapping({ of: list }: Props) {
  const { t } = useVisit();
  const { columns, notes, isConfirmed, remembered } = list;
  const hasSeveralSheets = (list.source?.sheets.length ?? 0) > 1;
  if (columns.length === 0 && !hasSeveralSheets) return null;
  const unusedColumnsNote = notes.find(({ code }) => code === 'UNUSED_COLUMNS');
  const notice = unusedColumnsNote && <Notice tone="wait">{remarkText(t, unusedColumnsNote)}</Notice>;
  if (!isConfirmed)
    return (
      <Card id="columns" title={t('list.columns')} note={t('list.columnsHelp')}>
        <Fields of={list}>{notice}</Fields>
      </Card>
    );
  return (
    <Card title={t('list.columns')} note={remembered && t('list.remembered')}>
      <Summary of={list} />
      {listConstantsInView(list).map((meaning) => (
        <ConstantField of={list} meaning={meaning} />
      ))}
      {unusedColumnsNote && <p>{remarkText(t, unusedColumnsNote)}</p>}
      <details>
        <summary>{t('list.changeColumns')}</summary>
        <div class="stack">
          <Fields of={list} />
        </div>
      </details>
    </Card>
  );
}

/** Returns a function that translates a meaning into the name of its field. */
const useFieldName = ({ kind }: List) => {
  const { t } = useVisit();
  return (meaning: string): string => t.optional(`list.meanings.${kind.name}.${meaning}`) ?? meaning;
};

/** The meanings that have one value for all rows. */
function listUsedConstants(list: List): string[] {
  const hasTypedConstant = (meaning: string) => Boolean(list.said[`answer.ALL:${meaning}`]);
  const hasColumn = (meaning: string) => list.columns.some((column) => column.meaning === meaning);
  const possibleConstants = list.kind.constants ?? [];
  return possibleConstants.filter((meaning) => hasTypedConstant(meaning) && !hasColumn(meaning));
}

/** A mistyped constant makes rows wrong, so its field is then not folded away with the confirmed columns. */
const listConstantsInView = (list: List): string[] =>
  list.isConfirmed && list.rows.some(({ status }) => status === 'WRONG') ? listUsedConstants(list) : [];

/** The names of the fields that have one value for all rows, by their meanings. */
export function useConstantNames(list: List): Record<string, string> {
  const nameOf = useFieldName(list);
  return Object.fromEntries(listUsedConstants(list).map((meaning) => [meaning, nameOf(meaning)]));
}

function Summary({ of: list }: Props) {
  const { t } = useVisit();
  const nameOf = useFieldName(list);
  const sourceTexts = listSlots(list).map(({ meaning, index, column }) => {
    const field = nameOf(meaning);
    const constant = index === 0 && list.said[`answer.ALL:${meaning}`];
    if (column) return t('list.fromColumn', { field, column: column.heading || column.column });
    return constant && t('list.fromConstant', { field, constant });
  });
  const { sheet, sheets = [] } = list.source ?? {};
  return (
    <small>
      {joinWithDots(sheets.length > 1 && t('list.source.fromSheet', { sheet: sheet ?? '' }), ...sourceTexts)}
    </small>
  );
}

function Fields({ of: list, children }: Props & { readonly children?: ComponentChildren }) {
  const { t } = useVisit();
  const slots = listSlots(list).filter((slot) => !isOpen(list, slot));
  const [visibleSlots, foldedSlots] = partition(slots, (slot) => isInView(list, slot));
  const grid = (slotsInGrid: readonly Slot[]) => (
    <div class="mapping">
      {slotsInGrid.map((slot) => (
        <ColumnChoice of={list} slot={slot} />
      ))}
    </div>
  );
  return (
    <>
      {list.source && !isSourceOpen(list) && <SourceFields {...list.source} />}
      {grid(visibleSlots)}
      {children}
      {foldedSlots.length > 0 && (
        <details>
          <summary>{t('list.moreFields', { count: foldedSlots.length })}</summary>
          {grid(foldedSlots)}
        </details>
      )}
    </>
  );
}

/** Returns the value and the label of a column's option, such as "C" and "C: Price (4.50)". */
function toOption({ column, heading, examples: [example] }: ListColumn) {
  const words = [shorten(heading, 30), example && `(${shorten(example, 20)})`].filter(Boolean);
  return [column, `${column}: ${words.join(' ')}`] as const;
}

function ColumnChoice({ of: list, slot: { meaning, index, column } }: Props & { readonly slot: Slot }) {
  const { t } = useVisit();
  const name = useFieldName(list)(meaning);
  const question = findColumnQuestion(list, meaning);
  const takesConstant = list.kind.constants?.includes(meaning) && !listConstantsInView(list).includes(meaning);
  const showsConstantInput = takesConstant && !column && !question && index === 0;
  const examples = column && (joinWithDots(...column.examples.map((text) => shorten(text, 24))) || '–');
  return (
    <div class="stack tight">
      <ListField
        name={`field.${meaning}.${index}`}
        label={index === 0 ? name : t('list.furtherColumn', { field: name, number: index + 1 })}
        hint={question ? t.optional('list.questions.COLUMN', question.values) : examples}
        value={question ? '' : (column?.column ?? 'none')}
        blank={question && ''}
        options={{ none: t('list.leaveOut'), ...Object.fromEntries(list.columns.map(toOption)) }}
      />
      {showsConstantInput && <ConstantField of={list} meaning={meaning} />}
    </div>
  );
}

function ConstantField({ of: list, meaning }: Props & { readonly meaning: string }) {
  const { t } = useVisit();
  const field = useFieldName(list)(meaning);
  const constantCode = `ALL:${meaning}`;
  // If the list asks for the constant, its input is among the questions and not here.
  if (list.questions.some(({ code }) => code === constantCode)) return null;
  return (
    <ListField
      name={`answer.${constantCode}`}
      label={t('list.forAllRows', { field })}
      hint={t.optional(`list.forAllRows.${meaning}`)}
      value={list.said[`answer.${constantCode}`]}
    />
  );
}
