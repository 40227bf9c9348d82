// The association's suppliers, each with its record and a link to its account.
import { graphql, type ResultRow } from '../../api/graphql';
import { Badge, Card, EmptyState, FieldGroup, Form, Input, loadPage, Table, type Column } from '../../components';
import type { PageContent } from '../../frame';
import { keepsBooks, isCoordinator, isDownload, type MemberVisit } from '../../visit';
import { getStakeholderOptions } from '../../parts/members/stakeholders';
import { membersPage } from './header';

const document = graphql(`
  query Suppliers($first: Int!, $after: String, $search: String) {
    suppliers(first: $first, after: $after, search: $search, orderBy: NAME) {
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

export async function suppliers(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const page = await loadPage(visit, async (asked) => (await visit.query(document, asked)).suppliers);
  // A share is null while too few orders are known.
  const share = (label: string, name: 'onTime' | 'accepted' | 'priceHeld'): Column<Supplier> => ({
    label,
    value: ({ record }) => (record?.[name] ? format.percent(record[name]) : '–'),
  });
  const title = t('people.suppliers.title');
  return membersPage(
    { title, note: t('people.suppliers.help') },
    <>
      <Table
        name={title}
        rows={page}
        hasSearch
        hasDownload
        columns={{
          name: {
            label: t('common.name'),
            value: (one) => format.name(one),
            href: (one) => (keepsBooks(visit) ? linkTo('print', 'statement', one.id) : undefined),
            note: ({ institution }) => institution && t(`programme.bodies.stakeholders.${institution}`),
          },
          orders: { label: t('people.suppliers.recordColumn'), value: (one) => one.record?.orders },
          onTime: share(t('tasks.record.onTime'), 'onTime'),
          accepted: share(t('people.suppliers.accepted'), 'accepted'),
          priceHeld: share(t('tasks.record.priceHeld'), 'priceHeld'),
          remove: isCoordinator(visit) &&
            !isDownload(visit) && {
              label: t('people.suppliers.remove'),
              cell: ({ id, status }) =>
                status === 'ACTIVE' ? (
                  <Form
                    mutation="deactivateSupplier"
                    values={{ supplierId: id }}
                    submit={t('people.suppliers.remove')}
                    look="plain"
                  />
                ) : (
                  <Badge>{t('people.suppliers.inactive')}</Badge>
                ),
              place: 'end',
            },
        }}
        empty={<EmptyState icon="truck" title={t('people.suppliers.empty')} />}
      />
      {keepsBooks(visit) && (
        <Card>
          <Form mutation="registerSupplier" submit={t('people.suppliers.add')}>
            <FieldGroup label={t('people.suppliers.new')}>
              <Input name="name" size={32} />
              <Input name="phone" type="tel" label={t('people.phone')} size={20} />
              <Input name="institution" label={t('people.suppliers.institution')} options={getStakeholderOptions(t)} />
            </FieldGroup>
          </Form>
        </Card>
      )}
    </>,
  );
}
