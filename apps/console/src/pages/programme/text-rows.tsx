import { FieldGroup, Input, showsNextRow, type GivenFigure, type InputProps } from '../../components';

/** Returns the rows, followed by `undefined` for each empty row that a form offers. */
export const withEmptyRows = <Row,>(rows: readonly Row[] = [], emptyRowCount = 3): readonly (Row | undefined)[] => [
  ...rows,
  ...Array<undefined>(emptyRowCount),
];

interface TextRowsProps {
  readonly name: string;
  readonly title: string;
  readonly texts: readonly string[] | undefined;
}

/** The fields of a list of short texts. */
export const TextRows = ({ name, title, texts }: TextRowsProps) => (
  <FieldGroup label={title}>
    {withEmptyRows(texts).map((text, row) => (
      <Input name={`${name}.${row}`} label={`${row + 1}.`} value={text} size={32} />
    ))}
  </FieldGroup>
);

interface FieldRowsProps {
  readonly name: string;
  readonly rows?: readonly Readonly<Record<string, GivenFigure>>[] | undefined;
  /** The number of empty rows. */
  readonly more: number;
  /** The fields of a row, by their names in it. */
  readonly fields: Readonly<Record<string, Omit<InputProps, 'name'>>>;
}

/**
 * Renders the fields for a list of objects. The placeholder `showsNextRow` makes the style sheet hide each row until
 * the first field of the row before it is filled in.
 */
export const FieldRows = ({ name, rows, more: emptyRowCount, fields }: FieldRowsProps) =>
  withEmptyRows(rows, emptyRowCount).map((row, index) => (
    <fieldset class="inline">
      {Object.entries(fields).map(([field, props], column) => (
        <Input
          name={`${name}.${index}.${field}`}
          value={row?.[field]}
          placeholder={column === 0 ? showsNextRow : undefined}
          {...props}
        />
      ))}
    </fieldset>
  ));
