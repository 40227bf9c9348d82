// Everything that the viewer has to do: the API's tasks, lost phones, and codes to sign in.
import type { ResultOf } from 'gql.tada';
import { days } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { isStaff, keepsBooks, type MemberVisit } from '../../visit';
import { isSupplyTerms } from '../approvals/proposal';
import { lostPhoneFields, lostPhoneToDos } from './lost-phones';
import { markOf } from '../../cookies/sent-sheets';
import { printedLinkFields, printedLinkToDos } from './printed-links';
import { listToDos, type ToDo } from './to-do';
import { toDoFields, type Waiting } from './to-do.query';

const document = graphql(
  `
    query OwnTasks($keepsBooks: Boolean!) {
      me {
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

/** Many members never sign in, and answer on paper. So codes that ran out are a task for a week only. */
const renewalMs = days(7);

/**
 * The navigation and the page both need the tasks. Their copies of the visit share `who`, so it is the key of the
 * request.
 */
const answers = new WeakMap<MemberVisit['who'], Promise<ResultOf<typeof document>>>();

function loadTasks(visit: MemberVisit) {
  const answer = answers.get(visit.who) ?? visit.query(document, { keepsBooks: isStaff(visit) && keepsBooks(visit) });
  answers.set(visit.who, answer);
  return answer;
}

/** Whether a proposal is decided on a card of the tasks page. Payments and supply terms have pages of their own. */
export const hasCard = (one: { readonly kind: string } & Parameters<typeof isSupplyTerms>[0]): boolean =>
  one.kind !== 'PAYMENT' && !isSupplyTerms(one);

/** The approvals and other tasks on the page of tasks. */
export async function countOfTasks(visit: MemberVisit): Promise<number> {
  const isApproval = ({ subject }: Waiting) => subject?.__typename === 'Proposal' && hasCard(subject);
  const { waiting, toDos } = await loadOwnTasks(visit, (one) => !isApproval(one));
  return waiting.filter(isApproval).length + toDos.length;
}

/** The most urgent first. `keeps` chooses among the tasks of the API, which are all in `waiting`. */
export async function loadOwnTasks(visit: MemberVisit, keeps: (one: Waiting) => boolean = () => true) {
  const { t, format, linkTo } = visit;
  const data = await loadTasks(visit);
  const waiting = data.me?.toDo ?? [];
  const aboutCodes = { href: linkTo('people', 'codes'), icon: 'phone' } as const;
  // The first sheet with halves that the viewer still has to send. A `half` of ten letters is a whole code of the
  // viewer's own.
  const toSend = data.signInSheets?.find(
    (sheet) =>
      !visit.sentSheets?.includes(markOf(sheet)) &&
      sheet.codes?.some(({ half, hasSignedIn, isSent }) => half.length !== 10 && !hasSignedIn && !isSent),
  );
  const { expiredAt, persons = [] } = data.expiredSignInCodes ?? {};
  const ranOutLately = expiredAt && persons.length > 0 && Date.parse(format.now) - Date.parse(expiredAt) < renewalMs;
  const toDos: ToDo[] = [
    ...lostPhoneToDos(visit, data.lostPhones),
    ...printedLinkToDos(visit, data.printedSignInLinks),
    ...(toSend?.expiresAt ? [{ ...aboutCodes, title: t('tasks.sendCodes'), due: toSend.expiresAt }] : []),
    ...listToDos(visit, waiting.filter(keeps)),
    ...(ranOutLately ? [{ ...aboutCodes, title: t('people.codes.renew', { count: persons.length }) }] : []),
  ];
  return { waiting, toDos };
}
