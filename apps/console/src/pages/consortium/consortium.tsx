import { unlessWithheld } from '../../api/withheld';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { PageHeader } from '../../frame';
import { jointActionList } from '../joint-actions/list';
import type { Page } from '../../page';
import type { MemberVisit } from '../../visit';
import { books } from '../account/books';
import { Balance, balanceFields } from '../balance';
import { proposalsAbout, ProposalsToDecide, proposalFields } from '../decisions';
import { RejectedPapers, rejectedPaperFields } from '../rejected-papers';
import { callMeeting } from './call';
import { proposeConsortium } from './propose';
import { foundingFields, FoundingSteps, signersFor } from './founding';

// The book of a consortium has the same id as the consortium. `$firm` is used in `FoundingFields`.
const document = graphql(
  `
    query Consortium($id: ID!, $firm: ID) {
      consortium(id: $id) {
        id
        title
        phase
        shares
        accounts {
          perShare {
            amount
            currency
          }
        }
        officers {
          office
          person {
            name
          }
        }
        capTable {
          shares
          enterprise {
            id
            name
          }
        }
        meetings(first: 50) {
          nodes {
            id
            title
            startsAt
            isCancelled
            items {
              reportId
            }
          }
        }
        ...FoundingFields
        ...RejectedPapers
      }
      balanceSheet(book: $id) {
        ...BalanceFields
      }
      proposals {
        ...ProposalFields
      }
    }
  `,
  [balanceFields, foundingFields, proposalFields, rejectedPaperFields],
);

type Data = ResultOf<typeof document>;

/** `/consortia/…`: the meetings, shares, officers and money of a consortium, or the form to propose one. */
export const consortium: Page = async (visit, id, part) => {
  const { t, linkTo, firm, who } = visit;
  if (id === undefined) return jointActionList(visit, 'consortia');
  if (id === 'new') return who.me?.roles.includes('COORDINATOR') ? proposeConsortium(visit) : undefined;
  if (part === 'money') return books(visit, id);
  if (part !== undefined) return part === 'call' ? callMeeting(visit, id) : undefined;
  const data = await visit.query(document, { id, firm: firm?.id ?? null });
  const { consortium: found, proposals } = data;
  const balanceSheet = unlessWithheld(() => data.balanceSheet);
  if (!found) return undefined;
  const { title, phase } = found;
  return {
    title,
    body: (
      <>
        <PageHeader back={[linkTo('consortia'), t('navigation.to.consortia')]} title={title}>
          <p class="small">{t(`consortium.phases.${phase}`)}</p>
        </PageHeader>
        <ProposalsToDecide
          visit={visit}
          // The count of a vote is confirmed on the page of its meeting.
          all={proposalsAbout(id, proposals).filter(({ kind }) => kind !== 'VOTE_COUNT')}
        />
        <RejectedPapers visit={visit} of={found} />
        <FoundingSteps of={found} members={await signersFor(visit, found)} />
        <div class="two">
          <div>
            <Meetings visit={visit} of={found} />
            <Officers visit={visit} of={found} />
          </div>
          <div>
            <Shares visit={visit} of={found} />
            {balanceSheet && (
              <>
                <Balance of={balanceSheet} />
                <a class="button" href={linkTo('consortia', id, 'money')}>
                  {t('frame.tabs.money')}
                </a>
              </>
            )}
          </div>
        </div>
      </>
    ),
  };
};

interface Parts {
  readonly visit: MemberVisit;
  readonly of: NonNullable<Data['consortium']>;
}

/** The meetings with their days, and a button to call one. */
function Meetings({ visit: { t, format, linkTo }, of }: Parts) {
  const meetings = of.meetings.nodes;
  const mayCall = maySend(of, 'callMeeting');
  if (meetings.length === 0 && !mayCall) return null;
  return (
    <section>
      <h2>{t('meeting.title')}</h2>
      <ul class="rows large">
        {meetings.map(({ id, title, startsAt, isCancelled, items }) => {
          // The tellers' count of an item waits for a second person.
          const countWaits = items.some(({ reportId }) => reportId);
          return (
            <li>
              <a href={linkTo('meetings', id)}>{title}</a>
              <span>
                {countWaits
                  ? t('approval.question.VOTE_COUNT')
                  : isCancelled
                    ? t('meeting.cancelled')
                    : format.day(startsAt)}
              </span>
            </li>
          );
        })}
      </ul>
      {mayCall && (
        <a class="button do" href={linkTo('consortia', of.id, 'call')}>
          {t('meeting.call.title')}
        </a>
      )}
    </section>
  );
}

function Officers({ visit: { t }, of: { officers } }: Parts) {
  if (officers.length === 0) return null;
  return (
    <section>
      <h2>{t('consortium.officers')}</h2>
      <ul class="rows">
        {officers.map(({ office, person }) => (
          <li>
            <span>{person?.name ?? t('common.erasedName')}</span>
            <span>{t(`consortium.offices.${office}`)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The member's own shares first, then those of all others. */
function Shares({ visit: { t, format, firm }, of: { capTable, shares, accounts } }: Parts) {
  const own = capTable.find(({ enterprise }) => enterprise?.id === firm?.id);
  if (capTable.length === 0) return null;
  return (
    <section>
      {own && firm && (
        <>
          <h2>{t('consortium.shares.heldBy', { firm: firm.name })}</h2>
          <p class="big">
            <b>{format.number(own.shares)}</b> {t('consortium.shares.ofTotal', { all: format.number(shares) })}
          </p>
        </>
      )}
      {accounts && <p>{t('consortium.shares.value', { amount: format.money(accounts.perShare) })}</p>}
      <details open={!own}>
        <summary>{t('consortium.shares.title')}</summary>
        <ul class="rows">
          {capTable.map((one) => (
            <li>
              <span>{one.enterprise?.name ?? t('common.erasedName')}</span>
              <b>{format.number(one.shares)}</b>
            </li>
          ))}
        </ul>
      </details>
    </section>
  );
}
