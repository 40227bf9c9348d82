import { allOf } from '../../api/all';
import { graphql } from '../../api/graphql';
import { EmptyState, LinkButton, PageHeader, Table } from '../../components';
import type { Page } from '../../page';
import { addMachine } from './add';
import { asset } from './asset';
import { PhaseBadge, phaseOf } from './header';
import { isCoordinator } from '../../visit';
import { currentTariff, rateInWords } from './tariff';

const document = graphql(`
  query Equipment($after: String) {
    sharedAssets(first: 25, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        meterUnit
        fundings {
          outcome
        }
        tariffs {
          basis
          startsAt
          member {
            amount
            currency
          }
        }
      }
    }
  }
`);

/** `/equipment`: all shared assets, one of them, or the form to add one. */
export const equipment: Page = async (visit, id, tab) => {
  const { t, format, linkTo } = visit;
  if (id === 'new') return isCoordinator(visit) ? addMachine(visit) : undefined;
  if (id !== undefined) return asset(visit, id, tab);
  const rows = await allOf(async (after) => (await visit.query(document, { after })).sharedAssets);
  const title = t('equipment.title');
  const add = isCoordinator(visit) && (
    <LinkButton href={linkTo('equipment', 'new')} look="primary" icon="add">
      {t('equipment.add')}
    </LinkButton>
  );
  const priceOf = (one: (typeof rows)[number]) => {
    const tariff = currentTariff(one, format.now);
    return tariff && rateInWords(visit, one, tariff.member, tariff.basis);
  };
  const body = (
    <>
      <PageHeader title={title} actions={rows.length > 0 && add} />
      <Table
        name={title}
        rows={rows}
        hasSearch={rows.length > 10}
        empty={
          <EmptyState icon="equipment" title={t('equipment.empty')} action={add}>
            {t('equipment.addHelp')}
          </EmptyState>
        }
        columns={{
          name: { label: t('common.name'), value: (one) => one.title, href: (one) => linkTo('equipment', one.id) },
          price: { label: t('equipment.prices.member'), value: priceOf, place: 'full' },
          status: {
            label: t('funding.status'),
            value: (one) => t(`equipment.phases.${phaseOf(one)}`),
            cell: (one) => <PhaseBadge of={one} />,
            place: 'key',
          },
        }}
      />
    </>
  );
  return { title, body };
};
