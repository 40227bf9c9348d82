// A member can suggest a joint action, such as "Who else needs sugar?", and others answer "Me too". This loads the
// joint actions that officers have opened from suggestions that the viewer's firms answered. `command` is the mutation
// with which a firm takes part.
import type { ComponentChildren } from 'preact';
import { graphql, type ResultField } from '../../api/graphql';
import type { Firm, MemberVisit } from '../../visit';
import { nullIfUnavailable } from '../../api/unavailable';
import { unlessWithheld } from '../../api/withheld';

const openedDocument = graphql(`
  query OpenedSuggestions {
    openedSuggestions {
      status
      command
      suggestion {
        id
        kind
      }
      action {
        __typename
        id
        title
      }
      enterprise {
        id
        name
      }
      quantity {
        value
        unit
      }
      maximumTotal {
        amount
        currency
      }
    }
  }
`);

export type Opened = ResultField<typeof openedDocument, 'openedSuggestions'>[number];

export async function loadOpened(visit: MemberVisit): Promise<readonly Opened[]> {
  if (!visit.who.association?.rules?.membersMayStart) return [];
  const data = await visit.query(openedDocument, {}).catch(nullIfUnavailable);
  return unlessWithheld(() => data?.openedSuggestions) ?? [];
}

/** The quantity with which a member answered the suggestion behind a joint action, while it can still take part. */
export async function loadAnsweredQuantity(visit: MemberVisit, firm: Firm, actionId: string) {
  const isAsked = ({ status, action, enterprise }: Opened) =>
    status === 'READY' && action?.id === actionId && enterprise?.id === firm.id;
  return (await loadOpened(visit)).find(isAsked)?.quantity?.value;
}

/** Renders the terms of the joint action `id`, and the form with which a member acts on its answer to a suggestion. */
export type SuggestedForm = (visit: MemberVisit, firm: Firm, id: string, opened: Opened) => Promise<ComponentChildren>;

/** The forms by the type of their joint action. */
export type SuggestedForms = Readonly<Record<string, SuggestedForm>>;
