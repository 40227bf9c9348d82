// Everything that the viewer has to do: the API's tasks, lost phones, and codes to sign in.
import { sortBy } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import { days, millisecondsBetween } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { isClosed, isStaff, keepsBooks, type MemberVisit } from '../../visit';
import { isSupplyTerms } from '../approvals/proposal';
import { lostPhoneFields, lostPhoneToDos } from './lost-phones';
import { identifySheet } from '../../cookies/sent-sheets';
import { printedLinkFields, printedLinkToDos } from './printed-links';
import { findPayer, loadToDos } from './payments';
import { isAboveZero } from '../money/amounts';
import type { ToDo } from './to-do';
import { toDoFields, type Waiting } from './to-do.query';

const document = graphql(
  `
    query OwnTasks($keepsBooks: Boolean!) {
      me {
        enterprises {
          amountsToPay {
            amount {
              amount
            }
          }
        }
        toDo {
          ...ToDoFields
        }
      }
      lostPhones {
        ...LostPhoneFields
      }
      printedSignInLinks {
        ...PrintedLinkFields
      }
      signInSheets {
        id
        expiresAt
        codes {
          half
          hasSignedIn
          hasFailed
          isSent
        }
      }
      joinRequestCount @include(if: $keepsBooks)
      expiredSignInCodes @include(if: $keepsBooks) {
        expiredAt
        persons {
          id
        }
      }
    }
  `,
  [lostPhoneFields, printedLinkFields, toDoFields],
);

/** How long renewing expired codes stays a task. It is short, since many members never sign in and answer on paper. */
const renewalMs = days(7);

/**
 * Caches the tasks for one request, since the navigation and the page both need them. The key is the object `who`,
 * which all copies of a request's visit share.
 */
const tasksByRequest = new WeakMap<MemberVisit['who'], Promise<ResultOf<typeof document>>>();

/** The API gives the task to promise goods no due date. Pages show the sale's deadline, and sort by it. */
function withDeadlinesOfSales(answer: OwnTasks): OwnTasks {
  if (!answer.me) return answer;
  const toDo = answer.me.toDo.map((task) =>
    task.command === 'promiseToSell' && task.subject?.__typename === 'JointSale'
      ? { ...task, dueAt: task.subject.promisesDueAt }
      : task,
  );
  // "~" sorts after every date.
  return { ...answer, me: { ...answer.me, toDo: sortBy(toDo, [({ dueAt }) => dueAt ?? '~']) } };
}

function loadTasks(visit: MemberVisit) {
  const variables = { keepsBooks: isStaff(visit) && keepsBooks(visit) };
  const answer = tasksByRequest.get(visit.who) ?? visit.query(document, variables).then(withDeadlinesOfSales);
  tasksByRequest.set(visit.who, answer);
  return answer;
}

/** Whether a proposal is decided on a card of the tasks page. Payments, supply terms and requests to join have pages of their own. */
export const hasCard = (proposal: { readonly kind: string } & Parameters<typeof isSupplyTerms>[0]): boolean =>
  proposal.kind !== 'PAYMENT' && proposal.kind !== 'JOIN_REQUEST' && !isSupplyTerms(proposal);

/** Counts the approvals and the other tasks that the page of tasks shows. */
export async function countOfTasks(visit: MemberVisit): Promise<number> {
  const isApproval = ({ subject }: Waiting) => subject?.__typename === 'Proposal' && hasCard(subject);
  const { waiting, toDos } = await loadOwnTasks(visit, (task) => !isApproval(task) && !findPayer(task));
  const { me } = await loadTasks(visit);
  const payingFirms = isClosed(visit) ? [] : (me?.enterprises ?? []);
  const payments = payingFirms.flatMap(({ amountsToPay }) => amountsToPay ?? []);
  return waiting.filter(isApproval).length + toDos.length + payments.filter(({ amount }) => isAboveZero(amount)).length;
}

type OwnTasks = ResultOf<typeof document>;

/** A `half` of this length is a whole code, which is the viewer's own and needs no sending. */
const wholeCodeLength = 10;

/**
 * Returns the task to send sign-in codes, if there is one. A sheet lists people who get a code, and two officers each
 * send one half of every code. Only the first sheet with unsent halves becomes a task.
 */
function listCodesToSend({ t, linkTo, sentSheets }: MemberVisit, { signInSheets }: OwnTasks): ToDo[] {
  const unsentSheet = signInSheets?.find((sheet) => {
    if (sentSheets?.includes(identifySheet(sheet))) return false;
    return sheet.codes?.some(
      ({ half, hasSignedIn, isSent }) => half.length !== wholeCodeLength && !hasSignedIn && !isSent,
    );
  });
  if (!unsentSheet?.expiresAt) return [];
  return [{ href: linkTo('people', 'codes'), icon: 'phone', title: t('tasks.sendCodes'), due: unsentSheet.expiresAt }];
}

function listRequestsToMatch(visit: MemberVisit, { joinRequestCount: count }: OwnTasks): ToDo[] {
  if (!count || isClosed(visit)) return [];
  return [
    { href: visit.linkTo('members', 'requests'), icon: 'people', title: visit.t('joinRequests.task', { count }) },
  ];
}

function listCodesToRenew({ t, format, linkTo }: MemberVisit, { expiredSignInCodes }: OwnTasks): ToDo[] {
  const { expiredAt, persons = [] } = expiredSignInCodes ?? {};
  if (!expiredAt || persons.length === 0) return [];
  const expiredLately = millisecondsBetween(expiredAt, format.now) < renewalMs;
  if (!expiredLately) return [];
  return [
    { href: linkTo('people', 'codes'), icon: 'phone', title: t('people.codes.renew', { count: persons.length }) },
  ];
}

/**
 * Returns all tasks of the API as `waiting`, and the entries to show as `toDos`, the most urgent first.
 * @param getsEntry chooses the tasks of the API that get an entry
 */
export async function loadOwnTasks(visit: MemberVisit, getsEntry: (task: Waiting) => boolean = () => true) {
  const data = await loadTasks(visit);
  const waiting = data.me?.toDo ?? [];
  const toDos: ToDo[] = [
    ...lostPhoneToDos(visit, data.lostPhones),
    ...printedLinkToDos(visit, data.printedSignInLinks),
    ...listRequestsToMatch(visit, data),
    ...listCodesToSend(visit, data),
    ...(await loadToDos(visit, waiting.filter(getsEntry))),
    ...listCodesToRenew(visit, data),
  ];
  return { waiting, toDos };
}
