// The association's suppliers or its buyers, each with a link to its account. Suppliers also have a record.
import { graphql, type ResultRow } from '../../api/graphql';
import {
  Badge,
  Card,
  EmptyState,
  FieldGroup,
  Form,
  Input,
  LinkButton,
  loadPage,
  Row,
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
  const typed = readText(form, 'name');
  const namesake = (await loadActiveSuppliers(visit)).find(({ name }) => isSameName(name, typed));
  if (!namesake?.name) return [];
  return [question('REPEATED_NAME', namesake.id, { name: namesake.name }, 'name')];
};

export async function suppliers(visit: MemberVisit, list: 'suppliers' | 'buyers'): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const isBuyer = list === 'buyers';
  const page = await loadPage(visit, async (paging) => (await visit.query(document, { ...paging, isBuyer })).suppliers);
  // A share is null while too few orders are known.
  const shareColumn = (label: string, name: 'onTime' | 'accepted' | 'priceHeld'): Column<Supplier> | false =>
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
          onTime: shareColumn(t('tasks.record.onTime'), 'onTime'),
          accepted: shareColumn(t('people.suppliers.accepted'), 'accepted'),
          priceHeld: shareColumn(t('tasks.record.priceHeld'), 'priceHeld'),
          remove: keepsBooks(visit) && {
            label: t('people.suppliers.remove'),
            cell: (supplier) => <Changes of={supplier} />,
            place: 'full',
          },
        }}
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

/** An erased supplier has no name, and can't be changed. */
function Changes({ of: { id, name, status } }: { readonly of: Supplier }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const isActive = status === 'ACTIVE';
  return (
    <Row>
      {!isActive && <Badge>{t('people.suppliers.inactive')}</Badge>}
      {name !== null && <LinkButton href={linkTo('members', id)}>{t('mend.edit')}</LinkButton>}
      {name !== null && isCoordinator(visit) && (
        <Form
          mutation={isActive ? 'deactivateSupplier' : 'reactivateSupplier'}
          values={{ supplierId: id }}
          submit={t(isActive ? 'people.suppliers.remove' : 'people.suppliers.reactivate')}
          look="plain"
        />
      )}
    </Row>
  );
}
