// The fields for the lines of an invoice or a credit note.
import { Card, FieldGroup, Hidden, Input, Table } from '../../../components';
import { priced } from '../../../parts/money/amounts';
import { useVisit } from '../../../visit';
import type { DraftLine } from './invoice.query';
import { articleColumn } from '../article-lines';

interface LinesProps {
  readonly lines: readonly DraftLine[];
  readonly note: string;
}

export function ArticleLines({ lines, note }: LinesProps) {
  const { t, format } = useVisit();
  const field = (one: DraftLine, name: 'quantity' | 'unitPrice' | 'taxRate', label: string) =>
    ({
      name: `lines.${lines.indexOf(one)}.${name}`,
      label: `${label}: ${one.article.name}`,
      value: one[name],
      isLabelHidden: true,
      size: 6,
      required: true,
    }) as const;
  const agreed = ({ received, article: { unit }, unitPrice }: DraftLine) =>
    t('round.invoice.agreed', {
      quantity: format.quantity({ value: received, unit }),
      price: format.exact(priced(unitPrice)),
    });
  return (
    <Table
      title={t('round.articles')}
      note={note}
      rows={lines}
      pageSize={Infinity}
      columns={{
        article: articleColumn({ t }, agreed),
        quantity: {
          label: t('common.quantity'),
          cell: (one) => (
            <>
              <Hidden values={{ [`lines.${lines.indexOf(one)}.article`]: one.article.code }} />
              <Input
                {...field(one, 'quantity', t('common.quantity'))}
                unit={one.article.unit}
                expected={one.received}
              />
            </>
          ),
        },
        price: {
          label: t('common.price'),
          cell: (one) => <Input {...field(one, 'unitPrice', t('common.price'))} currency={one.unitPrice.currency} />,
        },
        tax: { label: t('round.sum.tax'), cell: (one) => <Input {...field(one, 'taxRate', t('round.sum.tax'))} /> },
      }}
    />
  );
}

export function FreeLines({ currency }: { readonly currency: string }) {
  const { t, refused } = useVisit();
  const bearers = { MEMBERS: t('code.borneBy.MEMBERS'), ASSOCIATION: t('code.borneBy.ASSOCIATION') };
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
