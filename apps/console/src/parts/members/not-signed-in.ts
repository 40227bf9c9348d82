// Finds the officers and members who have never signed in.
import { uniqBy } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { isViewer, type MemberVisit } from '../../visit';
import { currentMandates } from './current-mandates';
import { listCurrentRoles } from './current-roles';

const officersDocument = graphql(`
  query OfficersSignedIn {
    signInProgress {
      persons {
        id
      }
    }
    myMessages {
      offered
    }
    association {
      roles {
        role
        awaits
        end
        person {
          id
          name
          phone
          email
          confirmedContacts
        }
      }
    }
  }
`);

const membersDocument = graphql(`
  query MembersSignedIn($after: String) {
    enterprises(first: 100, after: $after, membership: MEMBER, orderBy: NAME) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        mandates {
          end
          endedAt
          given
          person {
            id
            confirmedContacts
          }
        }
      }
    }
  }
`);

type Person = { readonly id: string; readonly confirmedContacts: readonly string[] } | null;

/** `channels` are the ways in which this server can send a sign-in code: PHONE, EMAIL, both or none. */
export async function loadSignInState(visit: MemberVisit) {
  const { signInProgress, myMessages, association } = await visit.query(officersDocument);
  const signedInIds = new Set(signInProgress?.persons.map(({ id }) => id));
  const channels = myMessages?.offered ?? [];
  const hasSignedIn = (person: { readonly id: string } | null) =>
    signedInIds.has(person?.id ?? '') || isViewer(visit.who, person);
  const officers = listCurrentRoles(visit, association)
    .filter(({ role, awaits }) => !awaits && (role === 'COORDINATOR' || role === 'TREASURER'))
    .flatMap(({ person }) => person ?? []);
  return {
    officers,
    hasSignedIn,
    sendsCodes: channels.length > 0,
    canAskForCode: (person: Person) => channels.some((channel) => person?.confirmedContacts.includes(channel)),
    missingOfficers: uniqBy(officers, ({ id }) => id).filter((officer) => !hasSignedIn(officer)),
  };
}

export type SignInState = Awaited<ReturnType<typeof loadSignInState>>;

/**
 * Finds what a member lacks to sign in. A mandate lets a contact person act for the member.
 * - PERSON: it has no contact person.
 * - APPROVAL: an officer has entered one, and no second person has approved that.
 * - ADDRESS: the person can ask for a code by message, and needs only the address of this site.
 * - CODE: the person needs a code from two officers.
 */
function findNeed(mandates: readonly { given: string; person: Person }[], { canAskForCode }: SignInState) {
  if (mandates.length === 0) return 'PERSON';
  const approved = mandates.filter(({ given }) => given !== 'RECORDED_ON_BEHALF');
  if (approved.length === 0) return 'APPROVAL';
  return approved.some(({ person }) => canAskForCode(person)) ? 'ADDRESS' : 'CODE';
}

/**
 * Loads one page of members, and keeps those for whom nobody has signed in. `delegateIds` has the contact persons of
 * all members on that page.
 */
export async function loadMissingMembers(visit: MemberVisit, state: SignInState, after: string | null = null) {
  const { enterprises } = await visit.query(membersDocument, { after });
  if (!enterprises) return null;
  const nodes = enterprises.nodes.flatMap((member) => {
    const mandates = currentMandates(visit, member);
    if (mandates.some(({ person }) => state.hasSignedIn(person))) return [];
    return { id: member.id, name: member.name, need: findNeed(mandates, state) } as const;
  });
  const allMandates = enterprises.nodes.flatMap((member) => currentMandates(visit, member));
  return { pageInfo: enterprises.pageInfo, nodes, delegateIds: allMandates.flatMap(({ person }) => person?.id ?? []) };
}
