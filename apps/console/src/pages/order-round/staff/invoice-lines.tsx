// The fields for the lines of an invoice or a credit note.
import { range } from 'es-toolkit';
import { Card, FieldGroup, Hidden, Input, type Column } from '../../../components';
import { priced } from '../../../parts/money/amounts';
import { useVisit } from '../../../visit';
import { LinesTable } from './lines-table';
import type { DraftLine } from './invoice.query';
import { articleColumn } from '../article-lines';

interface ArticleLinesProps {
  readonly lines: readonly DraftLine[];
  /** The lines are those of a paper that may be wrong. So all are sent, and no price is compared with them. */
  readonly isCorrection?: boolean;
  /** The code of an article that is shown without a search, however long the list is. */
  readonly shownCode?: string | null;
}

export function ArticleLines({ lines, isCorrection = false, shownCode }: ArticleLinesProps) {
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
            : { currency: one.unitPrice.currency, ...(isCorrection && { expected: null }) })}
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
      isKept={({ article }) => isCorrection || article.code === shownCode}
      columns={{
        article: articleColumn({ t }, isCorrection ? undefined : agreed),
        quantity: column('quantity', t('common.quantity')),
        price: column('unitPrice', t('common.price')),
        tax: column('taxRate', t('round.sum.tax')),
      }}
    />
  );
}

interface FreeLinesProps {
  readonly currency: string;
  /** The lines to begin with. */
  readonly lines?: readonly {
    readonly name: string;
    readonly amount: { readonly amount: string };
    readonly taxRate: string | null;
    readonly borneBy: string;
  }[];
}

export function FreeLines({ currency, lines = [] }: FreeLinesProps) {
  const { t, refused } = useVisit();
  const bearers = t.labels('code.borneBy', ['MEMBERS', 'ASSOCIATION']);
  const row = (at: number) => (
    <FieldGroup label={`${at + 1}.`}>
      <Input name={`freeLines.${at}.name`} label={t('invoices.description')} size={16} value={lines[at]?.name} />
      {/* The keypad for decimals has no minus on some phones. */}
      <Input
        name={`freeLines.${at}.amount`}
        type={undefined}
        currency={currency}
        size={8}
        value={lines[at]?.amount}
        expected={null}
      />
      <Hidden values={{ [`freeLines.${at}.amount.isSigned`]: 'true' }} />
      <Input name={`freeLines.${at}.taxRate`} label={t('round.sum.tax')} size={4} value={lines[at]?.taxRate} />
      <Input name={`freeLines.${at}.borneBy`} options={bearers} value={lines[at]?.borneBy} />
    </FieldGroup>
  );
  return (
    <Card title={t('round.freeLines.title')} note={t('round.freeLines.about')}>
      <div class="form">
        {[0, 1].map(row)}
        <details open={lines.length > 2 || Boolean(refused?.form.get('freeLines.2.name'))}>
          <summary>{t('round.freeLines.more')}</summary>
          {range(2, Math.max(10, lines.length)).map(row)}
        </details>
      </div>
    </Card>
  );
}
