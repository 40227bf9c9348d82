import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../decisions';
import { membersByName } from '../parties/members-by-name';
import { Apply } from './apply';
import { Audit } from './audit';
import { markDocument, type Holder } from './query';
import { joinWithCommas } from '../../texts/join-with-commas';

/** A quality mark: who has it and until when, with the forms to apply for it, to check products, and to give it up. */
export async function mark(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo, firm, who } = visit;
  const { qualityMark: found, proposals } = await visit.query(markDocument, { id, firm: firm?.id ?? null });
  if (!found) return undefined;
  const { requirements, evidence } = found.criteria.at(-1)!;
  const holders = found.holders.nodes;
  // Coordinators can apply for any member that signed a paper.
  const members = !firm && who.me?.roles.includes('COORDINATOR') ? await membersByName(visit) : [];
  return {
    title: found.title,
    body: (
      <>
        <PageHeader back={[linkTo('marks'), t('qualityMark.listTitle')]} title={found.title}>
          <p>{requirements}</p>
          {evidence.path && (
            <p>
              <a href={evidence.path}>{t('qualityMark.create.paper')}</a>
            </p>
          )}
        </PageHeader>
        <ProposalsToDecide visit={visit} all={proposalsAbout(id, proposals)} />
        <Audit mark={found} />
        <Holders visit={visit} holders={holders} />
        <Apply visit={visit} mark={found} members={members} />
      </>
    ),
    table: {
      name: found.title,
      head: [
        t('purchase.fields.member'),
        t('qualityMark.products'),
        t('qualityMark.statusColumn'),
        t('print.periodUntil'),
      ],
      rows: holders.map((one) => [
        one.enterprise?.name,
        productsOf(one),
        stateOf(visit, one),
        // The last day: the licence ends at the first moment after it.
        endOf(one) && format.field(new Date(Date.parse(endOf(one)!) - 1).toISOString()),
      ]),
    },
  };
}

/** When the latest licence ends. */
const endOf = ({ licences }: Holder) => licences.at(-1)?.endsAt;

/** Whether the member's licence is in force (its `standing`), and whether the member has applied for one. */
const stateOf = ({ t }: MemberVisit, { standing, application }: Holder): string =>
  joinWithCommas(standing && t(`qualityMark.standings.${standing}`), application && t('qualityMark.appliedFor'));

/** The products for which the member has applied or, without an application, those that have the mark. */
const productsOf = ({ licences, application }: Holder): string =>
  (application ?? licences.at(-1))?.products.join(', ') ?? '';

interface HoldersProps {
  readonly visit: MemberVisit;
  readonly holders: readonly Holder[];
}

/** Members that have the mark, had it or applied for it. A licence has a code, which leads to its public page. */
function Holders({ visit, holders }: HoldersProps) {
  const { t, format } = visit;
  return (
    <section>
      <h2>{t('qualityMark.holders')}</h2>
      {holders.length === 0 && <p>{t('qualityMark.noHolders')}</p>}
      <ul class="rows large">
        {holders.map((one) => {
          const name = one.enterprise?.name ?? t('common.erasedName');
          const end = endOf(one);
          return (
            <li>
              <span>
                {one.code ? <a href={`/marks/${one.code}`}>{name}</a> : name}
                <small>{productsOf(one)}</small>
              </span>
              <span>
                {stateOf(visit, one)}
                {end && (
                  <small>
                    {t('print.periodUntil')} {format.lastDay(end)}
                  </small>
                )}
              </span>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
