import { FieldGroup, Input } from '../../components';

/** The present rows of a list, with empty ones for more. */
export const withEmptyRows = <Row,>(rows: readonly Row[] = [], more = 3): readonly (Row | undefined)[] => [
  ...rows,
  ...Array<undefined>(more),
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
