// Shows an opening list as it was understood, and sends it for approval.
import { tabbed, type Language, type Rows } from '@jointly/tables';
import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { Card, Columns, Facts, Field, FieldGroup, Form, Input, Notice, Stack, Table } from '../../../components';
import { readText } from '../../../forms/form-text';
import { toFields, understandList } from '../../../parts/lists/choices';
import { ListCells, ListColumns, NotRead, PreviewForm, UpdateButton } from '../../../parts/lists/preview';
import { useVisit, VisitContext, useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { less, plus } from '../../../parts/money/amounts';
import { meanings, readOpenRows, type OpenRow, type Party } from './opening-rows';
import { Typed } from './typed';

const membersDocument = graphql(`
  query MembersToOpen($after: String) {
    enterprises(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        memberNumber
      }
    }
  }
`);
const suppliersDocument = graphql(`
  query SuppliersToOpen($after: String) {
    suppliers(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
      }
    }
  }
`);

async function loadParties({ query }: MemberVisit): Promise<Party[]> {
  const members = await loadAll(async (after) => (await query(membersDocument, { after })).enterprises);
  const suppliers = await loadAll(async (after) => (await query(suppliersDocument, { after })).suppliers);
  const all = [
    ...members.map((one) => ({ ...one, kind: 'MEMBER' as const })),
    ...suppliers.map((one) => ({ ...one, kind: 'SUPPLIER' as const })),
  ];
  return all.flatMap(({ name, ...party }) => (name ? [{ ...party, name }] : []));
}

const [money, funds] = [
  ['BANK', 'CASH', 'MOBILE'],
  ['CAPITAL', 'LOAN'],
] as const;

/** The day of the list, and the balances that belong to no party. */
export function BalanceFields({ currency }: { readonly currency: string }) {
  const { t, format, form } = useMemberVisit();
  const of = (name: string) => ({ name: `opening.${name}`, value: form && readText(form, `opening.${name}`) });
  const amounts = (kinds: typeof money | typeof funds) =>
    kinds.map((kind) => <Field {...of(kind)} type="decimal" label={t(`code.kind.${kind}`)} size={12} />);
  return (
    <>
      <Field
        {...of('day')}
        type="date"
        max={format.field(format.now)}
        label={t('opening.day')}
        hint={t('opening.dayHelp')}
        required
      />
      <FieldGroup label={t('opening.money', { currency })}>{amounts(money)}</FieldGroup>
      <FieldGroup label={t('opening.funds', { currency })}>{amounts(funds)}</FieldGroup>
    </>
  );
}

type Line = Partial<Omit<OpenRow, 'kind'>> & {
  readonly kind: OpenRow['kind'] | (typeof money | typeof funds)[number];
  readonly amount: string;
};

export async function openingPreview(
  visit: MemberVisit,
  book: Book,
  form: FormData,
  { rows: cells, ...notRead }: Rows,
) {
  const { t, format } = visit;
  const { currency } = book;
  const typed = new Typed(visit, form, currency);
  const balances = [...money, ...funds].flatMap((kind) => {
    const { amount = '0' } = typed.money(`opening.${kind}`) ?? {};
    return Number(amount) > 0 ? [{ kind, amount }] : [];
  });
  const known = {
    parties: cells.length > 0 ? await loadParties(visit) : [],
    currency,
    language: format.language as Language,
    ...readAnswers(typed),
  };
  const chosen = await understandList(visit, meanings, (choices) => readOpenRows(cells, known, choices).columns);
  const { rows, wrong, withoutAmount } = readOpenRows(cells, known, chosen.choices);
  const list = { cells: cells.length > 0 ? `sep=\t\n${tabbed(cells)}` : '' };
  const isUnread = cells.length > 0 && rows.length + wrong.length === 0;
  const isReady = wrong.length + typed.refused.reasons.length === 0 && !isUnread;
  return (
    <Columns hasAside>
      <VisitContext.Provider value={{ ...visit, refused: typed.refused }}>
        <PreviewForm values={list}>
          <NotRead {...notRead} />
          {!isUnread && withoutAmount.length > 0 && (
            <Notice tone="wait">{t('opening.withoutAmount', { rows: withoutAmount.join(', ') })}</Notice>
          )}
          {isUnread && <Notice tone="wait">{t('opening.noRows')}</Notice>}
          <Card footer={<UpdateButton />}>
            <BalanceFields currency={currency} />
            <Questions typed={typed} asked={wrong.map(({ why }) => why)} />
          </Card>
          {rows.length > 0 && <OpenItems rows={rows} currency={currency} />}
          {cells.length > 0 && (
            <ListCells
              of={chosen}
              wrong={wrong.map(({ why, ...cell }) => ({ ...cell, problem: t(`opening.problems.${why}`) }))}
            />
          )}
          {cells.length > 0 && <ListColumns of={chosen} meanings={t.labels('opening.meanings', meanings)} />}
        </PreviewForm>
      </VisitContext.Provider>
      <Stack>
        <Summary
          book={book}
          lines={[...balances, ...rows]}
          values={isReady ? { ...list, ...toFields(chosen), ...typed.fields('opening.') } : undefined}
        />
      </Stack>
    </Columns>
  );
}

const readAnswers = (typed: Typed) => ({
  dayOrder: (['DAY_FIRST', 'MONTH_FIRST', 'YEAR_FIRST'] as const).find(
    (one) => one === typed.text('opening.DAY_ORDER'),
  ),
  decimalMark: ({ DOT: '.', COMMA: ',' } as const)[typed.text('opening.DECIMAL_MARK')],
});

/** A question stays once it is answered, so that the answer is sent again. */
function Questions({ typed, asked }: { readonly typed: Typed; readonly asked: readonly string[] }) {
  const { t } = useVisit();
  const options = {
    DAY_ORDER: t.labels('opening.answers', ['DAY_FIRST', 'MONTH_FIRST', 'YEAR_FIRST'] as const),
    DECIMAL_MARK: t.labels('opening.answers', ['DOT', 'COMMA'] as const),
  };
  return (['DAY_ORDER', 'DECIMAL_MARK'] as const)
    .filter((question) => asked.includes(question) || typed.text(`opening.${question}`))
    .map((question) => (
      <Field
        name={`opening.${question}`}
        type="radio"
        label={t(`opening.questions.${question}`)}
        options={options[question]}
      />
    ));
}

function OpenItems({ rows, currency }: { readonly rows: readonly OpenRow[]; readonly currency: string }) {
  const { t, format } = useVisit();
  const side = (wanted: OpenRow['kind']) => ({
    label: t(`code.kind.${wanted}`),
    value: ({ kind, amount }: OpenRow) => (kind === wanted ? { amount, currency } : null),
    total: true as const,
    place: 'brief' as const,
  });
  return (
    <Table
      title={t('opening.items', { count: rows.length })}
      rows={rows}
      pageSize={Infinity}
      columns={{
        name: { label: t('money.columns.party'), value: ({ party }) => party.name, note: ({ document }) => document },
        due: {
          label: t('dues.dueOn'),
          value: ({ due }) => due && format.dayAndYear(format.moment(due, 'start') as string),
          place: 'brief',
        },
        receivable: side('RECEIVABLE'),
        payable: side('PAYABLE'),
      }}
    />
  );
}

interface SummaryProps {
  readonly book: Book;
  readonly lines: readonly Line[];
  /** What shows the same preview again if the API refuses the list. Absent while something can't be read. */
  readonly values: Readonly<Record<string, string>> | undefined;
}

/** The balance sheet that the list gives, and the form that enters it. */
function Summary({ book: { currency, consortium }, lines, values }: SummaryProps) {
  const { t, format, linkTo } = useMemberVisit();
  const sumOf = (...kinds: readonly Line['kind'][]) =>
    lines.reduce((sum, { kind, amount }) => (kinds.includes(kind) ? plus(sum, amount) : sum), '0');
  const reserve = less(sumOf(...money, 'RECEIVABLE'), sumOf(...funds, 'PAYABLE'));
  const kinds = ([...money, 'RECEIVABLE', 'PAYABLE', ...funds] as const).filter((kind) => Number(sumOf(kind)) > 0);
  // What is owed to others has a minus, so that the column adds up to the reserve.
  const signed = (kind: Line['kind']) => ([...funds, 'PAYABLE'].includes(kind) ? less('0', sumOf(kind)) : sumOf(kind));
  const input = lines.map(({ kind, party, amount, due, document }) => ({
    kind,
    document,
    'party.kind': party?.kind,
    'party.id': party?.id,
    'amount.amount': format.typed(amount),
    'amount.currency': currency,
    'dueAt.end': due,
  }));
  return (
    <Card title={t('opening.title')}>
      <Facts
        of={kinds.map((kind) => [t(`code.kind.${kind}`), format.money({ amount: signed(kind), currency })])}
        total={[t('opening.toReserve'), format.money({ amount: reserve, currency })]}
      />
      {!values || lines.length === 0 ? (
        <Notice tone="wait">{t(values ? 'opening.nothing' : 'opening.notReady')}</Notice>
      ) : (
        <Form
          mutation="proposeOpeningList"
          submit={t('common.sendForApproval')}
          values={{
            ...values,
            book: consortium,
            'datedAt.start': values['opening.day'],
            'packed.lines': JSON.stringify(input),
          }}
          then={`${linkTo('money', 'batches')}/{id}`}
          done={t('opening.done')}
        >
          <Input name="evidence" label={t('opening.paper')} />
        </Form>
      )}
    </Card>
  );
}
