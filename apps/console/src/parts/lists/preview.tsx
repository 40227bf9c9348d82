// The parts that the previews of member lists, bank statements and price lists share.
import type { ComponentChildren } from 'preact';
import { uniq } from 'es-toolkit';
import type { Hidden as HiddenRows } from '@jointly/tables';
import { indexBy } from '@jointly/kernel';
import { Card, Field, FieldGroup, Hidden, Notice, Table } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { useVisit } from '../../visit';
import type { Understood } from './choices';

/** A form that shows the page again, and records nothing. */
export const PreviewForm = ({
  values,
  children,
}: Parameters<typeof Hidden>[0] & { readonly children: ComponentChildren }) => (
  <form method="post" encType="multipart/form-data" class="stack">
    {values && <Hidden values={values} />}
    {children}
  </form>
);

export const UpdateButton = () => <button>{useVisit().t('list.update')}</button>;

interface ColumnsProps {
  readonly of: Understood;
  /** What a column can be taken for, with the texts. */
  readonly meanings: Readonly<Record<string, string>>;
}

/** Each column with its first values, and a choice of what it contains. It belongs into a `PreviewForm`. */
export function ListColumns({ of: { columns, isRemembered }, meanings }: ColumnsProps) {
  const { t } = useVisit();
  const options = { ...meanings, none: t('list.leaveOut') };
  const nameOf = ({ column, heading }: (typeof columns)[number]) => `${column}${heading && `: ${heading}`}`;
  return (
    <Card
      title={t('list.columns')}
      note={t(isRemembered ? 'list.remembered' : 'list.columnsHelp')}
      footer={<UpdateButton />}
      isFlush
    >
      <Table
        isBare
        name={t('list.columns')}
        rows={columns}
        pageSize={Infinity}
        columns={{
          column: { label: t('list.column'), value: nameOf, note: ({ examples }) => examples.join(' · ') },
          meaning: {
            label: t('list.meaning'),
            place: 'full',
            cell: (one) => (
              <Field
                name={`column.${one.column}`}
                label={t('list.meaningOf', { column: nameOf(one) })}
                value={one.meaning}
                options={options}
                isLabelHidden
              />
            ),
          },
        }}
      />
    </Card>
  );
}

export interface WrongCell {
  /** Its name in a spreadsheet, such as "C6". */
  readonly cell: string;
  readonly holds: string;
  readonly problem: string;
}

/** More cells than this show that a column is wrong. */
const mostCells = 100;

/** A field for each cell that can't be used or was corrected, and for any other. It belongs into a `PreviewForm`. */
export function ListCells({
  of: { choices },
  wrong = [],
}: {
  readonly of: Understood;
  readonly wrong?: readonly WrongCell[];
}) {
  const { t } = useVisit();
  const corrected = new Map(choices.cells.map(({ cell, text }) => [cell, text]));
  const problems = indexBy(wrong.slice(0, mostCells), 'cell');
  const title = wrong.length > 0 ? t('list.problemCount', { count: wrong.length }) : t('list.cells');
  return (
    <Card title={title} note={t('list.cellsHelp')} footer={<UpdateButton />}>
      {uniq([...problems.keys(), ...corrected.keys()]).map((cell) => {
        const { holds, problem = t('list.corrected') } = problems.get(cell) ?? {};
        // A field of one line drops line breaks, and would then count as corrected.
        const value = (corrected.get(cell) ?? holds ?? '').replace(/\s+/g, ' ');
        return (
          <div>
            {!corrected.has(cell) && <Hidden values={{ [`was.${cell}`]: value }} />}
            <Field name={`cell.${cell}`} label={t('list.cell', { cell })} hint={problem} value={value} size={32} />
          </div>
        );
      })}
      <details>
        <summary>{t('list.otherCell')}</summary>
        <FieldGroup label={t('list.otherCell')}>
          <Field name="other.cell" label={t('list.cellName')} size={6} pattern=" *[A-Za-z]{1,2}[1-9][0-9]{0,4} *" />
          <Field name="other.text" label={t('list.cellText')} size={24} />
        </FieldGroup>
      </details>
    </Card>
  );
}

/** Says what of a workbook was not read. */
export function NotRead({
  hidden = [],
  otherSheets = [],
}: {
  readonly hidden?: HiddenRows | undefined;
  readonly otherSheets?: readonly string[] | undefined;
}) {
  const { t } = useVisit();
  const sentences = [
    ...hidden.map(({ sheet, rows }) =>
      rows.length === 0
        ? t('list.hiddenSheet', { sheet })
        : t('list.hiddenRows', {
            sheet,
            count: rows.length,
            rows: joinWithCommas(...rows.slice(0, 20).map(String), rows.length > 20 ? '…' : ''),
          }),
    ),
    ...otherSheets.map((sheet) => t('list.otherSheet', { sheet })),
  ];
  return sentences.length > 0 ? <Notice tone="wait">{sentences.slice(0, 20).join(' ')}</Notice> : null;
}
