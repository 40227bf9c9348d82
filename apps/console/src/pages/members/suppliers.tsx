// The list of the association's suppliers, or of its buyers. The API treats a buyer as a supplier with `isBuyer`. Each
// name links to its account. A supplier's `record` says how reliably it fulfilled its orders.
import { graphql, type ResultRow } from '../../api/graphql';
import {
  Badge,
  Card,
  EmptyState,
  FieldGroup,
  Form,
  Input,
  loadPage,
  MenuForm,
  MenuLink,
  Table,
  type Column,
} from '../../components';
import { readText } from '../../forms/form-text';
import type { Ask } from '../../forms/define-form';
import { question } from '../../forms/questions';
import type { PageContent } from '../../frame';
import { keepsBooks, isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';
import { getStakeholderOptions } from '../../parts/members/stakeholders';
import { loadActiveSuppliers } from '../../parts/pickers/parties';
import { membersPage } from './header';
import { isSameName } from '../../parts/members/same-name';

const document = graphql(`
  query Suppliers($first: Int!, $after: String, $search: String, $isBuyer: Boolean) {
    suppliers(first: $first, after: $after, search: $search, isBuyer: $isBuyer, orderBy: NAME) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        status
        institution
        record {
          orders
          onTime
          accepted
          priceHeld
        }
      }
    }
  }
`);

type Supplier = ResultRow<typeof document, 'suppliers'>;

/** Asks before a supplier's name is entered again. Two entries would split its bills between two accounts. */
export const askAboutSameName: Ask = async (form, visit) => {
  const typedName = readText(form, 'name');
  const namesake = (await loadActiveSuppliers(visit)).find(({ name }) => isSameName(name, typedName));
  if (!namesake?.name) return [];
  return [question('REPEATED_NAME', namesake.id, { name: namesake.name }, 'name')];
};

export async function suppliers(visit: MemberVisit, list: 'suppliers' | 'buyers'): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const isBuyer = list === 'buyers';
  const page = await loadPage(visit, async (paging) => (await visit.query(document, { ...paging, isBuyer })).suppliers);
  // Builds a column with a percentage, such as that of orders on time. The figure is null while too few orders are
  // known.
  const percentColumn = (label: string, name: 'onTime' | 'accepted' | 'priceHeld'): Column<Supplier> | false =>
    !isBuyer && {
      label,
      value: ({ record }) => (record?.[name] ? format.percent(record[name]) : '–'),
    };
  const title = t(`people.${list}.title`);
  return membersPage(
    visit,
    { title, note: t(`people.${list}.help`) },
    <>
      <Table
        name={title}
        rows={page}
        hasSearch
        download={isBuyer ? 'suppliers.buyers' : 'suppliers'}
        columns={{
          name: {
            label: t('common.name'),
            value: format.name,
            href: (supplier) => (keepsBooks(visit) ? linkTo('print', 'statement', supplier.id) : undefined),
            note: ({ institution }) => institution && t(`programme.bodies.stakeholders.${institution}`),
          },
          orders: !isBuyer && {
            label: t('people.suppliers.recordColumn'),
            value: (supplier) => supplier.record?.orders,
          },
          onTime: percentColumn(t('tasks.record.onTime'), 'onTime'),
          accepted: percentColumn(t('people.suppliers.accepted'), 'accepted'),
          priceHeld: percentColumn(t('tasks.record.priceHeld'), 'priceHeld'),
          status: page.nodes.some(({ status }) => status !== 'ACTIVE') && {
            label: t('common.status'),
            cell: ({ status }) => status !== 'ACTIVE' && <Badge>{t('people.suppliers.inactive')}</Badge>,
            place: 'end',
          },
        }}
        menu={keepsBooks(visit) && ((supplier: Supplier) => <SupplierMenu of={supplier} />)}
        empty={<EmptyState icon="truck" title={t(`people.${list}.empty`)} />}
      />
      {keepsBooks(visit) && <NewSupplier list={list} />}
    </>,
  );
}

function NewSupplier({ list }: { readonly list: 'suppliers' | 'buyers' }) {
  const { t } = useMemberVisit();
  const isBuyer = list === 'buyers';
  return (
    <Card>
      <Form mutation="registerSupplier" values={{ isBuyer: String(isBuyer) }} submit={t(`people.${list}.add`)}>
        <FieldGroup label={t(`people.${list}.new`)}>
          <Input name="name" size={32} />
          <Input name="phone" type="tel" label={t('people.phone')} size={20} />
          {!isBuyer && (
            <Input name="institution" label={t('people.suppliers.institution')} options={getStakeholderOptions(t)} />
          )}
        </FieldGroup>
      </Form>
    </Card>
  );
}

/** The entries that edit a supplier, and deactivate or reactivate it. An erased supplier has no name, and gets none. */
function SupplierMenu({ of: { id, name, status } }: { readonly of: Supplier }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const isActive = status === 'ACTIVE';
  if (name === null) return null;
  return (
    <>
      <MenuLink href={linkTo('members', id)} label={t('mend.edit')} />
      {isCoordinator(visit) && (
        <MenuForm
          mutation={isActive ? 'deactivateSupplier' : 'reactivateSupplier'}
          values={{ supplierId: id }}
          title={t(isActive ? 'people.suppliers.remove' : 'people.suppliers.reactivate')}
          isDangerous={isActive}
        />
      )}
    </>
  );
}
