// The suppliers whose next round can be opened, each as last time with one button.
import { isNull, omitBy } from 'es-toolkit';
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { Form, Notice, Task, TaskCard } from '../../components';
import { consortiumOf } from '../joint-actions/book';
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

/** While a supplier's round is open, a second one is seldom meant. It can be opened from the agreement. */
export async function loadNextRounds(visit: MemberVisit) {
  const { query } = visit;
  const all = await loadAll(
    async (after) => (await query(document, { book: idOfBook(visit), after })).supplyAgreements,
  );
  const ready = all.filter(({ nextRound }) => !nextRound.refusal);
  const open = ready.length > 0 ? (await query(openDocument)).orderRounds?.nodes : [];
  const inBook = open?.filter(({ id }) => consortiumOf(id) === visit.book?.id);
  const next = ready.filter(({ code }) => !inBook?.some(({ reference }) => reference.startsWith(`${code}-`)));
  return { next, hasAgreements: all.length > 0 };
}
type NextAgreement = Awaited<ReturnType<typeof loadNextRounds>>['next'][number];
type Agreement = Omit<NextAgreement, 'rhythm'>;

export function formToOpen({ t, linkTo }: MemberVisit, { id, code, nextRound: { number } }: Agreement, values = {}) {
  return {
    mutation: 'openOrderRound',
    submit: t('round.open.submit', { reference: `${code}-${number}` }),
    then: linkTo('rounds', '{id}'),
    values: { agreementId: id, number, ...values },
  } as const;
}

/** A round keeps the prices with which it was opened. */
export function NewerPricesWait({ agreement }: { readonly agreement: Agreement }) {
  const { t, linkTo } = useMemberVisit();
  if (!agreement.versions.some(({ status }) => status === 'PROPOSED')) return null;
  return (
    <Notice tone="wait">
      {t('round.open.pricesWait')} <a href={linkTo('rounds', agreement.id)}>{t('round.open.viewPrices')}</a>
    </Notice>
  );
}

function NextRound({ agreement }: { readonly agreement: NextAgreement }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { closesAt, deliveryAt, pickUp, deliveryAddress, cluster } = agreement.nextRound;
  const usual = { closesAt, clusterId: cluster?.id, ...omitBy({ deliveryAt, pickUp, deliveryAddress }, isNull) };
  const planned = agreement.rhythm?.dates.find(({ status }) => status === 'PLANNED');
  const note = (
    <>
      {joinWithDots(t('round.closes', { time: format.shortDayAndTime(closesAt) }), cluster?.name, pickUp)}
      {' · '}
      {planned && (
        <>
          <a href={linkTo('rounds', agreement.id)}>
            {t('round.rhythm.opensByItself', { time: format.shortDayAndTime(planned.opensAt) })}
          </a>
          {' · '}
        </>
      )}
      <a href={linkTo('rounds', agreement.id, 'open')}>{t('round.open.edit')}</a>
      {' · '}
      <a href={`${linkTo('rounds', 'import')}?supplier=${agreement.supplier?.id}`}>{t('round.open.newPrices')}</a>
      <NewerPricesWait agreement={agreement} />
    </>
  );
  return (
    <Task icon="basket" title={format.name(agreement.supplier)} note={note}>
      <Form {...formToOpen(visit, agreement, usual)} look={planned ? 'plain' : 'primary'} />
    </Task>
  );
}

export function NextRounds({ all }: { readonly all: readonly NextAgreement[] }) {
  const { t } = useMemberVisit();
  return (
    <TaskCard title={t('round.list.next')} empty={false}>
      {all.map((agreement) => (
        <NextRound agreement={agreement} />
      ))}
    </TaskCard>
  );
}
