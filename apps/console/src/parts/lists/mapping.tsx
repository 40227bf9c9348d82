// Says which column each field is taken from. The person confirms this once for a layout. See said.ts.
import type { ComponentChildren } from 'preact';
import { partition } from 'es-toolkit';
import type { ListColumn } from '@jointly/tables';
import { Card, Notice, Row } from '../../components';
import { joinWithDots } from '../../texts/join';
import { useVisit } from '../../visit';
import { ListField, remarkText, UpdateButton } from './fields';
import type { LoadedList } from './load-list';
import { confirmation } from './said';
import { SourceFields } from './source';

interface Props {
  readonly of: LoadedList<unknown>;
}

/** One choice of a column. A meaning that several columns can have gets one for each, and one more. */
interface Slot {
  readonly meaning: string;
  readonly index: number;
  readonly column: ListColumn | undefined;
}

const shorten = (text: string, most: number): string => (text.length > most ? `${text.slice(0, most)}…` : text);

const questionAbout = ({ questions }: Props['of'], meaning: string) =>
  questions.find(({ code }) => code === `COLUMN:${meaning}`);

function slotsOf(list: Props['of']): Slot[] {
  const { meanings, several = [] } = list.kind;
  return meanings.flatMap((meaning) => {
    const used = questionAbout(list, meaning) ? [] : list.columns.filter((column) => column.meaning === meaning);
    const columns = used.length === 0 || several.includes(meaning) ? [...used, undefined] : used;
    return columns.map((column, index) => ({ meaning, index, column }));
  });
}

/** The fields that are filled, needed or asked about, or that can have one value for all rows. */
function isInView(list: Props['of'], { meaning, index, column }: Slot): boolean {
  const { needs, constants = [] } = list.kind;
  const isMissing = (group: readonly string[]) => !list.columns.some((one) => group.includes(one.meaning));
  const isWanted = constants.includes(meaning) || needs.some((group) => group.includes(meaning) && isMissing(group));
  return Boolean(column ?? questionAbout(list, meaning)) || (index === 0 && isWanted);
}

export function Mapping({ of: list }: Props) {
  const { t } = useVisit();
  const { columns, notes, isConfirmed, remembered } = list;
  if (columns.length === 0 && (list.source?.sheets.length ?? 0) < 2) return null;
  const unused = notes.find(({ code }) => code === 'UNUSED_COLUMNS');
  const notice = unused && <Notice tone="wait">{remarkText(t, unused)}</Notice>;
  if (!isConfirmed)
    return (
      <Card title={t('list.columns')} note={t('list.columnsHelp')}>
        <Fields of={list}>{notice}</Fields>
      </Card>
    );
  return (
    <Card title={t('list.columns')} note={remembered && t('list.remembered')}>
      <Summary of={list} />
      {unused && <p>{remarkText(t, unused)}</p>}
      <details>
        <summary>{t('list.changeColumns')}</summary>
        <div class="stack">
          <Fields of={list} />
        </div>
      </details>
    </Card>
  );
}

const useFieldName = ({ kind }: Props['of']) => {
  const { t } = useVisit();
  return (meaning: string): string => t.optional(`list.meanings.${kind.name}.${meaning}`) ?? meaning;
};

/** The names of the fields that have one value for all rows, by their meanings. */
export function useConstantNames(list: Props['of']): Record<string, string> {
  const nameOf = useFieldName(list);
  const isConstant = (meaning: string) =>
    list.said[`answer.ALL:${meaning}`] && !list.columns.some((column) => column.meaning === meaning);
  return Object.fromEntries(
    (list.kind.constants ?? []).filter(isConstant).map((meaning) => [meaning, nameOf(meaning)]),
  );
}

function Summary({ of: list }: Props) {
  const { t } = useVisit();
  const nameOf = useFieldName(list);
  const parts = slotsOf(list).map(({ meaning, index, column }) => {
    const field = nameOf(meaning);
    const constant = index === 0 && list.said[`answer.ALL:${meaning}`];
    if (column) return t('list.fromColumn', { field, column: column.heading || column.column });
    return constant && t('list.fromConstant', { field, constant });
  });
  const { sheet, sheets = [] } = list.source ?? {};
  return (
    <small>{joinWithDots(sheets.length > 1 && t('list.source.fromSheet', { sheet: sheet ?? '' }), ...parts)}</small>
  );
}

function Fields({ of: list, children }: Props & { readonly children?: ComponentChildren }) {
  const { t } = useVisit();
  const [inView, rare] = partition(slotsOf(list), (slot) => isInView(list, slot));
  const grid = (slots: readonly Slot[]) => (
    <div class="mapping">
      {slots.map((slot) => (
        <ColumnChoice of={list} slot={slot} />
      ))}
    </div>
  );
  return (
    <>
      {list.source && <SourceFields {...list.source} />}
      {grid(inView)}
      {children}
      {rare.length > 0 && (
        <details>
          <summary>{t('list.moreFields', { count: rare.length })}</summary>
          {grid(rare)}
        </details>
      )}
      <Row>
        <UpdateButton />
        <UpdateButton says={confirmation} isPrimary={!list.isConfirmed}>
          {t('list.confirm')}
        </UpdateButton>
      </Row>
    </>
  );
}

const optionFor = ({ column, heading, examples: [example] }: ListColumn) =>
  [
    column,
    `${column}: ${[shorten(heading, 30), example && `(${shorten(example, 20)})`].filter(Boolean).join(' ')}`,
  ] as const;

function ColumnChoice({ of: list, slot: { meaning, index, column } }: Props & { readonly slot: Slot }) {
  const { t } = useVisit();
  const name = useFieldName(list)(meaning);
  const question = questionAbout(list, meaning);
  const constant = `ALL:${meaning}`;
  // A constant that the kind asks for stands among the questions.
  const takesConstant = list.kind.constants?.includes(meaning) && !list.questions.some(({ code }) => code === constant);
  const examples = column && (joinWithDots(...column.examples.map((text) => shorten(text, 24))) || '–');
  return (
    <div class="stack tight">
      <ListField
        name={`field.${meaning}.${index}`}
        label={index === 0 ? name : t('list.furtherColumn', { field: name, number: index + 1 })}
        hint={question ? <b class="error">{t.optional('list.questions.COLUMN', question.values)}</b> : examples}
        value={question ? '' : (column?.column ?? 'none')}
        blank={question && ''}
        options={{ none: t('list.leaveOut'), ...Object.fromEntries(list.columns.map(optionFor)) }}
      />
      {takesConstant && !column && !question && index === 0 && (
        <ListField
          name={`answer.${constant}`}
          label={t('list.forAllRows', { field: name })}
          value={list.said[`answer.${constant}`]}
        />
      )}
    </div>
  );
}
