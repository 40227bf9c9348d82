// The query of the page of requests to join, and the helpers that its cards share. A request has a `suggestion` of whom
// it probably means until a coordinator passes it on for approval. From then on, it has a `match`.
import { graphql, type ResultRow } from '../../../api/graphql';
import { isSameName } from '../../../parts/members/same-name';
import { joinWithDots } from '../../../texts/join';
import type { MemberVisit } from '../../../visit';

export const requestsDocument = graphql(`
  query JoinRequests {
    joinRequests {
      id
      status
      name
      firm
      phone
      email
      match {
        id
        mandate {
          id
        }
        enterprise {
          id
          name
        }
        personName
        matchedBy {
          id
          name
        }
        admits
        signsIn
        otherFirms
        replacedContacts
        removedDelegates
        isAgreed
        overrules
        waitEndsAt
        mayApprove
        triesLeft
      }
      suggestion {
        enterprises {
          id
          name
        }
        hasSignedInDelegate
        candidates {
          id
          name
          isOfficer
          wasSignedIn
          signsIn
          isLikely
        }
      }
    }
  }
`);

export type Request = ResultRow<typeof requestsDocument, 'joinRequests'>;
export type PassedOn = Request & { readonly match: NonNullable<Request['match']> };

export const isPassedOn = (request: Request): request is PassedOn => request.match !== null;

/** "Dan Reed · Damson Patisserie": the name as it was typed, and the member once the request is matched. */
export const nameRequest = ({ name, firm, match }: Request): string =>
  joinWithDots(name, match?.enterprise?.name ?? firm);

/**
 * The index of a request's row in a form. It is made from the request's id, and not from its place in the list. So a
 * refused form shows what was typed beside the right person, even if others have asked or were let in meanwhile.
 */
export const toRowIndex = ({ id }: Request): number => parseInt(id.slice(-10), 16);

/**
 * Returns a key that is equal for requests for the same firm: the name of the member, if known, or else the typed one.
 */
export function identifyFirm({ firm, match, suggestion }: Request): string {
  const [suggested, another] = suggestion?.enterprises ?? [];
  const member = match?.enterprise ?? (another ? undefined : suggested);
  return (member?.name ?? firm).toLowerCase();
}

/** Says who else has asked for the same firm. */
export function describeRivals(
  { t, format }: MemberVisit,
  request: Request,
  allRequests: readonly Request[],
): string | false {
  const names = allRequests
    .filter((rival) => rival !== request && identifyFirm(rival) === identifyFirm(request))
    .map(({ name }) => name);
  if (names.some((name) => isSameName(name, request.name))) return t('joinRequests.sameName');
  return names.length > 0 && t('joinRequests.sameFirm', { names: format.list(names.slice(0, 3)), count: names.length });
}
