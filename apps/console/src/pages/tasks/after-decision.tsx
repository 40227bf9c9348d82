// After a decision, the page of tasks says how its joint action goes on. The parameter `decidedIn` names that action.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Notice } from '../../components';
import { folders } from '../../parts/joint-actions/folders';
import { dueFields, Waiting } from '../../parts/tasks/due';
import type { MemberVisit } from '../../visit';

const document = graphql(
  `
    query DecidedAction($id: ID!) {
      node(id: $id) {
        __typename
        ... on JointAction {
          title
          ...DueFields
        }
      }
    }
  `,
  [dueFields],
);

export async function loadStepsAfterDecision({ t, address, done, query, linkTo }: MemberVisit) {
  const id = address.searchParams.get('decidedIn') ?? '';
  if (!done || !/^\w+$/.test(id)) return null;
  const data = await query(document, { id });
  const action = unlessWithheld(() => data.node);
  if (!action || !('dueSteps' in action)) return null;
  return (
    <>
      <Notice>
        <a href={linkTo(folders[action.__typename], id)}>{t('tasks.goOnWith', { title: action.title })}</a>
      </Notice>
      <Waiting of={action} />
    </>
  );
}
