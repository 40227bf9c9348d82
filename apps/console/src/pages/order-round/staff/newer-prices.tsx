// A round keeps the prices with which it was opened. If newer prices are approved before the order is placed, an
// officer can switch the round to them. This file shows that offer, and what the newer prices would change.
import { isEqual } from 'es-toolkit';
import { Card, Form, Notice, Table } from '../../../components';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { changeColumns } from '../basket/price-changes';
import { TermsFacts } from '../prices/terms';
import type { NewerPrices, RoundPrices } from './newer-prices.query';
import type { StaffProps, StaffRound } from './query';

/** Whether the viewer is one of the officers who can switch the round to newer prices. */
export const mayTakeNewerPrices = ({ viewerActions, phase }: StaffRound): boolean =>
  (phase === 'OPEN' || phase === 'CLOSED') && viewerActions.some(({ command }) => command === 'takeNewerPrices');

/** Builds the address of the page that changes one article of the agreement, and then leads back to the round. */
export function linkToArticle({ linkTo, address }: MemberVisit, { id, agreement }: StaffRound, code?: string): string {
  const page = new URL(linkTo('rounds', agreement?.id ?? '', 'article'), address);
  page.searchParams.set('round', id);
  if (code !== undefined) page.searchParams.set('code', code);
  return page.pathname + page.search;
}

function ChangedLines({ newer }: { readonly newer: NewerPrices }) {
  const visit = useMemberVisit();
  const { t } = visit;
  type Change = NewerPrices['orderedArticles'][number];
  if (newer.orderedArticles.length === 0) return null;
  return (
    <Table
      name={t('round.newPrices.title')}
      isBare
      rows={newer.orderedArticles}
      pageSize={Infinity}
      columns={{
        article: { label: t('round.article'), value: ({ before }) => before.name },
        ...changeColumns<Change>(visit),
        baskets: { label: t('round.baskets'), value: 'basketCount' },
      }}
    />
  );
}

interface Props extends StaffProps {
  readonly prices: RoundPrices;
}

function Offer({ round, prices }: Props) {
  const { t, format } = useMemberVisit();
  if (!prices?.newer) return null;
  const { newer, terms } = prices;
  // `freightNotPassedOn` is the newer freight, if it could cost a member more. The round then keeps its own freight.
  const { dearer, cheaper, added, removed, changed, freightNotPassedOn } = newer;
  const refusal = round.viewerActions.find(({ command }) => command === 'takeNewerPrices')?.refusal ?? newer.refusal;
  const values = { roundId: round.id, version: String(newer.version) };
  return (
    <Card title={t('round.newPrices.title')} note={t('round.newPrices.about')}>
      <p>{t('round.changes.counts', { dearer, cheaper, added, removed, changed })}</p>
      <p>{t('round.newPrices.baskets', { changed: newer.changedBasketCount, asked: newer.askedBasketCount })}</p>
      <ChangedLines newer={newer} />
      {freightNotPassedOn && (
        <Notice>
          {t('round.newPrices.keepsFreight', {
            offered: format.money(freightNotPassedOn),
            agreed: format.money(terms.freight),
          })}
        </Notice>
      )}
      {!isEqual(newer.terms, terms) && (
        <details>
          <summary>{t('round.newPrices.terms')}</summary>
          <TermsFacts terms={newer.terms} />
        </details>
      )}
      {refusal && <Notice tone="wait">{format.refusal(refusal)}</Notice>}
      {!refusal && mayTakeNewerPrices(round) && (
        <Form mutation="takeNewerPrices" values={values} submit={t('round.newPrices.take')} look="plain" />
      )}
    </Card>
  );
}

export function PricesOfRound({ round, prices }: Props) {
  const { t, linkTo } = useMemberVisit();
  if (!prices) return null;
  return (
    <>
      {prices.isProposed && round.agreement && (
        <Notice tone="wait">
          {t('round.newPrices.proposed')}{' '}
          <a href={linkTo('rounds', round.agreement.id)}>{t('round.agreement.title')}</a>
        </Notice>
      )}
      <Offer round={round} prices={prices} />
      {prices.awaitedAnswers > 0 && (
        <Notice tone="wait">
          {t('round.newPrices.awaited', { count: prices.awaitedAnswers })}{' '}
          <a href={linkTo('rounds', round.id, 'baskets')}>{t('round.baskets')}</a>
        </Notice>
      )}
    </>
  );
}
