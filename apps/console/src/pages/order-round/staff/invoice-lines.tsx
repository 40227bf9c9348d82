// The fields for the lines of an invoice or a credit note.
import { range } from 'es-toolkit';
import { Card, FieldGroup, Hidden, Input, type Column } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { refuse } from '../../../forms/refuse';
import { negativeMarks } from '../../../texts/typed';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { useVisit } from '../../../visit';
import { LinesTable } from './lines-table';
import type { DraftLine } from './invoice.query';
import { articleColumn } from '../article-lines';

interface ArticleLinesProps {
  readonly lines: readonly DraftLine[];
  /**
   * Whether a recorded invoice or credit note is being corrected. All lines are then sent. Their recorded prices may be
   * wrong, so the form does not question a typed price that is far from the recorded one.
   */
  readonly isCorrection?: boolean;
  /** The code of an article that is shown without a search, however long the list is. */
  readonly shownCode?: string | null;
}

export function ArticleLines({ lines, isCorrection = false, shownCode }: ArticleLinesProps) {
  const { t, format } = useVisit();
  const inputColumn = (name: 'quantity' | 'unitPrice' | 'taxRate', label: string): Column<DraftLine> => ({
    label,
    cell: (line) => {
      const path = `lines.${lines.indexOf(line)}`;
      const isQuantity = name === 'quantity';
      // The form asks the person to confirm a figure that is far from `expected`. Null turns that question off.
      const figureProps = isQuantity
        ? { unit: line.article.unit, expected: line.received }
        : { currency: line.unitPrice.currency, ...(isCorrection && { expected: null }) };
      return (
        <>
          {isQuantity && <Hidden values={{ [`${path}.article`]: line.article.code }} />}
          <Input
            name={`${path}.${name}`}
            label={`${label}: ${line.article.name}`}
            value={line[name]}
            {...figureProps}
            isLabelHidden
            size={6}
            required
          />
        </>
      );
    },
  });
  const describeAgreed = ({ received, article: { unit }, unitPrice }: DraftLine) =>
    t('round.invoice.agreed', {
      quantity: format.quantity({ value: received, unit }),
      price: format.exact(padToCurrencyDigits(unitPrice)),
    });
  return (
    <LinesTable
      name={t('round.articles')}
      lines={lines}
      isKept={({ article }) => isCorrection || article.code === shownCode}
      columns={{
        article: articleColumn({ t }, isCorrection ? undefined : describeAgreed),
        quantity: inputColumn('quantity', t('common.quantity')),
        price: inputColumn('unitPrice', t('common.price')),
        tax: inputColumn('taxRate', t('common.taxPercent')),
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
    readonly isRebate?: boolean | null;
  }[];
}

/** The form has at least this many rows for free lines. All but the first two are folded away. */
const freeLineRows = 10;

/** The inputs for free lines. A free line is an amount without an article, such as packaging or a discount. */
export function FreeLines({ currency, lines = [] }: FreeLinesProps) {
  const { t, refused } = useVisit();
  const costBearerOptions = t.labels('code.borneBy', ['MEMBERS', 'ASSOCIATION']);
  const creditOptions = { false: t('round.freeLines.forEmpties'), true: t('round.freeLines.isRebate') };
  const renderRow = (index: number) => (
    <FieldGroup label={`${index + 1}.`}>
      <Input name={`freeLines.${index}.name`} label={t('invoices.description')} size={16} value={lines[index]?.name} />
      <Input
        name={`freeLines.${index}.amount`}
        isSigned
        currency={currency}
        size={8}
        value={lines[index]?.amount}
        expected={null}
      />
      <Input
        name={`freeLines.${index}.taxRate`}
        label={t('common.taxPercent')}
        size={4}
        value={lines[index]?.taxRate}
      />
      <Input name={`freeLines.${index}.borneBy`} options={costBearerOptions} value={lines[index]?.borneBy} />
      <Input
        name={`freeLines.${index}.isRebate`}
        label={t('round.freeLines.credit')}
        options={creditOptions}
        blank="–"
        value={lines[index]?.isRebate?.toString()}
      />
    </FieldGroup>
  );
  return (
    <Card title={t('round.freeLines.title')} note={t('round.freeLines.about')}>
      <div class="form">
        {[0, 1].map(renderRow)}
        <details open={lines.length > 2 || Boolean(refused?.form.get('freeLines.2.name'))}>
          <summary>{t('round.freeLines.more')}</summary>
          {range(2, Math.max(freeLineRows, lines.length)).map(renderRow)}
        </details>
      </div>
    </Card>
  );
}

/**
 * Refuses a negative free line for the association unless `isRebate` is answered. A rebate is a gain. A credit for
 * empties, such as returned crates, only pays back their deposit.
 */
export const requireKindOfCredit: Check = (form) => {
  const rows = [...form.keys()].flatMap((name) => /^(freeLines\.\d+)\.isRebate$/.exec(name)?.[1] ?? []);
  const unclearRow = rows.find((row) => {
    const read = (field: string) => readText(form, `${row}.${field}`);
    return (
      read('borneBy') === 'ASSOCIATION' && read('amount.amount').search(negativeMarks) >= 0 && read('isRebate') === ''
    );
  });
  return unclearRow ? refuse('KIND_OF_CREDIT', `${unclearRow}.isRebate`) : form;
};
