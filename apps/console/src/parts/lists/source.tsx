import type { Source } from '@jointly/tables';
import { useVisit } from '../../visit';
import { ListField } from './fields';

/**
 * The fields in which a person chooses the sheet and the heading row of an imported list. Until they choose, the fields
 * show the sheet and the row that were detected.
 */
export function SourceFields({ chosen, sheet, sheets, headingRow, rows }: Source) {
  const { t } = useVisit();
  const foundRowText =
    headingRow > 0 ? t('list.source.foundRow', { row: `${headingRow}` }) : t('list.source.foundNoRow');
  const rowOptions = rows.map(({ row, text }) => [row, `${row}: ${text}`] as const);
  return (
    <>
      {sheets.length > 1 && (
        <ListField
          name="answer.SHEET"
          label={t('list.source.sheet')}
          value={chosen.sheet}
          blank={chosen.sheet ? t('list.source.find') : t('list.source.foundSheet', { sheet })}
          options={Object.fromEntries(sheets.map(({ key, name }) => [key, name]))}
        />
      )}
      <ListField
        name="answer.HEADING_ROW"
        label={t('list.source.row')}
        value={chosen.row}
        blank={chosen.row ? t('list.source.find') : foundRowText}
        options={{ 0: t('list.source.noRow'), ...Object.fromEntries(rowOptions) }}
      />
    </>
  );
}
