// Lists the suppliers whose next order round can be opened. One button opens it with the same details as last time.
import { isNull, omitBy } from 'es-toolkit';
import { withQuery } from '../../address/with-query';
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { Form, Notice, Task, TaskCard } from '../../components';
import { findConsortiumId } from '../joint-actions/book';
import { joinWithDots } from '../../texts/join';
import { idOfBook, useMemberVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query NextRounds($book: ID, $after: String) {
    supplyAgreements(book: $book, first: 25, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        code
        supplier {
          id
          name
        }
        versions {
          status
        }
        rhythm {
          dates {
            opensAt
            status
          }
        }
        nextRound {
          number
          closesAt
          deliveryAt
          pickUp
          deliveryAddress
          cluster {
            id
            name
          }
          refusal {
            code
          }
        }
      }
    }
  }
`);

const openDocument = graphql(`
  query OpenRounds {
    orderRounds(first: 100, phases: [OPEN]) {
      nodes {
        id
        reference
      }
    }
  }
`);

/**
 * Loads the agreements whose next round can be opened. It leaves out those that have an open round, since people
 * seldom want two at once. A second round can still be opened on the agreement's page.
 */
export async function loadNextRounds(visit: MemberVisit) {
  const { query } = visit;
  const agreements = await loadAll(
    async (after) => (await query(document, { book: idOfBook(visit), after })).supplyAgreements,
  );
  const openableAgreements = agreements.filter(({ nextRound }) => !nextRound.refusal);
  const openRounds = openableAgreements.length > 0 ? (await query(openDocument)).orderRounds?.nodes : [];
  const openRoundsInBook = openRounds?.filter(({ id }) => findConsortiumId(id) === visit.book?.id) ?? [];
  // A round's reference begins with the code of its agreement, as in MILL-17.
  const hasOpenRound = (code: string) => openRoundsInBook.some(({ reference }) => reference.startsWith(`${code}-`));
  const next = openableAgreements.filter(({ code }) => !hasOpenRound(code));
  return { next, hasAgreements: agreements.length > 0 };
}
type NextAgreement = Awaited<ReturnType<typeof loadNextRounds>>['next'][number];
type Agreement = Omit<NextAgreement, 'rhythm'>;

/** Builds the props of a form that opens an agreement's next round. */
export function formToOpen({ t, linkTo }: MemberVisit, { id, code, nextRound: { number } }: Agreement, values = {}) {
  return {
    mutation: 'openOrderRound',
    submit: t('round.open.submit', { reference: `${code}-${number}` }),
    then: linkTo('rounds', '{id}'),
    values: { agreementId: id, number, ...values },
  } as const;
}

/** Warns that newer prices wait for approval, since a round keeps the prices with which it was opened. */
export function NewerPricesWait({ agreement }: { readonly agreement: Agreement }) {
  const { t, linkTo } = useMemberVisit();
  if (!agreement.versions.some(({ status }) => status === 'PROPOSED')) return null;
  return (
    <Notice tone="wait">
      {t('round.open.pricesWait')} <a href={linkTo('rounds', agreement.id)}>{t('round.open.viewPrices')}</a>
    </Notice>
  );
}

/** With more suppliers than this, each has a link to its form in place of a button. */
const mostButtons = 4;

function NextRound({ agreement, hasButton }: { readonly agreement: NextAgreement; readonly hasButton: boolean }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { closesAt, deliveryAt, pickUp, deliveryAddress, cluster } = agreement.nextRound;
  const valuesOfLastRound = {
    closesAt,
    clusterId: cluster?.id,
    ...omitBy({ deliveryAt, pickUp, deliveryAddress }, isNull),
  };
  const plannedRound = agreement.rhythm?.dates.find(({ status }) => status === 'PLANNED');
  const note = (
    <>
      {joinWithDots(t('round.closes', { time: format.shortDayAndTime(closesAt) }), cluster?.name, pickUp)}
      {' · '}
      {plannedRound && (
        <>
          <a href={linkTo('rounds', agreement.id)}>
            {t('round.rhythm.opensByItself', { time: format.shortDayAndTime(plannedRound.opensAt) })}
          </a>
          {' · '}
        </>
      )}
      <a href={linkTo('rounds', agreement.id, 'open')}>{t('round.open.edit')}</a>
      {' · '}
      <a href={withQuery(linkTo('rounds', 'import'), { supplier: agreement.supplier?.id })}>
        {t('round.open.newPrices')}
      </a>
      <NewerPricesWait agreement={agreement} />
    </>
  );
  const form = formToOpen(visit, agreement, valuesOfLastRound);
  return (
    <Task icon="basket" title={format.name(agreement.supplier)} note={note}>
      {hasButton ? (
        <Form {...form} look={plannedRound ? 'plain' : 'primary'} />
      ) : (
        <a href={linkTo('rounds', agreement.id, 'open')}>{form.submit}</a>
      )}
    </Task>
  );
}

export function NextRounds({ all: agreements }: { readonly all: readonly NextAgreement[] }) {
  const { t } = useMemberVisit();
  return (
    <TaskCard title={t('round.list.next')} empty={false}>
      {agreements.map((agreement) => (
        <NextRound agreement={agreement} hasButton={agreements.length <= mostButtons} />
      ))}
    </TaskCard>
  );
}
