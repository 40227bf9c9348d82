// Everything that the viewer has to do: the API's tasks, lost phones, and codes to sign in.
import { graphql } from '../../api/graphql';
import { isStaff, keepsBooks, type MemberVisit } from '../../visit';
import { lostPhoneFields, lostPhoneToDos } from '../parties/lost-phone';
import { toDosOf, type ToDo, type Waiting } from '../to-do';
import { toDoFields } from '../to-do.query';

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
      signInSheets {
        expiresAt
        codes {
          half
          isUsed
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
  [lostPhoneFields, toDoFields],
);

/** Many members never sign in, and answer on paper. So codes that ran out are a task for a week only. */
const renewalMs = 7 * 86_400_000;

/** The most urgent first. `keeps` chooses among the tasks of the API, which are all in `waiting`. */
export async function ownTasks(visit: MemberVisit, keeps: (one: Waiting) => boolean = () => true) {
  const { t, format, linkTo } = visit;
  const data = await visit.query(document, { keepsBooks: isStaff(visit) && keepsBooks(visit) });
  const waiting = data.me?.toDo ?? [];
  const aboutCodes = { href: linkTo('people', 'codes'), icon: 'phone' } as const;
  // Codes with ten letters are the viewer's own.
  const toSend = data.signInSheets?.find(({ codes }) =>
    codes?.some(({ half, isUsed }) => half.length !== 10 && !isUsed),
  );
  const { expiredAt, persons = [] } = data.expiredSignInCodes ?? {};
  const ranOutLately = expiredAt && persons.length > 0 && Date.parse(format.now) - Date.parse(expiredAt) < renewalMs;
  const toDos: ToDo[] = [
    ...lostPhoneToDos(visit, data.lostPhones),
    ...(toSend?.expiresAt ? [{ ...aboutCodes, title: t('tasks.sendCodes'), due: toSend.expiresAt }] : []),
    ...toDosOf(visit, waiting.filter(keeps)),
    ...(ranOutLately ? [{ ...aboutCodes, title: t('people.codes.renew', { count: persons.length }) }] : []),
  ];
  return { waiting, toDos };
}
