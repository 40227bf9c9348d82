// The columns and fields of tables that have a line for each article.
import { Checkbox, Hidden, Input, Notice, type Column } from '../../components';
import type { InputProps } from '../../components/input';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { isTreasurer, useMemberVisit, useVisit, type Visit } from '../../visit';
import type { Article } from './fields.query';

type LineWith<Field extends keyof Article> = { readonly article: Pick<Article, Field> };

export const articleColumn = <Line extends LineWith<'name'>>(
  { t }: Pick<Visit, 't'>,
  note?: Column<Line>['note'],
): Column<Line> => ({
  label: t('round.article'),
  value: ({ article }) => article.name,
  ...(note && { note }),
});

/** A column that shows the quantity in the line's `field`, in the unit of the line's article. */
export const quantityColumn = <Field extends string>(
  label: string,
  field: Field,
  place: 'brief' | 'key' = 'brief',
): Column<LineWith<'unit'> & Readonly<Record<Field, string | null>>> => ({
  label,
  place,
  value: (line) => (line[field] === null ? undefined : { value: line[field], unit: line.article.unit }),
});

interface LineInputProps extends Omit<InputProps, 'name'> {
  /** The line's path in the mutation's input, such as `lines.3`. */
  readonly path: string;
  readonly code: string;
  /** Set if `value` is a recorded figure. The form then shows the difference before it is saved. */
  readonly isCorrection?: boolean;
}

/** The input for the quantity of one line of a form. The article's code is sent in a hidden field. */
export const LineInput = ({ path, code, isCorrection, ...input }: LineInputProps) => (
  <>
    <Hidden values={{ [`${path}.article`]: code }} />
    <Input name={`${path}.quantity`} {...input} />
    {isCorrection && <RecordedFigure path={`${path}.quantity`} of={input.value} unit={input.unit} />}
  </>
);

/** A treasurer can't bill a hand-out or empties that they recorded, unless another person confirms them. */
export function TreasurerWarning() {
  const visit = useMemberVisit();
  return isTreasurer(visit) ? <Notice tone="wait">{visit.t('round.handOut.byTreasurer')}</Notice> : null;
}

/**
 * The proof that a member took goods. An officer attaches a signed slip, or asks the member to confirm on its phone.
 * @param asksMember whether the box for asking the member is ticked at first
 */
export function SlipInput({ asksMember = false }) {
  const { t } = useVisit();
  return (
    <>
      <Input name="evidence" label={t('round.handOut.slip')} hint={t('round.handOut.slipHint')} />
      <Checkbox name="asksMember" checked={asksMember}>
        {t('round.taking.ask')}
      </Checkbox>
    </>
  );
}
