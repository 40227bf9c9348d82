// The fields for the lines of an invoice or a credit note.
import { Card, FieldGroup, Hidden, Input, type Column } from '../../../components';
import { priced } from '../../../parts/money/amounts';
import { useVisit } from '../../../visit';
import { LinesTable } from './lines-table';
import type { DraftLine } from './invoice.query';
import { articleColumn } from '../article-lines';

export function ArticleLines({ lines }: { readonly lines: readonly DraftLine[] }) {
  const { t, format } = useVisit();
  const column = (name: 'quantity' | 'unitPrice' | 'taxRate', label: string): Column<DraftLine> => ({
    label,
    cell: (one) => (
      <>
        {name === 'quantity' && <Hidden values={{ [`lines.${lines.indexOf(one)}.article`]: one.article.code }} />}
        <Input
          name={`lines.${lines.indexOf(one)}.${name}`}
          label={`${label}: ${one.article.name}`}
          value={one[name]}
          {...(name === 'quantity'
            ? { unit: one.article.unit, expected: one.received }
            : { currency: one.unitPrice.currency })}
          isLabelHidden
          size={6}
          required
        />
      </>
    ),
  });
  const agreed = ({ received, article: { unit }, unitPrice }: DraftLine) =>
    t('round.invoice.agreed', {
      quantity: format.quantity({ value: received, unit }),
      price: format.exact(priced(unitPrice)),
    });
  return (
    <LinesTable
      name={t('round.articles')}
      lines={lines}
      columns={{
        article: articleColumn({ t }, agreed),
        quantity: column('quantity', t('common.quantity')),
        price: column('unitPrice', t('common.price')),
        tax: column('taxRate', t('round.sum.tax')),
      }}
    />
  );
}

export function FreeLines({ currency }: { readonly currency: string }) {
  const { t, refused } = useVisit();
  const bearers = t.labels('code.borneBy', ['MEMBERS', 'ASSOCIATION']);
  const row = (at: number) => (
    <FieldGroup label={`${at + 1}.`}>
      <Input name={`freeLines.${at}.name`} label={t('invoices.description')} size={16} />
      {/* The keypad for decimals has no minus on some phones. */}
      <Input name={`freeLines.${at}.amount`} type={undefined} currency={currency} size={8} />
      <Hidden values={{ [`freeLines.${at}.amount.isSigned`]: 'true' }} />
      <Input name={`freeLines.${at}.taxRate`} label={t('round.sum.tax')} size={4} />
      <Input name={`freeLines.${at}.borneBy`} options={bearers} />
    </FieldGroup>
  );
  return (
    <Card title={t('round.freeLines.title')} note={t('round.freeLines.about')}>
      <div class="form">
        {[0, 1].map(row)}
        <details open={Boolean(refused?.form.get('freeLines.2.name'))}>
          <summary>{t('round.freeLines.more')}</summary>
          {[2, 3, 4, 5, 6, 7, 8, 9].map(row)}
        </details>
      </div>
    </Card>
  );
}
