// Shows an opening list as it was understood, and sends it for approval.
import { mapKeys } from 'es-toolkit';
import { editedRows } from '@jointly/tables';
import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { Facts, Field, FieldGroup, Hidden, Input, Notice, type TableColumns } from '../../../components';
import { ListPreview, takenRows, type TakenRow } from '../../../parts/lists/list-preview';
import { loadList } from '../../../parts/lists/load-list';
import { loadSuppliers } from '../../../parts/pickers/parties';
import { VisitContext, useVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { less, plus } from '../../../parts/money/amounts';
import { opening, type OpenRow, type Party } from './opening-rows';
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

async function loadParties(visit: MemberVisit): Promise<Party[]> {
  const members = await loadAll(async (after) => (await visit.query(membersDocument, { after })).enterprises);
  const suppliers = await loadSuppliers(visit);
  const all = [
    ...members.map((member) => ({ ...member, kind: 'MEMBER' as const })),
    ...suppliers.map((supplier) => ({ ...supplier, kind: 'SUPPLIER' as const })),
  ];
  return all.flatMap(({ name, ...party }) => (name ? [{ ...party, name }] : []));
}

const money = ['BANK', 'CASH', 'MOBILE'] as const;
const funds = ['CAPITAL', 'LOAN'] as const;

/** The day of the list, and the balances that belong to no party. */
export function BalanceFields({ currency, typed }: { readonly currency: string; readonly typed: Typed }) {
  const visit = useVisit();
  const { t, format } = visit;
  const amounts = (kinds: typeof money | typeof funds) =>
    kinds.map((kind) => <Field name={`opening.${kind}`} type="decimal" label={t(`code.kind.${kind}`)} size={12} />);
  return (
    <VisitContext.Provider value={{ ...visit, refused: typed.refused }}>
      <Field
        name="opening.day"
        type="date"
        max={format.field(format.now)}
        label={t('opening.day')}
        hint={t('opening.dayHelp')}
        required
      />
      <FieldGroup label={t('opening.money', { currency })}>{amounts(money)}</FieldGroup>
      <FieldGroup label={t('opening.funds', { currency })}>{amounts(funds)}</FieldGroup>
    </VisitContext.Provider>
  );
}

type Line = Partial<Omit<OpenRow, 'kind'>> & {
  readonly kind: OpenRow['kind'] | (typeof money | typeof funds)[number];
  readonly amount: string;
};

/** For a file that can't be read, the reason. */
export async function openingPreview(visit: MemberVisit, { currency, consortium: book }: Book, typed: Typed) {
  const { t, format, linkTo } = visit;
  const known = { parties: await loadParties(visit), currency, language: format.language };
  // The API takes 3,000 lines.
  const list = await loadList(visit, opening, known, { book, mostRows: 3_000, isOptional: true });
  if (typeof list !== 'object') return list;
  const balances = [...money, ...funds].flatMap((kind) => {
    const { amount = '0' } = typed.money(`opening.${kind}`) ?? {};
    return Number(amount) > 0 ? { kind, amount } : [];
  });
  const lines: Line[] = [...balances, ...takenRows(list).map(({ value }) => value)];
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
    <ListPreview
      // Balances alone need no list.
      of={'text' in list.content && list.content.text === '' ? { ...list, faults: [] } : list}
      columns={itemColumns(visit, currency)}
      title={t('opening.title')}
      mutation="proposeOpeningList"
      submit={lines.length > 0 && typed.refused.reasons.length === 0 && t('common.sendForApproval')}
      values={{
        book,
        'datedAt.start': typed.text('opening.day'),
        'packed.lines': JSON.stringify(input),
        'packed.editedRows': JSON.stringify(editedRows(list.rows)),
      }}
      then={`${linkTo('money', 'batches')}/{id}`}
      done={t('opening.done')}
    >
      <Hidden values={mapKeys(typed.fields('opening.'), (_, name) => `was.${name}`)} />
      <BalanceFields currency={currency} typed={typed} />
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
  const side = (wanted: OpenRow['kind']) => ({
    label: t(`code.kind.${wanted}`),
    value: ({ value: { kind, amount } }: TakenRow<OpenRow>) => (kind === wanted ? { amount, currency } : null),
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
    receivable: side('RECEIVABLE'),
    payable: side('PAYABLE'),
  };
}

function BalanceSheet({ lines, currency }: { readonly lines: readonly Line[]; readonly currency: string }) {
  const { t } = useVisit();
  const sumOf = (...kinds: readonly Line['kind'][]) =>
    lines.reduce((sum, { kind, amount }) => (kinds.includes(kind) ? plus(sum, amount) : sum), '0');
  const kinds = ([...money, 'RECEIVABLE', 'PAYABLE', ...funds] as const).filter((kind) => Number(sumOf(kind)) > 0);
  // What is owed to others has a minus, so that the column adds up to the reserve.
  const signed = (kind: Line['kind']) => ([...funds, 'PAYABLE'].includes(kind) ? less('0', sumOf(kind)) : sumOf(kind));
  const reserve = kinds.map(signed).reduce(plus, '0');
  return (
    <Facts
      of={kinds.map((kind) => [t(`code.kind.${kind}`), { amount: signed(kind), currency }])}
      total={[t('opening.toReserve'), { amount: reserve, currency }]}
    />
  );
}
