// The card that shows how an imported list is read: the file as a grid, its groups of rows, and the answers so far. The
// person confirms this once for all lists with the same headings. For later lists, the card is folded into one line.
import { difference } from 'es-toolkit';
import { Card, FinishedStage, Notice, type TableColumns } from '../../components';
import { joinWithDots } from '../../texts/join';
import { useVisit } from '../../visit';
import { ConstantField, listConstants, useConstantNames } from './constants';
import { remarkText, shorten, useFieldName } from './fields';
import { fitsColumns, Grid } from './grid';
import { GroupFields } from './groups';
import type { LoadedList, TakenRow } from './load-list';
import { isSourceOpen, listOpenMeanings, listStandIns } from './open-columns';
import { listQuestionFields } from './questions';
import { listLastQuestions, readField } from './said';
import { SourceFields } from './source';

type List = LoadedList<unknown>;

const longestNote = 400;

interface Props<Value> {
  readonly of: LoadedList<Value>;
  readonly resultColumns: TableColumns<TakenRow<Value>>;
  readonly isFolded: boolean;
}

export function Reading<Value>({ of: list, resultColumns, isFolded }: Props<Value>) {
  const { t } = useVisit();
  const isOpen = useNeedsLook(list);
  if (list.columns.length + list.rows.length + list.questions.length === 0 && !hasSeveralSheets(list)) return null;
  const standIns = listOpenMeanings(list).flatMap((meaning) => listStandIns(list, meaning));
  const constants = difference(listConstants(list), standIns);
  const content = (
    <>
      <Grid of={list} resultColumns={resultColumns} />
      <UnusedColumns of={list} />
      <GroupFields of={list} />
      {listQuestionFields(list).answered}
      <div class="mapping">
        {constants.map((meaning) => (
          <ConstantField of={list} meaning={meaning} />
        ))}
        {list.source && !isSourceOpen(list) && <SourceFields {...list.source} />}
      </div>
    </>
  );
  if (!isFolded)
    return (
      <Card id="columns" title={t('list.reading')} note={t('list.readingHelp')}>
        {content}
      </Card>
    );
  return (
    <FinishedStage id="columns" title={t('list.reading')} outcome={<Summary of={list} />} isOpen={isOpen}>
      {content}
    </FinishedStage>
  );
}

/**
 * Whether the folded card opens by itself. It does if a row is wrong and a value that was typed for all rows may be the
 * cause, if the import has just proposed an answer to a new question, or if the person is paging through the grid.
 */
function useNeedsLook(list: List): boolean {
  const { form = new FormData() } = useVisit();
  const hasTypedValues = Object.keys(useConstantNames(list)).length > 0;
  const mayBeMistyped = hasTypedValues && list.rows.some(({ status }) => status === 'WRONG');
  const shownCodes = listLastQuestions(form).map(({ code }) => code);
  const hasNewProposal =
    form.has('questions') && list.questions.some(({ code, answer }) => answer && !shownCodes.includes(code));
  return mayBeMistyped || hasNewProposal || 'page.GRID' in readField(form, 'ask');
}

const hasSeveralSheets = ({ source }: List): boolean => (source?.sheets.length ?? 0) > 1;

/** The grid shows the unused columns of its own table. This names them if the list has other tables too. */
function UnusedColumns({ of: { notes, rows, columns } }: { readonly of: List }) {
  const { t } = useVisit();
  const note = notes.find(({ code }) => code === 'UNUSED_COLUMNS');
  if (!note || rows.every((row) => fitsColumns(row, columns))) return null;
  const values = { ...note.values, text: shorten(`${note.values['text']}`, longestNote) };
  return <Notice tone="wait">{remarkText(t, { ...note, values })}</Notice>;
}

function Summary({ of: list }: { readonly of: List }) {
  const { t } = useVisit();
  const { said, source, remembered } = list;
  const nameOf = useFieldName(list);
  const constants = (list.kind.constants ?? []).map((meaning) => {
    const constant = said[`answer.ALL:${meaning}`];
    return constant && t('list.fromConstant', { field: nameOf(meaning), constant });
  });
  const sheet = hasSeveralSheets(list) && t('list.source.fromSheet', { sheet: source?.sheet ?? '' });
  return joinWithDots(remembered && t('list.remembered'), sheet, ...constants, t('list.seeAndChange'));
}
