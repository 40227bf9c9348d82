import type { ResultOf } from 'gql.tada';
import { entriesFor } from '../../api/all';
import { graphql } from '../../api/graphql';
import { Withheld } from '../../api/withheld';
import { SelectField, Field, MutationForm } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import { keepsBooks, type MemberVisit } from '../../visit';
import { NextNames, Search } from './search';
import { joinWithCommas } from '../../texts/join-with-commas';
import { stakeholdersIn } from '../programme/stakeholders';

const document = graphql(`
  query Suppliers($after: String, $search: String) {
    suppliers(first: 100, after: $after, search: $search) {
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

type SupplierRecord = NonNullable<ResultOf<typeof document>['suppliers']>['nodes'][number]['record'];

/** How the supplier kept its orders, as far as enough of them are known. */
function recordOf({ t, format }: MemberVisit, record: SupplierRecord): string {
  const shares = (['onTime', 'accepted', 'priceHeld'] as const).flatMap((name) => {
    const share = record?.[name];
    return share
      ? [t(`people.suppliers.record.shares.${name}`, { share: format.number(share, { style: 'percent' }) })]
      : [];
  });
  if (!record || record.orders === 0) return '';
  return [
    t('people.suppliers.record.orders', { count: record.orders }),
    shares.join(', ') || t('people.suppliers.record.tooFew'),
  ].join(', ');
}

/** The association's suppliers, each with a link to its account, and a form to add one. */
export async function suppliers(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, who, address } = visit;
  const search = address.searchParams.get('q');
  const loadPage = async (after: string | null) => (await visit.query(document, { search, after })).suppliers;
  const currentPage = await loadPage(address.searchParams.get('after'));
  if (!currentPage) throw new Withheld();
  // If the table is downloaded, it has all suppliers and not only those of this page.
  const tableEntries = await entriesFor(address, currentPage, loadPage);
  const isActive = ({ status }: (typeof tableEntries)[number]): boolean => status === 'ACTIVE';
  const active = currentPage.nodes.filter(isActive);
  const showsSearch = search !== null || currentPage.pageInfo.hasNextPage;
  const isCoordinator = who.me?.roles.includes('COORDINATOR');
  return {
    title: t('people.suppliers.title'),
    body: (
      <>
        <PageHeader
          back={[linkTo('people'), t('people.title')]}
          title={active.length === 0 && !showsSearch ? t('people.suppliers.empty') : t('people.suppliers.title')}
        />
        {isCoordinator && (
          <section>
            <MutationForm mutation="registerSupplier" class="line">
              <Field name="name" label={t('people.name')} size={32} required />
              <Field name="phone" type="tel" label={t('people.phone')} size={20} />
              <SelectField name="institution" label={t('people.suppliers.institution')} options={stakeholdersIn(t)} />
              <button class="do">{t('people.suppliers.add')}</button>
            </MutationForm>
          </section>
        )}
        {showsSearch && <Search visit={visit} found={active.length} />}
        <ul class="rows large">
          {active.map(({ id, name, record, institution }) => (
            <li>
              <span>
                {keepsBooks(visit) ? (
                  <a href={linkTo('print', 'statement', id)}>{name ?? t('common.erasedName')}</a>
                ) : (
                  (name ?? t('common.erasedName'))
                )}
                <small>
                  {joinWithCommas(
                    institution && t(`programme.bodies.stakeholders.${institution}`),
                    recordOf(visit, record),
                  )}
                </small>
              </span>
              {isCoordinator && (
                <MutationForm mutation="deactivateSupplier" values={{ supplierId: id }}>
                  <button class="link">{t('people.suppliers.remove')}</button>
                </MutationForm>
              )}
            </li>
          ))}
        </ul>
        <NextNames visit={visit} page={currentPage?.pageInfo} />
      </>
    ),
    table: {
      name: t('people.suppliers.title'),
      head: [t('people.name'), t('people.suppliers.recordColumn')],
      rows: tableEntries.filter(isActive).map(({ name, record }) => [name, recordOf(visit, record)]),
    },
  };
}
