// The columns and fields of tables that have a line for each article.
import { Hidden, Input, Notice, type Column } from '../../components';
import type { InputProps } from '../../components/input';
import { useMemberVisit, useVisit, type Visit } from '../../visit';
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

/** A quantity of the line, in the unit of its article. */
export const quantityColumn = <Field extends string>(
  label: string,
  field: Field,
  place: 'brief' | 'key' = 'brief',
): Column<LineWith<'unit'> & Readonly<Record<Field, string | null>>> => ({
  label,
  place,
  value: (line) => (line[field] === null ? undefined : { value: line[field], unit: line.article.unit }),
});

/** The quantity of one line of a form. `at` is the line's path in the mutation's input. */
export const LineInput = ({ at, code, ...input }: Omit<InputProps, 'name'> & Record<'at' | 'code', string>) => (
  <>
    <Hidden values={{ [`${at}.article`]: code }} />
    <Input name={`${at}.quantity`} {...input} />
  </>
);

/** An association with one treasurer can't bill a hand-out that this treasurer recorded. */
export function TreasurerWarning() {
  const { t, who } = useMemberVisit();
  return who.me?.roles.includes('TREASURER') ? <Notice tone="wait">{t('round.handOut.byTreasurer')}</Notice> : null;
}

export function SlipInput() {
  const { t } = useVisit();
  return <Input name="evidence" label={t('round.handOut.slip')} hint={t('round.handOut.slipHint')} />;
}
