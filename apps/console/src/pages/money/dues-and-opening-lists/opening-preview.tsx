// Shows an opening list as it was understood, and sends it for approval. An opening list has the balances with which a
// book begins. The debts of members and suppliers come from an uploaded list. The book's money, capital and loans are
// typed into fields. What the book owns, less what it owes, becomes its reserve.
import { mapKeys } from 'es-toolkit';
import { editedRows } from '@jointly/tables';
import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { Facts, Field, FieldGroup, Hidden, Input, Notice, type TableColumns } from '../../../components';
import { ListPreview } from '../../../parts/lists/list-preview';
import { loadList, type LoadedList, takenRows, type TakenRow } from '../../../parts/lists/load-list';
import { loadSuppliers } from '../../../parts/pickers/parties';
import { VisitContext, useVisit, type MemberVisit, type Visit } from '../../../visit';
import type { Book } from '../book';
import { less, plus } from '../../../parts/money/amounts';
import { isSignedKind } from './opening-lines';
import { opening, type OpenRow, type Party } from './opening-rows';
import { Typed } from './typed';
import { warnOfBilledRecords } from './billed-before';
import { nameBankAccount, toTill } from '../till';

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

async function loadParties(visit: MemberVisit): Promise<Party[]> {
  const members = await loadAll(async (after) => (await visit.query(membersDocument, { after })).enterprises);
  const suppliers = await loadSuppliers(visit);
  const parties = [
    ...members.map((member) => ({ ...member, kind: 'MEMBER' as const })),
    ...suppliers.map((supplier) => ({ ...supplier, kind: 'SUPPLIER' as const })),
  ];
  return parties.flatMap(({ name, ...party }) => (name ? [{ ...party, name }] : []));
}

const moneyKinds = ['BANK', 'CASH', 'MOBILE'] as const;
const fundKinds = ['CAPITAL', 'LOAN', 'TAX'] as const;

/** Lists the balances that are typed for these kinds. Each of several bank accounts has its own. */
function listBalances(visit: Visit, book: Book, kinds: readonly Line['kind'][]) {
  return kinds.flatMap((kind): (Pick<Line, 'kind' | 'bankAccount'> & { field: string; label: string })[] => {
    if (kind !== 'BANK' || !book.hasSeveralBanks)
      return [{ kind, field: `opening.${kind}`, label: visit.t(`code.kind.${kind}`) }];
    return book.bankAccounts
      .filter(({ isHidden }) => !isHidden)
      .map(({ account }) => ({
        kind,
        bankAccount: account,
        field: `opening.${toTill(account)}`,
        label: nameBankAccount(visit, book, account),
      }));
  });
}

/** The fields for the day of the list, and for the balances that belong to no party: money, capital and loans. */
export function BalanceFields({ book, typed: typedForm }: { readonly book: Book; readonly typed: Typed }) {
  const { currency } = book;
  const visit = useVisit();
  const { t, format } = visit;
  // The keypad for decimals has no minus on some phones.
  const renderAmountFields = (kinds: typeof moneyKinds | typeof fundKinds) =>
    listBalances(visit, book, kinds).map(({ kind, field, label }) => (
      <Field name={field} type={isSignedKind(kind) ? undefined : 'decimal'} label={label} size={12} />
    ));
  return (
    <VisitContext.Provider value={{ ...visit, refused: typedForm.refused }}>
      <Field
        name="opening.day"
        type="date"
        max={format.field(format.now)}
        label={t('opening.day')}
        hint={t('opening.dayHelp')}
        required
      />
      <FieldGroup label={t('opening.money', { currency })}>{renderAmountFields(moneyKinds)}</FieldGroup>
      <FieldGroup label={t('opening.funds', { currency })}>{renderAmountFields(fundKinds)}</FieldGroup>
      <small>{t('opening.signed')}</small>
    </VisitContext.Provider>
  );
}

type Line = Partial<Omit<OpenRow, 'kind'>> & {
  readonly kind: OpenRow['kind'] | (typeof moneyKinds | typeof fundKinds)[number];
  readonly amount: string;
  readonly bankAccount?: string | undefined;
};

/** The API takes this many lines, and this many rows that were corrected or left out. */
const mostLines = 3_000;
const mostEditedRows = 500;

/** Says at once if more rows need an edit than can be recorded. The preview stays, since a column may be the cause. */
function withEditLimit(list: LoadedList<OpenRow>): LoadedList<OpenRow> {
  const rowsToEdit = list.rows.filter(({ status, original }) => original || ['WRONG', 'LEFT_OUT'].includes(status));
  if (rowsToEdit.length <= mostEditedRows) return list;
  return { ...list, faults: [...list.faults, { code: 'TOO_MANY_EDITS', values: { most: mostEditedRows } }] };
}

/** Returns the preview of the list that was sent. If its file can't be read, it returns the reason as a text. */
export async function openingPreview(visit: MemberVisit, book: Book, typedForm: Typed) {
  const { currency, consortium } = book;
  const { t, format, linkTo } = visit;
  const readingContext = { parties: await loadParties(visit), currency, language: format.language };
  const balances = listBalances(visit, book, [...moneyKinds, ...fundKinds]).flatMap((balance) => {
    const { amount = '0' } = typedForm.money(balance.field, isSignedKind(balance.kind)) ?? {};
    return Number(amount) === 0 ? [] : { ...balance, amount };
  });
  const mostRows = mostLines - balances.length;
  const list = await loadList(visit, opening, readingContext, { book: consortium, mostRows, isOptional: true });
  if (typeof list !== 'object') return list;
  // The typed balances come first, and then the rows of the list that can be imported.
  const lines: Line[] = [...balances, ...takenRows(list).map(({ value }) => value)];
  const rowNames = takenRows(list).map(({ place }) => t('recorded.form.row', { number: place }));
  const inputLines = lines.map(({ kind, party, amount, due, document, bankAccount }) => ({
    kind,
    bankAccount,
    document,
    'party.kind': party?.kind,
    'party.id': party?.id,
    'amount.amount': format.typed(amount),
    'amount.currency': currency,
    'amount.isSigned': isSignedKind(kind) ? 'true' : undefined,
    'dueAt.end': due,
  }));
  // A book can be opened with balances alone, so an empty list is no fault.
  const isListEmpty = 'text' in list.content && list.content.text === '';
  const datedAt = format.moment(typedForm.text('opening.day'), 'start');
  return (
    <ListPreview
      of={isListEmpty ? { ...list, faults: [] } : withEditLimit(list)}
      columns={itemColumns(visit, currency)}
      title={t('opening.title')}
      mutation="proposeOpeningList"
      submit={lines.length > 0 && typedForm.refused.reasons.length === 0 && t('common.sendForApproval')}
      values={{
        book: consortium,
        'datedAt.start': typedForm.text('opening.day'),
        // A field `packed.x` has the rows of the list `x` as JSON, which the server unpacks.
        'packed.lines': JSON.stringify(inputLines),
        lineNames: [...balances.map(({ label }) => label), ...rowNames].join('\n'),
        'packed.editedRows': JSON.stringify(editedRows(list.rows)),
      }}
      then={linkTo('money', 'batches', '{id}')}
      done={t('opening.done')}
    >
      {/* The `was.` fields have the previewed texts, so that the server notices a change since the preview. */}
      <Hidden values={mapKeys(typedForm.fields('opening.'), (_, name) => `was.${name}`)} />
      <BalanceFields book={book} typed={typedForm} />
      {!consortium && datedAt && typeof datedAt === 'string' && (await warnOfBilledRecords(visit, datedAt))}
      {lines.length > 0 ? (
        <BalanceSheet lines={lines} currency={currency} />
      ) : (
        <Notice tone="wait">{t('opening.nothing')}</Notice>
      )}
      <Input name="evidence" label={t('opening.paper')} />
    </ListPreview>
  );
}

function itemColumns({ t, format }: MemberVisit, currency: string): TableColumns<TakenRow<OpenRow>> {
  const buildSideColumn = (sideKind: OpenRow['kind']) => ({
    label: t(`code.kind.${sideKind}`),
    value: ({ value: { kind, amount } }: TakenRow<OpenRow>) => (kind === sideKind ? { amount, currency } : null),
    place: 'brief' as const,
  });
  return {
    name: {
      label: t('money.columns.party'),
      value: ({ value }) => value.party.name,
      note: ({ value }) => value.document,
    },
    due: {
      label: t('dues.dueOn'),
      value: ({ value: { due } }) => due && format.dayAndYear(format.noonOf(due)),
      place: 'brief',
    },
    receivable: buildSideColumn('RECEIVABLE'),
    payable: buildSideColumn('PAYABLE'),
  };
}

function BalanceSheet({ lines, currency }: { readonly lines: readonly Line[]; readonly currency: string }) {
  const { t } = useVisit();
  const addUp = (kind: Line['kind']) =>
    lines.filter((line) => line.kind === kind).reduce((sum, { amount }) => plus(sum, amount), '0');
  const kinds = ([...moneyKinds, 'RECEIVABLE', 'PAYABLE', ...fundKinds] as const).filter(
    (kind) => Number(addUp(kind)) !== 0,
  );
  // What is owed to others has a minus, so that the column adds up to the reserve.
  const addUpWithSign = (kind: Line['kind']) => {
    const isOwedToOthers = [...fundKinds, 'PAYABLE'].includes(kind);
    return isOwedToOthers ? less('0', addUp(kind)) : addUp(kind);
  };
  const reserve = kinds.map(addUpWithSign).reduce(plus, '0');
  return (
    <Facts
      of={kinds.map((kind) => [t(`code.kind.${kind}`), { amount: addUpWithSign(kind), currency }])}
      total={[t('opening.toReserve'), { amount: reserve, currency }]}
    />
  );
}
