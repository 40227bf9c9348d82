import { maySend } from '../../api/mutations';
import { PageHeader } from '../../frame';
import { jointActionList } from '../joint-actions/list';
import type { Page } from '../../page';
import { Bar } from '../../pictures/bar';
import { StageBar } from '../../pictures/stage-bar';
import { isStaff, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../decisions';
import { Gain, provenSaving } from '../gain';
import { openSale } from './open';
import { MyPromise } from './promise';
import { saleDocument, type Sale } from './query';
import { staffSale } from './staff';
import { saleProgress } from './stage';
import { BigAmount } from '../amount';

/** `/sales/…`: a joint sale with its pool, its price, and the viewer's own part. */
export const sale: Page = async (visit, id) => {
  if (id === undefined) return jointActionList(visit, 'sales');
  if (id === 'new') return openSale(visit);
  const { t, format, linkTo, firm } = visit;
  if (isStaff(visit)) return staffSale(visit, id);
  const { jointSale: found, savings, proposals } = await visit.query(saleDocument, { id, firm: firm?.id ?? null });
  if (!found) return undefined;
  const { title, item, phase, progress, terms } = found;
  // The gain that prices and invoices prove, from what was delivered or, before that, from what the member promised.
  const { realised, contracted } = provenSaving(savings) ?? {};
  return {
    title,
    body: (
      <>
        <PageHeader back={[linkTo('sales'), t('navigation.to.sales')]} title={title}>
          <p class="small">{item.name}</p>
        </PageHeader>
        <StageBar {...saleProgress(found, visit)} />
        <div class="two">
          <div>
            <ProposalsToDecide visit={visit} all={proposalsAbout(id, proposals)} />
            <Credited visit={visit} sale={found} />
            <Gain
              of={realised ?? contracted}
              title={realised ? t('sale.gain') : t('sale.expectedGain')}
              comparison="sale.comparison"
            />
            {firm && maySend(found, 'promiseToSell') && <MyPromise firm={firm} sale={found} />}
          </div>
          <div>
            {phase === 'OPEN' && (
              <section>
                <h2>{t('sale.promisedShare', { percent: progress, goal: format.quantity(terms.target) })}</h2>
                <Bar whole={100} parts={[{ of: 'ours', value: Math.min(100, progress) }]} />
              </section>
            )}
            <Grades visit={visit} sale={found} />
          </div>
        </div>
      </>
    ),
  };
};

interface Parts {
  readonly visit: MemberVisit;
  readonly sale: Sale;
}

/** What the member delivered, and what it was credited for it. */
function Credited({ visit: { t, format, linkAs, firm }, sale: { id, part } }: Parts) {
  if (!part || part.deliveries.length === 0) return null;
  const { credited, share, deliveries } = part;
  return (
    <section>
      <h2>{t('sale.myCredit')}</h2>
      <BigAmount of={credited} />
      {share && Number(share.costs.amount) > 0 && (
        <p class="small">
          {t('sale.myProceeds', { proceeds: format.exact(share.proceeds), costs: format.exact(share.costs) })}
        </p>
      )}
      <h3>{t('sale.myDeliveries')}</h3>
      <ul class="rows">
        {deliveries.map(({ grade, weighedAt, quantity, advance }) => (
          <li>
            <span>
              {grade}
              <small>{format.day(weighedAt)}</small>
            </span>
            <b>{format.quantity(quantity)}</b>
            {Number(advance.amount) > 0 && <small>{t('sale.advance', { amount: format.exact(advance) })}</small>}
          </li>
        ))}
      </ul>
      <p>
        <a href={linkAs(firm?.id, 'disputes', id)}>{t('dispute.title')}</a>
      </p>
    </section>
  );
}

const inGrade = <One extends { readonly grade: string }>(all: readonly One[] | undefined, grade: string) =>
  all?.find((one) => one.grade === grade);

/**
 * For each grade: the promised quantity, and its price alone and together. Gate prices are those that traders pay a
 * member that sells alone.
 */
function Grades({ visit: { t, format }, sale: { contract, dueAt, gatePrices, part, terms, currency, item } }: Parts) {
  const alone = gatePrices.at(-1)?.prices;
  if (!alone) return null;
  const quantity = (grade: string) => {
    const found = inGrade(part?.promised, grade);
    return found && format.quantity(found.quantity);
  };
  // The buyer may pay in another currency. `rate` converts its prices.
  const price = (all: typeof alone, grade: string, rate = '1') => {
    const found = inGrade(all, grade);
    return found && format.number(Number(found.unitPrice.amount) * Number(rate), { minimumFractionDigits: 2 });
  };
  return (
    <section>
      <h2>
        {dueAt ? t('sale.deliverUntil', { day: format.lastDay(dueAt) }) : t('sale.pricePerUnit', { unit: item.unit })}
      </h2>
      <table>
        <tr>
          <th>{t('common.currencyPerUnit', { currency, unit: item.unit })}</th>
          {contract && part && <th class="r">{t('sale.myPromise')}</th>}
          <th class="r">{t('saving.costAlone')}</th>
          {contract && <th class="r">{t('sale.together')}</th>}
        </tr>
        {terms.grades.map((grade) => (
          <tr>
            <td>{grade}</td>
            {contract && part && <td class="r">{quantity(grade)}</td>}
            <td class="r">{price(alone, grade)}</td>
            {contract && (
              <td class="r">
                <b>{price(contract.prices, grade, contract.exchange?.rate)}</b>
              </td>
            )}
          </tr>
        ))}
      </table>
    </section>
  );
}
