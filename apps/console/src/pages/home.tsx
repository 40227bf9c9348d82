import type { ResultOf } from 'gql.tada';
import { graphql } from '../api/graphql';
import { PageHeader } from '../frame';
import { Bar } from '../pictures/bar';
import type { Page } from '../page';
import { Balance, balanceFields } from './balance';
import { FirstSteps, firstSteps } from './parties/first-steps';
import { lostPhoneFields, lostPhoneToDos } from './parties/lost-phone';
import { isOtherGain, OtherAdvantages, savingsIn, provenSaving, stageFields } from './gain';
import { stageRow } from './bulk-purchase/stage-row';
import { purchaseProgress } from './bulk-purchase/stage';
import { cashierFields, PayTo } from './account/pay-to';
import { ToDos, toDosOf, type ToDo } from './to-do';
import { toDoFields } from './to-do.query';
import { firmShown, keepsBooks, type MemberVisit } from '../visit';
import { BigAmount } from './amount';

const document = graphql(
  `
    query Home($firm: ID!, $isMember: Boolean!, $keepsBooks: Boolean!) {
      me {
        toDo {
          ...ToDoFields
        }
      }
      lostPhones {
        ...LostPhoneFields
      }
      signInSheets {
        expiresAt
        codes {
          half
          isUsed
        }
      }
      expiredSignInCodes @include(if: $keepsBooks) {
        persons {
          id
        }
      }
      association @include(if: $isMember) {
        ...CashierFields
      }
      balanceSheet @include(if: $keepsBooks) {
        ...BalanceFields
      }
      underway: bulkPurchases(
        first: 20
        phases: [DRAFT, OPEN, POOLED, TENDERING, AWARDED, COMMITTING, ORDERED, DELIVERING, SETTLING]
      ) @skip(if: $isMember) {
        nodes {
          id
          title
          phase
          demandClosesAt
          commitmentsCloseAt
        }
      }
      jointActions(first: 20) @include(if: $isMember) {
        nodes {
          __typename
          id
          title
          savings(enterpriseId: $firm) {
            basis
            class
            realised {
              ...StageFields
            }
          }
        }
      }
      bulkPurchases(first: 20, phases: [DELIVERING, SETTLING]) @include(if: $isMember) {
        nodes {
          id
          title
          collection
          part(enterpriseId: $firm) {
            commitment {
              status
            }
          }
        }
      }
      enterprise(id: $firm) @include(if: $isMember) {
        savings {
          basis
          class
          realised {
            saving {
              amount
              currency
            }
          }
        }
        participation {
          paymentsOnTime {
            k
            n
          }
        }
      }
    }
  `,
  [balanceFields, cashierFields, lostPhoneFields, stageFields, toDoFields],
);

type Data = ResultOf<typeof document>;

/** The home page: first what the person has to do, for all roles and firms, then what joint actions saved. */
export const home: Page = async (visit) => {
  const { who } = visit;
  const firm = firmShown(visit);
  const isMember = firm !== undefined;
  const data = await visit.query(document, {
    // The query requires an id, and uses it only for members.
    firm: firm?.id ?? '-',
    isMember,
    keepsBooks: !isMember && keepsBooks(visit),
  });
  const setUpSteps = await firstSteps(visit);
  // A consortium's bill is paid to its own account, which the page of the member's money shows.
  const ownBills = billsIn(data).filter(({ book }) => !book);
  const toDo = [
    ...lostPhoneToDos(visit, data.lostPhones),
    ...codesToSend(visit, data),
    ...codesToRenew(visit, data),
    ...toDosOf(visit, data.me?.toDo ?? []),
  ];
  const title = firm?.name ?? who.association?.name ?? '';
  return {
    title,
    body: (
      <>
        <PageHeader title={title}>{firm && <p class="small">{who.association?.name}</p>}</PageHeader>
        <div class="two">
          <div>
            <FirstSteps visit={visit} steps={setUpSteps} />
            {(setUpSteps.length === 0 || toDo.length > 0) && <ToDos visit={visit} all={toDo} />}
          </div>
          {!firm && (
            <div>
              <Underway visit={visit} all={data.underway?.nodes ?? []} />
              {data.balanceSheet && <Balance of={data.balanceSheet} href={visit.linkTo('money')} />}
            </div>
          )}
          {firm && (
            <div>
              <ToCollect visit={visit} data={data} />
              {ownBills.length > 0 && <PayTo visit={visit} bills={ownBills} association={data.association} />}
              <Saved visit={visit} data={data} name={firm.name} />
              <PaymentsOnTime visit={visit} data={data} />
            </div>
          )}
        </div>
      </>
    ),
  };
};

/**
 * The viewer's halves of codes that people still need to sign in. Codes with ten letters are the viewer's own.
 */
function codesToSend({ t, format, linkTo }: MemberVisit, { signInSheets }: Data): ToDo[] {
  const until = signInSheets?.find(({ codes }) =>
    codes?.some(({ half, isUsed }) => half.length !== 10 && !isUsed),
  )?.expiresAt;
  if (!until) return [];
  return [
    {
      title: t('people.codes.sendHelp', { day: format.lastDay(until) }),
      href: linkTo('people', 'codes'),
      go: t('home.tasks.view'),
    },
  ];
}

/** People whose codes ran out before they signed in. */
function codesToRenew({ t, linkTo }: MemberVisit, { expiredSignInCodes }: Data): ToDo[] {
  const count = expiredSignInCodes?.persons.length ?? 0;
  if (count === 0) return [];
  return [{ title: t('people.codes.renew', { count }), href: linkTo('people', 'codes'), go: t('home.tasks.view') }];
}

type Underway = NonNullable<Data['underway']>['nodes'];

/** The current stage of each purchase, for officers. */
function Underway({ visit, all }: { readonly visit: MemberVisit; readonly all: Underway }) {
  if (all.length === 0) return null;
  return (
    <section>
      <h2>{visit.t('frame.tabs.purchases')}</h2>
      <ul class="rows large">{all.map((one) => stageRow(visit, 'purchases', one, purchaseProgress(one, visit)))}</ul>
    </section>
  );
}

/** What the member saved in all, and in each joint action: what it paid, beside the price of buying alone. */
function Saved({
  visit: { t, format, linkAs, firm },
  data,
  name,
}: {
  readonly visit: MemberVisit;
  readonly data: Data;
  readonly name: string;
}) {
  const { total, others } = savingsIn(t, data.enterprise?.savings);
  // What was saved by buying together. Other advantages have a line each and are never added to it.
  const savingsByAction = (data.jointActions?.nodes ?? []).flatMap(({ __typename, id, title, savings }) => {
    const realised = provenSaving(savings?.filter(({ basis }) => !isOtherGain(basis)))?.realised;
    const page = __typename === 'Campaign' ? 'campaigns' : 'why';
    return realised && Number(realised.saving.amount) > 0 ? [{ id, title, page, ...realised }] : [];
  });
  if (!total && others.length === 0)
    return (
      <section>
        <h2>{t('home.noSavingsYet')}</h2>
      </section>
    );
  const longest = Math.max(...savingsByAction.map(({ baselineCost }) => Number(baselineCost.amount)));
  return (
    <section>
      {total && <h2>{t('home.savingsTitle', { firm: name })}</h2>}
      {total && <BigAmount of={total} />}
      <OtherAdvantages others={others} />
      <ol class="saved">
        {savingsByAction.map(({ id, title, page, baselineCost, jointCost, saving }) => (
          <li>
            <a href={linkAs(firm!.id, page, id)}>
              <span class="ends">
                {title}{' '}
                <b>
                  <u>{format.exact(saving)}</u>
                </b>
              </span>
              <Bar
                length={Number(baselineCost.amount) / longest}
                whole={Number(baselineCost.amount)}
                parts={[
                  { of: 'mine', value: Number(jointCost.amount) },
                  { of: 'ours', value: Number(saving.amount) },
                ]}
              />
            </a>
          </li>
        ))}
      </ol>
      {savingsByAction.length > 0 && (
        <p class="small">
          {/* The colour of this part in the bar above. */}
          <i class="k mine" />
          {t('home.paidLabel')} <i class="k ours" />
          {t('home.savedLabel')}
        </p>
      )}
    </section>
  );
}

/** Where and when to collect what the member ordered. */
function ToCollect({ visit: { t, linkAs, firm }, data }: { readonly visit: MemberVisit; readonly data: Data }) {
  const toCollect = (data.bulkPurchases?.nodes ?? []).filter(
    ({ collection, part }) => collection && part?.commitment?.status === 'BINDING',
  );
  if (toCollect.length === 0) return null;
  return (
    <section>
      <h2>{t('purchase.collection.title')}</h2>
      {toCollect.map(({ id, title, collection }) => (
        <p>
          <a href={linkAs(firm!.id, 'purchases', id)}>{title}</a>: <b>{collection}</b>
        </p>
      ))}
    </section>
  );
}

/** The unpaid items of the member's account. An officer's tasks about payments have a command, and are left out. */
const billsIn = (data: Data) =>
  (data.me?.toDo ?? []).flatMap(({ command, subject }) =>
    !command && subject?.__typename === 'AccountItem' ? [subject] : [],
  );

function PaymentsOnTime({ visit: { t }, data }: { readonly visit: MemberVisit; readonly data: Data }) {
  // `k` of `n` payments were on time.
  const { k, n } = data.enterprise?.participation?.paymentsOnTime ?? {};
  return (
    <section>
      {billsIn(data).length === 0 && <h2>{t('home.nothingToPay')}</h2>}
      {n ? <p class="small">{t('home.paymentsOnTime', { kept: k ?? 0, all: n })}</p> : null}
    </section>
  );
}
